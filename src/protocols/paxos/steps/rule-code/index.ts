import type { RuleCodeSteps } from '../../../../core/steps/rule-code-steps.ts';
import { RuleCodeDetector } from './detector.ts';
import { reviseFindings } from './why.ts';
import { RULE_CODE_WORDINGS } from './wordings.ts';

export const PAXOS_RULE_CODE_STEPS: RuleCodeSteps = {
  wordings: RULE_CODE_WORDINGS,
  makeDetector: (moment, journal) => new RuleCodeDetector(moment, journal),
  reviseFindings,
};
