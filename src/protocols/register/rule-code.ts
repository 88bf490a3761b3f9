// Registers what a run with rule code needs, apart from the sandbox. `loadRuleSandbox` imports this module.
import './current-engine.ts';
import { compileRules } from '../../consensus/rule-sandbox.ts';
import { findCodeTraits } from '../../core/sim/code-traits.ts';
import { setCodeTraitFinder } from '../../core/sim/quorums.ts';
import { makeCodeDecisions } from '../paxos/algorithm/decisions/from-code.ts';
import { setRuleCodeAdapter } from '../paxos/algorithm/decisions/select.ts';
import { RULE_CODE_STEPS } from '../../core/steps/rule-code-steps.ts';
import { PAXOS_RULE_CODE_STEPS } from '../paxos/steps/rule-code/index.ts';
import { setRuleCodeDescribers } from '../paxos/presentation/describe-paxos.ts';
import { RULE_CODE_DESCRIBERS } from '../paxos/presentation/describe-rule-code.ts';

setRuleCodeAdapter(({ source }) => makeCodeDecisions(compileRules(source)));
setRuleCodeDescribers(RULE_CODE_DESCRIBERS);
RULE_CODE_STEPS.register('multi-paxos', PAXOS_RULE_CODE_STEPS);
setCodeTraitFinder(findCodeTraits);
