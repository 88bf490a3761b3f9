// Solves a question from its printed text and table by brute force. It shares no code with the solvers or the generator. For tests only.
import type { ExamQuestion } from './question.ts';

export const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
/** The rounds and slots in a text, without the owners of ballots. */
export const roundsIn = (text: string): number[] => numbersIn(text.replaceAll(/\.n\d/g, ''));
export const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);
export const sameSet = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  new Set([...a, ...b]).size === new Set(a).size && new Set(a).size === new Set(b).size;
export const isMajority = (part: readonly unknown[], all: readonly unknown[]): boolean => 2 * part.length > all.length;

/** Returns the indexes of the options that answer the question. Throws if the question cannot be settled. */
export function findCorrectOptions(question: ExamQuestion): number[] {
  const isCorrect = question.kind.protocol === 'raft' ? solveRaft(question) : solvePaxos(question);
  return question.options.flatMap(({ text }, index) => (isCorrect(text) ? [index] : []));
}

interface Vote {
  readonly round: number;
  readonly value: string;
}
export type Votes = readonly (Vote | null)[];

export const toVotes = (table: ExamQuestion['table']): Votes[] =>
  table.rows.map((row) => row.entries.map((entry) => entry && { round: entry.ballot.round, value: entry.value! }));

export function majoritiesOf<T>(all: readonly T[]): T[][] {
  const subsets = all.reduce<T[][]>((found, item) => [...found, ...found.map((subset) => [...subset, item])], [[]]);
  return subsets.filter((subset) => isMajority(subset, all));
}

export function adoptedValue(quorum: readonly Votes[], slot: number, below = Infinity): string {
  const reported = quorum.flatMap((votes) => votes[slot - 1] ?? []).filter(({ round }) => round < below);
  return reported.sort((a, b) => b.round - a.round)[0]?.value ?? 'free';
}

/** Whether the ballots, run in order, can produce these votes and no others. */
export function hasPaxosHistory(rows: readonly Votes[]): boolean {
  const cast = rows.flatMap((votes) => votes.flatMap((vote, index) => (vote === null ? [] : [{ ...vote, slot: index + 1 }])));
  return cast.every(({ round }) => {
    const inBallot = cast.filter((vote) => vote.round === round);
    if (inBallot.some((a) => inBallot.some((b) => a.slot === b.slot && a.value !== b.value))) return false;
    return majoritiesOf(rows).some((quorum) =>
      inBallot.every(({ slot, value }) => ['free', value].includes(adoptedValue(quorum, slot, round))),
    );
  });
}

export function chosenVote(rows: readonly Votes[], slot: number): Vote | undefined {
  const votes = rows.flatMap((row) => row[slot - 1] ?? []);
  return votes.find(({ round }) =>
    isMajority(
      votes.filter((vote) => vote.round === round),
      rows,
    ),
  );
}

export const promisersIn = (prompt: string): number[] => numbersIn(prompt.split('promises from only')[1] ?? '');

export function noOpSlots(quorum: readonly Votes[]): number[] {
  const log = upTo(Math.max(...quorum.map((row) => row.length))).map((slot) => adoptedValue(quorum, slot));
  while (log.at(-1) === 'free') log.pop();
  return upTo(log.length).filter((slot) => ['free', 'no-op'].includes(log[slot - 1]!));
}

function solvePaxos({ kind, table, prompt }: ExamQuestion): (option: string) => boolean {
  const rows = toVotes(table);
  const slots = upTo(rows[0]!.length);
  if (kind.topic !== 'possible' && !hasPaxosHistory(rows)) throw new Error('No history leads to the table.');
  switch (kind.topic) {
    case 'possible':
      return (option) => {
        const [round, slot] = roundsIn(option) as [number, number];
        const value = option.split(' ')[0]!;
        if (hasPaxosHistory([...rows, slots.map((each) => (each === slot ? { round, value } : null))])) return false;
        const chosen = chosenVote([...rows, []], slot);
        if (chosen !== undefined && chosen.round < round && chosen.value !== value) return true;
        if (rows.some((row) => row[slot - 1]?.round === round && row[slot - 1]!.value !== value)) return true;
        const completed = chosenVote([...rows, slots.map(() => ({ round, value }))], slot);
        if (completed?.round === round && rows.some((row) => (row[slot - 1]?.round ?? 0) > round && row[slot - 1]!.value !== value))
          return true;
        throw new Error(`${option} is neither clearly possible nor clearly impossible.`);
      };
    // In the history found above, the table shows every vote, so a slot without a visible majority is not chosen.
    case 'chosen':
      return (option) =>
        sameSet(
          numbersIn(option),
          slots.filter((slot) => chosenVote(rows, slot) !== undefined),
        );
    case 'elected': {
      const node = numbersIn(prompt)[0]!;
      const promises = table.rows.map(({ promised }) => 10 * promised!.round + promised!.node);
      const round = upTo(99).find((each) =>
        isMajority(
          promises.filter((promise) => promise < 10 * each + node),
          promises,
        ),
      )!;
      return (option) => option === `${round}.n${node}`;
    }
    case 'proposed': {
      const own = rows[numbersIn(prompt).at(-1)! - 1]!;
      const canAdopt = (slot: number): boolean => majoritiesOf(rows).some((quorum) => adoptedValue(quorum, slot) === own[slot - 1]!.value);
      return (option) => sameSet(numbersIn(option), slots.filter(canAdopt));
    }
    case 'gaps':
      return (option) => sameSet(numbersIn(option), noOpSlots(promisersIn(prompt).map((node) => rows[node - 1]!)));
    // If every majority adopts the value, all new votes are for that value, so later elections cannot change the outcome.
    case 'lost': {
      const own = rows[numbersIn(prompt)[0]! - 1]!;
      const lost = slots.filter((slot) => majoritiesOf(rows).some((quorum) => adoptedValue(quorum, slot) !== own[slot - 1]!.value));
      return (option) => sameSet(numbersIn(option), lost);
    }
  }
}

/** One character for each entry, whose code is the entry's term. */
export type Log = string;

export const toLog = (terms: readonly number[]): Log => String.fromCharCode(...terms);
export const termAt = (log: Log, index: number): number => log.charCodeAt(index - 1) || 0;
export const freshness = (log: Log): number => 100 * termAt(log, log.length) + log.length;
const canWin = (log: Log, logs: readonly Log[]): boolean =>
  isMajority(
    logs.filter((voter) => freshness(voter) <= freshness(log)),
    logs,
  );
/** The logs that a follower can have after the leader has sent any number of entries. */
const afterReplication = (follower: Log, leader: Log): Log[] => [
  follower,
  ...upTo(leader.length).flatMap((length) => (follower.startsWith(leader.slice(0, length)) ? [] : [leader.slice(0, length)])),
];

/** Searches all sequences of elections and replication. New entries only make their holders harder to outvote, so none are added. */
export function canLose(start: readonly Log[], prefix: Log): boolean {
  const states = new Map([[JSON.stringify(start), start]]);
  for (const logs of states.values())
    for (const leader of logs.filter((log) => canWin(log, logs))) {
      if (!leader.startsWith(prefix)) return true;
      for (const [index, follower] of logs.entries())
        for (const log of afterReplication(follower, leader)) {
          const next = logs.map((each, i) => (i === index ? log : each)).sort();
          states.set(JSON.stringify(next), next);
        }
    }
  return false;
}

/** Whether one leader for each term in the logs can produce them. Given the leaders' logs, each server's path can be searched alone. */
export function hasRaftHistory(logs: readonly Log[], currentTerms: readonly number[]): boolean {
  const marks = [...new Set(logs.join(''))].sort();
  const leaders = marks.map((mark) => logs.map((log) => log.slice(0, log.lastIndexOf(mark) + 1)).sort((a, b) => b.length - a.length)[0]!);
  // For each server, the ways to reach its log. A way has a role for each term: L leads, V votes, and - does neither.
  const ways = logs.map((final, server) => {
    let paths = new Map([['', new Set([''])]]);
    for (const [i, leader] of leaders.entries()) {
      const base = leader.slice(0, leader.indexOf(marks[i]!));
      const next = new Map<Log, Set<string>>();
      const add = (log: Log, roles: string): unknown => next.set(log, (next.get(log) ?? new Set<string>()).add(roles));
      for (const [log, histories] of paths)
        for (const roles of histories)
          if (marks[i]!.charCodeAt(0) > currentTerms[server]!) add(log, `${roles}-`);
          else {
            if (log === base) add(leader, `${roles}L`);
            for (const each of afterReplication(log, leader)) add(each, roles + (freshness(log) <= freshness(base) ? 'V' : '-'));
          }
      paths = next;
    }
    return [...(paths.get(final) ?? [])];
  });
  // A tally counts, for each term, 10 for every leader and 1 for every vote.
  let tallies = [marks.map(() => 0)];
  for (const options of ways) {
    const sums = tallies.flatMap((tally) =>
      options.map((roles) => tally.map((sum, i) => sum + (roles[i] === 'L' ? 11 : roles[i] === 'V' ? 1 : 0))),
    );
    tallies = [...new Map(sums.filter((tally) => tally.every((sum) => sum < 20)).map((tally) => [tally.join(), tally])).values()];
  }
  return tallies.some((tally) => tally.every((sum) => 2 * (sum - 10) > logs.length));
}

const breaksLogMatching = (log: Log, others: readonly Log[]): boolean =>
  others.some((other) => upTo(log.length).some((i) => termAt(other, i) === termAt(log, i) && !other.startsWith(log.slice(0, i))));

function solveRaft({ kind, table, prompt }: ExamQuestion): (option: string) => boolean {
  const logs = table.rows.map((row) => toLog(row.entries.map((entry) => entry!.ballot.round)));
  const terms = table.rows.map((row) => row.promised!.round);
  const [first, second, third, follower] = numbersIn(prompt) as [number, number, number, number?];
  if (kind.topic !== 'possible' && !hasRaftHistory(logs, terms)) throw new Error('No history leads to the table.');
  switch (kind.topic) {
    case 'possible':
      return (option) => {
        const log = toLog(numbersIn(option));
        if (breaksLogMatching(log, logs)) return true;
        if (hasRaftHistory([...logs, log], [...terms, second])) return false;
        throw new Error(`${option} is neither clearly possible nor clearly impossible.`);
      };
    case 'chosen': {
      const leader = logs[first - 1]!;
      const commitIndexIn = (state: readonly Log[]): number => {
        const holdersOf = (index: number): Log[] => state.filter((log) => log.startsWith(leader.slice(0, index)));
        return Math.max(
          third,
          ...upTo(leader.length).filter((index) => termAt(leader, index) === second && isMajority(holdersOf(index), state)),
        );
      };
      // A prompt that names a follower asks for the first step of replication that changes commitIndex.
      const steps =
        follower === undefined ? [logs] : afterReplication(logs[follower - 1]!, leader).map((log) => logs.with(follower - 1, log));
      const last = follower === undefined ? 0 : steps.findIndex((state) => commitIndexIn(state) > third);
      const commitIndex = commitIndexIn(steps[last]!);
      if (canLose(steps[last]!, leader.slice(0, commitIndex))) throw new Error('An entry below the commit index can be lost.');
      if (steps.slice(0, last).some((state) => !canLose(state, leader.slice(0, third + 1)))) throw new Error('An entry is safe earlier.');
      return (option) => numbersIn(option)[0] === commitIndex;
    }
    case 'elected':
      return (option) =>
        sameSet(
          numbersIn(option),
          upTo(logs.length).filter((node) => canWin(logs[node - 1]!, logs)),
        );
    case 'proposed': {
      const own = logs[first - 1]!;
      const canKeep = (index: number): boolean => logs.some((log) => canWin(log, logs) && termAt(log, index) === termAt(own, index));
      return (option) => numbersIn(option)[0] === Math.max(...upTo(own.length).filter(canKeep));
    }
    case 'gaps':
      throw new Error('A Raft log has no gaps.');
    case 'lost': {
      const log = logs[first - 1]!;
      const lastSafe =
        upTo(log.length)
          .reverse()
          .find((index) => !canLose(logs, log.slice(0, index))) ?? 0;
      return (option) => sameSet(numbersIn(option), lastSafe === log.length ? [] : [lastSafe + 1, log.length]);
    }
  }
}
