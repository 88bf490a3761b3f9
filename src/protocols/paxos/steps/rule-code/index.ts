import type { RuleCodeSteps } from '../../../../core/steps/consensus/rule-code-steps.ts';
import { ActionDetector } from '../actions/detector.ts';
import { ONE_VALUE_EVENT_CLAIMS } from '../actions/event-wordings.ts';
import { ONE_VALUE_STATE_CLAIMS } from '../actions/state-wordings.ts';
import { reviseFindings } from '../actions/why.ts';
import { RuleCodeExplainer } from './explainer.ts';
import { RULE_CODE_CLAIMS, RULE_CODE_WORDINGS } from './wordings.ts';

export const PAXOS_RULE_CODE_STEPS: RuleCodeSteps = {
  rows: { ...ONE_VALUE_EVENT_CLAIMS, ...ONE_VALUE_STATE_CLAIMS, ...RULE_CODE_CLAIMS },
  wordings: RULE_CODE_WORDINGS,
  makeDetector: (moment, journal) => new ActionDetector(moment, journal, new RuleCodeExplainer(moment.world.config.rules!)),
  reviseFindings,
};
