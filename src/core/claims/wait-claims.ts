// What a node is waiting for. A wait follows from the current state alone, so every frame has it.
import { formatNodeList, nodeName, pluralize, phrase, type NodeId, type Slot, type Terms } from '../../base/index.ts';

interface WaitDetails {
  readonly slot: Slot;
  readonly count: number;
  readonly nodes: readonly NodeId[];
  readonly text: string;
}

type WaitWording = (w: Omit<WaitDetails, 'nodes'> & { readonly nodes: string }, t: Terms) => string;

/** Each comment defines when the wait is true. Except in the first three, the node is up. */
const WAITS = {
  /** The node is crashed. */
  down: () => 'is down until it is restarted',
  /** The node is paused, and has `count` deferred events. */
  paused: (w) => `is paused until it is resumed${w.count === 0 ? '' : `, with ${pluralize(w.count, 'event')} queued`}`,
  /** The node is damaged, and `text` is the reason that it reports. */
  damaged: (w) => `has stopped, because ${w.text}`,
  /** The replay of its log after a restart has not ended. */
  replay: () => 'is replaying its log, and receives no messages until it has finished',
  /** Its processor is busy, and `count` events are queued for it. */
  cpu: (w) => `waits for its busy CPU, with ${pluralize(w.count, 'event')} queued`,
  /** It has a sync in progress, in a run in which that blocks the node, and `count` events are queued for it. */
  'blocking-fsync': (w) => `is blocked until its fsync ends${w.count === 0 ? '' : `, with ${pluralize(w.count, 'event')} queued`}`,
  /** The first message to another node that it holds until a sync has the type `text`, and refers to `slot` unless that is 0. */
  fsync: (w, t) => `waits for fsync before it sends ${w.text}${w.slot === 0 ? '' : ` for ${t.slot.singular} ${w.slot}`}`,
  /** It is a candidate, and needs at least `count` more promises or votes. */
  election: (w, t) => `waits for ${w.count} more ${w.count === 1 ? t.promise.singular : t.promise.plural}`,
  /** The function `text` of rule code has received replies for its open round, and has not returned true. */
  'rule-code': (w) => `waits until ${w.text} returns true`,
  /** It runs a Raft pre-vote, and needs at least `count` more. */
  'pre-votes': (w) => `waits for ${pluralize(w.count, 'more pre-vote')}`,
  /** It leads, and has not counted a quorum for its proposal in `slot`. */
  quorum: (w, t) => `waits for a quorum to acknowledge ${t.slot.singular} ${w.slot}`,
  /** It is a Raft leader whose first entry, at `slot`, is not committed, and it counts copies only for entries of its own term. */
  'own-term': (w) => `commits entries of earlier terms only together with its own entry at index ${w.slot}`,
  /** It leads and has a quorum for `slot`, but `nodes` have its leases, and have not voted there unless the entry is a configuration. */
  'lease-holders': (w) => `has a quorum for slot ${w.slot}, but waits for the lease holders${w.nodes === '' ? '' : `: ${w.nodes}`}`,
  /** It has been told that the log is chosen up to `slot`, which is above its commit index. A leader learns the entries from `nodes`. */
  entries: (w) => `waits for the chosen entries up to slot ${w.slot}${w.nodes === '' ? '' : ` from ${w.nodes}`}`,
  /** It does not know that `slot` is chosen, although it is, and does not lead. */
  'commit-index': (w, t) => `can learn that ${t.slot.singular} ${w.slot} is ${t.choose.participle} only from a later message`,
  /** A message of type `text` with an entry for `slot` is in flight or held, from `nodes` to this node. */
  delivery: (w, t) => `has not yet received the ${w.text} that ${w.nodes} has sent for ${t.slot.singular} ${w.slot}`,
  /** The leader `nodes` is up, and does not reach it, in the sense of the claim `reach`. */
  unreached: (w) => `cannot exchange entries and acknowledgments with the leader ${w.nodes}`,
  /** It knows a later slot to be chosen, but not `slot`, which is the next one to apply. */
  gap: (w) => `must apply slot ${w.slot} first, and does not know what is chosen there`,
  /** It leads, and is transferring the leadership to `nodes`. */
  transfer: (w) => `waits for ${w.nodes} to take over`,
  /** As `transfer`, in Multi-Paxos, while the leader still proposes new commands. */
  successor: (w) => `waits for ${w.nodes} to catch up, and for any follower leases to expire, before ${w.nodes} takes over`,
  /** As `transfer`, in Multi-Paxos, once the leader proposes no new commands. */
  'transfer-drain': (w) => `waits for its open slots to be chosen before ${w.nodes} takes over`,
  /** It leads, and has not yet proposed the requested change to `nodes`, because of the stated condition. So do the next four. */
  'change-drain': (w) => `holds back commands until all open slots are chosen, before it changes the members to ${w.nodes}`,
  'change-catch-up': (w) => `waits for the new nodes to catch up before it changes the members to ${w.nodes}`,
  'change-replies': (w) => `waits for a quorum of ${w.nodes} to respond before it proposes them as the members`,
  'change-window': (w) => `waits for room in the window before it changes the members to ${w.nodes}`,
  'change-own-term': (w) => `must commit an entry of its own term before it changes the members to ${w.nodes}`,
  /** It is a Raft leader whose latest configuration is `text` (joint or new), and either joint or not committed. */
  'change-commit': (w) => `waits for the ${w.text} configuration to be committed`,
  /** It leads, and holds back commands for a change that it has proposed. */
  'change-effect': () => 'holds back commands until the membership change is in effect',
  /** It leads, and lacks promises from a quorum of its newest configuration, which has the members `nodes` from `slot` on. */
  'change-promises': (w) => `waits for promises from a quorum of ${w.nodes}, the members from slot ${w.slot} on`,
  /** It leads, has `count` queued commands, and its batch timer is running. `text` is the size of a full batch. */
  batch: (w) => `is collecting a batch: ${w.count} of ${w.text} commands so far`,
  /** It leads, and has `count` queued commands. */
  queue: (w) => `has ${pluralize(w.count, 'queued command')} that it cannot propose yet`,
  /** It leads, and holds `count` reads that are not confirmed. */
  'read-quorum': (w) => `holds ${pluralize(w.count, 'read')} until a quorum confirms that it still leads`,
  /** It is a follower with `count` reads, and some have no lease yet. */
  'read-lease': (w) => `holds ${pluralize(w.count, 'read')} until it gets a lease`,
  /** It is a follower with `count` reads, the last of which needs `slot` applied. */
  'read-apply': (w) => `holds ${pluralize(w.count, 'read')} until it has applied slot ${w.slot}`,
  /** It leads a coordinated checkpoint of `slot` that is not complete. */
  'checkpoint-round': (w) => `waits for all members to checkpoint slot ${w.slot} before logs are truncated`,
  /** It is taking a checkpoint of `slot`, and has not written it yet. */
  serialize: (w) => `is serializing a checkpoint at slot ${w.slot}`,
  /** It has written a checkpoint of `slot` that is not synced: one from `nodes`, or else its own. */
  'checkpoint-fsync': (w) => `waits for the fsync of the checkpoint at slot ${w.slot}${w.nodes === '' ? '' : ` from ${w.nodes}`}`,
  /** It is a learner that knows no leader. `nodes` is a running leader that was asked to add it, if there is one. */
  learner: (w) => (w.nodes === '' ? 'waits for a membership change that adds it' : `waits to catch up from ${w.nodes}, which is adding it`),
  /** It is a follower that knows no leader. So it is in the remaining waits, each with the stated condition. */
  leader: () => 'waits for a leader',
  timeout: () => 'waits for a leader, and starts an election when its timeout expires',
  witness: () => 'waits for a leader, because a witness never starts an election',
  lease: () => 'cannot start an election until the lease that it granted expires',
  probe: (w) => `waits for the probe round to end, with ${w.text} as its own ${phrase('ballot')}`,
  'back-off': () => 'backs off before its next election',
} as const satisfies Readonly<Record<string, WaitWording>>;

export type Wait = { readonly reason: keyof typeof WAITS } & Partial<WaitDetails>;

/** The text of a `waiting` claim, or '' without a wait. */
export function wordWait(node: NodeId, wait: Wait | null, t: Terms): string {
  if (wait === null) return '';
  const { reason, slot = 0, count = 0, nodes = [], text = '' } = wait;
  return `${nodeName(node)} ${WAITS[reason]({ slot, count, text, nodes: nodes.length === 0 ? '' : formatNodeList(nodes) }, t)}.`;
}
