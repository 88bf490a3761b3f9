// The host's code that the first picture, playback and actions do not need. The build makes it one chunk. Use `loadDeferredCode` to import it.
import { isChallengeFileText, parseChallenge } from '../../core/scenario/challenge.ts';
import { findConditionWarnings } from '../../core/scenario/warnings.ts';
import { answerWhy } from '../../core/steps/why/answer-why.ts';
import { readTrace } from '../../core/trace/trace-file.ts';
import { beginBranchComparison } from './compare-branches.ts';
import { chooseEngineForOpenRequest, chooseEngineForPage, loadChallengeStart } from './plan-opening.ts';

export const DEFERRED_CODE = {
  isChallengeFileText,
  parseChallenge,
  findConditionWarnings,
  answerWhy,
  readTrace,
  beginBranchComparison,
  chooseEngineForOpenRequest,
  chooseEngineForPage,
  loadChallengeStart,
};

export type DeferredCode = typeof DEFERRED_CODE;
