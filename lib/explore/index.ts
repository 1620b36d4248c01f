// A small model checker. It runs a `World` in every ordering of its steps, and reports which of the
// world's properties hold. It knows nothing about what a world models.
//
// Start with world.ts, which defines the terms, and then read explore.ts and search.ts. The files
// independence.ts, check-merge-key.ts and states.ts only detect mistakes in a world.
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
