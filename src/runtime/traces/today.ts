// The current engine's trace operations.
import type { TraceOperations } from '../engines/engine.ts';
import { makeGrader } from './grade.ts';
import { describeRunAsText } from './show.ts';
import { verifyTraceDigests } from './verify.ts';
import { makeRunWalker } from './walk.ts';
import { writeRunExport } from './write.ts';

export const currentEngineTraces: TraceOperations = {
  verify: verifyTraceDigests,
  show: describeRunAsText,
  write: writeRunExport,
  grader: makeGrader,
  walk: makeRunWalker,
};
