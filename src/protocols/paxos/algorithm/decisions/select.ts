// Selects a node's decisions by its settings. A node cannot refer to them itself, because its state is serialized.
import type { RuleCode } from '../../../../consensus/rule-code.ts';
import { hasBuiltInRules, type PaxosSettings } from '../settings.ts';
import { BUILT_IN_DECISIONS } from './built-in.ts';
import type { Decisions } from './decisions.ts';
import { makeSwitchedDecisions } from './switched.ts';
import { ruleCodeSupport } from '../../../../consensus/rule-sandbox.ts';

const decisionsBySettings = new WeakMap<PaxosSettings, Decisions>();

declare module '../../../../consensus/rule-sandbox.ts' {
  interface RuleCodeSupport {
    readonly makeDecisions: (code: RuleCode) => Decisions;
  }
}

export function decisionsOf({ settings }: { readonly settings: PaxosSettings }): Decisions {
  if (hasBuiltInRules(settings)) return BUILT_IN_DECISIONS;
  const known = decisionsBySettings.get(settings);
  if (known !== undefined) return known;
  const decisions = settings.rules === undefined ? makeSwitchedDecisions(settings) : ruleCodeSupport().makeDecisions(settings.rules);
  decisionsBySettings.set(settings, decisions);
  return decisions;
}
