// Parses and prints the `holds` scenario directive, which declares the contents of one node's disk at the start of a run.
import { parseBallotIn, spellNode, type NodeId, type Slot } from '../../base/index.ts';
import { NO_BALLOT, sameBallot, type Ballot } from '../../consensus/index.ts';
import { entryCommandText, spellTableBallot, normalizeValue, operationToValue, parseTableBallot, parseTableTerm } from './table-value.ts';
import { NO_OP_KEYWORD, readOperation, throwUnexpectedToken, TokenReader } from '../syntax/token-reader.ts';
import type { SlotEntry } from '../sim/protocol/table-disks.ts';

/** The same entry in every slot from `slot` to `lastSlot`. */
interface EntryRange extends SlotEntry {
  readonly lastSlot: Slot;
}

export interface HoldsLine {
  readonly node: NodeId;
  /** True if the line describes a term and a log (Raft), false if it describes a promise and votes (Multi-Paxos). */
  readonly hasTerms: boolean;
  /** The promise or the current term. Null if the line omits it. */
  readonly promised: Ballot | null;
  /** The vote in the current term. Null if the server has not voted; absent if the line omits it. */
  readonly votedFor?: NodeId | null;
  /** Multi-Paxos only: the last slot of a checkpoint with an empty state. */
  readonly checkpoint?: Slot;
  /** The ranges of log entries, in the order of the `holds` line. */
  readonly ranges: readonly EntryRange[];
}

export const MAX_ENTRIES_PER_NODE = 10_000;

const EXPECTED_CLAUSE = 'promised 3.n1 or voted 1 3.n1 x=4; in Raft: term 3, voted for n2, log 1 1 3 or stored 1..4 2 x=4';
const EXPECTED_BALLOT = 'a Multi-Paxos ballot, such as 3.n2, 3.2 or 3';
const EXPECTED_TERM = 'a term, such as 3';

/** Parses the words after `holds`, up to the end of the line. `nodes` is the cluster size, if known. */
export function parseHoldsLine(words: TokenReader, nodes?: number): HoldsLine {
  const node = words.node();
  const clauses = words
    .rest()
    .split(/,(?:\s+|$)/)
    .map((text) => new TokenReader(text, nodes, words.notation));
  const hasTerms = isRaftClause(clauses[0]!);
  let state: Pick<HoldsLine, 'promised' | 'votedFor' | 'checkpoint'> = { promised: null };
  const ranges: EntryRange[] = [];
  for (const clause of clauses) {
    const isRaft = isRaftClause(clause);
    const word = clause.oneOf(['promised', 'voted', 'checkpoint', 'term', 'log', 'stored'], words.example(EXPECTED_CLAUSE));
    if (isRaft !== hasTerms)
      throwUnexpectedToken(word, hasTerms ? 'term, voted for, log or stored' : words.example('promised or voted 1 3.n1 x=4'));
    if (word === 'promised' || word === 'term') {
      if (state.promised !== null)
        throwUnexpectedToken(word, hasTerms ? 'only one term' : words.example('one promise, then votes: voted 1 3.n1 x=4'));
      state = { ...state, promised: hasTerms ? takeTerm(clause, 0) : clause.takeIf('none') ? NO_BALLOT : takeBallot(clause) };
    } else if (word === 'voted' && clause.takeIf('for')) {
      if (state.votedFor !== undefined) throwUnexpectedToken('voted for', 'only one vote');
      state = { ...state, votedFor: clause.takeIf('none') ? null : clause.node() };
    } else if (word === 'checkpoint') {
      if (state.checkpoint !== undefined) throwUnexpectedToken(word, 'only one checkpoint');
      state = { ...state, checkpoint: clause.slot() };
    } else if (word === 'log') while (!clause.done) ranges.push(takeLogEntry(clause, (ranges.at(-1)?.lastSlot ?? 0) + 1));
    else ranges.push(takeRange(clause, hasTerms));
    clause.end();
  }
  checkRanges(ranges, hasTerms);
  checkCheckpoint(state.checkpoint ?? 0, ranges);
  return { node, hasTerms, ...state, ranges };
}

const isRaftClause = (clause: TokenReader): boolean => ['term', 'log', 'stored'].includes(clause.peek() ?? '') || clause.peek(1) === 'for';

function takeBallot(words: TokenReader): Ballot {
  const expected = words.example(EXPECTED_BALLOT);
  const word = words.take(expected);
  return parseBallotIn(words.notation, word) ?? parseTableBallot(word) ?? throwUnexpectedToken(word, expected);
}

function takeTerm(words: TokenReader, lowest: number): Ballot {
  const word = words.take(EXPECTED_TERM);
  const term = parseTableTerm(word);
  return term !== null && term.round >= lowest ? term : throwUnexpectedToken(word, EXPECTED_TERM);
}

function takeRange(words: TokenReader, hasTerms: boolean): EntryRange {
  const isRange = /^\d+\.\.\d+$/.test(words.peek() ?? '');
  const [slot, lastSlot = slot] = isRange ? words.slots() : [words.slot()];
  const ballot = hasTerms ? takeTerm(words, 1) : takeBallot(words);
  return { slot, lastSlot, ballot, value: hasTerms && words.done ? null : takeValue(words) };
}

function takeValue(words: TokenReader): string {
  const single = words.peek(1) === undefined ? normalizeValue(words.peek() ?? '') : null;
  if (single === null) return operationToValue(words.takeIf(NO_OP_KEYWORD) ? null : readOperation(words));
  words.rest();
  return single;
}

function takeLogEntry(words: TokenReader, slot: Slot): EntryRange {
  const expected = 'a term, such as 3, or a term and a value, such as 3:x=4';
  const word = words.take(expected);
  const [, termText = '', valueText] = /^([^:]*)(?::(.*))?$/.exec(word)!;
  const ballot = parseTableTerm(termText);
  const value = valueText === undefined ? null : (normalizeValue(valueText) ?? throwUnexpectedToken(word, expected));
  return ballot === null || ballot.round === 0 ? throwUnexpectedToken(word, expected) : { slot, lastSlot: slot, ballot, value };
}

function checkRanges(ranges: readonly EntryRange[], hasTerms: boolean): void {
  let [end, count] = [0, 0];
  for (const { slot, lastSlot } of ranges.toSorted((a, b) => a.slot - b.slot)) {
    if (slot <= end && hasTerms) throwUnexpectedToken(`two entries at index ${slot}`, 'one entry at each index');
    if (slot <= end) throwUnexpectedToken(`two votes in slot ${slot}`, 'only the latest vote in each slot');
    if (slot > end + 1 && hasTerms) throwUnexpectedToken(`no entry at index ${end + 1}`, 'a log without gaps');
    end = lastSlot;
    count += lastSlot - slot + 1;
  }
  if (count > MAX_ENTRIES_PER_NODE) throwUnexpectedToken(`${count} entries`, `at most ${MAX_ENTRIES_PER_NODE} on one node`);
}

function checkCheckpoint(checkpoint: Slot, ranges: readonly EntryRange[]): void {
  if (checkpoint > MAX_ENTRIES_PER_NODE) throwUnexpectedToken(`checkpoint ${checkpoint}`, `a slot up to ${MAX_ENTRIES_PER_NODE}`);
  const covered = ranges.find(({ slot }) => slot <= checkpoint);
  if (covered !== undefined) throwUnexpectedToken(`a vote in slot ${covered.slot}`, 'only votes after the checkpoint');
}

/** Lists the entries of a line, one for each slot, in the order of the line. */
export const entriesOfLine = ({ ranges }: HoldsLine): SlotEntry[] =>
  ranges.flatMap(({ slot, lastSlot, ballot, value }) =>
    Array.from({ length: lastSlot - slot + 1 }, (_, i) => ({ slot: slot + i, ballot, value })),
  );

/** Merges equal entries in consecutive slots. */
export function entriesToRanges(entries: readonly SlotEntry[]): EntryRange[] {
  const ranges: EntryRange[] = [];
  for (const entry of entries) {
    const last = ranges.at(-1);
    if (last?.lastSlot === entry.slot - 1 && sameBallot(last.ballot, entry.ballot) && last.value === entry.value)
      ranges[ranges.length - 1] = { ...last, lastSlot: entry.slot };
    else ranges.push({ ...entry, lastSlot: entry.slot });
  }
  return ranges;
}

export function printHoldsLine(line: HoldsLine): string {
  const { node, hasTerms, promised, votedFor, ranges } = line;
  const clauses = line.checkpoint === undefined ? [] : [`checkpoint ${line.checkpoint}`];
  if (promised !== null && hasTerms) clauses.push(`term ${promised.round}`);
  else if (promised !== null) clauses.push(`promised ${promised.round === 0 ? 'none' : spellTableBallot(promised)}`);
  if (votedFor !== undefined) clauses.push(`voted for ${votedFor === null ? 'none' : spellNode(votedFor)}`);
  const entries = hasTerms && fitsInLogClause(line) ? printLogClause(line) : ranges.map((range) => printRange(range, hasTerms));
  return `holds ${spellNode(node)} ${[...clauses, ...entries].join(', ') || 'log'}`;
}

/** Longer runs of one entry are easier to read as a range. */
const MAX_REPEATS_IN_LOG_CLAUSE = 12;

const fitsInLogClause = ({ ranges }: HoldsLine): boolean =>
  ranges.every((r) => r.lastSlot - r.slot < MAX_REPEATS_IN_LOG_CLAUSE && !/ |,$/.test(r.value ?? ''));

function printLogClause(line: HoldsLine): string[] {
  const entries = entriesOfLine(line).sort((a, b) => a.slot - b.slot);
  return entries.length === 0 ? [] : [`log ${entries.map((e) => `${e.ballot.round}${e.value === null ? '' : `:${e.value}`}`).join(' ')}`];
}

function printRange(range: EntryRange, hasTerms: boolean): string {
  const { slot, lastSlot, ballot, value } = range;
  const slots = slot === lastSlot ? slot : `${slot}..${lastSlot}`;
  return `${hasTerms ? 'stored' : 'voted'} ${slots} ${spellTableBallot(ballot)}${value === null ? '' : ` ${entryCommandText(range)}`}`;
}
