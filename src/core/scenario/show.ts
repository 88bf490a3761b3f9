// Implements the `show` scenario directive: formats the current simulation state as text, without modifying it.
import { maxOf, assertNever, formatAddress, nodeName, type NodeId } from '../../base/index.ts';
import {
  formatBallot,
  formatEntry,
  formatOperation,
  formatSession,
  formatStateItem,
  oneValueRoleOf,
  nameWantedValue,
  ONE_VALUE_SLOT,
} from '../../consensus/index.ts';
import {
  findChosenByQuorum,
  isConfiguredWitness,
  localTime,
  nodeStateReaderOf,
  printMessage,
  type AnyInFlightMessage,
  type AnyProtocol,
  type AnySimNode,
  type AnyWorld,
  type ChosenValueLookup,
  type NodeStateReader,
} from '../sim/index.ts';
import { printOperationResult } from '../sim/messages/client.ts';
import type { DiskRow } from '../sim/types.ts';
import { formatDiskRecord } from '../trace/schema.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { frameBuilderOf } from '../view/protocol-view.ts';
import { chosenUpToIn, findVoidRecords } from '../view/record-status.ts';
import { describeVoidCause } from '../view/records/void-text.ts';
import { printTimeInMillis } from './format-event-line.ts';

export const SHOW_DIRECTIVE_TARGETS = ['nodes', 'log', 'disks', 'flights', 'clients', 'state', 'clocks', 'events', 'checks'] as const;
export type ShowDirectiveTarget = (typeof SHOW_DIRECTIVE_TARGETS)[number];

/** Formats the `show` directive's output for the current state. The interpreter handles `show events` and `show checks`. */
export function formatWorldState(
  show: Exclude<ShowDirectiveTarget, 'events' | 'checks'>,
  world: AnyWorld,
  nodeFilter: readonly NodeId[],
  checks: ChosenValueLookup | null = null,
): string[] {
  const nodes = world.nodes.filter((n) => nodeFilter.length === 0 || nodeFilter.includes(n.id));
  const isShown = (f: AnyInFlightMessage): boolean => nodeFilter.length === 0 || nodeFilter.includes(f.from) || nodeFilter.includes(f.to);
  switch (show) {
    case 'nodes':
      return nodes.map((n) => showNode(world, n));
    case 'log':
      return showLog(world, nodes, checks);
    case 'disks':
      return nodes.flatMap((n) => showDisk(world, n));
    case 'flights':
      return orNone(world.flights().filter(isShown).map(showFlight));
    case 'clients':
      return orNone(world.sessions.map(showSession));
    case 'clocks':
      return nodes.map(
        ({ id, clock }) => `${nodeName(id)} ${signed(clock.driftPpm)} ppm, ${signed(localTime(clock, world.now) - world.now)} us`,
      );
    case 'state':
      return nodes.map((n) => showState(world, n));
    default:
      return assertNever(show);
  }
}

const signed = (n: number): string => `${n > 0 ? '+' : ''}${n}`;
const showFlight = (f: AnyInFlightMessage): string =>
  `${printMessage(f.message)} ${formatAddress(f.from)} → ${formatAddress(f.to)}, due ${printTimeInMillis(f.endsAt)}`;
const orNone = (lines: string[]): string[] => (lines.length === 0 ? ['none'] : lines);

function showOneValueNode(world: AnyWorld, { id, node }: AnySimNode): string {
  const reader = nodeStateReaderOf(world);
  const role = oneValueRoleOf(world.config, id);
  const [wanted, vote, decision] = [reader.wanted?.(node), reader.vote(node, ONE_VALUE_SLOT), reader.chosen(node, ONE_VALUE_SLOT)];
  const parts = [
    role,
    role === 'acceptor' && `promised ${formatBallot(reader.promised(node))}`,
    vote && `${termsOf(world.config).voted} ${formatBallot(vote.ballot)} ${formatEntry(vote.entry)}`,
    wanted && `wants ${nameWantedValue(wanted, formatEntry)}`,
    node.role !== 'follower' && `Phase ${node.role === 'candidate' ? 1 : 2} of ${formatBallot(reader.ballot(node))}`,
    decision && `knows ${formatEntry(decision)}`,
  ];
  return `${nodeName(id)} ${parts.filter(Boolean).join(', ')}`;
}

function showNode(world: AnyWorld, n: AnySimNode): string {
  const reader = nodeStateReaderOf(world);
  const t = termsOf(world.config);
  const { node } = n;
  if (n.status === 'crashed') return `${nodeName(n.id)} crashed`;
  if (n.status === 'damaged') return `${nodeName(n.id)} damaged: ${node.damage!}`;
  if (world.config.oneValue) return showOneValueNode(world, n);
  const role =
    node.role === 'follower'
      ? `follower of ${node.leader === 0 ? 'nobody' : formatAddress(node.leader)}`
      : `${node.role} ${formatBallot(reader.ballot(node))}`;
  const votedFor = reader.votedFor?.(node);
  const parts = [
    role,
    ...[reader.membership(node)].filter((is) => is !== 'member'),
    `${t.promised.label} ${formatBallot(reader.promised(node))}`,
    ...(votedFor === undefined ? [] : [`votedFor ${votedFor === 0 ? 'none' : formatAddress(votedFor)}`]),
    `commit ${node.commitIndex}`,
    isConfiguredWitness(world.config, n.id) ? 'witness' : `applied ${node.appliedIndex}`,
  ];
  const followers = reader.followers?.(node) ?? [];
  for (const name of followers.length === 0 ? [] : (['nextIndex', 'matchIndex'] as const))
    parts.push(`${name} ${followers.map((f) => `${nodeName(f.node)}=${f[name]}`).join(' ')}`);
  if (n.disk.durable < n.disk.rows.length) parts.push(`${n.disk.rows.length - n.disk.durable} unsynced`);
  const checkpoint = reader.checkpoint(node);
  if (checkpoint !== null) parts.push(`${t.checkpoint.singular} ${checkpoint.index}`);
  if (n.status === 'paused') parts.push('paused');
  return `${nodeName(n.id)} ${parts.join(', ')}`;
}

/** Formats the log as a table with one row per slot: the entry that the votes on disk have chosen, then each node's entry. */
function showLog(world: AnyWorld, nodes: readonly AnySimNode[], checks: ChosenValueLookup | null): string[] {
  const last = Math.max(0, ...world.nodes.map((n) => n.node.log.last()));
  const rows = [[termsOf(world.config).slot.singular, 'in fact', ...nodes.map((n) => formatAddress(n.id))]];
  for (let slot = 1; slot <= last; slot++) {
    const fact = findChosenByQuorum(world, slot, checks);
    const cut = nodes.some((n) => slot <= n.node.log.floor);
    const inFact = fact === null ? (cut ? 'folded' : '-') : formatEntry(fact.entry);
    rows.push([String(slot), inFact, ...nodes.map((n) => showCell(world, n, slot))]);
  }
  const widths = rows[0]!.map((_, column) => maxOf(rows.map((r) => r[column]!.length)));
  const pad = (cell: string, column: number): string => cell.padEnd(widths[column]!);
  return rows.map((r) => r.map(pad).join('  ').trimEnd());
}

/**
 * Formats a node's slot with the furthest stage it has reached: written, voted (synced), chosen (known) or applied. `folded` means covered
 * by a checkpoint.
 */
function showCell(world: AnyWorld, n: AnySimNode, slot: number): string {
  const reader = nodeStateReaderOf(world);
  const { log } = n.node;
  if (n.status === 'crashed') return 'down';
  if (slot <= log.floor) return 'folded';
  const chosen = reader.chosen(n.node, slot);
  const vote = reader.vote(n.node, slot);
  if (chosen !== undefined)
    return `${formatEntry(chosen)} ${slot <= n.node.appliedIndex && !isConfiguredWitness(world.config, n.id) ? 'applied' : 'chosen'}`;
  if (vote === undefined) return '-';
  return `${formatEntry(vote.entry)} ${formatBallot(vote.ballot)} ${isSynced(reader, n, slot) ? termsOf(world.config).voted : 'written'}`;
}

const rowsOf = ({ disk: { rows } }: AnySimNode, first = 0): DiskRow<AnyProtocol>[] =>
  Array.from({ length: rows.length - first }, (_, i) => rows.get(first + i)!);

const isSynced = (reader: NodeStateReader<AnyProtocol>, n: AnySimNode, slot: number): boolean =>
  rowsOf(n, n.disk.durable).every(({ record }) => reader.voteIn(record)?.slot !== slot);

function showDisk(world: AnyWorld, n: AnySimNode): string[] {
  const terms = termsOf(world.config);
  const voidCauses = new Map(findVoidRecords(world, n.disk).map(({ lsn, cause }) => [lsn, cause]));
  const lines = rowsOf(n).map(({ lsn, record, flaw }, i) => {
    const chosenUpTo = chosenUpToIn(frameBuilderOf(world).recordContents(record));
    const voidCause = voidCauses.get(lsn);
    return [
      `${nodeName(n.id)} #${lsn} ${formatDiskRecord(record)} (${flaw ?? (i < n.disk.durable ? 'synced' : 'unsynced')})`,
      ...(chosenUpTo === 0 ? [] : [`${terms.choose.participle} up to ${chosenUpTo}`]),
      ...(voidCause === undefined ? [] : [`void: ${describeVoidCause(voidCause, terms)}`]),
    ].join(', ');
  });
  return lines.length === 0 ? [`${nodeName(n.id)} empty`] : lines;
}

function showSession(s: AnyWorld['sessions'][number]): string {
  const name = formatSession(s.id);
  const before = s.last === null ? '' : `, before that ${formatOperation(s.last.operation)}: ${printOperationResult(s.last.result)}`;
  if (s.operation === null) return `${name} idle, ${s.acknowledged} answered${before}`;
  const outcome = s.state === 'unknown' ? ', outcome unknown' : '';
  return `${name} waits for ${formatOperation(s.operation)} (#${s.sequence}) at ${formatAddress(s.to)}, attempt ${s.attempt}${outcome}${before}`;
}

function showState(world: AnyWorld, n: AnySimNode): string {
  if (n.status === 'crashed' || n.status === 'damaged') return `${nodeName(n.id)} ${n.status}`;
  if (isConfiguredWitness(world.config, n.id)) return `${nodeName(n.id)} is a witness: no state`;
  const items = n.node.machine.contents().map(([key, value, version]) => `${formatStateItem(key, value)} v${version}`);
  return `${nodeName(n.id)} at ${n.node.appliedIndex}: ${items.length === 0 ? 'empty' : items.join(', ')}`;
}
