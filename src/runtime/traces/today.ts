// The current engine's trace operations.
import type { Traces } from '../engines/engine.ts';
import { grader } from './grade.ts';
import { show } from './show.ts';
import { verify } from './verify.ts';
import { walk } from './walk.ts';
import { write } from './write.ts';

export const traces: Traces = { verify, show, write, grader, walk };
