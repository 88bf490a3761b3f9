// The label, description, event list topic and timeline marker of each kind of input.
import { assertNever, capitalize, formatAddress, formatExactDuration, formatTime, type NodeId } from '../../base/index.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import { formatShortOperation, type ReadMode } from '../../protocols/common/index.ts';
import { CONFIG_FIELDS, formatStandingLoss, nodeStateReaderOf } from '../sim/index.ts';
import type { AnyProtocol, AnyWorld, ConfigFieldName, InFlightMessageAction, SimulationInput } from '../sim/index.ts';
import type { ProtocolUiStrings } from './protocol-texts.ts';
import { formatNodeNames, formatMessageWithSender, READ_MODE_LABELS } from './narration-helpers.ts';
import type { NarrationContext, EventDescriptionPart } from './narration-helpers.ts';
import type { EventFilterCategory, TimelineMarkerKind } from './described-event.ts';

/** Returns an imperative label for an input, such as "Crash n1". Used for undo and branch names. */
export function describeInput(input: SimulationInput, t: ProtocolUiStrings): string {
  switch (input.kind) {
    case 'set':
      return `Set ${lowercaseFirst(configFieldLabel(input.field, t))} to ${formatSettingValue(input.field, input.value)}`;
    case 'set-node-sync':
      return input.micros === null
        ? `Reset n${input.node}’s fsync latency`
        : `Set n${input.node}’s fsync latency to ${formatExactDuration(input.micros)}`;
    case 'break-rule':
      return `Break the rule “${input.name}”`;
    case 'crash':
      return `Crash n${input.node}`;
    case 'restart':
      return `Restart n${input.node}`;
    case 'pause':
      return `Pause n${input.node}`;
    case 'resume':
      return `Resume n${input.node}`;
    case 'lose-disk':
      return `Wipe n${input.node}’s disk`;
    case 'damage':
      return `Corrupt record ${input.lsn} of n${input.node}’s log`;
    case 'partition':
      return `Partition the network: ${groupsText(input.groups)}`;
    case 'cut':
      return `Cut the link from ${formatAddress(input.from)} to ${formatAddress(input.to)}`;
    case 'mend':
      return `Heal the link from ${formatAddress(input.from)} to ${formatAddress(input.to)}`;
    case 'isolate':
      return `Isolate n${input.node}`;
    case 'drop-every':
      return `Drop every ${formatStandingLoss(input)}`;
    case 'stop-dropping':
      return `Stop dropping ${formatStandingLoss(input)}`;
    case 'heal':
      return 'Heal all links';
    case 'drop':
      return `Drop message ${input.flight}`;
    case 'delay':
      return `Delay message ${input.flight} by ${formatExactDuration(input.byMicros)}`;
    case 'duplicate':
      return `Duplicate message ${input.flight}`;
    case 'hold':
      return `Hold message ${input.flight}`;
    case 'deliver':
      return `Deliver message ${input.flight}`;
    case 'command':
      return `Send ${formatShortOperation(input.operation)}${input.to === undefined ? '' : ` to ${formatAddress(input.to)}`}${modeText(input.mode)}`;
    case 'stall':
      return `Stall n${input.node}’s fsync for ${formatExactDuration(input.micros)}`;
    case 'fill-disk':
      return `Fill n${input.node}’s disk`;
    case 'free-disk':
      return `Free space on n${input.node}’s disk`;
    case 'battery-failure':
      return `Fail n${input.node}’s cache battery`;
    case 'add-node':
      return 'Add a node';
    case 'reconfigure':
      return `Change the members to ${formatNodeNames(input.members)}${t.namesMembershipPolicy ? ` (${POLICIES[input.policy]})` : ''}`;
    case 'cancel-reconfigure':
      return 'Cancel the membership change';
    case 'transfer':
      return `Transfer leadership to n${input.to}`;
    case 'campaign':
      return `Start an election on n${input.node}`;
    case 'election-timer':
      return `Fire n${input.node}’s election timer`;
    case 'power-failure':
      return 'Cut the power';
    case 'go-on':
      return 'Continue past the violation';
    default:
      return assertNever(input);
  }
}

const POLICIES = { 'stop-the-world': 'stop-the-world', 'alpha-window': 'α-window' } as const;
const modeText = (mode: ReadMode | undefined): string => (mode === undefined || mode === 'log' ? '' : ` (${READ_MODE_LABELS[mode]})`);

/**
 * Describes an applied input: "n1 is paused." Returns null for a crash, restart, command or election, whose results are described
 * separately.
 */
export function describeInputEvent(input: SimulationInput, c: NarrationContext<AnyProtocol>): EventDescriptionPart | null {
  const text = inputEventText(input, c);
  if (text === null) return null;
  const interest = LANDMARKS.has(input.kind) ? 'landmark' : 'notable';
  return { weight: 95, text: () => text, rules: [], topics: ['input', INPUT_KINDS[input.kind].topic], interest };
}

const LANDMARKS: ReadonlySet<SimulationInput['kind']> = new Set<SimulationInput['kind']>([
  'partition',
  'isolate',
  'heal',
  'power-failure',
  'go-on',
  'lose-disk',
  'damage',
  'pause',
  'resume',
  'free-disk',
]);

function inputEventText(input: SimulationInput, c: NarrationContext<AnyProtocol>): string | null {
  const applied = describeAppliedInput(input, protocolUiTextsOf(c.world.config));
  const hasEffect = c.record.notes.length > 0;
  switch (input.kind) {
    case 'crash':
    case 'restart':
    case 'drop':
    case 'transfer':
    case 'command':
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

/** Describes what an input does, as far as that does not depend on the state of the run. */
export function describeAppliedInput(input: SimulationInput, t: ProtocolUiStrings): string {
  switch (input.kind) {
    case 'set':
      return `“${configFieldLabel(input.field, t)}” is ${typeof input.value === 'boolean' ? 'turned' : 'set to'} ${formatSettingValue(input.field, input.value)}.`;
    case 'set-node-sync':
      return input.micros === null
        ? `n${input.node}’s fsync latency is reset to the cluster’s setting.`
        : `n${input.node}’s fsync latency is now ${formatExactDuration(input.micros)}.`;
    case 'break-rule':
      return `From here on, the nodes skip one line of their rules (the switch “${input.name}”).`;
    case 'election-timer':
      return `n${input.node}’s election timer is fired manually.`;
    case 'stall':
      return `n${input.node}’s disk stalls. The next fsync to complete takes ${formatExactDuration(input.micros)} longer.`;
    case 'fill-disk':
      return `n${input.node}’s disk is full, so its next write will fail.`;
    case 'free-disk':
      return `n${input.node}’s disk has free space again.`;
    case 'battery-failure':
      return `n${input.node}’s cache battery has failed. Its next crash can lose records that were reported as durable.`;
    case 'pause':
      return `n${input.node} is paused. Its messages and timers are queued until it resumes.`;
    case 'resume':
      return `n${input.node} resumes and processes its queued events.`;
    case 'lose-disk':
      return `n${input.node}’s disk is wiped, so ${t.diskEmptied}.`;
    case 'damage':
      return `Record ${input.lsn} of n${input.node}’s log is corrupted on disk.`;
    case 'partition':
      return `The network is partitioned: ${groupsText(input.groups)}. Messages pass only within a group.`;
    case 'cut':
      return `Messages from ${formatAddress(input.from)} to ${formatAddress(input.to)} are now dropped. The opposite direction is not affected.`;
    case 'mend':
      return `The link from ${formatAddress(input.from)} to ${formatAddress(input.to)} is healed.`;
    case 'isolate':
      return `n${input.node} is isolated. All messages to and from it are dropped.`;
    case 'drop-every':
      return `Every ${formatStandingLoss(input)} is now dropped. This does not affect other messages.`;
    case 'stop-dropping':
      return `The standing loss of ${formatStandingLoss(input)} ends.`;
    case 'heal':
      return 'All links are healed.';
    case 'power-failure':
      return 'The power fails. All memory, write caches and messages in flight are lost, and every node restarts from its disk.';
    case 'go-on':
      return 'The run continues past the violation. Later violations do not stop it.';
    default:
      return `${describeInput(input, t)}.`;
  }
}

/** Explains why a node ignored a forced election or its election timer. */
export function describeNoElection(node: NodeId, world: AnyWorld): string {
  const reason = nodeStateReaderOf(world).explainNoElection?.(world.node(node).node);
  return `n${node} does not start an election${reason === undefined ? '' : `, because ${reason}`}.`;
}

function describeFlightInput(input: Exclude<InFlightMessageAction, { kind: 'drop' }>, c: NarrationContext<AnyProtocol>): string {
  const flight = c.record.sent.at(-1);
  if (flight === undefined) return `${describeInput(input, protocolUiTextsOf(c.world.config))}.`;
  const what = `${formatMessageWithSender(flight.message, flight.from)} to ${formatAddress(flight.to)}`;
  if (input.kind === 'duplicate') return `${what} is duplicated and will arrive twice.`;
  if (input.kind === 'hold') return `${what} is held until it is delivered manually.`;
  if (input.kind === 'deliver') return `${what} is delivered manually.`;
  return `${what} is delayed by ${formatExactDuration(input.byMicros)} and will arrive at ${formatTime(flight.arrivesAt)}.`;
}

const groupsText = (groups: readonly (readonly number[])[]): string => groups.map((g) => g.map(formatAddress).join(' ')).join(' | ');

/** Returns a setting's label in the protocol's terms. */
export const configFieldLabel = (field: ConfigFieldName, t: ProtocolUiStrings): string =>
  CONFIG_FIELDS[field].label.replace(/\bCheckpoint/, capitalize(t.checkpoint)).replace(/\bcheckpoint/, t.checkpoint);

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
}

export const INPUT_KINDS: Readonly<Record<SimulationInput['kind'], InputAppearance>> = {
  set: { topic: 'input', marker: 'input' },
  'set-node-sync': { topic: 'disk', marker: 'input' },
  'break-rule': { topic: 'fault', marker: 'input' },
  crash: { topic: 'fault', marker: null },
  restart: { topic: 'fault', marker: 'restart' },
  pause: { topic: 'fault', marker: 'input' },
  resume: { topic: 'fault', marker: 'input' },
  'lose-disk': { topic: 'fault', marker: 'input' },
  damage: { topic: 'fault', marker: 'input' },
  partition: { topic: 'network', marker: 'cut' },
  cut: { topic: 'network', marker: 'cut' },
  mend: { topic: 'network', marker: 'healed' },
  isolate: { topic: 'network', marker: 'cut' },
  'drop-every': { topic: 'network', marker: 'cut' },
  'stop-dropping': { topic: 'network', marker: 'healed' },
  heal: { topic: 'network', marker: 'healed' },
  drop: { topic: 'network', marker: null },
  delay: { topic: 'network', marker: 'input' },
  duplicate: { topic: 'network', marker: 'input' },
  hold: { topic: 'network', marker: 'input' },
  deliver: { topic: 'network', marker: null },
  command: { topic: 'client', marker: 'input' },
  campaign: { topic: 'election', marker: 'input' },
  'election-timer': { topic: 'election', marker: 'input' },
  transfer: { topic: 'election', marker: 'input' },
  stall: { topic: 'disk', marker: 'input' },
  'fill-disk': { topic: 'disk', marker: 'input' },
  'free-disk': { topic: 'disk', marker: 'restart' },
  'battery-failure': { topic: 'fault', marker: 'input' },
  'add-node': { topic: 'membership', marker: 'membership' },
  reconfigure: { topic: 'membership', marker: 'input' },
  'cancel-reconfigure': { topic: 'membership', marker: 'input' },
  'power-failure': { topic: 'fault', marker: 'power-failure' },
  'go-on': { topic: 'violation', marker: 'input' },
};
