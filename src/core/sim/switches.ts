// Rule switches of all protocols. Each switch disables one protocol rule.
import { protocolNames, type ProtocolName } from '../../protocols/catalog.ts';
import { protocolHelpOf, type AnyRuleSwitch } from '../../protocols/help.ts';

export const ruleSwitchesOf = (protocol: ProtocolName): readonly AnyRuleSwitch[] =>
  Object.keys(protocolHelpOf({ protocol }).switches) as AnyRuleSwitch[];

/** Describes the bug that a rule switch introduces, in one sentence. Two protocols may use the same switch name. */
export const describeRuleSwitch = (protocol: ProtocolName, name: AnyRuleSwitch): string =>
  protocolHelpOf({ protocol }).switches[name] ?? '';

export const ALL_RULE_SWITCHES: readonly AnyRuleSwitch[] = [...new Set(protocolNames().flatMap(ruleSwitchesOf))];
