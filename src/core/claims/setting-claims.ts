// Claims that name a setting, or a property of the hardware, in the step where it has its effect.
import { capitalize, formatDuration, formatInteger, nodeName, type Micros, type NodeId, type Slot } from '../../base/index.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { nameCheckpoint } from './disk-claims.ts';
import { draw, nameReceivedMessage, nameSlots, type MessageRef, type Vocabulary } from './parts.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';

/** Why a node handles no messages or timers: its `fsync` with `blockingSync`, or a `checkpoint` that it serializes in blocking mode. */
export type BlockingCause = 'fsync' | 'checkpoint';

export interface SettingClaims {
  /** The leader is up, and its sync ends in `micros`, which is more than the election timeout. `isBlocking` is the setting `blockingSync`. */
  'slow-leader-sync': { leader: NodeId; micros: Micros; timeoutMicros: Micros; isBlocking: boolean };
  /** Another node's election timer fires. The leader is up and blocked, and its heartbeat timer is waiting in its inbox. */
  'leader-blocked': { leader: NodeId; cause: BlockingCause };
  /** The message arrives at a blocked node, and is queued. The block ends in `micros`. */
  'request-blocked': { message: MessageRef; cause: BlockingCause; micros: Micros };
  /**
   * The acting node's election timer fires. The election timeout is shorter than `micros`, which is the `heartbeat` interval, that
   * interval plus the `delay` of a leader's message that is in flight to the node, or the node's shortest `round-trip` without jitter.
   */
  'timeout-too-short': { timeoutMicros: Micros; micros: Micros; limit: 'heartbeat' | 'delay' | 'round-trip' };
  /**
   * The node begins a checkpoint of the slot, which takes `micros` to serialize. In idle mode, `deferral` says which timer has fired: the
   * one for an `idle` period, or the `deadline`.
   */
  'checkpoint-begun': { node: NodeId; slot: Slot; micros: Micros; isBlocking: boolean; deferral: 'idle' | 'deadline' | null };
  /** The leader's coordinated checkpoint of the slot is not complete. These members have not reported it, and have not synced it. */
  'checkpoint-awaited': { leader: NodeId; slot: Slot; nodes: readonly NodeId[] };
  /** The run is thrifty. The leader has sent this Accept, but none for the same slot and ballot to the node. */
  'thrifty-skipped': { node: NodeId; message: MessageRef };
  /** The link has this bandwidth, and finishes transmitting the message `micros` after it has left its sender. */
  'slow-link': { message: MessageRef; kibPerSecond: number; micros: Micros };
  /** The node is in the step's quorum, and in this region, unlike the leader. Their round trip takes `micros` without jitter. */
  'remote-quorum': { leader: NodeId; node: NodeId; region: string; micros: Micros };
  /** The run has this lease duration and this bound on clock drift, and its leases allow for the drift. */
  'lease-margin': { leaseMicros: Micros; driftPpm: number };
  /** The node's clock runs slow by this rate, in a run with the switch `no-drift-bound`. */
  'slow-clock': { node: NodeId; driftPpm: number };
  /** A crash leaves a partly written record on the node's disk, or a restart removes it (`isRemoved`). `isSafe` if the cut is harmless. */
  'torn-record': { node: NodeId; isRemoved: boolean; isSafe?: true };
  /** Flexible quorums: of `members` nodes, a write needs `write` and an election needs `election`. The sizes differ, and the quorums intersect. */
  'quorum-sizes': { leader: NodeId; members: number; election: number; write: number };
  /** The node is a witness. */
  witness: { node: NodeId };
}

const nameCause = (cause: BlockingCause, t: Vocabulary): string => (cause === 'fsync' ? 'fsync' : t.checkpoint.singular);
const formatPpm = (ppm: number): string => `${Number((ppm / 10_000).toPrecision(2))}%`;

const TIMEOUT_LIMITS = {
  heartbeat: 'the heartbeat interval',
  delay: 'the heartbeat interval plus the delay of that message',
  'round-trip': 'a round trip to the nearest node',
} as const;

const DEFERRALS = {
  idle: 'has been idle long enough, and now ',
  deadline: 'has not become idle within the maximum wait, and now ',
} as const;

export const SETTING_CLAIMS = {
  'slow-leader-sync': temporary(
    'event',
    'built-in',
    ({ leader }, now) => now.syncedRecords(leader),
    ({ leader, micros, timeoutMicros, isBlocking }) => ({
      label: 'Slow fsync',
      text: [
        `The fsync of the leader ${nodeName(leader)} needs another ${formatDuration(micros)}, longer than the election timeout of ${formatDuration(timeoutMicros)}.`,
        ...(isBlocking
          ? [
              `In this run, fsync blocks the node, so ${nodeName(leader)} sends no heartbeats until it ends.`,
              'Real systems differ: a slow disk can delay the heartbeats of etcd, but not those of a system that sends them independently.',
            ]
          : [
              'In this run, heartbeats do not wait for fsync, so the slow disk causes no election.',
              'Real systems differ: a slow disk can delay the heartbeats of etcd. The setting “fsync blocks the node” shows that.',
            ]),
      ],
      nodes: [leader],
      captions: { [leader]: 'slow fsync' },
    }),
  ),
  'leader-blocked': temporary(
    'reason',
    'built-in',
    ({ leader }, now) => now.hasHeartbeatTimer(leader),
    ({ leader, cause }, t) => ({
      text: `The leader ${nodeName(leader)} is blocked by its ${nameCause(cause, t)}, and cannot send its heartbeat.`,
      nodes: [leader],
    }),
  ),
  'request-blocked': temporary(
    'event',
    'built-in',
    ({ message }, now) => now.isQueued(message),
    ({ message, cause, micros }, t) => ({
      label: 'Blocked',
      text: `${capitalize(nameReceivedMessage(message))} is queued at ${nodeName(message.to)}, which is blocked by its ${nameCause(cause, t)} for another ${formatDuration(micros)}.`,
      nodes: [message.to],
      messages: draw([message], 'arrived'),
    }),
  ),
  'timeout-too-short': lasting('detail', 'built-in', ({ timeoutMicros, micros, limit }) => ({
    text: `The election timeout of ${formatDuration(timeoutMicros)} is shorter than ${TIMEOUT_LIMITS[limit]}, ${formatDuration(micros)}.`,
  })),
  'checkpoint-begun': lasting('event', 'built-in', ({ node, slot, micros, isBlocking, deferral }, t) => ({
    label: capitalize(t.checkpoint.singular),
    episode: capitalize(t.checkpoint.singular),
    text: [
      `${nodeName(node)} ${deferral === null ? '' : DEFERRALS[deferral]}starts ${nameCheckpoint(slot, t)}, which takes ${formatDuration(micros)} to serialize.`,
      isBlocking
        ? `In blocking mode, ${nodeName(node)} handles no messages or timers during that time.`
        : deferral === null
          ? `${nodeName(node)} serializes a copy of its state in the background, and keeps handling messages.`
          : `In idle mode, a node postpones ${t.checkpoint.withArticle} while it keeps applying entries, up to a time limit.`,
    ],
    nodes: [node],
    slots: [slot],
    captions: { [node]: isBlocking ? 'blocked' : 'serializes' },
  })),
  'checkpoint-awaited': temporary(
    'event',
    'built-in',
    ({ leader }, now) => now.logStart(leader),
    ({ leader, slot, nodes }, t) => ({
      label: 'Wait',
      text: [
        `${nodeName(leader)} waits for ${formatNodeNames(nodes)} to save the ${t.checkpoint.singular} of ${nameSlots([slot], t)}.`,
        `A coordinated ${t.checkpoint.singular} truncates the logs only when every member has it, or a quorum after the maximum wait.`,
      ],
      nodes: [leader, ...nodes],
      slots: [slot],
    }),
  ),
  'thrifty-skipped': lasting('reason', 'built-in', ({ node, message: { from, slot } }) => ({
    text: `The thrifty leader ${nodeName(from)} sent the Accept for slot ${slot} only to a quorum, which did not include ${nodeName(node)}.`,
  })),
  'slow-link': lasting('detail', 'built-in', ({ message: { to }, kibPerSecond, micros }) => ({
    text: `At ${formatInteger(kibPerSecond)} KiB/s, the link to ${nodeName(to)} needs ${formatDuration(micros)} to transmit it, and later messages queue behind it.`,
  })),
  'remote-quorum': lasting('detail', 'built-in', ({ leader, node, region, micros }) => ({
    text: `The quorum includes ${nodeName(node)} in another region (${region}), so ${nodeName(leader)} waits for a round trip of about ${formatDuration(micros)}.`,
  })),
  'lease-margin': lasting('reason', 'built-in', ({ leaseMicros, driftPpm }) => ({
    text: `Clocks can drift by ${formatPpm(driftPpm)}, so a node that grants the ${formatDuration(leaseMicros)} lease waits that much longer, and the leader ends it that much sooner.`,
  })),
  'slow-clock': lasting('reason', 'built-in', ({ node, driftPpm }) => ({
    text: `The clock of ${nodeName(node)} runs ${formatPpm(driftPpm)} slow, and its lease does not allow for that.`,
  })),
  'torn-record': lasting('detail', 'built-in', ({ node, isRemoved, isSafe }) => ({
    text: isRemoved
      ? `It has cut off a torn record${isSafe === true ? ', which it had never acknowledged' : ' at the end of its log'}.`
      : `The disk had just begun to write a record from the cache, so the log of ${nodeName(node)} ends in a torn record, whose checksum is wrong.`,
  })),
  'quorum-sizes': lasting('detail', 'built-in', ({ members, election, write }) => ({
    text: `A write needs ${write} of the ${members} members, and an election needs ${election}. That is safe, because any ${write} and any ${election} have a member in common.`,
  })),
  witness: lasting('detail', 'built-in', ({ node }) => ({
    text: `${nodeName(node)} is a witness: it stores the log and counts toward a quorum, but has no state and never leads.`,
  })),
} satisfies ClaimRows<SettingClaims>;
