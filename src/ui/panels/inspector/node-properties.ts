// Optional inspector entries for a node: membership, checkpoint, leases, clock, processor and network card.
import {
  capitalize,
  formatDuration,
  pluralize,
  formatInteger,
  formatTime,
  formatAddress,
  phrase,
  type Terms,
} from '../../../base/index.ts';
import type { CheckpointViewModel, Frame, LeaseViewModel, NodeViewModel } from '../../../core/view/frame.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';

type Entry = readonly [name: string, value: string];

export function optionalNodeProperties(n: NodeViewModel, frame: Frame): Entry[] {
  const t = termsOf(n);
  return [
    ...membershipEntries(n, frame, t),
    ...(n.checkpoint === undefined ? [] : checkpointEntries(n, n.checkpoint, t)),
    ...(n.leases ?? []).map((l) => leaseEntry(l, frame.at, t)),
    ...(n.clock === '' ? [] : ([['Clock error', n.clock]] as const)),
    ...processorEntries(n, frame.at),
    ...blockingSyncEntries(n),
    ...networkCardEntries(n, frame.at),
  ];
}

/** The state of a node in Paxos for one value. */
export function oneValueNodeProperties(n: NodeViewModel, { at }: Frame): Entry[] {
  const { role, wanted, proposed, decision } = n.oneValue!;
  const entries: Entry[] = [];
  if (role === 'acceptor') entries.push(['Has promised', n.promised?.text ?? 'nothing yet']);
  if (wanted !== null) entries.push(['Wants', wanted]);
  if (n.promises !== null)
    entries.push(['Promises', `${n.promises.from.length}${n.promises.needed === null ? '' : ` of ${n.promises.needed} needed`}`]);
  if (proposed !== null) entries.push(['Proposes', proposed]);
  entries.push(['Known decision', decision ?? 'none']);
  if (n.cutTo.length > 0) entries.push(['Links cut to', n.cutTo.map(formatAddress).join(', ')]);
  return [...entries, ...processorEntries(n, at), ...blockingSyncEntries(n), ...networkCardEntries(n, at)];
}

// Rules M1, M5, A4: the inspector shows a node's membership only if the cluster's membership has ever changed.
function membershipEntries({ membership, unaware }: NodeViewModel, { log, nodes }: Frame, t: Terms): Entry[] {
  const changed = log.members !== undefined || nodes.some((n) => n.membership !== undefined && n.membership !== 'member');
  if (unaware === true) return [['Membership', 'removed, but the node does not know it yet']];
  if (!changed || membership === undefined) return [];
  return [['Membership', membershipLabels(t)[membership]]];
}

const membershipLabels = (t: Terms): Readonly<Record<NonNullable<NodeViewModel['membership']>, string>> => ({
  member: 'member, according to its own log',
  learner: `learner: it receives ${t.choose.participle} ${t.entry.plural}, but does not count toward a quorum yet`,
  removed: 'removed from the cluster',
  proposer: 'proposer: it is not an acceptor, so it counts in no quorum',
  idle: 'not a member, and it has not proposed yet',
});

/** Describes a node's checkpoint state (rules C1, C5, D6). */
function checkpointEntries(n: NodeViewModel, c: CheckpointViewModel, t: Terms): Entry[] {
  const facts: Entry[] = [];
  if (c.index > 0)
    facts.push([capitalize(t.checkpoint.singular), `${t.slot.singular} ${c.index}, ${formatInteger(c.bytes)} bytes, on disk`]);
  if (c.taking !== null) {
    const { index, bytes, until } = c.taking;
    const stage = until === null ? 'written, waiting for fsync' : `serializing until ${formatTime(until)} ms`;
    facts.push([`Taking a ${t.checkpoint.singular}`, `${t.slot.singular} ${index}, ${formatInteger(bytes)} bytes: ${stage}`]);
  }
  if (c.installingFrom !== 0) facts.push(['Installing', `the ${t.checkpoint.singular} that ${formatAddress(c.installingFrom)} sent`]);
  if ((n.logFloor ?? 0) > 0) facts.push(['Log truncated up to', `${t.slot.singular} ${n.logFloor}`]);
  return facts;
}

/** Describes a leader's or follower's lease (rules Q3, Q4). */
function leaseEntry(l: LeaseViewModel, at: number, t: Terms): Entry {
  const until = `until ${formatTime(l.until)} ms, ${formatDuration(Math.max(0, l.until - at))} left`;
  switch (l.what) {
    case 'leader':
      return ['Lease as leader', `${until}: serves reads locally (rule ${t.rules.lease})`];
    case 'follower':
      return ['Lease as follower', `${until}: serves reads locally (rule Q4)`];
    case 'holder':
      return ['Granted a lease', `to ${formatAddress(l.node)}, ${until}: writes need that node’s ${phrase('vote:counted')} (rule Q4)`];
    case 'bound':
      return [
        'Rejects',
        `${l.node === 0 ? 'every candidate' : `candidates other than ${formatAddress(l.node)}`}, ${until} (rule ${t.rules.lease})`,
      ];
  }
}

function processorEntries({ processor, status }: NodeViewModel, at: number): Entry[] {
  if (status === 'crashed' || (processor.waiting === 0 && processor.busyUntil <= at)) return [];
  const busy = processor.busyUntil > at ? `busy for another ${formatDuration(processor.busyUntil - at)}` : 'idle';
  return [['CPU', processor.waiting === 0 ? busy : `${busy}; ${pluralize(processor.waiting, 'event queued', 'events queued')}`]];
}

function blockingSyncEntries({ blockedBySync }: NodeViewModel): Entry[] {
  return blockedBySync === undefined ? [] : [['Blocked', `by fsync; ${pluralize(blockedBySync.waiting, 'event queued', 'events queued')}`]];
}

function networkCardEntries({ cardBusyUntil = 0, status }: NodeViewModel, at: number): Entry[] {
  return status === 'crashed' || cardBusyUntil <= at
    ? []
    : [['Network card', `busy sending for another ${formatDuration(cardBusyUntil - at)}`]];
}
