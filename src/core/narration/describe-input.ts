// The sentences for each kind of input, and its entry in the event list.
import { formatAddress, formatExactDuration, formatTime, nodeName, type NodeId, type Terms } from '../../base/index.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { formatShortOperation, type ReadMode } from '../../consensus/index.ts';
import {
  CONFIG_FIELDS,
  formatStandingLoss,
  nodeStateReaderOf,
  type AnyProtocol,
  type AnyWorld,
  type ConfigFieldName,
  type InFlightMessageAction,
  type InputKind,
  type InputOf,
  type SimulationInput,
} from '../sim/index.ts';
import {
  formatNodeNames,
  formatMessageWithSender,
  READ_MODE_LABELS,
  type NarrationContext,
  type EventDescriptionPart,
} from './narration-helpers.ts';
import type { EventFilterCategory } from './described-event.ts';
import { type ConfigFieldSpec } from '../sim/config/field-spec.ts';
import { isFaultOf, traitsOf, type InputSubject } from '../sim/input-kinds.ts';

interface InputTexts<Input> {
  /** What the user does, as an imperative without a period. */
  readonly action: (input: Input, t: Terms) => string;
  /** The sentences that say what has changed. Null if that depends on the state of the run, so that other code describes it. */
  readonly effect: ((input: Input, t: Terms) => string | readonly string[]) | null;
}

const INPUT_TEXTS: { readonly [Kind in InputKind]: InputTexts<InputOf<Kind>> } = {
  set: {
    action: ({ field, value }, t) => `Set ${lowercaseFirst(configFieldLabel(field, t))} to ${formatSettingValue(field, value)}`,
    effect: ({ field, value }, t) =>
      `“${configFieldLabel(field, t)}” is ${typeof value === 'boolean' ? 'turned' : 'set to'} ${formatSettingValue(field, value)}.`,
  },
  'set-node-sync': {
    action: ({ micros, node }) =>
      micros === null
        ? `Reset ${nodeName(node)}’s fsync latency`
        : `Set ${nodeName(node)}’s fsync latency to ${formatExactDuration(micros)}`,
    effect: ({ micros, node }) =>
      micros === null
        ? `${nodeName(node)}’s fsync latency is reset to the cluster’s setting.`
        : `${nodeName(node)}’s fsync latency is now ${formatExactDuration(micros)}.`,
  },
  'break-rule': {
    action: ({ name }) => `Break a rule with the bug “${name}”`,
    effect: ({ name }) => `From here on, the nodes skip one line of their rules (the switch “${name}”).`,
  },
  crash: { action: ({ node, tears }) => `Crash ${nodeName(node)}${tears ? ' during a write' : ''}`, effect: null },
  restart: { action: ({ node }) => `Restart ${nodeName(node)}`, effect: null },
  pause: {
    action: ({ node }) => `Pause ${nodeName(node)}`,
    effect: ({ node }) => [`${nodeName(node)} is paused.`, 'Its timers wait until it resumes, and messages to it wait in the network.'],
  },
  resume: {
    action: ({ node }) => `Resume ${nodeName(node)}`,
    effect: ({ node }) => `${nodeName(node)} resumes, and handles its timers and the waiting messages that can still reach it.`,
  },
  'lose-disk': {
    action: ({ node }) => `Wipe ${nodeName(node)}’s disk`,
    effect: ({ node }, t) => `${nodeName(node)}’s disk is wiped, so ${t.diskWipedEffect}.`,
  },
  damage: {
    action: ({ lsn, node }) => `Corrupt record ${lsn} of ${nodeName(node)}’s log`,
    effect: ({ lsn, node }) => `Record ${lsn} of ${nodeName(node)}’s log is corrupted on disk.`,
  },
  partition: {
    action: ({ groups }) => `Partition the network: ${groupsText(groups)}`,
    effect: ({ groups }) => [`The network is partitioned: ${groupsText(groups)}.`, 'Messages pass only within a group.'],
  },
  cut: {
    action: ({ from, to }) => `Cut the link from ${formatAddress(from)} to ${formatAddress(to)}`,
    effect: ({ from, to }) => [
      `Messages from ${formatAddress(from)} to ${formatAddress(to)} are now dropped.`,
      'The opposite direction is not affected.',
    ],
  },
  mend: {
    action: ({ from, to }) => `Heal the link from ${formatAddress(from)} to ${formatAddress(to)}`,
    effect: ({ from, to }) => `The link from ${formatAddress(from)} to ${formatAddress(to)} is healed.`,
  },
  isolate: {
    action: ({ node }) => `Isolate ${nodeName(node)}`,
    effect: ({ node }) => [`${nodeName(node)} is isolated.`, 'All messages to and from it are dropped.'],
  },
  'drop-every': {
    action: (input) => `Drop every ${formatStandingLoss(input)}`,
    effect: (input) => [`Every ${formatStandingLoss(input)} is now dropped.`, 'This does not affect other messages.'],
  },
  'stop-dropping': {
    action: (input) => `Stop dropping ${formatStandingLoss(input)}`,
    effect: (input) => `The standing loss of ${formatStandingLoss(input)} ends.`,
  },
  heal: {
    action: () => 'Heal all links',
    effect: () => 'All links are healed.',
  },
  drop: { action: ({ flight }) => `Drop message ${flight}`, effect: null },
  delay: { action: ({ flight, byMicros }) => `Delay message ${flight} by ${formatExactDuration(byMicros)}`, effect: null },
  duplicate: { action: ({ flight }) => `Duplicate message ${flight}`, effect: null },
  hold: { action: ({ flight }) => `Hold message ${flight}`, effect: null },
  deliver: { action: ({ flight }) => `Deliver message ${flight}`, effect: null },
  command: {
    action: ({ operation, to, mode }) =>
      `Send ${formatShortOperation(operation)}${to === undefined ? '' : ` to ${formatAddress(to)}`}${modeText(mode)}`,
    effect: null,
  },
  stall: {
    action: ({ node, micros }) => `Stall ${nodeName(node)}’s fsync for ${formatExactDuration(micros)}`,
    effect: ({ node, micros }) => [
      `${nodeName(node)}’s disk stalls.`,
      `The next fsync to complete takes ${formatExactDuration(micros)} longer.`,
    ],
  },
  'fill-disk': {
    action: ({ node }) => `Fill ${nodeName(node)}’s disk`,
    effect: ({ node }) => `${nodeName(node)}’s disk is full, so its next write will fail.`,
  },
  'free-disk': {
    action: ({ node }) => `Free space on ${nodeName(node)}’s disk`,
    effect: ({ node }) => `${nodeName(node)}’s disk has free space again.`,
  },
  'fail-sync': {
    action: ({ node }) => `Fail ${nodeName(node)}’s next fsync`,
    effect: ({ node }) => `${nodeName(node)}’s current or next fsync will return an error.`,
  },
  'battery-failure': {
    action: ({ node }) => `Fail ${nodeName(node)}’s cache battery`,
    effect: ({ node }) => [
      `${nodeName(node)}’s cache battery has failed.`,
      'Its next crash can lose records that were reported as durable.',
    ],
  },
  checkpoint: {
    action: ({ node }, t) => `Take a ${t.checkpoint.singular} on ${nodeName(node)}`,
    effect: ({ node }, t) => `${nodeName(node)} is asked to take a ${t.checkpoint.singular}.`,
  },
  'add-node': { action: () => 'Add a node', effect: null },
  reconfigure: {
    action: ({ members, policy }, t) =>
      `Change the members to ${formatNodeNames(members)}${t.namesMembershipPolicy ? ` (${POLICIES[policy]})` : ''}`,
    effect: null,
  },
  'cancel-reconfigure': { action: () => 'Cancel the membership change', effect: null },
  transfer: { action: ({ to }) => `Transfer leadership to ${nodeName(to)}`, effect: null },
  propose: { action: ({ node, value }) => `Let ${nodeName(node)} propose ${value}`, effect: null },
  send: {
    action: ({ node, message, to }) => `Send ${message} from ${nodeName(node)} to ${formatNodeNames(to)}`,
    effect: ({ node, message, to }) => `${nodeName(node)} sends ${message} to ${formatNodeNames(to)}.`,
  },
  campaign: { action: ({ node }) => `Start an election on ${nodeName(node)}`, effect: null },
  'election-timer': {
    action: ({ node }) => `Fire ${nodeName(node)}’s election timer`,
    effect: ({ node }) => `${nodeName(node)}’s election timer is fired manually.`,
  },
  'power-failure': {
    action: () => 'Cut the power',
    effect: () => ['The power fails.', 'All memory, write caches and messages in flight are lost, and every node restarts from its disk.'],
  },
  'go-on': {
    action: () => 'Continue past the violation',
    effect: () => 'From here on, a violation does not stop the run.',
  },
};

const textsOf = (input: SimulationInput): InputTexts<SimulationInput> => INPUT_TEXTS[input.kind] as InputTexts<SimulationInput>;

/** Returns an imperative label for an input, such as "Crash n1". Used for undo and branch names. */
export const describeInput = (input: SimulationInput, t: Terms): string => textsOf(input).action(input, t);

const POLICIES = { 'stop-the-world': 'stop-the-world', 'alpha-window': 'α-window' } as const;
const modeText = (mode: ReadMode | undefined): string => (mode === undefined || mode === 'log' ? '' : ` (${READ_MODE_LABELS[mode]})`);

const TOPIC_BY_SUBJECT: Readonly<Record<InputSubject, EventFilterCategory>> = {
  cluster: 'input',
  rules: 'fault',
  node: 'fault',
  disk: 'disk',
  link: 'network',
  traffic: 'network',
  message: 'network',
  client: 'client',
  proposer: 'input',
  election: 'election',
  checkpoint: 'checkpoint',
  members: 'membership',
  violation: 'violation',
};

/**
 * Describes an applied input: "n1 is paused." Returns null for a crash, restart, command or election, whose results are described
 * separately.
 */
export function describeInputEvent(input: SimulationInput, c: NarrationContext<AnyProtocol>): EventDescriptionPart | null {
  const text = inputEventText(input, c);
  if (text === null) return null;
  const { subject, isLandmark } = traitsOf(input);
  const topics: EventFilterCategory[] = ['input', TOPIC_BY_SUBJECT[subject]];
  if (isFaultOf(input, 'disk')) topics.push('fault');
  return { weight: 95, text: () => text, rules: [], topics, interest: isLandmark === true ? 'landmark' : 'notable' };
}

function inputEventText(input: SimulationInput, c: NarrationContext<AnyProtocol>): string | null {
  const applied = describeAppliedInput(input, termsOf(c.world.config)).join(' ');
  const hasEffect = c.record.notes.length > 0;
  if ('flight' in input) return input.kind === 'drop' ? null : describeFlightInput(input, c);
  switch (input.kind) {
    case 'campaign':
      return hasEffect ? null : describeNoElection(input.node, c.world);
    case 'election-timer':
      return hasEffect ? applied : `${applied} ${describeNoElection(input.node, c.world)}`;
    case 'free-disk':
      return hasEffect ? null : applied;
    default:
      return textsOf(input).effect === null ? null : applied;
  }
}

/** Describes an input's effect, one sentence per item. Effects that depend on the state of the run are left out. */
export function describeAppliedInput(input: SimulationInput, t: Terms): string[] {
  const { effect } = textsOf(input);
  return effect === null ? [`${describeInput(input, t)}.`] : [effect(input, t)].flat();
}

/** Explains why a node ignored a forced election or its election timer. */
export function describeNoElection(node: NodeId, world: AnyWorld): string {
  const reason = nodeStateReaderOf(world).explainNoElection?.(world.node(node).node);
  return `${nodeName(node)} does not start an election${reason === undefined ? '' : `, because ${reason}`}.`;
}

function describeFlightInput(input: Exclude<InFlightMessageAction, { kind: 'drop' }>, c: NarrationContext<AnyProtocol>): string {
  const flight = c.record.sent.at(-1);
  if (flight === undefined) return `${describeInput(input, termsOf(c.world.config))}.`;
  const what = `${formatMessageWithSender(flight.message, flight.from)} to ${formatAddress(flight.to)}`;
  if (input.kind === 'duplicate') return `${what} is duplicated.`;
  if (input.kind === 'hold') return `${what} is held until it is delivered manually.`;
  if (input.kind === 'deliver') return `${what} is delivered manually.`;
  return `${what} is delayed by ${formatExactDuration(input.byMicros)} and is now due at ${formatTime(flight.arrivesAt)}.`;
}

const groupsText = (groups: readonly (readonly number[])[]): string => groups.map((g) => g.map(formatAddress).join(' ')).join(' | ');

/** Returns a setting's label in the protocol's terms. */
export function configFieldLabel(field: ConfigFieldName, t: Terms): string {
  const { label, formatLabel }: ConfigFieldSpec = CONFIG_FIELDS[field];
  return t.settingLabels?.[field] ?? formatLabel?.(t.checkpoint.singular) ?? label;
}

/** Formats a setting's value with its unit: `20 ms`, `1.5 %`, `on`. */
function formatSettingValue(field: ConfigFieldName, value: number | string | boolean): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  if (typeof value === 'string') return value.replaceAll(',', ', ');
  const spec = CONFIG_FIELDS[field];
  const unit = spec.type === 'number' ? spec.unit : '';
  if (unit === 'µs') return formatExactDuration(value);
  if (unit === 'ppm') return `${value / 10_000} %`;
  return unit === '' ? String(value) : `${value} ${unit}`;
}

export const lowercaseFirst = (label: string): string => label.charAt(0).toLowerCase() + label.slice(1);
