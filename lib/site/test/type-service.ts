import { declarations } from '../build/workers';
import { TypeService } from '../client/types/service';

/** Returns the pages' type checker with their declarations, without building the pages. */
export const typesOfPages = (): TypeService =>
  new TypeService(declarations({ sources: new Set() }));
