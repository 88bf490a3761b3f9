import type { TraceOperations } from '../engines/engine.ts';
import { makeGrader } from './grade.ts';
import { describeRunAsText } from './describe-run.ts';
import { verifyTraceDigests } from './verify.ts';
import { makeRunWalker } from './run-walker.ts';
import { writeRunExport } from './write.ts';

export const currentEngineTraces: TraceOperations = {
  verify: verifyTraceDigests,
  show: describeRunAsText,
  write: writeRunExport,
  grader: makeGrader,
  walk: makeRunWalker,
};
