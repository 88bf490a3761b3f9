// The host's code for questions about the open run, which the story does not need. Use `loadDeferredCode` to import it.
import { findConditionWarnings } from '../../core/scenario/warnings.ts';
import { answerWhy } from '../../core/steps/why/answer-why.ts';
import { beginBranchComparison } from './compare-branches.ts';

export const DEFERRED_CODE = { findConditionWarnings, answerWhy, beginBranchComparison };

export type DeferredCode = typeof DEFERRED_CODE;
