// Selects a node's decisions by its settings. A node cannot refer to them itself, because its state is serialized.
import { assert } from '../../../../base/index.ts';
import type { RuleCode } from '../../../../consensus/rule-code.ts';
import { hasBuiltInRules, type PaxosSettings } from '../settings.ts';
import { BUILT_IN_DECISIONS } from './built-in.ts';
import type { Decisions } from './decisions.ts';
import { makeSwitchedDecisions } from './switched.ts';

const decisionsBySettings = new WeakMap<PaxosSettings, Decisions>();

let adaptRuleCode: ((code: RuleCode) => Decisions) | null = null;

/** The adapter is registered on demand, so that the first load does not include it. */
export function setRuleCodeAdapter(adapter: (code: RuleCode) => Decisions): void {
  adaptRuleCode = adapter;
}

export function decisionsOf({ settings }: { readonly settings: PaxosSettings }): Decisions {
  if (hasBuiltInRules(settings)) return BUILT_IN_DECISIONS;
  const known = decisionsBySettings.get(settings);
  if (known !== undefined) return known;
  const decisions = settings.rules === undefined ? makeSwitchedDecisions(settings) : adaptRuleCode?.(settings.rules);
  assert(decisions !== undefined, 'The adapter of rule code is not loaded');
  decisionsBySettings.set(settings, decisions);
  return decisions;
}
