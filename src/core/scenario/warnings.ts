// Finds the options, directives, message patterns and conditions of a scenario that cannot have an effect in its protocol or
// configuration, and does the same for goals and other single conditions. Nothing is executed. Settings can change during a run, so a
// line is reported only if no `set` line helps it.
import { protocolInfoOf, protocolHelpOf, termsOf } from '../sim/protocol/protocol-catalog.ts';
import { formatBallot, type Ballot, initialNodeCount } from '../../consensus/index.ts';
import { DEFAULT_CONFIG, type ConfigFieldName, type WorldConfig } from '../sim/config/config.ts';
import type { ConfigFieldSpec } from '../sim/config/field-spec.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS } from '../sim/config/fields.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import type { SimulationInput } from '../sim/types.ts';
import {
  needsCheckpoints,
  needsLeases,
  noEffectIf,
  type LimitationContext,
  type Limitation,
  type LimitationRule,
} from '../sim/config/limitation.ts';
import { messageSpecOf, protocolSendsMessage } from '../sim/messages/table.ts';
import { describeLimitation, findReadModeLimitation, findSettingLimitation } from '../sim/config/setting-limitations.ts';
import { parseCondition, formatCondition, type ScenarioCondition } from './condition.ts';
import type { ScenarioDirective } from './directive.ts';
import { formatMessagePattern, makeMessagePattern, type MessagePattern } from './message-pattern.ts';
import { CLIENT_EVENTS, type EventCondition } from './occurrences.ts';
import { CONFIG_OPTION_NAMES, EXACT_TIMING_CONFIG, printOptionValue } from './options.ts';
import type { Scenario, ScenarioBlock } from './parse-scenario.ts';
import { readBallot } from '../syntax/token-reader.ts';
import { formatAddress, isClient, nodeName, USER_CLIENT_ID, type Address } from '../../base/index.ts';
import { isConfiguredWitness } from '../sim/config/quorums.ts';
import { findTimeoutWarnings } from './timeout-warnings.ts';

/** Returns warnings such as `Line 2: “quorum1=3” has no effect: Raft does not use this setting.` */
export const findScenarioWarnings = ({ config, blocks }: Scenario): readonly string[] =>
  findWarningsInBlocks(blocks, toStartConfig(config));

/** Returns warnings such as `“gap” can never hold: a Raft log has no gaps.` for a condition that is evaluated in the given run. */
export function findConditionWarnings(
  condition: ScenarioCondition,
  { header, journal }: Pick<FlattenedRun, 'header' | 'journal'>,
): readonly string[] {
  const inputs = journal.map(({ input }) => input);
  return checkCondition(condition, listConfigs(toStartConfig(header.config), inputs)).map((text) => `${text}.`);
}

/** A student can change live settings, so a goal is reported only if it also cannot hold with each of them at its highest value. */
export function findGoalWarnings(goals: readonly string[], config: WorldConfig): readonly string[] {
  const start = toStartConfig(config);
  const raised = CONFIG_FIELD_NAMES.flatMap((name) =>
    CONFIG_FIELDS[name].live ? [[name, highestValueOf(CONFIG_FIELDS[name])] as const] : [],
  );
  const configs = [start, { ...start, ...Object.fromEntries(raised) }];
  return goals.flatMap((goal) => {
    const condition = parseCondition(goal);
    return condition.ok ? checkCondition(condition.value, configs).map((text) => `${text}.`) : [];
  });
}

function highestValueOf(spec: ConfigFieldSpec): number | string | boolean {
  if (spec.type === 'number') return spec.max;
  if (spec.type === 'choice') return spec.choices.at(-1)!;
  return spec.type === 'flag' ? true : spec.initial;
}

const toStartConfig = (config: WorldConfig): LimitationContext => ({
  ...config,
  initialWindow: config.window,
  nodeCount: initialNodeCount(config),
});

/** `start` is the configuration before the first block. */
export function findWarningsInBlocks(blocks: readonly ScenarioBlock[], start: LimitationContext): readonly string[] {
  const steps = blocks.flatMap((block) => block.steps);
  const inputs = steps.flatMap(({ directive: d }) => (d.kind === 'input' ? Array.from({ length: d.times ?? 1 }, () => d.input) : []));
  const configs = listConfigs(start, inputs);
  const ineffective = steps.flatMap(({ where, directive }) => checkDirective(directive, configs).map((text) => `${where}: ${text}.`));
  return [...ineffective, ...findTimeoutWarnings(steps, start)];
}

/** Every configuration that the run passes through. */
type Configs = readonly LimitationContext[];

function listConfigs(start: LimitationContext, inputs: readonly SimulationInput[]): Configs {
  const nodeCount = start.nodeCount + inputs.filter(({ kind }) => kind === 'add-node').length;
  const hasRequestedCheckpoint = start.hasRequestedCheckpoint === true || inputs.some(({ kind }) => kind === 'checkpoint');
  const configs = [{ ...start, nodeCount, hasRequestedCheckpoint }];
  for (const input of inputs) if (input.kind === 'set') configs.push({ ...configs.at(-1)!, [input.field]: input.value });
  return configs;
}

/** Returns the rule's finding if the rule finds one in every configuration. */
const findInAll = (configs: Configs, rule: LimitationRule | undefined): Limitation | null =>
  rule !== undefined && configs.every((c) => rule(c) !== null) ? rule(configs[0]!) : null;

const limited = (subject: string, found: Limitation | null): string[] => (found ? [`“${subject}” ${describeLimitation(found)}`] : []);
const impossible = (subject: string, verb: string, found: Limitation | null): string[] =>
  found ? [`“${subject}” can never ${verb}: ${found.reason}`] : [];

function checkDirective(d: ScenarioDirective, configs: Configs): readonly string[] {
  if (d.kind === 'cluster') return checkCluster({ ...DEFAULT_CONFIG, ...d.settings }, configs);
  if (d.kind === 'input') return checkInput(d.input, configs);
  if (d.kind === 'message') return checkPattern(d.pattern, configs);
  return d.kind === 'run-until' || d.kind === 'expect' ? checkCondition(d.condition, configs) : [];
}

// Values that the defaults or `exact` supply are not the author's choice.
function checkCluster(config: WorldConfig, configs: Configs): readonly string[] {
  const chosen = CONFIG_FIELD_NAMES.filter((name) => config[name] !== DEFAULT_CONFIG[name] && config[name] !== EXACT_TIMING_CONFIG[name]);
  const switchRules = protocolHelpOf(config).limitations?.switches;
  return [
    ...chosen.flatMap((name) => checkSetting(name, config[name], configs)),
    ...config.nodeSyncMicros.flatMap((micros, i) => (micros === null ? [] : checkNodeSync(i + 1, configs))),
    ...config.switches.flatMap((name) => limited(`break=${name}`, findInAll(configs, switchRules?.[name]))),
  ];
}

function checkSetting(name: ConfigFieldName, value: number | string | boolean, configs: Configs): readonly string[] {
  if (name === 'nodes') return [];
  const found = findInAll(configs, (c) => findSettingLimitation(c[name] === value ? c : { ...c, [name]: value }, name));
  return limited(`${CONFIG_OPTION_NAMES[name]}=${printOptionValue(name, value)}`, found);
}

function checkNodeSync(node: number, configs: Configs): readonly string[] {
  const found = findInAll(configs, (c) => findSettingLimitation(c, 'syncMicros'));
  return limited(`sync.${nodeName(node)}`, found);
}

function checkInput(input: SimulationInput, configs: Configs): readonly string[] {
  const config = configs[0]!;
  if (input.kind === 'set') return checkSetting(input.field, input.value, configs);
  if (input.kind === 'set-node-sync') return checkNodeSync(input.node, configs);
  if (input.kind === 'drop-every') return checkPattern(makeMessagePattern(input.type, input.from, input.to), configs);
  if (input.kind === 'command' && input.mode !== undefined)
    return limited(input.mode, findReadModeLimitation({ ...config, readMode: input.mode }));
  // The default policy is not reported, because a line without `by` has it too.
  if (input.kind !== 'reconfigure' || input.policy === 'alpha-window') return [];
  const hasOneMethod = protocolHelpOf(config).membershipChanges !== null;
  return limited(`by ${input.policy}`, noEffectIf(hasOneMethod, `${termsOf(config).title} has one way to change members`));
}

/** `seesOwnMessages` is true if the pattern can match a message that a node sends to itself after a sync. */
function checkPattern(pattern: MessagePattern, configs: Configs, seesOwnMessages = false): readonly string[] {
  const { type, ballot, from, to } = pattern;
  const config = configs[0]!;
  const spec = type === 'any' ? undefined : messageSpecOf({ type });
  const isOwnMessage = spec?.toSelf === true || (from !== null && from === to);
  const found =
    noEffectIf(type !== 'any' && !protocolSendsMessage(config, type), `${termsOf(config).title} has no ${type} messages`) ??
    noEffectIf(isOwnMessage && !seesOwnMessages, 'a node’s message to itself does not cross the network') ??
    findForeignBallot(ballot, config) ??
    findWrongEnd(pattern) ??
    findInAll(configs, (c) => findMissingClient(from, c) ?? findMissingClient(to, c)) ??
    findInAll(configs, protocolHelpOf(config).limitations?.messages[type] ?? (spec?.kind === 'checkpoint' ? needsCheckpoints : undefined));
  return impossible(formatMessagePattern(pattern), 'match', found);
}

function findWrongEnd({ type, from, to }: MessagePattern): Limitation | null {
  if (type === 'any') return null;
  const { kind, isReply = false } = messageSpecOf({ type });
  const [isFromClient, isToClient] = [kind === 'client' && !isReply, kind === 'client' && isReply];
  const isWrong = (from !== null && isClient(from) !== isFromClient) || (to !== null && isClient(to) !== isToClient);
  return noEffectIf(isWrong, `${type} messages go from a ${isFromClient ? 'client' : 'node'} to a ${isToClient ? 'client' : 'node'}`);
}

const findMissingClient = (address: Address | null, { clients }: WorldConfig): Limitation | null =>
  address === null ? null : noEffectIf(address > USER_CLIENT_ID + clients, `there is no ${formatAddress(address)} (clients=${clients})`);

// A Paxos ballot has an owner, and a Raft term has none.
function findForeignBallot(ballot: Ballot | null, config: WorldConfig): Limitation | null {
  if (ballot === null) return null;
  const t = termsOf(config);
  const isForeign = (ballot.node === 0) !== (readBallot(t.exampleBallot)?.node === 0);
  return noEffectIf(isForeign, `${t.title} writes a ${t.ballot.singular} as ${t.exampleBallot}, not as ${formatBallot(ballot)}`);
}

function checkCondition(c: ScenarioCondition, configs: Configs): readonly string[] {
  if (c.kind === 'all' || c.kind === 'any') return c.of.flatMap((part) => checkCondition(part, configs));
  if (c.kind === 'in-flight') return checkPattern(c.pattern, configs);
  if (c.kind === 'moment' && c.moment.pattern !== null) return checkPattern(c.moment.pattern, configs, c.moment.name !== 'sent');
  const found = findInAll(configs, (config) => findWrongSubject(c, config)) ?? findInAll(configs, conditionRule(c, configs[0]!));
  return impossible(formatCondition(c), 'hold', found);
}

/** Checks that the node or client that the condition names can do what the condition asks. */
function findWrongSubject(c: ScenarioCondition, config: WorldConfig): Limitation | null {
  const witness = (node: Address | null): Limitation | null =>
    node === null ? null : noEffectIf(isConfiguredWitness(config, node), `${nodeName(node)} is a witness`);
  if (c.kind === 'leader' || c.kind === 'candidate') return witness(c.node);
  if (c.kind === 'applied' && typeof c.where === 'number') return witness(c.where);
  if (c.kind === 'unknown-outcome') return findMissingClient(c.client, config);
  if (c.kind !== 'moment' || c.moment.who === null) return null;
  const { name, who } = c.moment;
  const isClientEvent = CLIENT_EVENTS.includes(name);
  return (
    noEffectIf(isClient(who) !== isClientEvent, `this event happens on a ${isClientEvent ? 'client' : 'node'}`) ??
    (name === 'election' || name === 'candidacy' ? witness(who) : findMissingClient(who, config))
  );
}

const CHECKPOINT_EVENTS: readonly EventCondition['name'][] = ['checkpointing', 'checkpointed', 'truncation', 'offer', 'installed'];

function conditionRule(c: ScenarioCondition, config: WorldConfig): LimitationRule | undefined {
  const { title } = termsOf(config);
  const { limitations, checkTitles } = protocolHelpOf(config);
  if ('ballot' in c) return () => findForeignBallot(c.ballot, config);
  switch (c.kind) {
    case 'moment':
      return CHECKPOINT_EVENTS.includes(c.moment.name) ? needsCheckpoints : limitations?.conditions[c.moment.name];
    case 'checkpoint':
    case 'truncated':
      return needsCheckpoints;
    case 'lease':
      return needsLeases;
    case 'gap':
      return () => noEffectIf(!protocolInfoOf(config).supportsLogGaps, `a ${title} log has no gaps`);
    case 'violation':
      return () => noEffectIf(c.invariant !== null && !(c.invariant in checkTitles), `${title} has no invariant ${c.invariant}`);
    default:
      return undefined;
  }
}
