// The Raft variables of an ITF trace, named as in Figure 2 of the paper. The term, vote and log are those on disk, matching a specification
// whose servers never forget them. Pre-votes, heartbeats, reads and clients are omitted.
import type { NodeId, Slot } from '../../../base/index.ts';
import type { Flight, SimNode, World } from '../../../core/sim/types.ts';
import {
  isRunning,
  itfBool,
  itfByNode,
  itfEntry,
  itfInt,
  itfList,
  itfMap,
  itfMessage,
  itfNode,
  itfRecord,
  itfString,
  type ItfModel,
} from '../../../core/trace/exports/itf-values.ts';
import type { RaftLogEntry } from '../algorithm/log.ts';
import { beginRaftReplay } from '../algorithm/recovery.ts';
import { raftAlgorithmOf, type Raft } from '../simulation/raft.ts';

// The Raft variables of an ITF trace, named as in Figure 2 of the paper. The term, vote and log are those on disk, matching a specification
// whose servers never forget them. Pre-votes, heartbeats, reads and clients are omitted.

const ENTRY = '{ term: Int, value: Str }';
const LINK = 'from: Str, to: Str, term: Int';
const MESSAGES = [
  `RequestVote({ ${LINK}, lastLogIndex: Int, lastLogTerm: Int })`,
  `Vote({ ${LINK}, voteGranted: Bool })`,
  `AppendEntries({ ${LINK}, prevLogIndex: Int, prevLogTerm: Int, entries: Seq(${ENTRY}), leaderCommit: Int })`,
  `AppendReply({ ${LINK}, success: Bool, matchIndex: Int })`,
  `InstallSnapshot({ ${LINK}, lastIncludedIndex: Int, lastIncludedTerm: Int })`,
];

/** The encoded contents of one disk. */
interface DurableState {
  /** Identifies the synced records from which the other fields were computed. */
  readonly version: string;
  readonly currentTerm: string;
  readonly votedFor: string;
  readonly log: string;
  readonly snapshot: string;
}

const itfLogEntry = ({ term, entry }: RaftLogEntry): string => itfRecord({ term: itfInt(term), value: itfEntry(entry) });

export class RaftItfModel implements ItfModel<Raft> {
  readonly types = {
    currentTerm: 'Str -> Int',
    votedFor: 'Str -> Str',
    log: `Str -> (Int -> ${ENTRY})`,
    snapshot: 'Str -> { index: Int, term: Int }',
    state: 'Str -> Str',
    commitIndex: 'Str -> Int',
    messages: `Set(${MESSAGES.join(' | ')})`,
  };
  private readonly disks = new Map<NodeId, DurableState>();

  variables({ nodes }: World<Raft>): Readonly<Record<string, string>> {
    const commitIndexOf = (n: SimNode<Raft>): Slot => (isRunning(n) ? n.node.commitIndex : 0);
    return {
      currentTerm: itfByNode(nodes, (n) => this.readDisk(n).currentTerm),
      votedFor: itfByNode(nodes, (n) => this.readDisk(n).votedFor),
      log: itfByNode(nodes, (n) => this.readDisk(n).log),
      snapshot: itfByNode(nodes, (n) => this.readDisk(n).snapshot),
      state: itfByNode(nodes, (n) => itfString(stateOf(n))),
      commitIndex: itfByNode(nodes, (n) => itfInt(commitIndexOf(n))),
    };
  }

  encodeMessage(flight: Flight<Raft>): string | null {
    const { message: m } = flight;
    if (!('term' in m) || ('pre' in m && m.pre)) return null;
    const encode = (fields: Readonly<Record<string, string>>): string => itfMessage(flight, { term: itfInt(m.term), ...fields });
    switch (m.type) {
      case 'RequestVote':
        return encode({ lastLogIndex: itfInt(m.lastIndex), lastLogTerm: itfInt(m.lastTerm) });
      case 'Vote':
        return encode({ voteGranted: itfBool(m.granted) });
      case 'AppendEntries': {
        if (m.entries.length === 0) return null;
        const previous = { prevLogIndex: itfInt(m.prevIndex), prevLogTerm: itfInt(m.prevTerm) };
        return encode({ ...previous, entries: itfList(m.entries.map(itfLogEntry)), leaderCommit: itfInt(m.commitIndex) });
      }
      case 'AppendReply':
        return m.match === 0 && m.refused === null ? null : encode({ success: itfBool(m.refused === null), matchIndex: itfInt(m.match) });
      case 'InstallSnapshot':
        return encode({ lastIncludedIndex: itfInt(m.snapshot.index), lastIncludedTerm: itfInt(m.snapshot.term) });
      default:
        return null;
    }
  }

  // Replays the synced records, unless they are the same as at the last call.
  private readDisk({ id, node, disk: { rows, durable } }: SimNode<Raft>): DurableState {
    const version = `${durable} ${rows.get(durable - 1)?.lsn ?? 0}`;
    const cached = this.disks.get(id);
    if (cached?.version === version) return cached;
    const replay = beginRaftReplay();
    for (let i = 0; i < durable && rows.get(i)!.flaw === undefined; i++)
      raftAlgorithmOf(node.settings).replayRecord(replay, rows.get(i)!.record);
    const { term, votedFor, snapshot, first, tail } = replay;
    const state: DurableState = {
      version,
      currentTerm: itfInt(term),
      votedFor: votedFor === 0 ? itfString('none') : itfNode(votedFor),
      log: itfMap(tail.map((entry, i) => [itfInt(first + i), itfLogEntry(entry)])),
      snapshot: itfRecord({ index: itfInt(snapshot?.index ?? 0), term: itfInt(snapshot?.term ?? 0) }),
    };
    this.disks.set(id, state);
    return state;
  }
}

/** A candidate counts as a follower until its own vote is on disk, so that its state agrees with `currentTerm` and `votedFor`. */
function stateOf(n: SimNode<Raft>): string {
  const { role, candidacy } = n.node;
  return !isRunning(n) || candidacy?.votes === 0 ? 'follower' : role;
}
