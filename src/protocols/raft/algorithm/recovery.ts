// Rebuilds a server's term, vote, snapshot and log by replaying its disk records (rule RP1). A server whose disk is damaged or lost does
// not participate (rule RP2).
import { spellNode, type NodeId, type Slot } from '../../../base/index.ts';
import { StateMachine } from '../../../consensus/state-machine.ts';
import { RaftLog, type RaftLogEntry } from './log.ts';
import type { RaftRecord } from './records.ts';
import type { RaftServer } from './server.ts';
import type { RaftSettings } from './settings.ts';
import type { RaftSnapshot } from './snapshot.ts';
import { NO_TAKEOVER_BACKOFF } from '../../../consensus/index.ts';

/** State accumulated while replaying disk records. */
export interface RaftReplayState {
  identity: NodeId | null;
  term: number;
  votedFor: NodeId;
  snapshot: RaftSnapshot | null;
  /** `tail` holds the entries after the snapshot, starting at index `first`. */
  first: Slot;
  tail: RaftLogEntry[];
  replayed: number;
}

export const beginRaftReplay = (): RaftReplayState => ({
  identity: null,
  term: 0,
  votedFor: 0,
  snapshot: null,
  first: 1,
  tail: [],
  replayed: 0,
});

/** Builds a restarted server from its records. `damage` is the reason why the disk cannot be trusted, or null. */
export function recoverServer(id: NodeId, settings: RaftSettings, records: Iterable<RaftRecord>, damage: string | null): RaftServer {
  const recovered = beginRaftReplay();
  for (const r of records) replayRaftRecord(recovered, r);
  const { snapshot } = recovered;
  const log = new RaftLog(settings.members);
  const machine = new StateMachine();
  if (snapshot !== null) {
    log.replace(snapshot.index, snapshot.term, snapshot.configuration);
    machine.load(snapshot.state);
  }
  for (const e of recovered.tail) log.append(e);
  const index = snapshot?.index ?? 0;
  return {
    id,
    settings,
    damage: damage ?? identityDamage(id, recovered.identity),
    replayed: recovered.replayed,
    term: recovered.term,
    votedFor: recovered.votedFor,
    log,
    role: 'follower',
    leader: 0,
    heardAt: null,
    barredUntil: 0,
    removedAt: null,
    candidacy: null,
    leadership: null,
    takeover: NO_TAKEOVER_BACKOFF,
    commitIndex: index,
    appliedIndex: index,
    machine,
    waiting: new Map(),
    snapshot,
    taking: null,
  };
}

function identityDamage(id: NodeId, identity: NodeId | null): string | null {
  if (identity === id) return null;
  return identity === null ? 'its disk is empty: its vote and its log are lost' : `its disk is ${spellNode(identity)}’s`;
}

export function replayRaftRecord(recovered: RaftReplayState, r: RaftRecord): void {
  recovered.replayed++;
  switch (r.type) {
    case 'identity':
      recovered.identity = r.node;
      return;
    case 'term':
      recovered.term = r.term;
      recovered.votedFor = r.votedFor;
      return;
    case 'append':
      // Earlier entries may already be deleted from disk if a later snapshot record covers them.
      if (r.index <= recovered.first || recovered.tail.length === 0) {
        recovered.first = r.index;
        recovered.tail = [];
      } else recovered.tail.length = r.index - recovered.first;
      recovered.tail.push({ term: r.term, entry: r.entry });
      return;
    case 'snapshot': {
      const { index } = r.snapshot;
      recovered.term = r.term;
      recovered.votedFor = r.votedFor;
      recovered.snapshot = r.snapshot;
      recovered.tail = recovered.tail.slice(Math.max(0, index + 1 - recovered.first), Math.max(0, r.last + 1 - recovered.first));
      recovered.first = index + 1;
    }
  }
}
