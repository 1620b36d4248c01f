export { checkWorld, countByListing } from './explore';
export type { Count, Exploration, PropertyResult } from './explore';
export { countOrderings, orderings } from './orderings';
export { ModelError } from './world';
export type {
  Letters,
  StepLabel,
  World,
  WorldDiagram,
  WorldProperties,
  WorldPropertyKind,
} from './world';
