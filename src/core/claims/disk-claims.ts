// Claims about what a disk has, loses and waits for: crashes, restarts, failed syncs, and the copies of an entry.
import {
  formatDuration,
  formatWordList,
  groupBy,
  nodeName,
  phrase,
  pluralize,
  type Micros,
  type NodeId,
  type Slot,
} from '../../base/index.ts';
import { NO_BALLOT, sameBallot, sameEntry, type Ballot } from '../../consensus/index.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import {
  agree,
  draw,
  inSlots,
  MAX_NAMED_ENTRIES,
  nameBallot,
  nameEntries,
  nameSlots,
  nodesAndVerb,
  slotsOf,
  inBallot,
  sentenceCase,
  type MessageRef,
  type SlotEntry,
  type SlotVote,
  type Vocabulary,
} from './parts.ts';
import { nameEntry, nameStoredEntry } from './entry-names.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';

/**
 * How a disk lost a record. `unsynced`: the node stopped before a sync covered it. `false-sync`: the node stopped after a sync had
 * reported it as durable. `crash`: one of those two. `wipe` and `damage` are the inputs `lose-disk` and `damage`.
 */
export type ErasureCause = 'unsynced' | 'false-sync' | 'crash' | 'wipe' | 'damage';

/** An entry that a disk has although it lacks a newer record of it. A ballot is null for a record that is no vote. */
export interface KeptEntry extends SlotEntry {
  readonly ballot: Ballot | null;
  /** The ballot of the last such newer record. */
  readonly lostBallot: Ballot | null;
}

/** The contents of some records that a disk lacks. */
export interface RecordSummary {
  /** In slot order, each once. */
  readonly entries: readonly SlotEntry[];
  /** The highest ballot of the records that have only a promise, or in Raft only a term and a vote. */
  readonly promised: Ballot | null;
  /** The slot of the newest checkpoint, or 0. */
  readonly checkpoint: Slot;
  /** Those of `entries` that the disk still has in an older record, which no other record replaces. An empty list is left out. */
  readonly keptEntries?: readonly KeptEntry[];
  /** Set if the disk still has `promised`, in Raft with the same vote. */
  readonly keepsPromise?: true;
}

/** The records that a crash erases. `includesSynced` if a sync had reported one of them as durable. */
export type LostRecords = RecordSummary & { readonly includesSynced: boolean };

interface NodeLoss {
  readonly node: NodeId;
  readonly lost: LostRecords;
}

export interface DiskClaims {
  /** Before the first event, these nodes have a log, the longest up to `lastSlot`. If that is 0, they have only a promise or a term. */
  'initial-disks': { nodes: readonly NodeId[]; lastSlot: Slot };
  /** The node stops, in a crash or because a write or a sync fails, and loses `lostRecords` records. */
  crash: { node: NodeId; wasLeader: boolean; cause: 'crash' | 'disk-full' | 'sync-failed'; lostRecords: number; lost: LostRecords };
  /** The crash leaves this many records on the node's disk that no sync had covered. */
  'records-kept': { node: NodeId; records: number };
  /** The event erases a record of each entry. The entries are chosen, the run is safe, and exactly these nodes have them all in a log on disk. */
  'still-chosen': { entries: readonly SlotEntry[]; nodes: readonly NodeId[] };
  /** These nodes crash with a failed cache battery. Each loses a synced record if `losesSynced`, and otherwise none does. */
  'battery-outcome': { nodes: readonly NodeId[]; losesSynced: boolean };
  /**
   * The event crashes all nodes, and these lose records. `lost` is their union. `isSameForAll` if each node loses all of that and keeps
   * the same. Otherwise only `byNode` says what they keep.
   */
  'records-lost': {
    nodes: readonly NodeId[];
    lost: LostRecords;
    isSameForAll: boolean;
    /** What each of the nodes loses, unless `isSameForAll`. */
    byNode?: readonly NodeLoss[];
  };
  /** The only entry that `records-lost` names, if one node loses it. Released JSON output has this claim. */
  'entry-lost': SlotEntry & { node: NodeId };
  /** The node's sync of these records fails. It syncs again, and treats them as durable. */
  'sync-retried': { node: NodeId; records: RecordSummary };
  /**
   * The node starts from its disk, which has this promise or term, a checkpoint of that slot (or 0), and a log up to `lastSlot`. A damaged
   * node takes no part. `wasProposer` if an earlier input has asked it to propose, in a run for one value.
   */
  restart: { node: NodeId; ballot: Ballot; checkpoint: Slot; lastSlot: Slot; isDamaged: boolean; isWitness: boolean; wasProposer?: true };
  /** The event restarts all nodes. These are up and have a checkpoint. `slots` are the slots of those checkpoints, each once. */
  'checkpoints-loaded': { nodes: readonly NodeId[]; slots: readonly Slot[] };
  /** The event restarts all nodes, and exactly these remove a torn record. */
  'torn-records-cut': { nodes: readonly NodeId[] };
  /** The node had the entry on its disk, and lost it in this way. It has not written it again. */
  'entry-erased': SlotEntry & { node: NodeId; cause: ErasureCause };
  /**
   * Exactly these nodes have ever synced a vote for the entry in this run, and it is not chosen. If `isSpread`, they are a quorum, but not
   * in one ballot: Multi-Paxos votes have several ballots, and Raft copies were made after the entry's term. The nodes of `rejectedBy`
   * got the entry when they were bound to a higher ballot. `isSyncDoubtful` if one of `nodes` can lose synced records.
   */
  'too-few-copies': SlotVote & { nodes: readonly NodeId[]; isSpread: boolean; rejectedBy: readonly NodeId[]; isSyncDoubtful?: true };
  /** The node writes a vote and holds its reply. Its running sync ends in `micros`, and covers a checkpoint but no vote. */
  'checkpoint-delay': SlotEntry & { node: NodeId; micros: Micros; messages: readonly MessageRef[] };
  /** The receiver answers this Accept with Accepted, and writes no vote, because it has truncated the slot. */
  'accepted-without-vote': { message: MessageRef; entry: SlotEntry['entry'] };
}

/** A ballot without an owner is a Raft term. */
const isTerm = ({ node }: Ballot): boolean => node === 0;

export const nameCheckpoint = (slot: Slot, t: Vocabulary): string => `the ${t.checkpoint.singular} of ${nameSlots([slot], t)}`;

/** The entries of which the disk has no record left. */
export const listMissingEntries = ({ entries, keptEntries = [] }: RecordSummary): SlotEntry[] =>
  entries.filter(({ slot, entry }) => !keptEntries.some((kept) => kept.slot === slot && sameEntry(kept.entry, entry)));

/** Names entries so that a reader can find their records. If the list would be cut short or repeat a name, counts them instead. */
function nameStoredEntries(entries: readonly SlotEntry[]): string {
  const names = entries.flatMap(({ entry }) => (entry.type === 'noop' ? [] : nameStoredEntry(entry)));
  const isClear = names.length <= MAX_NAMED_ENTRIES && new Set(names).size === names.length;
  return isClear ? nameEntries(entries, nameStoredEntry) : pluralize(entries.length, 'entry', 'entries');
}

const nameEntriesInSlots = (entries: readonly SlotEntry[], t: Vocabulary): string =>
  `${nameStoredEntries(entries)} ${inSlots([...new Set(slotsOf(entries))], t)}`;

/** Names the missing records without their entries, because the disk still has those. */
function nameNewerRecords(kept: readonly KeptEntry[], t: Vocabulary): string {
  const { lostBallot } = kept[0]!;
  const slots = nameSlots(slotsOf(kept), t);
  return lostBallot !== null && !isTerm(lostBallot) && kept.every((other) => sameBallot(other.lostBallot ?? NO_BALLOT, lostBallot))
    ? `the ${agree(kept, phrase('vote:counted'), phrase('votes:counted'))} for ${slots} ${inBallot(lostBallot, t)}`
    : `the newer ${agree(kept, 'record', 'records')} for ${slots}`;
}

function nameRecords(records: RecordSummary, t: Vocabulary): string {
  const { promised, checkpoint, keptEntries, keepsPromise } = records;
  const entries = listMissingEntries(records);
  const parts = [
    ...(promised === null
      ? []
      : [`${keepsPromise ? 'a repeated' : 'the'} ${isTerm(promised) ? 'term and vote record' : 'promise'} for ${nameBallot(promised, t)}`]),
    ...(checkpoint === 0 ? [] : [nameCheckpoint(checkpoint, t)]),
    ...(entries.length === 0 ? [] : [nameEntriesInSlots(entries, t)]),
    ...(keptEntries === undefined ? [] : [nameNewerRecords(keptEntries, t)]),
  ];
  return parts.join(', and ');
}

/** Returns a clause such as `, but keeps z=3 from ballot 2.n2 on disk`, or '' if the disk has nothing of what the records had. */
export function describeKeptRecords({ keptEntries = [], keepsPromise }: RecordSummary, verb: string, t: Vocabulary): string {
  const byOrigin = groupBy(keptEntries, ({ ballot }) => (ballot === null ? '' : ` from ${nameBallot(ballot, t)}`));
  const parts = [
    ...(keepsPromise ? ['the original'] : []),
    ...[...byOrigin].map(([origin, entries]) => nameStoredEntries(entries) + origin),
  ];
  return parts.length === 0 ? '' : `, but ${verb} ${parts.join(', and ')} on disk`;
}

const isSingleRecord = ({ entries, promised, checkpoint }: RecordSummary): boolean =>
  entries.length + Number(promised !== null) + Number(checkpoint > 0) === 1;

function describeLostRecords(lost: LostRecords, t: Vocabulary): string {
  const isSingle = isSingleRecord(lost);
  return lost.includesSynced
    ? `${nameRecords(lost, t)}, ${isSingle ? 'although fsync had reported it' : 'including data that fsync had reported'} as durable`
    : `${nameRecords(lost, t)}, which ${isSingle ? 'was' : 'were'} only in the write cache`;
}

const MAX_NAMED_LOSSES = 3;

function describeLossesByNode(losses: readonly NodeLoss[], t: Vocabulary): string {
  const groups = [...groupBy(losses, ({ lost }) => JSON.stringify(lost)).values()];
  const clauses = groups.slice(0, MAX_NAMED_LOSSES).map((group) => {
    const { lost } = group[0]!;
    const nodes = group.map(({ node }) => node);
    const copies = `${lost.includesSynced ? '' : 'unsynced '}${nodes.length === 1 && isSingleRecord(lost) ? 'copy' : 'copies'}`;
    return `${nodesAndVerb(nodes, 'loses its', 'lose their')} ${copies} of ${lost.includesSynced ? describeLostRecords(lost, t) : nameRecords(lost, t)}${describeKeptRecords(lost, agree(nodes, 'keeps', 'keep'), t)}`;
  });
  const others = groups.slice(MAX_NAMED_LOSSES).flatMap((group) => group.map(({ node }) => node));
  if (others.length > 0) clauses.push(`${nodesAndVerb(others, 'loses', 'lose')} records too`);
  return `${clauses.join('; ')}.`;
}

const STOPS = {
  crash: { label: 'Crash', predicate: 'crashes' },
  'disk-full': { label: 'Disk full', predicate: 'stops, because its disk is full' },
  'sync-failed': { label: 'fsync fails', predicate: 'stops, because its fsync returns an error' },
} as const;

const ERASURES: Readonly<Record<ErasureCause, string>> = {
  unsynced: 'went down before fsync and lost it',
  'false-sync': 'lost it in a crash, although fsync had reported it as durable',
  crash: 'lost it in a crash',
  wipe: 'lost it when its disk was wiped',
  damage: 'that record was corrupted',
};

export const DISK_CLAIMS = {
  'initial-disks': lasting('reason', 'neutral', ({ nodes, lastSlot }, t) => ({
    text:
      lastSlot === 0
        ? `${nodesAndVerb(nodes, 'has', 'have')} already ${t.describePromiseMade(t.ballot.withArticle)}.`
        : `${nodesAndVerb(nodes, 'already has a log on disk, which', 'already have logs on disk, and the longest')} ends at ${nameSlots([lastSlot], t)}.`,
  })),
  crash: lasting('fault', 'neutral', ({ node, wasLeader, cause, lostRecords, lost }, t) => ({
    label: cause === 'crash' && wasLeader ? 'Leader crashes' : STOPS[cause].label,
    episode: wasLeader ? 'Failover' : 'Crash',
    text: [
      `${wasLeader ? 'The leader ' : ''}${nodeName(node)} ${STOPS[cause].predicate}.`,
      ...(lostRecords === 0 ? [] : [`It loses ${describeLostRecords(lost, t)}${describeKeptRecords(lost, 'keeps', t)}.`]),
    ],
    nodes: [node],
    slots: slotsOf(lost.entries),
  })),
  'records-kept': lasting('detail', 'neutral', ({ records }) => ({
    text: `By chance, ${pluralize(records, 'record')} reached its disk without an fsync.`,
  })),
  'still-chosen': lasting('detail', 'neutral', ({ entries, nodes }, t) => ({
    text: sentenceCase(
      `${t.oneValue ? nameStoredEntries(entries) : nameEntriesInSlots(entries, t)} ${agree(entries, 'stays', 'stay')} ${t.choose.participle}: ${nodesAndVerb(nodes, 'has', 'have')} ${agree(entries, 'it', 'them')} on disk.`,
    ),
  })),
  'battery-outcome': lasting('detail', 'neutral', ({ nodes, losesSynced }) => ({
    text: `The cache battery had failed on ${formatNodeNames(nodes)}, ${losesSynced ? 'so fsync did not protect the newest records' : 'but by chance every synced record had reached the disk'}.`,
  })),
  'records-lost': lasting('reason', 'neutral', ({ nodes, lost, byNode }, t) => ({
    text:
      byNode !== undefined
        ? describeLossesByNode(byNode, t)
        : `${nodesAndVerb(nodes, 'loses', 'lose')} ${describeLostRecords(lost, t)}${describeKeptRecords(lost, agree(nodes, 'keeps', 'keep'), t)}.`,
    nodes,
    slots: slotsOf(lost.entries),
  })),
  'entry-lost': lasting('reason', 'built-in', ({ node, slot }) => ({ text: [], nodes: [node], slots: [slot] })),
  'sync-retried': lasting('event', 'neutral', ({ node, records }, t) => ({
    label: 'fsync fails',
    text: [
      `The fsync of ${nodeName(node)} returns an error, and ${nodeName(node)} tries again.`,
      `The second fsync reports success, but ${nameRecords(records, t)} never reached the disk.`,
    ],
    nodes: [node],
    slots: slotsOf(records.entries),
    captions: { [node]: 'not on disk' },
  })),
  restart: temporary(
    'node-start',
    'neutral',
    ({ node }, now) => now.writtenRecords(node),
    ({ node, ballot, checkpoint, lastSlot, isDamaged, isWitness }, t) => {
      // The checkpoint of a witness need not replace its log.
      const replaced = isWitness ? 0 : checkpoint;
      const kept = [
        ...(ballot.round === 0 ? [] : [nameBallot(ballot, t)]),
        ...(checkpoint === 0 ? [] : [`${nameCheckpoint(checkpoint, t)}${isWitness ? ' (without state)' : ''}`]),
        ...(lastSlot <= replaced ? [] : [`${replaced === 0 ? 'a log' : 'the later log'} up to ${nameSlots([lastSlot], t)}`]),
      ];
      return {
        label: 'Restart',
        episode: 'Recovery',
        text: isDamaged
          ? [
              `${nodeName(node)} has restarted, but cannot trust its disk.`,
              `It may have forgotten a ${t.promise.singular} or an entry, so it takes no part.`,
            ]
          : `${nodeName(node)} has restarted as a follower, with ${kept.length === 0 ? 'an empty log' : `${formatWordList(kept)} from its disk`}.`,
        nodes: [node],
        captions: { [node]: isDamaged ? 'disk damaged' : 'recovered' },
      };
    },
  ),
  'checkpoints-loaded': lasting('detail', 'built-in', ({ nodes, slots }, t) => ({
    text: `${nodesAndVerb(nodes, `has loaded its ${t.checkpoint.singular}`, `have loaded their ${t.checkpoint.plural}`)} of ${nameSlots(slots, t)}.`,
  })),
  'torn-records-cut': lasting('detail', 'neutral', ({ nodes }) => ({
    text: `${nodesAndVerb(nodes, 'has', 'have each')} cut off a torn record.`,
  })),
  'entry-erased': lasting('reason', 'neutral', ({ node, slot, entry, cause }, t) => ({
    text: `${nodeName(node)} had written ${nameEntry(entry)} ${inSlots([slot], t)}, but ${ERASURES[cause]}.`,
  })),
  'too-few-copies': lasting('reason', 'built-in', ({ ballot, nodes, isSpread, rejectedBy, isSyncDoubtful }, t) => {
    const names = formatNodeNames(nodes);
    if (isSpread && isTerm(ballot))
      return { text: `It reached ${names}, a majority, but too late: only copies made during its own ${nameBallot(ballot, t)} count.` };
    if (isSpread)
      return { text: `${names}, a quorum, ${phrase('voted for')} it, but not ${phrase('in:ballot')} the same ${phrase('ballot')}.` };
    const copies =
      nodes.length === 0
        ? 'No node had it on disk yet'
        : `Only ${names} had ${isSyncDoubtful ? 'completed an fsync for it' : 'it on disk'}, which is too few`;
    const rejection = `; ${formatNodeNames(rejectedBy)} rejected it because ${agree(rejectedBy, 'it', 'they')} had ${t.describePromiseMade(`a higher ${t.ballot.singular}`)}`;
    return { text: `${copies}${rejectedBy.length === 0 ? '' : rejection}.` };
  }),
  'checkpoint-delay': lasting('event', 'built-in', ({ node, slot, entry, micros, messages }, t) => ({
    label: 'Disk busy',
    text: [
      `${nodeName(node)} writes ${nameEntry(entry)}, but its disk is still syncing a ${t.checkpoint.singular}.`,
      `The disk runs one fsync at a time, so the entry waits ${formatDuration(micros)} before its own fsync can begin.`,
    ],
    nodes: [node],
    slots: [slot],
    messages: draw(messages, 'arrived'),
    captions: { [node]: 'disk busy' },
  })),
  'accepted-without-vote': lasting('event', 'built-in', ({ message, entry }) => ({
    label: 'Already chosen',
    text: [
      `${nodeName(message.to)} answers the Accept for ${nameEntry(entry)} with Accepted, but stores no ${phrase('vote')}.`,
      `Its checkpoint covers slot ${message.slot}, so it treats that slot as chosen already and keeps no entry there.`,
    ],
    nodes: [message.to],
    slots: [message.slot],
    messages: draw([message], 'arrived'),
  })),
} satisfies ClaimRows<DiskClaims>;
