// Checks a printed line of a Raft solution against the printed table and prompt. For tests only.
import {
  canLose,
  freshness,
  hasRaftHistory,
  isMajority,
  numbersIn,
  sameSet,
  termAt,
  toLog,
  upTo,
  type Log,
} from '../answer-check-testing.ts';
import type { ExamQuestion } from '../question.ts';
import { isReasonTrue, nodesIn, nodesWhere, range, type PrintedLine, type SentenceCheck } from './line-testing.ts';

interface RaftCase {
  readonly verdict: string;
  readonly logs: readonly Log[];
  readonly terms: readonly number[];
  /** The log that the line is about, and an index in it. */
  readonly log: Log;
  readonly index: number;
  /** The term that the prompt names. */
  readonly term: number;
}

const holdersOf = ({ logs, log }: RaftCase, index: number): number[] =>
  nodesWhere(logs, (other) => termAt(other, index) === termAt(log, index));
const votersOf = (logs: readonly Log[], candidate: Log): number[] => nodesWhere(logs, (voter) => freshness(voter) <= freshness(candidate));
const isOnMajority = (c: RaftCase, index: number): boolean => isMajority(holdersOf(c, index), c.logs);
const commitsByCount = (c: RaftCase, index: number): boolean => termAt(c.log, index) === c.term && isOnMajority(c, index);
const saysCommitted = ({ verdict }: RaftCase): boolean => ['committed', 'advances'].includes(verdict);
const isPossible = (c: RaftCase): boolean => c.verdict === 'possible' && hasRaftHistory([...c.logs, c.log], [...c.terms, c.term]);

/** Checks a text such as `only n1 and n4 (2 of 5)` or `all 5 servers`. */
function isShare(text: string, nodes: readonly number[], all: readonly Log[]): boolean {
  if (nodes.length === all.length) return text === `all ${all.length} servers`;
  return (
    sameSet(nodesIn(text), nodes) &&
    text.endsWith(`(${nodes.length} of ${all.length})`) &&
    text.startsWith('only') !== isMajority(nodes, all)
  );
}

/** Returns the servers that have the property, each with the number of votes that it can get. */
function candidatesWith(c: RaftCase, property: string): { readonly node: number; readonly votes: number }[] {
  const nodes = nodesWhere(c.logs, (log) => (termAt(log, c.index) === termAt(c.log, c.index)) !== property.startsWith('lack'));
  return nodes.map((node) => ({ node, votes: votersOf(c.logs, c.logs[node - 1]!).length }));
}

const PROPERTY = '((?:has|have|lacks?) this entry)';

const CHECKS: readonly SentenceCheck<RaftCase>[] = [
  {
    pattern: /^Stored on (.+), which is not a majority\.$/,
    isTrue: (c, share) => !saysCommitted(c) && isShare(share, holdersOf(c, c.index), c.logs) && !isOnMajority(c, c.index),
  },
  {
    pattern: /^Stored on (.+), and from the leader’s own term\.$/,
    isTrue: (c, share) => saysCommitted(c) && isShare(share, holdersOf(c, c.index), c.logs) && commitsByCount(c, c.index),
  },
  {
    pattern: /^From the old term (\d+), but committed together with index (\d+)\.$/,
    isTrue: (c, old, later) => saysCommitted(c) && termAt(c.log, c.index) === +old && +old < c.term && commitsByCount(c, +later),
  },
  {
    pattern: /^Stored on (.+), but from the old term (\d+)\. No entry of term (\d+) is on a majority\.$/,
    isTrue: (c, share, old, term) =>
      !saysCommitted(c) &&
      isShare(share, holdersOf(c, c.index), c.logs) &&
      termAt(c.log, c.index) === +old &&
      +old < +term &&
      +term === c.term &&
      !upTo(c.log.length).some((index) => commitsByCount(c, index)),
  },
  {
    pattern: /^Stored on (all \d+ servers)\.$/,
    isTrue: (c, share) => c.verdict === 'safe' && isShare(share, holdersOf(c, c.index), c.logs),
  },
  {
    pattern: /^Its log ends with term (\d+) at index (\d+), so (.+) can vote for it\.$/,
    isTrue({ log, logs, verdict }, term, index, share) {
      const voters = votersOf(logs, log);
      return (
        log.length === +index &&
        termAt(log, +index) === +term &&
        isShare(share, voters, logs) &&
        (verdict === 'can win') === isMajority(voters, logs)
      );
    },
  },
  {
    pattern: new RegExp(`^Only (.+) ${PROPERTY}, and (?:each|it) can get at most (\\d+) of (\\d+) votes\\.$`),
    isTrue(c, names, property, most, total) {
      const candidates = candidatesWith(c, property);
      const isVerdictRight = property.startsWith('lack')
        ? c.verdict === 'safe' && !canLose(c.logs, c.log.slice(0, c.index))
        : c.verdict === 'impossible';
      const isCountRight = Math.max(...candidates.map(({ votes }) => votes)) === +most && +total === c.logs.length && 2 * +most <= +total;
      const nodes = candidates.map(({ node }) => node);
      return isVerdictRight && isCountRight && sameSet(nodesIn(names), nodes);
    },
  },
  {
    pattern: new RegExp(`^(.+) ${PROPERTY} and can win, with (at least |)(\\d+) of (\\d+) votes\\.$`),
    isTrue(c, names, property, atLeast, least, total) {
      const winners = candidatesWith(c, property).filter(({ votes }) => 2 * votes > c.logs.length);
      const counts = winners.map(({ votes }) => votes);
      const isCountRight = Math.min(...counts) === +least && (atLeast !== '' || Math.max(...counts) === +least) && +total === c.logs.length;
      const nodes = winners.map(({ node }) => node);
      return c.verdict === (property.startsWith('lack') ? 'can be lost' : 'possible') && isCountRight && sameSet(nodesIn(names), nodes);
    },
  },
  {
    pattern: /^n(\d) may have received this log from the leader of term (\d+), and nothing since\.$/,
    isTrue: (c, node, term) => +node === c.logs.length + 1 && termAt(c.log, c.log.length) === +term && isPossible(c),
  },
  {
    pattern: /^n(\d) may have been the leader of term 1, and received no entries since\.$/,
    isTrue: (c, node) => +node === c.logs.length + 1 && termAt(c.log, c.log.length) === 1 && isPossible(c),
  },
  {
    pattern: /^With the log “([\d, ]+)”, n(\d) may have won term (\d+): (.+) could vote for it\.$/,
    isTrue(c, entries, node, term, share) {
      const before = toLog(numbersIn(entries));
      const all = [...c.logs, before];
      const voters = votersOf(all, before);
      if (+node !== all.length || c.log !== before + toLog([+term]) || !isShare(share, voters, all)) return false;
      return isMajority(voters, all) && isPossible(c);
    },
  },
  {
    pattern: /^This log and the log of n(\d) have the same term at index (\d+), but differ at index (\d+)\.$/,
    isTrue({ verdict, log, logs }, node, same, different) {
      const agrees = (index: number): boolean => termAt(log, index) === termAt(logs[+node - 1] ?? '', index);
      return verdict === 'impossible' && +different < +same && +same <= log.length && agrees(+same) && !agrees(+different);
    },
  },
];

/** A line about a range of indexes has one case for each index. */
function listCases({ kind, table, prompt }: ExamQuestion, { label, verdict }: PrintedLine): RaftCase[] {
  const logs = table.rows.map((row) => toLog(row.entries.map((entry) => entry!.ballot.round)));
  const terms = table.rows.map((row) => row.promised!.round);
  const base = { verdict, logs, terms, index: 0, term: Number(/term (\d+)/.exec(prompt)?.[1]) };
  const [labelNode] = nodesIn(label);
  if (kind.topic === 'possible') return [{ ...base, log: toLog(numbersIn(label)) }];
  if (kind.topic === 'elected') return [{ ...base, log: logs[labelNode! - 1]! }];
  const log = logs[nodesIn(prompt)[0]! - 1]!;
  const [first, last] = numbersIn(label.replace(/^n\d gets/, ''));
  return range(first!, last).map((index) => ({
    ...base,
    log,
    index,
    logs: labelNode === undefined ? logs : logs.with(labelNode - 1, log.slice(0, index)),
  }));
}

export const isRaftLineTrue = (question: ExamQuestion, line: PrintedLine): boolean =>
  isReasonTrue(CHECKS, listCases(question, line), line.reason);
