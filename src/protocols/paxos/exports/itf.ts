// The Multi-Paxos variables of an ITF trace. Only durable data counts, matching a specification whose acceptors never forget. Heartbeats,
// reads and clients are omitted.
import type { NodeId } from '../../../base/index.ts';
import type { EventRecord, Flight, SimNode, World } from '../../../core/sim/types.ts';
import {
  isRunning,
  itfByNode,
  itfEntry,
  itfInt,
  itfMessage,
  itfSet,
  itfTuple,
  type ItfModel,
} from '../../../core/trace/exports/itf-values.ts';
import { compareBallots, NO_BALLOT, type Ballot } from '../../../consensus/index.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

// The Multi-Paxos variables of an ITF trace. Only durable data counts, matching a specification whose acceptors never forget. Heartbeats,
// reads and clients are omitted.

/** The "no ballot" value, -1, as in Lamport's specification. */
const ITF_NO_BALLOT = itfInt(-1);
/** Encodes a ballot as the order-preserving integer `100 * round + node`. */
const itfBallot = (b: Ballot): string => (b.round === 0 ? ITF_NO_BALLOT : itfInt(100 * b.round + b.node));

const LINK = 'from: Str, to: Str, bal: Int';
const VOTES = 'Set(<<Int, Int, Str>>)';

/** The protocol state stored on one disk. */
interface DurableState {
  /** The highest LSN read so far. */
  lsn: number;
  promised: Ballot;
  readonly votes: Set<string>;
}

export class PaxosItfModel implements ItfModel<MultiPaxos> {
  readonly types = {
    ballots: 'Set(Int)',
    promises: 'Str -> Int',
    votes: `Str -> ${VOTES}`,
    leaders: 'Str -> Int',
    chosen: 'Set(<<Int, Str>>)',
    messages: `Set(Prepare({ ${LINK}, slot: Int }) | Promise({ ${LINK}, votes: ${VOTES} }) | Accept({ ${LINK}, slot: Int, val: Str }) | Accepted({ ${LINK}, slot: Int }))`,
  };
  private readonly ballots = new Set<string>();
  private readonly chosen = new Set<string>();
  private readonly disks = new Map<NodeId, DurableState>();

  variables({ nodes }: World<MultiPaxos>, record: EventRecord<MultiPaxos> | null): Readonly<Record<string, string>> {
    if (record !== null) this.learn(record);
    for (const n of nodes) this.readDisk(n);
    return {
      ballots: itfSet(this.ballots),
      promises: itfByNode(nodes, (n) => itfBallot(this.disks.get(n.id)!.promised)),
      votes: itfByNode(nodes, (n) => itfSet(this.disks.get(n.id)!.votes)),
      leaders: itfByNode(nodes, (n) => itfBallot(isRunning(n) && n.node.role === 'leader' ? n.node.ballot : NO_BALLOT)),
      chosen: itfSet(this.chosen),
    };
  }

  encodeMessage(flight: Flight<MultiPaxos>): string | null {
    const { message: m } = flight;
    switch (m.type) {
      case 'Prepare':
        return itfMessage(flight, { bal: itfBallot(m.ballot), slot: itfInt(m.firstSlot) });
      case 'Promise':
        return itfMessage(flight, {
          bal: itfBallot(m.ballot),
          votes: itfSet(m.votes.map((v) => itfTuple(itfInt(v.slot), itfBallot(v.ballot), itfEntry(v.entry)))),
        });
      case 'Accept':
        return itfMessage(flight, { bal: itfBallot(m.ballot), slot: itfInt(m.slot), val: itfEntry(m.entry) });
      case 'Accepted':
        return itfMessage(flight, { bal: itfBallot(m.ballot), slot: itfInt(m.slot) });
      default:
        return null;
    }
  }

  private learn({ happening: h, notes, worldNotes }: EventRecord<MultiPaxos>): void {
    for (const n of notes) {
      if (n.kind === 'candidate') this.ballots.add(itfBallot(n.ballot));
      if (n.kind === 'chosen') this.chosen.add(itfTuple(itfInt(n.slot), itfEntry(n.entry)));
    }
    const refused = worldNotes.some((n) => n.kind === 'refused');
    if (h.kind === 'input' && h.input.kind === 'lose-disk' && !refused) this.disks.delete(h.input.node);
  }

  // Reads the records synced since the last call. Votes remain even after a checkpoint truncates them.
  private readDisk({ id, disk }: SimNode<MultiPaxos>): void {
    const known = this.disks.get(id) ?? { lsn: 0, promised: NO_BALLOT, votes: new Set() };
    this.disks.set(id, known);
    const before = known.lsn;
    for (let i = disk.durable - 1; i >= 0; i--) {
      const row = disk.rows.get(i);
      if (row === undefined || row.lsn <= before) return;
      known.lsn = Math.max(known.lsn, row.lsn);
      const { record } = row;
      if (row.flaw !== undefined || record.type === 'identity' || record.type === 'learned') continue;
      if (compareBallots(record.ballot, known.promised) > 0) known.promised = record.ballot;
      if (record.type === 'vote') known.votes.add(itfTuple(itfInt(record.slot), itfBallot(record.ballot), itfEntry(record.entry)));
    }
  }
}
