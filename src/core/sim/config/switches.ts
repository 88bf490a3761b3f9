// Rule switches of all protocols. Each switch disables one protocol rule.
import { protocolHelpOf } from '../protocol/protocol-catalog.ts';
import { ENGINE_VERSION, isOldEngine } from '../engines.ts';
import { OLD_ENGINES } from '../old-engines.ts';
import { PROTOCOL_NAMES, type ProtocolName, type AnyRuleSwitch, type HasProtocolName } from '../protocol/protocol-registry.ts';
import type { RuleSwitchText } from '../protocol/protocol-texts.ts';
import { once } from '../../../base/index.ts';

/** A protocol's name, or a configuration, which also selects the mode. */
type SwitchSource = ProtocolName | HasProtocolName;

const descriptionsOf = (source: SwitchSource): Readonly<Partial<Record<AnyRuleSwitch, RuleSwitchText>>> =>
  protocolHelpOf(typeof source === 'string' ? { protocol: source } : source).switches;

/** The current engine lacks the rule of this switch. It has a description only for old runs. */
const RETIRED_SWITCH: AnyRuleSwitch = 'adopt-stale-stop';

/** Lists the switches that a run of the protocol can have on any engine. */
export const storedSwitchesOf = (source: SwitchSource): readonly AnyRuleSwitch[] => Object.keys(descriptionsOf(source)) as AnyRuleSwitch[];

/** Lists the protocol's switches on the current engine. */
export const ruleSwitchesOf = (source: SwitchSource): readonly AnyRuleSwitch[] =>
  storedSwitchesOf(source).filter((name) => name !== RETIRED_SWITCH);

/** The switches that stall a cluster, but violate no invariant. */
export type LivenessSwitch = 'skip-no-op';

export const breaksSafety = <Name extends AnyRuleSwitch>(name: Name): name is Exclude<Name, LivenessSwitch> => name !== 'skip-no-op';

/** Describes the bug that a rule switch introduces, in one sentence. Two protocols may use the same switch name. */
export function describeSwitchBug(source: SwitchSource, name: AnyRuleSwitch): string {
  const text = descriptionsOf(source)[name];
  return text === undefined ? '' : `${text.bug}.`;
}

/** Like `describeSwitchBug`, but also cites the specification's rule, which the board does not show. */
export function describeRuleSwitch(source: SwitchSource, name: AnyRuleSwitch): string {
  const text = descriptionsOf(source)[name];
  return text === undefined ? '' : formatRuleSwitchText(text);
}

export const formatRuleSwitchText = ({ bug, rule }: RuleSwitchText): string => (rule === undefined ? `${bug}.` : `${bug} (${rule} off).`);

/** Lists every switch that a text or a file can name. */
export const allRuleSwitches = once((): readonly AnyRuleSwitch[] => [...new Set(PROTOCOL_NAMES.flatMap(storedSwitchesOf))]);

interface SwitchConfig extends HasProtocolName {
  readonly engine: number;
  readonly switches: readonly AnyRuleSwitch[];
}

/** Returns the same settings for the current engine, without the switch whose rule it lacks. */
export const toCurrentEngine = <Config extends SwitchConfig>(config: Config): Config => ({
  ...config,
  engine: ENGINE_VERSION,
  switches: config.switches.filter((name) => name !== RETIRED_SWITCH),
});

function findSwitchError(engine: number, name: AnyRuleSwitch): string | null {
  if (isOldEngine(engine)) return OLD_ENGINES.get(engine)?.findSwitchError(name) ?? null;
  return name === RETIRED_SWITCH
    ? `Engine ${engine} does not have the rule that “${name}” turns off. A scenario needs the line “engine 5” for it.`
    : null;
}

/** Returns an error message if the engine lacks one of the switches, and null otherwise. */
export const unsupportedSwitchError = ({ engine, switches }: Pick<SwitchConfig, 'engine' | 'switches'>): string | null =>
  switches.map((name) => findSwitchError(engine, name)).find((error) => error !== null) ?? null;

/** Returns why a running simulation cannot turn the switch on, or null. */
export function validateNewSwitch(config: SwitchConfig, name: AnyRuleSwitch): string | null {
  if (config.switches.includes(name)) return `The rule switch “${name}” is on already.`;
  return storedSwitchesOf(config).includes(name) ? findSwitchError(config.engine, name) : `This run’s protocol has no switch “${name}”.`;
}
