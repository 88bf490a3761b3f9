// Splits the latency of one write into network, fsync and other time, by following its causal path back from the reply.
import type { Micros } from '../../base/index.ts';
import type { Command, Entry } from '../../consensus/index.ts';
import type { AnyEventRecord, AnyInFlightMessage, AnyProtocol, NodeStateReader } from '../sim/types.ts';

/** The three parts add up to the write's latency. */
export interface WriteTimeParts {
  /** The request, the messages to and from the node that completed the quorum, and the reply. */
  readonly networkMicros: Micros;
  /** From that node's disk write to the end of its fsync, including any wait for an earlier fsync. */
  readonly fsyncMicros: Micros;
  /** Everything else, such as a retry, an election, a batch or a busy CPU. */
  readonly otherMicros: Micros;
}

export interface WriteTime {
  /** From the client's first request to the reply. */
  readonly totalMicros: Micros;
  readonly parts: WriteTimeParts | null;
}

type CommandId = Pick<Command, 'session' | 'sequence'>;

const isSameCommand = (a: CommandId, b: CommandId): boolean => a.session === b.session && a.sequence === b.sequence;
const hasCommand = (entry: Entry, id: CommandId): boolean => entry.type === 'commands' && entry.commands.some((c) => isSameCommand(c, id));

const deliveredFlight = (record: AnyEventRecord | undefined): AnyInFlightMessage | undefined =>
  record?.happening.kind === 'deliver' ? record.happening.flight : undefined;

const transitMicros = (flight: AnyInFlightMessage | undefined): Micros =>
  flight === undefined ? 0 : Math.max(0, flight.endsAt - flight.sentAt);

/**
 * `records` are the events from the client's request through its reply. Returns null if they do not contain the path, as when a broken rule
 * lets the leader reply before the write is chosen.
 */
export function splitWriteTime(records: readonly AnyEventRecord[], reader: NodeStateReader<AnyProtocol>): WriteTimeParts | null {
  const write = records.at(-1)?.worldNotes.find((note) => note.kind === 'answered');
  const reply = deliveredFlight(records.at(-1));
  if (write === undefined || reply === undefined) return null;

  const choosesWrite = (record: AnyEventRecord): boolean =>
    reader.common(record).notes.some((note) => note.kind === 'chosen' && note.how === 'quorum' && hasCommand(note.entry, write));
  const lastVote = deliveredFlight(records.find((record) => record.number <= reply.sentBy && choosesWrite(record)));
  if (lastVote === undefined) return null;

  const voterEvents = records.filter(({ actor, number }) => actor === lastVote.from && number <= lastVote.sentBy);
  const diskWrite = voterEvents.findLast((record) => findLsn(record, write) !== undefined);
  if (diskWrite === undefined) return null;

  const proposal = lastVote.from === lastVote.to ? undefined : deliveredFlight(diskWrite);
  const request = records
    .filter(({ number }) => number <= (proposal?.sentBy ?? diskWrite.number))
    .map(deliveredFlight)
    .findLast((flight) => flight?.message.type === 'Request' && isSameCommand(flight.message, write));
  const networkMicros = [request, proposal, lastVote, reply].reduce((sum, flight) => sum + transitMicros(flight), 0);
  const fsyncMicros = measureFsync(voterEvents, diskWrite, findLsn(diskWrite, write)!);
  return { networkMicros, fsyncMicros, otherMicros: write.afterMicros - networkMicros - fsyncMicros };
}

const findLsn = ({ written }: AnyEventRecord, id: CommandId): number | undefined =>
  written.find(({ record }) => 'entry' in record && hasCommand(record.entry, id))?.lsn;

/** Returns 0 if the node replied or crashed before the row was synced. */
function measureFsync(nodeEvents: readonly AnyEventRecord[], diskWrite: AnyEventRecord, lsn: number): Micros {
  for (const { happening, worldNotes, at } of nodeEvents.slice(nodeEvents.indexOf(diskWrite))) {
    if (worldNotes.some((note) => note.kind === 'crashed')) return 0;
    if (happening.kind === 'sync' && happening.upTo >= lsn) return at - diskWrite.at;
  }
  return 0;
}
