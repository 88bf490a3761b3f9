// Rule switches of all protocols. Each switch disables one protocol rule.
import { protocolNames, protocolHelpOf } from './protocol-catalog.ts';
import { ENGINE_VERSION, firstEngineOf, hasRuleSwitch, lastEngineOf, newestEngineWith } from './engines.ts';
import type { ProtocolName, AnyRuleSwitch } from './protocol-registry.ts';

/** Lists the protocol's switches on one engine, or on any engine if `engine` is omitted. */
export const ruleSwitchesOf = (protocol: ProtocolName, engine?: number): readonly AnyRuleSwitch[] =>
  (Object.keys(protocolHelpOf({ protocol }).switches) as AnyRuleSwitch[]).filter(
    (name) => engine === undefined || hasRuleSwitch(engine, name),
  );

/** Describes the bug that a rule switch introduces, in one sentence. Two protocols may use the same switch name. */
export const describeRuleSwitch = (protocol: ProtocolName, name: AnyRuleSwitch): string =>
  protocolHelpOf({ protocol }).switches[name] ?? '';

export const ALL_RULE_SWITCHES: readonly AnyRuleSwitch[] = [...new Set(protocolNames().flatMap((protocol) => ruleSwitchesOf(protocol)))];

/** Tells the user why a run with these switches does not use the current engine. Returns null if it does. */
export function describeRetiredSwitch(switches: readonly AnyRuleSwitch[]): string | null {
  const name = switches.find((each) => !hasRuleSwitch(ENGINE_VERSION, each));
  return name === undefined
    ? null
    : `Running on engine ${newestEngineWith(switches)}, an earlier version of the simulator, because engine ${ENGINE_VERSION} does not have the rule that “${name}” turns off.`;
}

/** Returns an error message if the engine lacks one of the switches, and null otherwise. */
export function unsupportedSwitchError({
  engine,
  switches,
}: {
  readonly engine: number;
  readonly switches: readonly AnyRuleSwitch[];
}): string | null {
  const name = switches.find((each) => !hasRuleSwitch(engine, each));
  if (name === undefined) return null;
  return engine < firstEngineOf(name)
    ? `The rule switch “${name}” needs engine ${firstEngineOf(name)} or later, but the run uses engine ${engine}.`
    : `The rule switch “${name}” needs engine ${lastEngineOf(name)} or earlier, because engine ${engine} does not have its rule.`;
}

/** Returns why a running simulation cannot turn the switch on, or null. */
export function validateNewSwitch(
  { protocol, engine, switches }: { readonly protocol: ProtocolName; readonly engine: number; readonly switches: readonly AnyRuleSwitch[] },
  name: AnyRuleSwitch,
): string | null {
  if (switches.includes(name)) return `The rule switch “${name}” is on already.`;
  return ruleSwitchesOf(protocol, engine).includes(name) ? null : `This run’s protocol and engine have no switch “${name}”.`;
}
