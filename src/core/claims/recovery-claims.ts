// Claims for the substeps of a recovery. The engine recovers a node within one event, so each claim describes a part of that event.
import { formatWordList, groupBy, nodeName, phrase, pluralize, type Lsn, type NodeId, type Slot } from '../../base/index.ts';
import { formatStateItem, type Ballot, type Entry } from '../../consensus/index.ts';
import { formatInSlot, nameRange } from '../../base/notation/terms.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { nameEntry } from './entry-names.ts';
import { captionEachNode, describeValues, inSlots, joinClauses, nameBallot, type Vocabulary, type Wording } from './parts.ts';
import type { ReplayCursor } from './replay-progress.ts';
import type { VoidCause } from './void-cause.ts';
import { lasting, type ClaimRows } from './claim-row.ts';

/** Pairs of a key and its value. */
export type StateValues = readonly (readonly [string, string])[];

/** The node starts from its disk in the event. If `isFirst`, no other node does, and the claim's sentence introduces the restart. */
interface Recovering {
  readonly node: NodeId;
  readonly isFirst?: true;
}

/** `count` entries, of which the first is in slot `first` and the last in slot `last`. */
interface EntryRange {
  readonly first: Slot;
  readonly last: Slot;
  readonly count: number;
}

/** What a node does with its disk, in the order of a recovery. */
export interface RecoveryActionClaims {
  /** The node removes a torn record. `isHarmless` if the run is safe, and the node's disk cannot lose a synced record. */
  'tail-cut': Recovering & { isHarmless: boolean };
  /** The first damaged record of the node's log is this one. It `isLast` if no record follows it, apart from a torn one. */
  'damage-found': Recovering & { lsn: Lsn; isLast: boolean };
  /** The node's disk has no record. */
  'disk-found-empty': Recovering;
  /** The node's newest checkpoint is that of `slot`. `values` are all its keys and values, or null if they are not shown. */
  'checkpoint-loaded': Recovering & { slot: Slot; values: StateValues | null; isWitness: boolean };
  /** The node starts with the highest ballot on its disk, and in Raft with the last vote in that term. `isSafe` is set in a safe run. */
  'promise-restored': Recovering & { ballot: Ballot; votedFor?: NodeId; isSafe: boolean };
  /** The node starts with this promise, although the highest ballot on its disk is `stored`. */
  'promise-misread': Recovering & { ballot: Ballot; stored: Ballot };
  /**
   * The node applies these entries, and none between them. `entry` is the only one. If it has one command, that replaces the value
   * `overwritten` by another, or `isDuplicate` and has no effect.
   */
  'entries-replayed': Recovering & EntryRange & { entry?: Entry; overwritten?: StateValues[number]; isDuplicate?: true };
  /**
   * The node restores these entries, of which `entry` is the only one, and applies none of them. A witness has them as its votes. Another
   * node has them as its votes that none of its records marks as chosen, or in Raft as its log. `isSafe` is set in a safe run.
   */
  'entries-restored': Recovering & EntryRange & { entry?: Entry; isWitness: boolean; isSafe: boolean };
  /** After the restart, the disk has this many void records, in these slots. The node has restored none. `entry` is that of the only one. */
  'entries-skipped': Recovering & { count: number; slots: readonly Slot[]; entry?: Entry };
}

export type RecoveryAction = keyof RecoveryActionClaims;

/** What a node has in memory partway through its recovery. `values` are a few of the `keyCount` keys of its state after `appliedIndex`. */
export interface ReplayedMemory {
  /** Null until the node has restored a promise. */
  readonly promise: { readonly ballot: Ballot; readonly votedFor?: NodeId } | null;
  readonly values: StateValues;
  readonly keyCount: number;
  readonly appliedIndex: Slot;
}

export interface RecoveryClaims extends RecoveryActionClaims {
  /** The event is a power failure. */
  'power-restored': object;
  /**
   * In a power failure, a claim of the kind `action` holds for each of these nodes, none of which restores entries as a witness. If
   * `isSafe`, so is each such claim, or it is harmless.
   */
  'nodes-recover': { action: RecoveryAction; nodes: readonly NodeId[]; isSafe: boolean };
  /** The node applies the slots from `first` to `last` in the event. Its records mark each as learned, or as within a commit index. */
  'marked-chosen': { node: NodeId; first: Slot; last: Slot };
  /** In a power failure, exactly these nodes apply entries, each up to slot `last`. Its own records mark them as in `marked-chosen`. */
  'each-marked-chosen': { ends: readonly { readonly node: NodeId; readonly last: Slot }[] };
  /** The nodes start in the event, and these are the causes of the void records on their disks. */
  'void-causes': { nodes: readonly NodeId[]; causes: readonly VoidCause[] };
  /** The node's progress after the action of the substep. The cursor is on records of that action, and `isTailCut` after the cut. */
  'replay-progress': { node: NodeId; cursor: ReplayCursor | null; isTailCut: boolean; memory: ReplayedMemory };
}

const isRaft = ({ family }: Vocabulary): boolean => family === 'Raft';

const LABELS: Readonly<Record<RecoveryAction, (t: Vocabulary) => string>> = {
  'tail-cut': () => 'Torn record',
  'damage-found': () => 'Damaged record',
  'disk-found-empty': () => 'Empty disk',
  'checkpoint-loaded': (t) => `Load ${t.checkpoint.singular}`,
  'promise-restored': (t) => `Restore ${t.records.promise}`,
  'promise-misread': () => 'Wrong promise',
  'entries-replayed': () => 'Replay',
  'entries-restored': (t) => `Restore ${t.records.votes}`,
  'entries-skipped': () => 'Void records',
};

const REPLAY_CAPTION = 'replays its log';

function wordAction(
  action: RecoveryAction,
  { node, isFirst }: Recovering,
  t: Vocabulary,
  predicate: string,
  ...reasons: string[]
): Wording {
  return {
    label: isFirst ? 'Restart' : LABELS[action](t),
    text: [`${nodeName(node)} ${isFirst ? 'restarts, and ' : ''}${predicate}.`, ...reasons],
    nodes: [node],
    captions: { [node]: REPLAY_CAPTION },
  };
}

const listIf = (condition: boolean, sentence: string): string[] => (condition ? [sentence] : []);

/** The board highlights the ends of a range. */
const endsOf = ({ first, last }: EntryRange): Slot[] => (first === last ? [first] : [first, last]);

const RAFT_UNAPPLIED_REASON = 'Raft does not store which entries are committed, so only a leader can tell.';
const HARMLESS_CUT_REASON = 'That is harmless: a node acknowledges a record only after fsync, so no other node relies on it.';

function describeRestoredEntries(claim: RecoveryClaims['entries-restored'], t: Vocabulary): [string, ...string[]] {
  const { first, last, count, entry, isWitness, isSafe } = claim;
  const place = `${t.slotPreposition} ${nameRange(t.slot, first, last)}`;
  const unapplied = `, but does not apply ${count === 1 ? 'it' : 'them'}`;
  if (isRaft(t)) return [`restores ${entry ? nameEntry(entry) : `${count} entries`} ${place}${unapplied}`, RAFT_UNAPPLIED_REASON];
  const votes = entry ? `its ${phrase('vote for:noun')} ${nameEntry(entry)}` : `its ${count} ${phrase('votes')}`;
  if (t.oneValue)
    return [`restores ${votes}`, ...listIf(isSafe, `That ${phrase('vote:counted')} may belong to a quorum, so it must survive the crash.`)];
  if (isWitness) return [`restores ${votes} ${place}`, 'A witness has no state, so it applies nothing.'];
  return [
    `restores ${votes} ${place}${unapplied}`,
    `None of its records says that ${count === 1 ? 'this entry is' : 'these entries are'} chosen${isSafe ? ', and a node applies only chosen entries' : ''}.`,
  ];
}

/** Returns what several nodes do, and why. */
function describeCommonAction({ action, isSafe }: RecoveryClaims['nodes-recover'], t: Vocabulary): [string, ...string[]] {
  switch (action) {
    case 'tail-cut':
      return [
        'each cut off a torn record',
        'A crash interrupted those writes, so their checksums are wrong.',
        ...listIf(isSafe, HARMLESS_CUT_REASON),
      ];
    case 'damage-found':
      return ['each find a damaged record, and cannot trust their disks'];
    case 'disk-found-empty':
      return ['find their disks empty'];
    case 'checkpoint-loaded':
      return [`load their ${t.checkpoint.plural}`];
    case 'promise-restored':
      return isRaft(t)
        ? ['read all their records, and restore their terms and votes', ...listIf(isSafe, 'So none of them can vote twice in a term.')]
        : ['read all their records, and restore their promises', `Each takes the highest ${t.ballot.singular} on its disk.`];
    case 'promise-misread':
      return ['read all their records, but do not restore the promises on their disks'];
    case 'entries-replayed':
      // In a safe run, `each-marked-chosen` gives the reason.
      return isSafe
        ? ['apply the chosen entries again']
        : ['replay their logs', `Each applies the entries that it treats as chosen, in ${t.slot.singular} order.`];
    case 'entries-restored':
      if (isRaft(t)) return ['restore their logs, but apply no entry', RAFT_UNAPPLIED_REASON];
      if (t.oneValue) return [`restore their ${phrase('votes')}`];
      return [
        `restore ${phrase('votes')} that they do not apply`,
        isSafe
          ? 'A node applies an entry only if its own records say that the entry is chosen.'
          : 'Their own records do not say that those entries are chosen.',
      ];
    case 'entries-skipped':
      return ['skip void records'];
  }
}

const COMMIT_INDEX_REASON = 'A record also says how far the node knew the log to be chosen.';
const MAX_NAMED_ENDS = 3;

function describeMarkedEnds({ ends }: RecoveryClaims['each-marked-chosen'], t: Vocabulary): string {
  const groups = [...groupBy(ends, ({ last }) => last)].sort(([a], [b]) => b - a);
  if (groups.length > MAX_NAMED_ENDS)
    return `Depending on the node, the chosen entries end between ${nameRange(t.slot, groups.at(-1)![0])} and ${nameRange(t.slot, groups[0]![0])}.`;
  const clauses = groups.map(([last, group]) => `up to ${nameRange(t.slot, last)} on ${formatNodeNames(group.map(({ node }) => node))}`);
  return `The records show it as chosen ${joinClauses(clauses)}.`;
}

function explainVoidCause(cause: VoidCause, t: Vocabulary): string {
  switch (cause) {
    case 'replaced':
      if (isRaft(t)) return 'A later entry at the same index replaces an earlier one.';
      return `A later ${t.records.vote}${t.oneValue ? '' : ` in the same ${t.slot.singular}`} replaces an earlier one.`;
    case 'deleted':
      return 'An entry that replaces another also deletes the entries after it.';
    case 'beyond-end':
      return `A ${t.checkpoint.singular} also says where the log ended, so a deleted entry beyond that point does not come back.`;
    case 'covered':
      return `A ${t.checkpoint.singular} replaces the entries that it covers.`;
  }
}

export const RECOVERY_CLAIMS = {
  'power-restored': lasting('event', 'built-in', () => ({
    label: 'Power failure',
    text: ['The power fails, and every node restarts with an empty memory.', 'Each must rebuild its state from its own disk.'],
  })),
  'tail-cut': lasting('event', 'built-in', (claim, t) =>
    wordAction(
      'tail-cut',
      claim,
      t,
      'cuts off a torn record',
      'The crash interrupted that write, so its checksum is wrong.',
      ...listIf(claim.isHarmless, HARMLESS_CUT_REASON),
    ),
  ),
  'damage-found': lasting('event', 'built-in', (claim, t) =>
    wordAction(
      'damage-found',
      claim,
      t,
      'finds a damaged record',
      `Record ${claim.lsn} has a wrong checksum, although ${claim.isLast ? 'it is marked as completely written' : 'later records follow it'}.`,
      'So it is not a torn write, and other nodes may rely on it.',
    ),
  ),
  'disk-found-empty': lasting('event', 'built-in', (claim, t) =>
    wordAction(
      'disk-found-empty',
      claim,
      t,
      'finds its disk empty',
      'Every disk starts with an identity record, so this one has lost its contents.',
    ),
  ),
  'checkpoint-loaded': lasting('event', 'built-in', (claim, t) =>
    wordAction(
      'checkpoint-loaded',
      claim,
      t,
      `loads its ${t.checkpoint.singular}`,
      claim.isWitness
        ? `A witness has no state, so that only tells it that the log is chosen up to slot ${claim.slot}.`
        : `That restores its state after ${nameRange(t.slot, claim.slot)}${describeValues(claim.values, ':')}.`,
    ),
  ),
  'promise-restored': lasting('event', 'built-in', (claim, t) => {
    const { ballot, votedFor, isSafe } = claim;
    const word = (restored: string, ...reasons: string[]): Wording =>
      wordAction('promise-restored', claim, t, `restores ${restored}`, ...reasons);
    if (votedFor === undefined)
      return word(
        `its promise for ${nameBallot(ballot, t)}`,
        `It reads all its records, and takes the highest ${t.ballot.singular}${isSafe ? ', because it must still reject lower ones' : ''}.`,
      );
    if (votedFor === 0) return word(nameBallot(ballot, t), 'Its disk has no vote in that term.');
    const vote = `its vote for ${votedFor === claim.node ? 'itself' : nodeName(votedFor)}`;
    return word(formatWordList([nameBallot(ballot, t), vote]), ...listIf(isSafe, 'So it cannot vote for another candidate in that term.'));
  }),
  'promise-misread': lasting('event', 'built-in', (claim, t) =>
    wordAction(
      'promise-misread',
      claim,
      t,
      `restores ${claim.ballot.round === 0 ? 'no promise' : `a promise for ${nameBallot(claim.ballot, t)}`}`,
      `But the highest promise on its disk is for ${nameBallot(claim.stored, t)}.`,
    ),
  ),
  'entries-replayed': lasting('event', 'built-in', (claim, t) => {
    const { first, last, count, entry, overwritten, isDuplicate } = claim;
    const entries = entry ? nameEntry(entry) : pluralize(count, 'entry', 'entries');
    const effects = [
      ...(overwritten ? [`That overwrites${describeValues([overwritten], '')}.`] : []),
      ...listIf(isDuplicate === true, 'It treats that command as a duplicate, so its state stays the same.'),
    ];
    const predicate = `applies ${entries} from ${nameRange(t.slot, first, last)} again`;
    return { ...wordAction('entries-replayed', claim, t, predicate, ...effects), slots: endsOf(claim) };
  }),
  'marked-chosen': lasting('reason', 'built-in', ({ first, last }, t) => ({
    text: [
      ...listIf(t.onlySlot === undefined, COMMIT_INDEX_REASON),
      first === last
        ? `Its records show that the entry ${formatInSlot(first, t)} is chosen.`
        : `Its records show that ${nameRange(t.slot, first, last)} are chosen, so it replays them.`,
    ],
  })),
  'entries-restored': lasting('event', 'built-in', (claim, t) => ({
    ...wordAction('entries-restored', claim, t, ...describeRestoredEntries(claim, t)),
    slots: endsOf(claim),
  })),
  'each-marked-chosen': lasting('reason', 'built-in', (claim, t) => ({
    text: t.onlySlot === undefined ? [COMMIT_INDEX_REASON, describeMarkedEnds(claim, t)] : 'Their records show that the value is chosen.',
  })),
  'entries-skipped': lasting('event', 'built-in', (claim, t) => {
    const { count, slots, entry } = claim;
    const records = entry ? `the void record of ${nameEntry(entry)}` : `${count} void records`;
    return wordAction('entries-skipped', claim, t, `skips ${records}${t.oneValue ? '' : ` ${inSlots(slots, t)}`}`);
  }),
  'void-causes': lasting('reason', 'built-in', ({ causes }, t) => ({ text: causes.map((cause) => explainVoidCause(cause, t)) })),
  'nodes-recover': lasting('event', 'built-in', (claim, t) => {
    const { action, nodes } = claim;
    const [predicate, ...reasons] = describeCommonAction(claim, t);
    return {
      label: LABELS[action](t),
      text: [`${formatNodeNames(nodes)} ${predicate}.`, ...reasons],
      nodes,
      captions: captionEachNode(nodes, REPLAY_CAPTION),
    };
  }),
  'replay-progress': lasting('reason', 'built-in', ({ node, cursor, isTailCut, memory }) => ({
    text: [],
    replay: [{ node, cursor, isTailCut, memory: { ...memory, values: memory.values.map(([key, value]) => formatStateItem(key, value)) } }],
  })),
} satisfies ClaimRows<RecoveryClaims>;
