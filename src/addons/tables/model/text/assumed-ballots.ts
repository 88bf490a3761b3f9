// Gives a ballot to each vote that has `?` or `∞` instead, and states the assumption. If the assumed ballots could make a possible table
// impossible, or hide that a value is chosen, the table is refused.
import { formatWordList, groupBy, majorityOf, maxOf, phrase } from '../../../../base/index.ts';
import { compareBallots, sameBallot, type Ballot } from '../../../../consensus/index.ts';
import { MAX_TABLE_NODES } from '../../../../core/table/log-table.ts';
import { isBlankCell, parseEntryCell, parsePromiseCell, splitBallotCell, splitEntryCell, splitUnnumberedVote } from '../table-grid.ts';
import { REMARK_ADVICE } from '../../../../core/table/prose.ts';
import type { NodeCells } from './table-numbering.ts';
import { parseHeading, splitNumberedName } from './table-source.ts';
import { quote, refuse } from '../../../../core/syntax/source-line.ts';
import { spellTableBallot } from '../../../../core/table/table-value.ts';
import type { ReadingNote } from './reading-notes.ts';

interface CompletedRows<Row> {
  readonly rows: readonly Row[];
  /** The assumptions, as sentences. */
  readonly notes: readonly ReadingNote[];
}

interface Vote {
  readonly row: NodeCells;
  readonly value: string;
  /** Null for `?` and `∞`. */
  readonly ballot: Ballot | null;
  readonly isChosen: boolean;
}

const MIN_CLUSTER_NODES = 3;
const MAX_LISTED_SLOTS = 10;

const isChosenCell = (cell: string): boolean => splitUnnumberedVote(cell)?.isChosen === true;
const slotsOf = (rows: readonly NodeCells[]): number[] => Array.from({ length: maxOf(rows.map(({ log }) => log.length)) }, (_, i) => i + 1);
const valueOf = (cell = ''): string | null => (splitUnnumberedVote(cell) ?? splitEntryCell(cell, false))?.value ?? null;
const toBallot = (round: number): Ballot => ({ round, node: 0 });

export const hasUnnumberedVotes = (log: readonly string[]): boolean => log.some((cell) => splitUnnumberedVote(cell) !== null);

/** Completes a table with `∞` that omits the values or the other nodes. `firstNumber` is the text's number for the first slot. */
export function assumeValuesAndNodes(given: readonly NodeCells[], firstNumber: number): CompletedRows<NodeCells> {
  if (!given.some(({ log }) => log.some(isChosenCell))) return { rows: given, notes: [] };
  const named = assumeValues(given, firstNumber);
  const variable = given.find(({ name }) => /\p{L}/u.test(name) && parseHeading(name) !== null);
  if (variable !== undefined && given.length > 1)
    refuse(variable.line, `a row for ${quote(variable.name)}`, 'one row for each node, as in “S1 ∞:put 3.1:get”');
  if (given.length > 1) return named;
  // Alone, the node would be a majority, and every vote would be chosen.
  const row = named.rows[0]!;
  const log = row.log.map((cell) => (isChosenCell(cell) ? cell : ''));
  const peers = namePeers(row.name).map((name) => ({ ...row, name, promised: '', log }));
  const note = `The text has only one log. The answers assume ${peers.length} more nodes that hold only its chosen values. With other logs, more slots could be chosen.`;
  return { rows: [row, ...peers], notes: [...named.notes, note] };
}

function namePeers(name: string): string[] {
  const number = splitNumberedName(name)?.number ?? Infinity;
  if (number > MAX_TABLE_NODES) return name === '' ? ['', ''] : ['Peer1', 'Peer2'];
  const numbers = Array.from({ length: Math.max(MIN_CLUSTER_NODES, number) }, (_, i) => (number === 0 ? i : i + 1));
  return numbers.filter((other) => other !== number).map((other) => name.normalize('NFKC').replace(/\d+(?=\D*$)/, String(other)));
}

function assumeValues(given: readonly NodeCells[], firstNumber: number): CompletedRows<NodeCells> {
  const hasValues = given.some(({ log }) => log.some((cell) => valueOf(cell) !== null));
  const lacksValue = (cell: string): boolean =>
    valueOf(cell) === null && (isChosenCell(cell) || (!hasValues && (splitBallotCell(cell, false)?.round ?? 0) > 0));
  if (!given.some(({ log }) => log.some(lacksValue))) return { rows: given, notes: [] };
  const valueIn = (slot: number, line: number): string => {
    const [value = `v${slot}`, other] = new Set(given.flatMap(({ log }) => valueOf(log[slot - firstNumber]) ?? []));
    return other === undefined ? value : refuse(line, `∞ without a value in slot ${slot}`, `the chosen value, as in ∞:${value}`);
  };
  return {
    rows: given.map((row) => ({
      ...row,
      log: row.log.map((cell, i) => (lacksValue(cell) ? `${cell} ${valueIn(i + firstNumber, row.line)}` : cell)),
    })),
    notes: [
      'Where the text omits a value, the answers assume that the slot has only one value. An unnamed value is v1 in slot 1, and so on.',
    ],
  };
}

/** `nodes` is the size of the cluster. The ballots of the rows are in the default notation. */
export function assumeBallots<Row extends NodeCells>(rows: readonly Row[], nodes: number, firstNumber: number): CompletedRows<Row> {
  const slots = slotsOf(rows).map((slot) => rows.flatMap((row) => readVote(row, slot, firstNumber) ?? []));
  slots.forEach((votes, i) => checkChosenValue(votes, i + firstNumber, nodes));
  const stated = [...slots.flat().map(({ ballot }) => ballot), ...rows.map(promiseOf)].filter((ballot) => ballot !== null);
  const unknown = slots.flat().find(({ ballot, isChosen }) => ballot === null && !isChosen);
  if (unknown !== undefined && stated.length > 0)
    refuse(
      unknown.row.line,
      `${quote(unknown.value)} without a ballot`,
      'a ballot in every entry, as in 2:put, or a table without any ballots',
    );
  const { ballots, notes } =
    unknown === undefined ? replaceInfinity(slots, stated, nodes, firstNumber) : orderValues(slots, nodes, firstNumber);
  const completeCell = (cell: string, i: number): string => {
    const value = splitUnnumberedVote(cell)?.value;
    return value ? `${spellTableBallot(ballots[i]!.get(value)!)} ${value}` : cell;
  };
  return { rows: rows.map((row) => ({ ...row, log: row.log.map(completeCell) })), notes };
}

const promiseOf = ({ promised }: NodeCells): Ballot | null => parsePromiseCell(promised, false, {}) ?? null;

function readVote(row: NodeCells, slot: number, firstNumber: number): Vote | null {
  const cell = row.log[slot - 1] ?? '';
  if (isBlankCell(cell)) return null;
  const value =
    valueOf(cell) ??
    refuse(
      row.line,
      `${quote(cell)} in slot ${slot - 1 + firstNumber}`,
      `a name such as S1, and entries of one form, such as put or 2:put. ${REMARK_ADVICE}`,
    );
  return { row, value, ballot: parseEntryCell(cell, false)?.ballot ?? null, isChosen: isChosenCell(cell) };
}

/** The majority that chose a value never votes for another one. */
function checkChosenValue(votes: readonly Vote[], slot: number, nodes: number): void {
  for (const { row, value, isChosen } of votes) {
    const holders = votes.filter((vote) => vote.value === value).length;
    if (isChosen && holders < majorityOf(nodes))
      refuse(
        row.line,
        `${quote(value)} marked as chosen in slot ${slot}, although it is in only ${holders} of ${nodes} logs`,
        'a chosen value in a majority of the logs. Unless a row is missing, this state is impossible',
      );
  }
}

interface AssumedBallots {
  /** For each slot, the ballot of each value that lacks one. */
  readonly ballots: readonly ReadonlyMap<string, Ballot>[];
  readonly notes: readonly ReadingNote[];
}

/** Each value that supersedes another gets a ballot of its own, so that its Phase 1 quorum has to suit only one slot. */
function orderValues(slots: readonly (readonly Vote[])[], nodes: number, firstNumber: number): AssumedBallots {
  let lastRound = 1;
  const orders: string[] = [];
  const ballots = slots.map((votes, i) => {
    const countOf = (value: string): number => votes.filter((vote) => vote.value === value).length;
    const values = [...new Set(votes.map(({ value }) => value))].sort((a, b) => countOf(a) - countOf(b));
    if (values.length > 1) {
      if (countOf(values.at(-1)!) + nodes - votes.length < majorityOf(nodes))
        refuse(
          votes.at(-1)!.row.line,
          `${formatWordList(values.map(quote))} in slot ${i + firstNumber}, where every majority holds different values`,
          'a ballot in every entry, as in 2:put, because Synod cannot assume an order for these values',
        );
      orders.push(`${values.map(quote).join(' before ')} in slot ${i + firstNumber}`);
    }
    return new Map(values.map((value, position) => [value, toBallot(position === 0 ? 1 : ++lastRound)]));
  });
  const assumption =
    orders.length === 0
      ? `that every value was accepted ${phrase('in ballot')} 1`
      : `that equal values in a slot have the same ${phrase('ballot')}, and that different values were proposed in this order: ${formatWordList(orders, MAX_LISTED_SLOTS)}`;
  const caveat = `With other ${phrase('ballots')}, a value that a majority holds might not be chosen${orders.length === 0 ? '' : ', and a new leader might have other choices'}.`;
  const infinity = slots.flat().some(({ isChosen }) => isChosen) ? ['∞ is read as “chosen”.'] : [];
  return { ballots, notes: [`The text has no ${phrase('ballots')}. The answers assume ${assumption}. ${caveat}`, ...infinity] };
}

/** Replaces `∞` with a ballot in which the table then shows a majority for the value. */
function replaceInfinity(
  slots: readonly (readonly Vote[])[],
  stated: readonly Ballot[],
  nodes: number,
  firstNumber: number,
): AssumedBallots {
  const ascending = stated.filter(({ round }) => round > 0).sort(compareBallots);
  let lastRound = ascending.at(-1)?.round ?? 0;
  const assumed: (readonly [Ballot, slot: string])[] = [];
  const ballots = slots.map((votes, i) => {
    const learners = votes.filter(({ isChosen }) => isChosen);
    if (learners.length === 0) return new Map<string, Ballot>();
    const { value, row } = learners[0]!;
    const own = votes.flatMap((vote) => (vote.value === value ? (vote.ballot ?? []) : [])).sort((a, b) => compareBallots(b, a));
    const rivals = votes.flatMap((vote) => (vote.value === value ? [] : (vote.ballot ?? [])));
    const promises = learners.flatMap((vote) => promiseOf(vote.row) ?? []);
    const fits = (ballot: Ballot): boolean =>
      learners.length + own.filter((other) => sameBallot(other, ballot)).length >= majorityOf(nodes) &&
      rivals.every((other) => compareBallots(other, ballot) < 0) &&
      promises.every((promise) => compareBallots(ballot, promise) <= 0);
    // A ballot that another slot uses may need a quorum that reports a rival, so a new ballot is preferred if there are rivals.
    const ballot = [
      ...own,
      ...ascending.slice(0, 1),
      toBallot(rivals.length === 0 ? 1 : lastRound + 1),
      ...promises.filter(({ round }) => round > 0),
    ].find(fits);
    if (ballot === undefined)
      refuse(
        row.line,
        `∞ in slot ${i + firstNumber}, but no ballot in which the table shows a majority for ${quote(value)}`,
        `the node’s own last vote in place of ∞, such as 3:${value}`,
      );
    lastRound = Math.max(lastRound, ballot.round);
    assumed.push([ballot, String(i + firstNumber)]);
    return new Map([[value, ballot]]);
  });
  const uses = Array.from(groupBy(assumed, ([ballot]) => spellTableBallot(ballot)).values(), (group) => {
    const list = group.map(([, slot]) => slot);
    return [group[0]![0], `${list.length > 1 ? 'slots' : 'slot'} ${formatWordList(list, MAX_LISTED_SLOTS)}`] as const;
  });
  return { ballots, notes: [{ about: 'infinity', uses }] };
}
