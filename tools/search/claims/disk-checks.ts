// Checks of the claims about crashes, restarts, and the copies of an entry on the disks.
import type { EventNumber, NodeId } from '../../../src/base/units.ts';
import type { DiskClaims, ErasureCause, RecordSummary } from '../../../src/core/claims/disk-claims.ts';
import type { SlotEntry, SlotVote, DurabilityRisks } from '../../../src/core/claims/parts.ts';
import type { DiskRow } from '../../../src/core/sim/inputs.ts';
import { voteInRecord } from './choices.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual, reject } from './ensure.ts';
import { checkpointIn } from './executions.ts';
import {
  canLoseSyncedRecords,
  diskRowsOf,
  electoratesOf,
  hasRole,
  isAbove,
  isAlive,
  isQuorum,
  isSameBallot,
  isWitness,
  realElectorate,
  syncedRecordsOf,
  termBallot,
  writtenRecordsOf,
  repliesBeforeSync,
  type NodeView,
} from './nodes.ts';
import { cutsTornRecord } from './recovery-checks.ts';
import type { RunEvent } from './run-record.ts';
import { ballotOf, entriesIn, includesEntry, votesWrittenIn, type Checks, type Scene } from './scene.ts';
import type { Ballot } from '../../../src/consensus/ballot.ts';

type ErasedRow = DiskRow & { readonly cause: Exclude<ErasureCause, 'crash'> };

export const entryInRecord = (record: DiskRow['record']): SlotEntry | null => (record.type === 'learned' ? record : voteInRecord(record));

const entriesInRows = (rows: readonly DiskRow[]): SlotEntry[] => rows.flatMap(({ record }) => entryInRecord(record) ?? []);

const intactRowsOf = (node: NodeView): Set<number> => new Set(diskRowsOf(node).flatMap((row) => (row.flaw === 'torn' ? [] : [row.lsn])));

/** Compares the node's disk before and after a crash or a disk fault. A truncation after the restart is no loss. */
export function rowsErasedIn({ number, input, actor, worldNotes, written }: RunEvent, id: NodeId, scene: Scene): ErasedRow[] {
  const fault = actor === id && (input?.kind === 'lose-disk' || input?.kind === 'damage') ? input : null;
  if (fault === null && !worldNotes.some((note) => note.kind === 'crashed' && note.node === id)) return [];
  const before = scene.after(number - 1).node(id);
  const rows = [...diskRowsOf(before), ...(actor === id ? written : [])];
  if (fault?.kind === 'damage') return rows.filter(({ lsn }) => lsn === fault.lsn).map((row) => ({ ...row, cause: 'damage' }));
  const kept = intactRowsOf(scene.after(number).node(id));
  const truncated = worldNotes.flatMap((note) => (note.kind === 'truncated' && note.node === id ? note.lsns : []));
  return rows
    .map((row, i): ErasedRow => ({ ...row, cause: fault !== null ? 'wipe' : i < before.sim.disk.durable ? 'false-sync' : 'unsynced' }))
    .filter(({ lsn, flaw }) => flaw !== 'torn' && !kept.has(lsn) && !truncated.includes(lsn));
}

/** Returns the last event in which the node lost a matching record. The node must not have written another since. */
export function findErasure(
  node: NodeId,
  matches: (row: DiskRow) => boolean,
  scene: Scene,
): { event: EventNumber; causes: ErasureCause[] } {
  for (const event of scene.past.toReversed()) {
    const erased = rowsErasedIn(event, node, scene).filter(matches);
    if (erased.length > 0) return { event: event.number, causes: erased.map(({ cause }) => cause) };
    ensure(event.actor !== node || !event.written.some(matches), `n${node} writes it in event ${event.number}`);
  }
  return reject(`n${node} has never lost it`);
}

function isSummaryOf({ entries, promised, checkpoint }: RecordSummary, rows: readonly DiskRow[]): boolean {
  const stored = entriesInRows(rows);
  const promises = rows.flatMap(({ record: r }) => (r.type === 'promise' ? [r.ballot] : r.type === 'term' ? [termBallot(r.term)] : []));
  const highest = promises.find((ballot) => !promises.some((other) => isAbove(other, ballot))) ?? null;
  return (
    stored.every((e) => includesEntry(entries, e)) &&
    entries.every((e) => includesEntry(stored, e)) &&
    isSameBallot(promised, highest) &&
    checkpoint === Math.max(0, ...rows.map(({ record }) => checkpointIn(record)?.index ?? 0))
  );
}

/** Replays the node's disk, and returns the last record of each slot. */
function logOnDisk(node: NodeView): (SlotEntry & { readonly ballot: Ballot | null })[] {
  let log: ReturnType<typeof logOnDisk> = [];
  for (const record of writtenRecordsOf(node)) {
    const stored = entryInRecord(record);
    if (record.type === 'snapshot') log = log.filter(({ slot }) => slot <= record.last);
    if (stored === null) continue;
    log = log.filter(({ slot }) => (record.type === 'append' ? slot < stored.slot : slot !== stored.slot));
    log.push({ slot: stored.slot, entry: stored.entry, ballot: voteInRecord(record)?.ballot ?? null });
  }
  return log.sort((a, b) => a.slot - b.slot);
}

/** A sentence calls everything in the summary lost that the summary does not list as kept. */
function ensureKept({ keptEntries = [], keepsPromise, promised }: RecordSummary, rows: readonly DiskRow[], node: NodeView): void {
  const kept = logOnDisk(node).flatMap((copy) => {
    const lost = rows.findLast((row) => includesEntry(entriesInRows([row]), copy));
    return lost === undefined ? [] : { ...copy, lostBallot: voteInRecord(lost.record)?.ballot ?? null };
  });
  ensureEqual(keptEntries, kept, 'entries that are still on disk');
  const lostTerm = rows.map(({ record }) => record).findLast((record) => record.type === 'term');
  const hasPromise = writtenRecordsOf(node).some((r) =>
    'votedFor' in r ? r.term === lostTerm?.term && r.votedFor === lostTerm.votedFor : 'ballot' in r && isSameBallot(r.ballot, promised),
  );
  ensureEqual(keepsPromise === true, hasPromise, 'the promise is still on disk');
}

function ensureLostRecords(lost: DiskClaims['crash']['lost'], rows: readonly ErasedRow[]): void {
  ensure(isSummaryOf(lost, rows), 'other records are lost');
  const includesSynced = rows.some(({ cause }) => cause === 'false-sync');
  ensureEqual(lost.includesSynced, includesSynced, 'a synced record is lost');
}

/** The matching records that the node's disk has ever had as durable: from the start, by a sync, or by surviving a crash. */
function everSyncedRows(node: NodeId, matches: (row: DiskRow) => boolean, scene: Scene): DiskRow[] {
  const written = scene.past.flatMap((event) => (event.actor === node ? event.written : []));
  const lost = scene.past.flatMap((event) => rowsErasedIn(event, node, scene)).filter(({ cause }) => cause === 'unsynced');
  const neverSynced = [...lost, ...diskRowsOf(scene.node(node)).slice(scene.node(node).sim.disk.durable)];
  return [...(scene.run.header.disks?.[node - 1] ?? []), ...written].filter(
    (row) => matches(row) && neverSynced.every(({ lsn }) => lsn !== row.lsn),
  );
}

/** Call just after a restart, when all rows but the new ones are durable. */
const checkpointOnDisk = (node: NodeView): number =>
  Math.max(0, ...diskRowsOf(node, node.sim.disk.durable).map(({ record }) => checkpointIn(record)?.index ?? 0));

/** The claim must name each of the nodes whose synced vote is not safe on its disk. */
export function ensureSyncDoubts(claim: SlotVote & DurabilityRisks, nodes: readonly NodeId[], scene: Scene): void {
  const { slot, ballot, entry } = claim;
  const isVote = (record: DiskRow['record']): boolean => isEqual(voteInRecord(record), { slot, ballot, entry });
  const unwritten = nodes.filter((id) => syncedRecordsOf(scene.node(id)).some(isVote) && !writtenRecordsOf(scene.node(id)).some(isVote));
  const unprotected = nodes.filter((id) => scene.config.battery && scene.node(id).sim.disk.batteryFailed && !unwritten.includes(id));
  ensureSameSet(claim.unwritten ?? [], unwritten, 'nodes with an unwritten record');
  ensureSameSet(claim.unprotected ?? [], unprotected, 'nodes with a failed battery');
}

const idsOf = (nodes: readonly NodeView[]): NodeId[] => nodes.map(({ id }) => id);

export const DISK_CHECKS: Checks<keyof DiskClaims> = {
  'initial-disks'({ nodes, lastSlot }, scene) {
    ensure(scene.count === 0, 'the run has already begun');
    ensureEqual(lastSlot, Math.max(...scene.nodes.map((n) => n.state.log.last())), 'last slot');
    ensureList(nodes, 'nodes');
    ensureSameSet(nodes, idsOf(scene.nodes.filter((n) => (lastSlot === 0 ? n.promised.round : n.state.log.last()) > 0)), 'nodes');
  },
  crash(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { input, worldNotes } = now.event;
    const failure = worldNotes.find((note) => note.kind === 'disk-full' || note.kind === 'sync-failed');
    ensure(!isAlive(now.node(claim.node)), 'the node still runs');
    ensureEqual(claim.cause, failure?.kind ?? input?.kind, 'cause');
    ensureEqual(claim.wasLeader, !scene.config.oneValue && hasRole(now.previous.node(claim.node), 'leader'), 'was the leader');
    const rows = rowsErasedIn(now.event, claim.node, now);
    ensureEqual(claim.lostRecords, rows.length, 'lost records');
    ensureLostRecords(claim.lost, rows);
    ensureKept(claim.lost, rows, now.node(claim.node));
  },
  'still-chosen'(claim, scene) {
    const now = scene.eventOf(claim);
    const { config } = now;
    const erased = entriesInRows(now.nodes.flatMap(({ id }) => rowsErasedIn(now.event, id, now)));
    ensure(!config.rules && config.switches.length === 0 && !repliesBeforeSync(config), 'the run is not safe');
    for (const entry of claim.entries)
      ensure(includesEntry(erased, entry) && now.isChosen(entry), 'the entry is not erased, or not chosen');
    const acceptors = now.nodes.filter(({ id }) => !config.oneValue || id <= config.nodes);
    ensureList(claim.nodes, 'nodes');
    ensureSameSet(claim.nodes, idsOf(acceptors.filter((n) => claim.entries.every((e) => includesEntry(logOnDisk(n), e)))), 'nodes');
  },
  'battery-outcome'(claim, scene) {
    const now = scene.eventOf(claim);
    const crashed = now.event.worldNotes.flatMap((note) => (note.kind === 'crashed' ? note.node : []));
    const losesSynced = (id: NodeId): boolean => rowsErasedIn(now.event, id, now).some(({ cause }) => cause === 'false-sync');
    const unprotected = crashed.filter((id) => now.config.battery && now.previous.node(id).sim.disk.batteryFailed);
    ensureList(claim.nodes, 'nodes');
    ensureSameSet(
      claim.nodes,
      unprotected.filter((id) => losesSynced(id) === claim.losesSynced),
      'nodes',
    );
  },
  'records-lost'(claim, scene) {
    const now = scene.eventOf(claim);
    const lostBy = (id: NodeId): ErasedRow[] => rowsErasedIn(now.event, id, now);
    ensureList(claim.nodes, 'nodes');
    ensureSameSet(claim.nodes, idsOf(now.nodes.filter(({ id }) => lostBy(id).length > 0)), 'nodes');
    ensureLostRecords(claim.lost, claim.nodes.flatMap(lostBy));
    const losses = claim.byNode ?? claim.nodes.map((node) => ({ node, lost: claim.lost }));
    const isSameForAll = losses.every(({ lost }) => isEqual(lost, losses[0]!.lost));
    ensureEqual(claim.isSameForAll, isSameForAll, 'all lose the same');
    ensureSameSet(claim.byNode?.map(({ node }) => node) ?? [], isSameForAll ? [] : claim.nodes, 'nodes with their own losses');
    for (const { node, lost } of losses) {
      ensureLostRecords(lost, lostBy(node));
      ensureKept(lost, lostBy(node), now.node(node));
    }
  },
  'entry-lost'(claim, scene) {
    const now = scene.eventOf(claim);
    ensure(includesEntry(entriesInRows(rowsErasedIn(now.event, claim.node, now)), claim), 'the node does not lose that entry');
  },
  'records-kept'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const before = now.previous.node(claim.node);
    ensure(now.event.input?.kind === 'crash' && claim.records > 0, 'the event is no crash that keeps a record');
    const kept = intactRowsOf(now.node(claim.node));
    ensureEqual(
      claim.records,
      diskRowsOf(before)
        .slice(before.sim.disk.durable)
        .filter((row) => kept.has(row.lsn)).length,
      'kept records',
    );
  },
  restart(claim, scene) {
    const now = scene.eventOf(claim);
    const { input, actor, before } = now.event;
    const isOwn = actor === claim.node && (input?.kind === 'restart' || input?.kind === 'free-disk') && !isAlive(before[actor - 1]!);
    ensure(isOwn || input?.kind === 'power-failure', 'the node does not start in this event');
    const node = now.node(claim.node);
    ensureEqual(claim.isDamaged, node.status === 'damaged', 'damaged');
    ensureEqual([claim.ballot, claim.lastSlot], [node.promised, node.state.log.last()], 'ballot and last slot');
    ensureEqual(claim.checkpoint, checkpointOnDisk(node), 'checkpoint');
    ensureEqual(claim.isWitness, isWitness(node), 'is a witness');
    const wasProposer = now.past.some(({ happening: h }) => h.kind === 'input' && h.input.kind === 'propose' && h.input.node === node.id);
    ensureEqual(claim.wasProposer === true, wasProposer, 'was a proposer');
    ensure(claim.isDamaged || hasRole(node, 'follower'), 'the node is no follower');
  },
  'sync-retried'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const [before, after] = [now.previous.node(claim.node), now.node(claim.node)];
    const rows = diskRowsOf(after).filter(({ lsn }) => after.sim.disk.unwritten.includes(lsn) && !before.sim.disk.unwritten.includes(lsn));
    ensure(rows.length > 0 && isSummaryOf(claim.records, rows), 'the sync does not skip these records');
    ensureKept(claim.records, rows, after);
  },
  'torn-records-cut'(claim, scene) {
    const now = scene.eventOf(claim);
    ensure(now.event.input?.kind === 'power-failure', 'the event is no power failure');
    const nodes = now.world.nodes.flatMap(({ id }) => (cutsTornRecord(id, now) ? id : []));
    ensureSameSet(claim.nodes, nodes, 'nodes');
  },
  'checkpoints-loaded'(claim, scene) {
    const now = scene.eventOf(claim);
    ensure(now.event.input?.kind === 'power-failure', 'the event is no power failure');
    const nodes = now.nodes.filter((n) => n.status === 'up' && checkpointOnDisk(n) > 0);
    ensureSameSet(claim.nodes, idsOf(nodes), 'nodes');
    ensureSameSet(claim.slots, nodes.map(checkpointOnDisk), 'slots');
  },
  'entry-erased'(claim, scene) {
    const isInCheckpoint = ({ record }: DiskRow): boolean => (checkpointIn(record)?.index ?? 0) >= claim.slot && scene.isChosen(claim);
    const hasEntry = (row: DiskRow): boolean =>
      includesEntry(entriesInRows([row]), claim) || (claim.cause === 'wipe' && isInCheckpoint(row));
    const { event, causes } = findErasure(claim.node, hasEntry, scene);
    const allowed = claim.cause === 'crash' ? ['unsynced', 'false-sync'] : [claim.cause];
    ensure(
      causes.some((cause) => allowed.includes(cause)),
      `cause: found ${causes.join()}`,
    );
    scene.ensureSupport(claim, ({ number }) => number === event);
  },
  'too-few-copies'(claim, scene) {
    const { nodes, slot, ballot } = claim;
    const isCopy = ({ record }: DiskRow): boolean => {
      const vote = voteInRecord(record);
      return vote !== null && includesEntry([vote], claim) && (!scene.isRaft || isSameBallot(vote.ballot, ballot));
    };
    scene.ensureSupport(claim);
    ensure(scene.run.choices.find(claim) !== undefined && !scene.isChosen(claim), 'the entry was not proposed, or is chosen');
    ensureSameSet(nodes, idsOf(scene.nodes.filter(({ id }) => everSyncedRows(id, isCopy, scene).length > 0)), 'nodes');
    const electorates = scene.isRaft
      ? electoratesOf(scene.node(scene.event.actor), 'proposal')
      : [realElectorate(scene.config, scene.run.choices.membersFor(slot, scene.count), 'proposal')];
    ensureEqual(claim.isSpread, isQuorum({ nodes, electorates }), 'the nodes are a quorum');
    const isSyncDoubtful = nodes.some((id) => canLoseSyncedRecords(scene.node(id), scene.config));
    ensureEqual(claim.isSyncDoubtful === true, isSyncDoubtful, 'a sync is doubtful');
    const rejects = ({ handled, before, actor }: RunEvent): boolean =>
      handled !== null &&
      includesEntry(entriesIn(handled.message), claim) &&
      isAbove(before[actor - 1]!.promised, ballotOf(handled.message) ?? ballot);
    for (const id of claim.rejectedBy)
      ensure(
        scene.past.some((event) => event.actor === id && rejects(event)),
        `n${id} has not rejected it`,
      );
  },
  'checkpoint-delay'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    if (claim.messages.length > 0) now.ensureHandled(claim.messages);
    ensure(includesEntry(votesWrittenIn(now.event), claim) && now.event.held > 0, 'the node holds no reply for that vote');
    const node = now.node(claim.node);
    const { sync, durable } = node.sim.disk;
    ensure(sync !== null && sync.dueAt - now.event.at === claim.micros, 'no sync ends at that time');
    const records = diskRowsOf(node, sync.covers)
      .slice(durable)
      .map(({ record }) => record);
    ensure(records.some(checkpointIn) && !records.some(voteInRecord), 'the sync has no checkpoint, or has a vote');
  },
  'accepted-without-vote'(claim, scene) {
    const now = scene.eventOf(claim);
    const { from, to, message } = now.ensureHandled([claim.message]);
    ensure(message.type === 'Accept' && isEqual(message.entry, claim.entry), 'the message is no Accept for that entry');
    ensure(
      now.responsesTo(from).some((m) => m.type === 'Accepted'),
      'the node does not answer Accepted',
    );
    ensure(votesWrittenIn(now.event).length === 0 && now.node(to).state.log.floor >= message.slot, 'the node keeps the slot in its log');
  },
};
