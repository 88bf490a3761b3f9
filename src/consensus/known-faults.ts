// A run must replay unchanged, so a run of a released engine keeps the faults that later engines fixed.
import type { EventNumber } from '../base/index.ts';

const FIXED_IN_ENGINE_5 = {
  'adopt-stale-stop': 'A new leader recovers a stop-the-world entry although the old members may have chosen later slots.',
  'keep-read-confirmed': 'A read stays confirmed by the old members after the leader learns of new members.',
  'overwrite-lease': 'A heartbeat from another leader ends a lease that is still valid.',
  'lease-below-checkpoint':
    'A follower’s lease ignores the entries in a checkpoint that the leader has just installed, so a read can be stale.',
  'keep-old-proposals': 'A leader counts the votes of new members for an entry that it proposed to the old members.',
  'overwrite-chosen-vote': 'A late Accept replaces a node’s vote for a chosen entry, and the node applies the wrong entry after a restart.',
  'stop-announcing-members': 'A removed node stops announcing the new members before any of them knows, so no leader may be elected.',
  'lead-after-removal': 'A removed leader keeps proposing commands, so under steady load it never hands over to the new members.',
  'check-new-members-early': 'A leader that learns of new members steps down for lack of their replies before sending them a heartbeat.',
  'lose-repair': 'Under load, a Raft leader never resends a lost log repair, so the follower never catches up.',
  'starve-heartbeat-timer': 'Quorum reads keep restarting a Raft leader’s heartbeat timer, so a failed transfer never ends.',
  'retry-takeover': 'A preferred leader that failed to take over tries again at once, so elections never stop.',
  'reelect-stuck-candidate': 'Ballot leader election keeps electing a node that cannot finish Phase 1.',
  'transfer-without-quorum': 'A leader resigns for a transfer although too few nodes respond to elect its successor.',
  'flood-resends': 'A leader resends Accept messages that are still queued on a slow link.',
  'keep-catch-up-backoff': 'A follower whose requests for entries went unanswered waits just as long before it asks a new leader.',
  'hide-installed-checkpoint': 'A node does not pass on an installed checkpoint before syncing it, so its stalled disk blocks a follower.',
  'short-check-quorum': 'A Raft leader steps down after one election timeout without replies, while a Multi-Paxos leader waits for two.',
} as const;

const FIXED_IN_ENGINE_6 = {
  'discard-chosen-stop': 'A new leader replaces a stop-the-world entry with a no-op, although the entry may be chosen.',
  'checkpoint-hides-change': 'After installing a checkpoint, a leader counts the votes of new members for a proposal to the old members.',
  'propose-in-chosen-slot': 'A leader proposes in a slot above a gap that it knows to be chosen, so a follower can apply the wrong entry.',
  'wait-for-checkpoint': 'A leader that is behind a checkpoint keeps asking one node for it, and proposes nothing while that node is down.',
  'learner-blocks-election': 'A new Raft server with uncommitted entries refuses its vote, although it cannot be elected itself.',
  'drain-while-waiting': 'A stop-the-world change holds back all commands while it waits for members that do not respond.',
  'trust-silent-members': 'A new leader changes to members of which no quorum has replied to it, so the cluster can halt.',
  'revive-abandoned-change': 'A new leader recovers a membership change that was proposed to earlier members, which undoes a newer change.',
  'idle-window': 'An α-window change takes effect only after α more commands, so it never ends in an idle cluster.',
  'ignore-follower-lease': 'A follower that has not promised the leader’s ballot gets a lease and does not use it, so its reads time out.',
} as const;

const FIXED_IN_ENGINE_7 = {
  'witness-discards-entries':
    'A witness that installs a checkpoint discards entries that a replica may lack, so one lost disk can lose chosen commands.',
  'lose-checkpoint-keep-truncation':
    'After a battery failure, a crash loses a checkpoint but keeps the later truncation, which leaves a gap in the log.',
  'keep-checkpoint-round':
    'After a change of policy or an install, a coordinated round misses the leader’s checkpoint, and can block all later rounds.',
  'lose-checkpoint-deadline': 'A node loses the deadline of a deferred checkpoint, so it takes no checkpoint while it is busy.',
  'skip-recovery-truncation': 'A restarted node keeps the records that its checkpoint covers, and replays them at every restart.',
  'resend-before-sync':
    'A candidate queues copies of its Prepare behind the fsync that the first copy waits for, and sends them all at once.',
  'keep-bandwidth-backlog': 'After a bandwidth limit is raised, the queued messages are still sent at the old rate.',
} as const;

/** The faults that runs of released engines report, each described in one sentence. */
export const KNOWN_FAULTS = { ...FIXED_IN_ENGINE_5, ...FIXED_IN_ENGINE_6, ...FIXED_IN_ENGINE_7 } as const;

export type KnownFault = keyof typeof KNOWN_FAULTS;

/** Each fault is turned on in every engine before the one that fixed it. */
const FIXES = [
  { engine: 5, faults: FIXED_IN_ENGINE_5 },
  { engine: 6, faults: FIXED_IN_ENGINE_6 },
  { engine: 7, faults: FIXED_IN_ENGINE_7 },
];

/** Whether a run with these settings keeps the fault. Code asks for a fault by name, and never compares engine versions. */
export const hasKnownFault = (settings: { readonly engine: number }, fault: KnownFault): boolean =>
  FIXES.some(({ engine, faults }) => settings.engine < engine && fault in faults);

/** Reports that a node of a released engine acted on a known fault. */
export interface KnownFaultNote {
  readonly kind: 'known-fault';
  readonly fault: KnownFault;
}

export const knownFaultNote = (fault: KnownFault): KnownFaultNote => ({ kind: 'known-fault', fault });

/** The first event at which a run met a known fault. */
export interface KnownFaultOccurrence {
  readonly fault: KnownFault;
  readonly event: EventNumber;
}
