import type { OneValueSteps } from '../../../../core/steps/consensus/one-value-steps.ts';
import { oneValueRules } from '../../presentation/one-value-rules.ts';
import { ActionDetector } from './detector.ts';
import { ONE_VALUE_EVENT_CLAIMS } from './event-wordings.ts';
import { SHARED_CLAIM_WORDINGS } from './shared-wordings.ts';
import { ONE_VALUE_STATE_CLAIMS } from './state-wordings.ts';
import { explainNode, explainValue } from './why.ts';

export const PAXOS_ONE_VALUE_STEPS: OneValueSteps = {
  rows: { ...ONE_VALUE_EVENT_CLAIMS, ...ONE_VALUE_STATE_CLAIMS },
  wordings: SHARED_CLAIM_WORDINGS,
  rules: oneValueRules,
  makeDetector: (moment, journal) => new ActionDetector(moment, journal, null),
  explainNode,
  explainValue,
};
