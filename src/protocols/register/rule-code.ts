// Registers what a run with rule code needs. `loadRuleSandbox` supplies the compiler.
import './current-engine.ts';
import { registerRuleCodeSupport, type RuleCodeSupport } from '../../consensus/rule-sandbox.ts';
import { findCodeTraits } from '../../core/sim/code-traits.ts';
import { makeCodeDecisions } from '../paxos/algorithm/decisions/from-code.ts';
import { PAXOS_RULE_CODE_STEPS } from '../paxos/steps/rule-code/index.ts';
import { RULE_CODE_DESCRIBERS } from '../paxos/presentation/describe-rule-code.ts';

export function registerRuleCode({ compile, inspect }: Pick<RuleCodeSupport, 'compile' | 'inspect'>): void {
  registerRuleCodeSupport({
    compile,
    inspect,
    makeDecisions: ({ source }) => makeCodeDecisions(compile(source)),
    findTraits: findCodeTraits,
    describers: RULE_CODE_DESCRIBERS,
    steps: PAXOS_RULE_CODE_STEPS,
  });
}
