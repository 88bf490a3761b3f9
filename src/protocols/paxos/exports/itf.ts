// Exports a run in the Informal Trace Format for TLA+ tools, with one state per change of a Paxos variable. Only durable data counts,
// matching a specification whose acceptors never forget. Heartbeats, reads and clients are omitted.
import { formatAddress, type NodeId } from '../../../base/units.ts';
import { compareBallots, NO_BALLOT, type Ballot } from '../../common/ballot.ts';
import type { EventRecord } from '../../../core/sim/events.ts';
import type { RunHeader } from '../../../core/sim/inputs.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import { makePaxosWorld } from '../simulation/paxos-world.ts';
import type { World } from '../../../core/sim/world.ts';
import type { ExecutedEvent } from '../../../core/trace/exports/replay-events.ts';
import {
  itfBallot,
  itfMap,
  itfInt,
  itfMessage,
  itfSet,
  itfString,
  itfTuple,
  itfEntry,
  ITF_VARIABLES,
  type ItfVariable,
} from './itf-values.ts';
import type { ExportWriter } from '../../../core/trace/exports/writer.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

/** Each state contains all votes so far, so size grows quadratically. The export stops at the state or character limit. */
const MAX_STATES = 2_000;
const MAX_CHARACTERS = 8_000_000;

/** The protocol state stored on one disk. */
interface DurableState {
  /** The highest LSN read so far. */
  lsn: number;
  promised: Ballot;
  readonly votes: Set<string>;
}

/** Writes an ITF trace as one JSON object, with one state per line. */
export class ItfTraceWriter implements ExportWriter<ExecutedEvent<MultiPaxos>> {
  private readonly header: RunHeader;
  private readonly ballots = new Set<string>();
  private readonly chosen = new Set<string>();
  private readonly disks = new Map<NodeId, DurableState>();
  private last: Readonly<Record<ItfVariable, string>> | null = null;
  private states = 0;
  private characters = 0;
  private full = false;

  constructor(header: RunHeader) {
    this.header = header;
  }

  begin(): readonly string[] {
    const world = makePaxosWorld(this.header);
    world.nodes.forEach((n) => this.readDisk(n));
    return [`{"vars":${JSON.stringify(Object.keys(ITF_VARIABLES))},`, '"states":[', ...this.state(world, { index: 0 })];
  }

  take({ record, getDescription: describeEvent, world }: ExecutedEvent<MultiPaxos>): readonly string[] {
    this.learn(record);
    for (const n of world.nodes) this.readDisk(n);
    const meta = { index: this.states, event: record.number, at: record.at, says: describeEvent().text };
    return this.state(world, meta);
  }

  end(): readonly string[] {
    const description = this.full
      ? `The first ${this.states} states of a run of Synod; a trace has at most ${MAX_STATES} states and ${MAX_CHARACTERS} characters.`
      : 'A run of Synod, a state wherever a variable changes.';
    const meta = { format: 'ITF', 'format-description': ADR, varTypes: ITF_VARIABLES, description, source: 'Synod', complete: !this.full };
    return ['],', `"#meta":${JSON.stringify(meta)}}`];
  }

  isFull(): boolean {
    return this.full;
  }

  // Returns the protocol state as one line of ITF output, or no lines if the state is unchanged.
  private state(world: World<MultiPaxos>, meta: object): readonly string[] {
    const next = this.variables(world);
    const { last } = this;
    if (last !== null && VARIABLE_NAMES.every((v) => next[v] === last[v])) return [];
    const text = `${last === null ? '' : ','}{"#meta":${JSON.stringify(meta)},${VARIABLE_NAMES.map((v) => `"${v}":${next[v]}`).join()}}`;
    if (this.states >= MAX_STATES || this.characters + text.length > MAX_CHARACTERS) {
      this.full = true;
      return [];
    }
    this.last = next;
    this.states++;
    this.characters += text.length;
    return [text];
  }

  private variables(world: World<MultiPaxos>): Readonly<Record<ItfVariable, string>> {
    const { nodes } = world;
    const byNode = (of: (n: SimNode<MultiPaxos>) => string): string => itfMap(nodes.map((n) => [itfString(formatAddress(n.id)), of(n)]));
    const isUp = (n: SimNode<MultiPaxos>): boolean => n.status === 'up' || n.status === 'paused';
    const leads = (n: SimNode<MultiPaxos>): boolean => isUp(n) && n.node.role === 'leader';
    const messages = world.flights().flatMap((f) => (f.from === f.to ? [] : (itfMessage(f) ?? [])));
    return {
      ballots: itfSet(this.ballots),
      promises: byNode((n) => itfBallot(this.disks.get(n.id)!.promised)),
      votes: byNode((n) => itfSet(this.disks.get(n.id)!.votes)),
      leaders: byNode((n) => itfBallot(leads(n) ? n.node.ballot : NO_BALLOT)),
      chosen: itfSet(this.chosen),
      messages: itfSet(messages.sort()),
      up: itfSet(nodes.filter(isUp).map((n) => itfString(formatAddress(n.id)))),
    };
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

const VARIABLE_NAMES = Object.keys(ITF_VARIABLES) as readonly ItfVariable[];
const ADR = 'https://apalache-mc.org/docs/adr/015adr-trace.html';
