// The label, description, event list topic and timeline marker of each kind of input.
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
  type SimulationInput,
} from '../sim/index.ts';
import type { TimelineMarkerKind } from '../sim/protocol/protocol-texts.ts';
import {
  formatNodeNames,
  formatMessageWithSender,
  READ_MODE_LABELS,
  type NarrationContext,
  type EventDescriptionPart,
} from './narration-helpers.ts';
import type { EventFilterCategory } from './described-event.ts';
import { type ConfigFieldSpec } from '../sim/config/field-spec.ts';

type InputText<Input, Text = string> = (input: Input, t: Terms) => Text;
type InputTexts<Text = string> = { readonly [K in SimulationInput['kind']]: InputText<Extract<SimulationInput, { kind: K }>, Text> };
type Sentences = string | readonly string[];

const INPUT_LABELS: InputTexts = {
  set: ({ field, value }, t) => `Set ${lowercaseFirst(configFieldLabel(field, t))} to ${formatSettingValue(field, value)}`,
  'set-node-sync': ({ micros, node }) =>
    micros === null ? `Reset ${nodeName(node)}’s fsync latency` : `Set ${nodeName(node)}’s fsync latency to ${formatExactDuration(micros)}`,
  'break-rule': ({ name }) => `Break the rule “${name}”`,
  crash: ({ node }) => `Crash ${nodeName(node)}`,
  restart: ({ node }) => `Restart ${nodeName(node)}`,
  pause: ({ node }) => `Pause ${nodeName(node)}`,
  resume: ({ node }) => `Resume ${nodeName(node)}`,
  'lose-disk': ({ node }) => `Wipe ${nodeName(node)}’s disk`,
  damage: ({ lsn, node }) => `Corrupt record ${lsn} of ${nodeName(node)}’s log`,
  partition: ({ groups }) => `Partition the network: ${groupsText(groups)}`,
  cut: ({ from, to }) => `Cut the link from ${formatAddress(from)} to ${formatAddress(to)}`,
  mend: ({ from, to }) => `Heal the link from ${formatAddress(from)} to ${formatAddress(to)}`,
  isolate: ({ node }) => `Isolate ${nodeName(node)}`,
  'drop-every': (input) => `Drop every ${formatStandingLoss(input)}`,
  'stop-dropping': (input) => `Stop dropping ${formatStandingLoss(input)}`,
  heal: () => 'Heal all links',
  drop: ({ flight }) => `Drop message ${flight}`,
  delay: ({ flight, byMicros }) => `Delay message ${flight} by ${formatExactDuration(byMicros)}`,
  duplicate: ({ flight }) => `Duplicate message ${flight}`,
  hold: ({ flight }) => `Hold message ${flight}`,
  deliver: ({ flight }) => `Deliver message ${flight}`,
  command: ({ operation, to, mode }) =>
    `Send ${formatShortOperation(operation)}${to === undefined ? '' : ` to ${formatAddress(to)}`}${modeText(mode)}`,
  stall: ({ node, micros }) => `Stall ${nodeName(node)}’s fsync for ${formatExactDuration(micros)}`,
  'fill-disk': ({ node }) => `Fill ${nodeName(node)}’s disk`,
  'free-disk': ({ node }) => `Free space on ${nodeName(node)}’s disk`,
  'fail-sync': ({ node }) => `Fail ${nodeName(node)}’s next fsync`,
  'battery-failure': ({ node }) => `Fail ${nodeName(node)}’s cache battery`,
  checkpoint: ({ node }, t) => `Take a ${t.checkpoint.singular} on ${nodeName(node)}`,
  'add-node': () => 'Add a node',
  reconfigure: ({ members, policy }, t) =>
    `Change the members to ${formatNodeNames(members)}${t.namesMembershipPolicy ? ` (${POLICIES[policy]})` : ''}`,
  'cancel-reconfigure': () => 'Cancel the membership change',
  transfer: ({ to }) => `Transfer leadership to ${nodeName(to)}`,
  propose: ({ node, value }) => `Let ${nodeName(node)} propose ${value}`,
  send: ({ node, message, to }) => `Send ${message} from ${nodeName(node)} to ${formatNodeNames(to)}`,
  campaign: ({ node }) => `Start an election on ${nodeName(node)}`,
  'election-timer': ({ node }) => `Fire ${nodeName(node)}’s election timer`,
  'power-failure': () => 'Cut the power',
  'go-on': () => 'Continue past the violation',
};

/** Returns an imperative label for an input, such as "Crash n1". Used for undo and branch names. */
export const describeInput: InputText<SimulationInput> = (input, t) => (INPUT_LABELS[input.kind] as InputText<SimulationInput>)(input, t);

const POLICIES = { 'stop-the-world': 'stop-the-world', 'alpha-window': 'α-window' } as const;
const modeText = (mode: ReadMode | undefined): string => (mode === undefined || mode === 'log' ? '' : ` (${READ_MODE_LABELS[mode]})`);

/**
 * Describes an applied input: "n1 is paused." Returns null for a crash, restart, command or election, whose results are described
 * separately.
 */
export function describeInputEvent(input: SimulationInput, c: NarrationContext<AnyProtocol>): EventDescriptionPart | null {
  const text = inputEventText(input, c);
  if (text === null) return null;
  const { topic, isLandmark } = INPUT_KINDS[input.kind];
  const interest = isLandmark === true ? 'landmark' : 'notable';
  return { weight: 95, text: () => text, rules: [], topics: ['input', topic], interest };
}

function inputEventText(input: SimulationInput, c: NarrationContext<AnyProtocol>): string | null {
  const applied = describeAppliedInput(input, termsOf(c.world.config)).join(' ');
  const hasEffect = c.record.notes.length > 0;
  switch (input.kind) {
    case 'crash':
    case 'restart':
    case 'drop':
    case 'transfer':
    case 'command':
    case 'propose':
    case 'add-node':
    case 'reconfigure':
    case 'cancel-reconfigure':
      return null;
    case 'campaign':
      return hasEffect ? null : describeNoElection(input.node, c.world);
    case 'election-timer':
      return hasEffect ? applied : `${applied} ${describeNoElection(input.node, c.world)}`;
    case 'free-disk':
      return hasEffect ? null : applied;
    case 'delay':
    case 'duplicate':
    case 'hold':
    case 'deliver':
      return describeFlightInput(input, c);
    default:
      return applied;
  }
}

const INPUT_EFFECTS: Partial<InputTexts<Sentences>> = {
  set: ({ field, value }, t) =>
    `“${configFieldLabel(field, t)}” is ${typeof value === 'boolean' ? 'turned' : 'set to'} ${formatSettingValue(field, value)}.`,
  'set-node-sync': ({ micros, node }) =>
    micros === null
      ? `${nodeName(node)}’s fsync latency is reset to the cluster’s setting.`
      : `${nodeName(node)}’s fsync latency is now ${formatExactDuration(micros)}.`,
  'break-rule': ({ name }) => `From here on, the nodes skip one line of their rules (the switch “${name}”).`,
  'election-timer': ({ node }) => `${nodeName(node)}’s election timer is fired manually.`,
  send: ({ node, message, to }) => `${nodeName(node)} sends ${message} to ${formatNodeNames(to)}.`,
  checkpoint: ({ node }, t) => `${nodeName(node)} is asked to take a ${t.checkpoint.singular}.`,
  stall: ({ node, micros }) => [
    `${nodeName(node)}’s disk stalls.`,
    `The next fsync to complete takes ${formatExactDuration(micros)} longer.`,
  ],
  'fill-disk': ({ node }) => `${nodeName(node)}’s disk is full, so its next write will fail.`,
  'free-disk': ({ node }) => `${nodeName(node)}’s disk has free space again.`,
  'fail-sync': ({ node }) => `${nodeName(node)}’s current or next fsync will return an error.`,
  'battery-failure': ({ node }) => [
    `${nodeName(node)}’s cache battery has failed.`,
    'Its next crash can lose records that were reported as durable.',
  ],
  pause: ({ node }) => [`${nodeName(node)} is paused.`, 'Its timers wait until it resumes, and messages to it wait in the network.'],
  resume: ({ node }) => `${nodeName(node)} resumes, and handles its timers and the waiting messages that can still reach it.`,
  'lose-disk': ({ node }, t) => `${nodeName(node)}’s disk is wiped, so ${t.diskWipedEffect}.`,
  damage: ({ lsn, node }) => `Record ${lsn} of ${nodeName(node)}’s log is corrupted on disk.`,
  partition: ({ groups }) => [`The network is partitioned: ${groupsText(groups)}.`, 'Messages pass only within a group.'],
  cut: ({ from, to }) => [
    `Messages from ${formatAddress(from)} to ${formatAddress(to)} are now dropped.`,
    'The opposite direction is not affected.',
  ],
  mend: ({ from, to }) => `The link from ${formatAddress(from)} to ${formatAddress(to)} is healed.`,
  isolate: ({ node }) => [`${nodeName(node)} is isolated.`, 'All messages to and from it are dropped.'],
  'drop-every': (input) => [`Every ${formatStandingLoss(input)} is now dropped.`, 'This does not affect other messages.'],
  'stop-dropping': (input) => `The standing loss of ${formatStandingLoss(input)} ends.`,
  heal: () => 'All links are healed.',
  'power-failure': () => [
    'The power fails.',
    'All memory, write caches and messages in flight are lost, and every node restarts from its disk.',
  ],
  'go-on': () => 'From here on, a violation does not stop the run.',
};

/** Describes an input's effect, one sentence per item. Effects that depend on the state of the run are left out. */
export function describeAppliedInput(input: SimulationInput, t: Terms): string[] {
  const describeEffect = INPUT_EFFECTS[input.kind] as InputText<SimulationInput, Sentences> | undefined;
  return describeEffect === undefined ? [`${describeInput(input, t)}.`] : [describeEffect(input, t)].flat();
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
  if (input.kind === 'duplicate') return `${what} is duplicated and will arrive twice.`;
  if (input.kind === 'hold') return `${what} is held until it is delivered manually.`;
  if (input.kind === 'deliver') return `${what} is delivered manually.`;
  return `${what} is delayed by ${formatExactDuration(input.byMicros)} and will arrive at ${formatTime(flight.arrivesAt)}.`;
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

interface InputAppearance {
  readonly topic: EventFilterCategory;
  /** Null if the input has no marker, or if the events that it causes create the marker. */
  readonly marker: TimelineMarkerKind | null;
  readonly isLandmark?: true;
}

export const INPUT_KINDS: Readonly<Record<SimulationInput['kind'], InputAppearance>> = {
  set: { topic: 'input', marker: 'input' },
  'set-node-sync': { topic: 'disk', marker: 'input' },
  'break-rule': { topic: 'fault', marker: 'input' },
  crash: { topic: 'fault', marker: null },
  restart: { topic: 'fault', marker: 'restart' },
  pause: { topic: 'fault', marker: 'input', isLandmark: true },
  resume: { topic: 'fault', marker: 'input', isLandmark: true },
  'lose-disk': { topic: 'fault', marker: 'input', isLandmark: true },
  damage: { topic: 'fault', marker: 'input', isLandmark: true },
  partition: { topic: 'network', marker: 'cut', isLandmark: true },
  cut: { topic: 'network', marker: 'cut' },
  mend: { topic: 'network', marker: 'healed' },
  isolate: { topic: 'network', marker: 'cut', isLandmark: true },
  'drop-every': { topic: 'network', marker: 'cut' },
  'stop-dropping': { topic: 'network', marker: 'healed' },
  heal: { topic: 'network', marker: 'healed', isLandmark: true },
  drop: { topic: 'network', marker: null },
  delay: { topic: 'network', marker: 'input' },
  duplicate: { topic: 'network', marker: 'input' },
  hold: { topic: 'network', marker: 'input' },
  deliver: { topic: 'network', marker: null },
  command: { topic: 'client', marker: 'input' },
  propose: { topic: 'input', marker: 'input' },
  send: { topic: 'input', marker: null },
  campaign: { topic: 'election', marker: 'input' },
  'election-timer': { topic: 'election', marker: 'input' },
  transfer: { topic: 'election', marker: 'input' },
  stall: { topic: 'disk', marker: 'input' },
  'fill-disk': { topic: 'disk', marker: 'input' },
  'free-disk': { topic: 'disk', marker: 'restart', isLandmark: true },
  'fail-sync': { topic: 'disk', marker: 'input' },
  'battery-failure': { topic: 'fault', marker: 'input' },
  checkpoint: { topic: 'checkpoint', marker: 'input' },
  'add-node': { topic: 'membership', marker: 'membership' },
  reconfigure: { topic: 'membership', marker: 'input' },
  'cancel-reconfigure': { topic: 'membership', marker: 'input' },
  'power-failure': { topic: 'fault', marker: 'power-failure', isLandmark: true },
  'go-on': { topic: 'violation', marker: 'input', isLandmark: true },
};
