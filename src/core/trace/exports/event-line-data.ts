// Splits an event into lines of the JSON Lines export (docs/reference/event-lines.md), in causal order: trigger, crashes, in-memory
// changes, writes, sends. `event-lines.ts` numbers them.
import { formatAddress, formatDigest, isClient, type Address, type NodeId } from '../../../base/index.ts';
import { formatBallot, type Ballot, type CommonNodeDecision } from '../../../consensus/index.ts';
import type { AnyProtocol, DiskRow, EventRecord, SimulationInput, SimulatorNote, World, WorldConfig } from '../../sim/types.ts';
import type { ExecutedEvent } from './replay-events.ts';
import { erasesRecords, INPUT_ADDRESS_FIELDS, type InputWith } from '../../sim/input-kinds.ts';

export interface EventLineData {
  readonly kind: string;
  readonly node: string | null;
  readonly [field: string]: unknown;
}

/** The protocol-specific part of the event lines. */
export interface ProtocolEventLines<P extends AnyProtocol> {
  /** Returns the protocol's additional header fields. */
  headerFields(config: WorldConfig): object;
  /** Converts a state change that node `by` reported. Returns no lines for a change that external tools do not need. */
  noteToLines(note: P['note'], by: NodeId, executed: Pick<ExecutedEvent<P>, 'record' | 'world'>): readonly EventLineData[];
}

export const nameOrNull = (a: Address): string | null => (a === 0 ? null : formatAddress(a));

/** Returns the event's JSON Lines records in order, except its trigger and messages. A disk-full crash follows the writes. */
export function eventToExportLines(
  executed: Pick<ExecutedEvent<AnyProtocol>, 'record' | 'world' | 'violation'>,
  protocol: ProtocolEventLines<AnyProtocol>,
): readonly EventLineData[] {
  const { record, world, violation } = executed;
  const { worldNotes, notes, written } = record;
  const isOfFullDisk = (n: SimulatorNote<AnyProtocol>): boolean =>
    'node' in n && worldNotes.some((other) => other.kind === 'disk-full' && other.node === n.node);
  const lines: EventLineData[] = [];
  for (const n of worldNotes) if (!isOfFullDisk(n)) lines.push(...simulatorNoteToLines(n, record));
  for (const [i, n] of notes.entries()) lines.push(...protocol.noteToLines(n, record.noteActors?.[i] ?? record.actor, executed));
  for (const row of written) lines.push(writeToLine(row, record, world));
  for (const n of worldNotes) if (isOfFullDisk(n)) lines.push(...simulatorNoteToLines(n, record));
  if (violation !== null) lines.push(violationToLine(violation));
  return lines;
}

function violationToLine(v: NonNullable<ExecutedEvent<AnyProtocol>['violation']>): EventLineData {
  const { invariant, slot, says, facts } = v;
  return { kind: 'violation', node: null, invariant, nodes: v.nodes.map(formatAddress), slot, says, facts };
}

// A power failure event belongs to no single node, so the writer is found by searching the disks for the record.
function writeToLine(row: DiskRow<AnyProtocol>, record: EventRecord<AnyProtocol>, world: World<AnyProtocol>): EventLineData {
  const writer =
    record.actor > 0 && !isClient(record.actor) ? record.actor : (world.nodes.find((n) => containsRow(row, n.disk.rows))?.id ?? 0);
  return { kind: 'write', node: nameOrNull(writer), lsn: row.lsn, record: toExternalJson(row.record) };
}

function containsRow(
  row: DiskRow<AnyProtocol>,
  rows: { readonly length: number; get(i: number): DiskRow<AnyProtocol> | undefined },
): boolean {
  for (let i = rows.length - 1; i >= 0; i--) if (rows.get(i) === row) return true;
  return false;
}

/** Converts the simulator's report about a node, disk or client to records of the JSON Lines export. */
function simulatorNoteToLines(n: SimulatorNote<AnyProtocol>, record: EventRecord<AnyProtocol>): readonly EventLineData[] {
  switch (n.kind) {
    case 'invoke':
      return [clientNoteToLine('invoke', n, { mode: requestedReadMode(record, n.session), to: formatAddress(n.to), attempt: n.attempt })];
    case 'answered':
      return [clientNoteToLine('reply', n, { mode: n.mode, result: n.result, behind: n.behind })];
    case 'crashed':
      return [{ kind: 'crash', node: formatAddress(n.node), lost: n.lost, torn: n.torn }];
    case 'cut-tail':
      return [{ kind: 'fault', node: formatAddress(n.node), what: 'torn-tail', lsns: n.lsns }];
    case 'disk-full':
      return [{ kind: 'fault', node: formatAddress(n.node), what: 'disk-full' }];
    case 'sync-failed':
      return [{ kind: 'fault', node: formatAddress(n.node), what: 'sync-failed', lsns: n.lsns }];
    case 'added':
      return [{ kind: 'fault', node: formatAddress(n.node), what: 'node-added' }];
    default:
      return [];
  }
}

type ClientNote = Extract<SimulatorNote<AnyProtocol>, { kind: 'invoke' | 'answered' }>;

function clientNoteToLine(kind: string, n: ClientNote, extraFields: object): EventLineData {
  const { session, sequence, operation } = n;
  const client = formatAddress(n.client);
  return { kind, node: client, client, session, sequence, operation, ...extraFields };
}

/** Returns the read mode of the request that the session sent in this event. */
function requestedReadMode(record: EventRecord<AnyProtocol>, session: number): string {
  for (const { message: m } of record.sent) if (m.type === 'Request' && m.session === session) return m.mode;
  return 'log';
}

/** Returns the JSON Lines records for a client timeout, based on the request that the client resends. */
export function timeoutToExportLines(record: EventRecord<AnyProtocol>): readonly EventLineData[] {
  if (record.happening.kind !== 'client' || record.happening.what !== 'timeout') return [];
  return record.worldNotes.flatMap((n) =>
    n.kind === 'invoke' ? [clientNoteToLine('timeout', n, { mode: requestedReadMode(record, n.session) })] : [],
  );
}

/** Returns the export lines for an input and any disk fault that it causes. */
export function inputToExportLines(input: SimulationInput, record: EventRecord<AnyProtocol>): readonly EventLineData[] {
  const refused = record.worldNotes.find((n) => n.kind === 'refused');
  const why = refused?.kind === 'refused' ? { refused: refused.why } : {};
  const lines: EventLineData[] = [{ kind: 'input', node: null, input: inputToExternalJson(input), ...why }];
  if (refused === undefined && erasesRecords(input))
    lines.push({
      kind: 'fault',
      node: formatAddress(input.node),
      what: DISK_FAULTS[input.kind],
      ...('lsn' in input ? { lsn: input.lsn } : {}),
    });
  return lines;
}

const DISK_FAULTS: Readonly<Record<InputWith<{ erasesRecords: true }>['kind'], string>> = {
  'lose-disk': 'disk-lost',
  damage: 'record-damaged',
  'battery-failure': 'battery-failed',
};

/** The reports about the state machine and its checkpoints, which have the same lines in every protocol. */
type StateMachineNote = Extract<CommonNodeDecision, { kind: 'apply' | 'checkpoint' | 'truncate' }>;

/** `checkpointDigest` is the digest of the node's newest checkpoint. */
export function stateMachineNoteToLine(
  n: StateMachineNote,
  by: NodeId,
  { worldNotes }: Pick<EventRecord<AnyProtocol>, 'worldNotes'>,
  checkpointDigest: number,
): EventLineData {
  const node = formatAddress(by);
  switch (n.kind) {
    case 'apply':
      return { kind: 'apply', node, slot: n.slot, entry: toExternalJson(n.entry), digest: formatDigest(n.digest), results: n.results };
    case 'checkpoint':
      return { kind: 'checkpoint', node, index: n.index, digest: formatDigest(n.digest), stage: n.stage };
    case 'truncate': {
      const lsns = worldNotes.flatMap((w) => (w.kind === 'truncated' && w.node === by ? w.lsns : []));
      return { kind: 'truncate', node, index: n.index, digest: formatDigest(checkpointDigest), lsns };
    }
  }
}

/** Fields that hold a node or client address, or a list of them. Address 0 becomes null. */
const ADDRESSES: ReadonlySet<string> = new Set(['node', 'members', 'old', 'retired', 'leader', 'votedFor']);
const INPUT_ADDRESSES: ReadonlySet<string> = new Set(INPUT_ADDRESS_FIELDS);

const isBallot = (o: object): o is Ballot => 'round' in o && 'node' in o && Object.keys(o).length === 2;

/** Converts a message, disk record or entry to its external form: ballots as `3.n2`, nodes and clients by name, digests as 14 digits. */
export const toExternalJson = (value: unknown): unknown => convert(value, '', ADDRESSES);

const inputToExternalJson = (value: unknown): unknown => convert(value, '', INPUT_ADDRESSES);

function convert(value: unknown, field: string, addresses: ReadonlySet<string>): unknown {
  if (Array.isArray(value)) return value.map((v: unknown) => convert(v, field, addresses));
  if (typeof value === 'number') {
    if (field === 'digest') return formatDigest(value);
    if (!addresses.has(field)) return value;
    return value === 0 ? null : formatAddress(value);
  }
  if (typeof value !== 'object' || value === null) return value;
  if (isBallot(value)) return formatBallot(value);
  const converted: Record<string, unknown> = { ...value };
  for (const key in converted) converted[key] = convert(converted[key], key, addresses);
  return converted;
}
