// Rebuilds a server's term, vote, snapshot and log by replaying its disk records (RP1). A server whose disk is damaged or lost does not
// participate (RP2).
import type { NodeId, Slot } from '../../../base/units.ts';
import { Machine } from '../../common/machine.ts';
import { RaftLog, type LogEntry } from './log.ts';
import type { RaftRecord } from './records.ts';
import type { Server } from './server.ts';
import type { RaftSettings } from './settings.ts';
import type { Snapshot } from './snapshot.ts';

/** State accumulated while replaying disk records. */
interface Found {
  identity: NodeId | null;
  term: number;
  votedFor: NodeId;
  snapshot: Snapshot | null;
  /** `tail` holds the entries after the snapshot, starting at index `first`. */
  first: Slot;
  tail: LogEntry[];
  replayed: number;
}

export const nothingFound = (): Found => ({ identity: null, term: 0, votedFor: 0, snapshot: null, first: 1, tail: [], replayed: 0 });

/** Builds a restarted server from its records. `damage` is the reason why the disk cannot be trusted, or null. */
export function recoverServer(id: NodeId, settings: RaftSettings, records: Iterable<RaftRecord>, damage: string | null): Server {
  const found = nothingFound();
  for (const r of records) replayInto(found, r);
  const { snapshot } = found;
  const log = new RaftLog(settings.members);
  const machine = new Machine();
  if (snapshot !== null) {
    log.replace(snapshot.index, snapshot.term, snapshot.configuration);
    machine.load(snapshot.state);
  }
  for (const e of found.tail) log.append(e);
  const index = snapshot?.index ?? 0;
  return {
    id,
    settings,
    damage: damage ?? identityDamage(id, found.identity),
    replayed: found.replayed,
    term: found.term,
    votedFor: found.votedFor,
    log,
    role: 'follower',
    leader: 0,
    heardAt: null,
    barredUntil: 0,
    removedAt: null,
    candidacy: null,
    leadership: null,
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
  return identity === null ? 'its disk is empty: its vote and its log are lost' : `its disk is n${identity}’s`;
}

export function replayInto(found: Found, r: RaftRecord): void {
  found.replayed++;
  switch (r.type) {
    case 'identity':
      found.identity = r.node;
      return;
    case 'term':
      found.term = r.term;
      found.votedFor = r.votedFor;
      return;
    case 'append':
      // Earlier entries may already be deleted from disk if a later snapshot record covers them.
      if (r.index <= found.first || found.tail.length === 0) {
        found.first = r.index;
        found.tail = [];
      } else found.tail.length = r.index - found.first;
      found.tail.push({ term: r.term, entry: r.entry });
      return;
    case 'snapshot': {
      const { index } = r.snapshot;
      found.term = r.term;
      found.votedFor = r.votedFor;
      found.snapshot = r.snapshot;
      found.tail = found.tail.slice(Math.max(0, index + 1 - found.first), Math.max(0, r.last + 1 - found.first));
      found.first = index + 1;
    }
  }
}
