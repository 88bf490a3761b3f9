// One source runs engines 4 and 5. A run must replay unchanged, so a run of engine 4 keeps the faults that engine 5 fixed. Each fix is
// guarded by one of the two functions below.
import type { CommonSettings } from './settings.ts';

/** The faults of engine 4, each described in one sentence. */
export const KNOWN_FAULTS = {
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

export type KnownFault = keyof typeof KNOWN_FAULTS;

/** Reports that a node of an engine 4 run acted on a known fault. */
export interface KnownFaultNote {
  readonly kind: 'known-fault';
  readonly fault: KnownFault;
}

export interface NodeWithKnownFaults {
  readonly settings: Pick<CommonSettings, 'engine'>;
  /** The faults that this node has reported since it started. They do not affect its behavior. */
  knownFaults: readonly KnownFault[];
}

/** Whether the run follows the rules of engine 4. */
export const usesEngine4 = ({ settings }: Pick<NodeWithKnownFaults, 'settings'>): boolean => settings.engine <= 4;

/** Returns whether the run keeps the fault, and reports the first occurrence. Call this only when the fix would change the outcome. */
export function keepsKnownFault(node: NodeWithKnownFaults, fault: KnownFault, out: { push(note: KnownFaultNote): unknown }): boolean {
  if (!usesEngine4(node)) return false;
  if (!node.knownFaults.includes(fault)) {
    node.knownFaults = [...node.knownFaults, fault];
    out.push({ kind: 'known-fault', fault });
  }
  return true;
}
