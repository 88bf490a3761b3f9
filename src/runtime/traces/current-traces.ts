import type { TraceOperations } from '../engines/engine.ts';
import { makeChallengeGrader } from './grade.ts';
import { describeRunAsText } from './describe-run.ts';
import { verifyTraceDigests } from './verify.ts';
import { makeRunCursor } from './run-walker.ts';
import { writeRunExport } from './write.ts';

export const currentTraceOperations: TraceOperations = {
  verify: verifyTraceDigests,
  show: describeRunAsText,
  write: writeRunExport,
  grader: makeChallengeGrader,
  walk: makeRunCursor,
};
