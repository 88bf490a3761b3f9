// Splits an event into lines of the JSON Lines export (docs/reference/event-lines.md), in causal order: trigger, crashes, in-memory
// changes, writes, sends. `event-lines.ts` numbers them.
import { formatDigest } from '../../../base/digest.ts';
import { isClient, formatAddress, type Address, type NodeId } from '../../../base/units.ts';
import { formatBallot } from '../../common/ballot.ts';
import type { PaxosDecision, PaxosDecisionOfKind } from '../algorithm/effects.ts';
import type { EventRecord, SimulatorNote } from '../../../core/sim/events.ts';
import type { DiskRow, SimulationInput } from '../../../core/sim/inputs.ts';
import type { World } from '../../../core/sim/world.ts';
import type { ExecutedEvent } from '../../../core/trace/exports/replay-events.ts';
import { toExternalJson, inputToExternalJson } from './external-json.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

export interface EventLineData {
  readonly kind: string;
  readonly node: string | null;
  readonly [field: string]: unknown;
}

const nameOrNull = (a: Address): string | null => (a === 0 ? null : formatAddress(a));

/** Returns the event's JSON Lines records in order, except its trigger and messages. A disk-full crash follows the writes. */
export function eventToExportLines({ record, world, violation }: ExecutedEvent<MultiPaxos>): readonly EventLineData[] {
  const full = new Set(record.worldNotes.flatMap((n) => (n.kind === 'disk-full' ? [n.node] : [])));
  const before = record.worldNotes.filter((n) => !('node' in n && full.has(n.node)));
  const after = record.worldNotes.filter((n) => 'node' in n && full.has(n.node));
  return [
    ...before.flatMap((n) => worldFact(n, record)),
    ...record.notes.flatMap((n, i) => noteFact(n, record.noteActors?.[i] ?? record.actor, record, world)),
    ...record.written.map((row) => writeFact(row, record, world)),
    ...after.flatMap((n) => worldFact(n, record)),
    ...(violation === null ? [] : [violationFact(violation)]),
  ];
}

function violationFact(v: NonNullable<ExecutedEvent<MultiPaxos>['violation']>): EventLineData {
  const { invariant, slot, says, facts } = v;
  return { kind: 'violation', node: null, invariant, nodes: v.nodes.map(formatAddress), slot, says, facts };
}

// A power failure event belongs to no single node, so the writer is found by searching the disks for the record.
function writeFact(row: DiskRow, record: EventRecord<MultiPaxos>, world: World<MultiPaxos>): EventLineData {
  const writer =
    record.actor > 0 && !isClient(record.actor) ? record.actor : (world.nodes.find((n) => containsRow(row, n.disk.rows))?.id ?? 0);
  return { kind: 'write', node: nameOrNull(writer), lsn: row.lsn, record: toExternalJson(row.record) };
}

function containsRow(row: DiskRow, rows: { readonly length: number; get(i: number): DiskRow | undefined }): boolean {
  for (let i = rows.length - 1; i >= 0; i--) if (rows.get(i) === row) return true;
  return false;
}

/** Converts the simulator's report about a node, disk or client to records of the JSON Lines export. */
function worldFact(n: SimulatorNote<MultiPaxos>, record: EventRecord<MultiPaxos>): readonly EventLineData[] {
  switch (n.kind) {
    case 'invoke':
      return [clientFact('invoke', n, { mode: requestedReadMode(record, n.session), to: formatAddress(n.to), attempt: n.attempt })];
    case 'answered':
      return [clientFact('reply', n, { mode: n.mode, result: n.result, behind: n.behind })];
    case 'crashed':
      return [{ kind: 'crash', node: formatAddress(n.node), lost: n.lost, torn: n.torn }];
    case 'cut-tail':
      return [{ kind: 'fault', node: formatAddress(n.node), what: 'torn-tail', lsns: n.lsns }];
    case 'disk-full':
      return [{ kind: 'fault', node: formatAddress(n.node), what: 'disk-full' }];
    case 'added':
      return [{ kind: 'fault', node: formatAddress(n.node), what: 'node-added' }];
    default:
      return [];
  }
}

type ClientNote = Extract<SimulatorNote<MultiPaxos>, { kind: 'invoke' | 'answered' }>;

function clientFact(kind: string, n: ClientNote, more: object): EventLineData {
  const { session, sequence, operation } = n;
  const client = formatAddress(n.client);
  return { kind, node: client, client, session, sequence, operation, ...more };
}

/** Returns the read mode of the request that the session sent in this event. */
function requestedReadMode(record: EventRecord<MultiPaxos>, session: number): string {
  for (const { message: m } of record.sent) if (m.type === 'Request' && m.session === session) return m.mode;
  return 'log';
}

/** Returns the JSON Lines records for a client timeout, based on the request that the client resends. */
export function timeoutToExportLines(record: EventRecord<MultiPaxos>): readonly EventLineData[] {
  if (record.happening.kind !== 'client' || record.happening.what !== 'timeout') return [];
  return record.worldNotes.flatMap((n) =>
    n.kind === 'invoke' ? [clientFact('timeout', n, { mode: requestedReadMode(record, n.session) })] : [],
  );
}

/** Returns the export lines for an input and any disk fault that it causes. */
export function inputToExportLines(input: SimulationInput, record: EventRecord<MultiPaxos>): readonly EventLineData[] {
  const refused = record.worldNotes.find((n) => n.kind === 'refused');
  const why = refused?.kind === 'refused' ? { refused: refused.why } : {};
  const facts: EventLineData[] = [{ kind: 'input', node: null, input: inputToExternalJson(input), ...why }];
  const what = refused === undefined ? DISK_FAULTS[input.kind] : undefined;
  if (what !== undefined && 'node' in input)
    facts.push({ kind: 'fault', node: formatAddress(input.node), what, ...('lsn' in input ? { lsn: input.lsn } : {}) });
  return facts;
}

const DISK_FAULTS: Partial<Record<SimulationInput['kind'], string>> = {
  'lose-disk': 'disk-lost',
  damage: 'record-damaged',
  'battery-failure': 'battery-failed',
};

// Converts a state change that a node reported to JSON Lines records, omitting changes that external tools do not need.
function noteFact(n: PaxosDecision, by: NodeId, record: EventRecord<MultiPaxos>, world: World<MultiPaxos>): readonly EventLineData[] {
  const node = formatAddress(by);
  switch (n.kind) {
    case 'recover':
      return [restartFact(n, node, world.node(by).node.checkpoint?.index ?? 0)];
    case 'promise':
      return [{ kind: 'promise', node, ballot: formatBallot(n.ballot) }];
    case 'propose':
      return [{ kind: 'propose', node, ballot: formatBallot(n.ballot), slot: n.slot, entry: toExternalJson(n.entry), why: n.why }];
    case 'vote':
      return [{ kind: 'vote', node, ballot: formatBallot(n.ballot), slot: n.slot, entry: toExternalJson(n.entry), again: n.again }];
    case 'chosen':
      return [{ kind: 'chosen', node, ballot: formatBallot(n.ballot), slot: n.slot, entry: toExternalJson(n.entry), how: n.how }];
    case 'apply':
      return [{ kind: 'apply', node, slot: n.slot, entry: toExternalJson(n.entry), digest: formatDigest(n.digest), results: n.results }];
    case 'lead':
    case 'step-down':
      return [{ kind: n.kind, node, ballot: formatBallot(n.ballot) }];
    case 'abdicate':
      return [{ kind: 'step-down', node, ballot: formatBallot(n.ballot) }];
    case 'checkpoint':
      return [{ kind: 'checkpoint', node, index: n.index, digest: formatDigest(n.digest), stage: n.stage }];
    case 'install':
      return [{ kind: 'install', node, index: n.index, digest: formatDigest(n.digest), from: formatAddress(n.from) }];
    case 'truncate':
      return [truncateFact(n.index, by, record, world)];
    case 'configuration':
      return [{ kind: 'configuration', node, slot: n.slot, from: n.from, members: n.members.map(formatAddress) }];
    default:
      return [];
  }
}

function restartFact(n: PaxosDecisionOfKind<'recover'>, node: string, checkpoint: number): EventLineData {
  const { replayed, applied, damage } = n;
  return { kind: 'restart', node, replayed, promised: formatBallot(n.promised), applied, checkpoint, damage };
}

function truncateFact(index: number, by: NodeId, record: EventRecord<MultiPaxos>, world: World<MultiPaxos>): EventLineData {
  const lsns = record.worldNotes.flatMap((w) => (w.kind === 'truncated' && w.node === by ? w.lsns : []));
  return { kind: 'truncate', node: formatAddress(by), index, digest: formatDigest(world.node(by).node.checkpoint?.digest ?? 0), lsns };
}
