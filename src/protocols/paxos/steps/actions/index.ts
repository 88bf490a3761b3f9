import type { OneValueSteps } from '../../../../core/steps/consensus/one-value-steps.ts';
import { oneValueRules } from '../../presentation/one-value-rules.ts';
import { ActionDetector } from './detector.ts';
import { EVENT_WORDINGS } from './event-wordings.ts';
import { SHARED_CLAIM_WORDINGS } from './shared-wordings.ts';
import { STATE_WORDINGS } from './state-wordings.ts';
import { explainNode, explainValue } from './why.ts';

export const PAXOS_ONE_VALUE_STEPS: OneValueSteps = {
  wordings: { ...EVENT_WORDINGS, ...STATE_WORDINGS, ...SHARED_CLAIM_WORDINGS },
  rules: oneValueRules,
  makeDetector: (moment, journal) => new ActionDetector(moment, journal, null),
  explainNode,
  explainValue,
};
