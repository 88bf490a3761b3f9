// Two brute-force enumerations of textbook Raft, written from Figure 2 of the paper. They share no code with the solver.
import { pickRandom, type RandomStream } from '../../../base/prng.ts';

type Log = readonly number[];

const isAtLeastAsUpToDate = (a: Log, b: Log): boolean =>
  (a.at(-1) ?? 0) > (b.at(-1) ?? 0) || ((a.at(-1) ?? 0) === (b.at(-1) ?? 0) && a.length >= b.length);

/** Returns each log that the follower can have after it receives a prefix of the leader's log, starting with its current log. */
function logsAfterAppend(follower: Log, leader: Log): Log[] {
  const prefixes = leader.map((_, i) => leader.slice(0, i + 1));
  return [follower, ...prefixes.filter((prefix) => prefix.some((term, i) => follower[i] !== term))];
}

export interface AbstractServer {
  readonly log: Log;
  readonly term: number;
  readonly vote: number;
  readonly leads: boolean;
  /** Bit set of the servers that have voted for this candidate. */
  readonly votes: number;
  /** Element t is the last index of term t that the server stored during term t. */
  readonly storedInTerm: readonly number[];
}

const countBits = (bits: number): number => bits.toString(2).replaceAll('0', '').length;

function nextStates(state: readonly AbstractServer[], maxTerm: number, maxLength: number): (readonly AbstractServer[])[] {
  const enter = (s: AbstractServer, term: number): AbstractServer => (term > s.term ? { ...s, term, vote: 0, leads: false, votes: 0 } : s);
  const store = (s: AbstractServer, log: Log): AbstractServer => ({
    ...s,
    log,
    storedInTerm: log.at(-1) === s.term ? s.storedInTerm.with(s.term, log.length) : s.storedInTerm,
  });
  const countVote = (s: AbstractServer, voter: number): AbstractServer =>
    countBits(s.votes | (1 << voter)) * 2 > state.length ? { ...s, leads: true, votes: 0 } : { ...s, votes: s.votes | (1 << voter) };
  return state.flatMap((s, i) => {
    const next: (readonly AbstractServer[])[] = [];
    if (s.term < maxTerm) next.push(state.with(i, countVote({ ...enter(s, s.term + 1), vote: i + 1 }, i)));
    if (s.leads && s.log.length < maxLength) next.push(state.with(i, store(s, [...s.log, s.term])));
    state.forEach((peer, j) => {
      if (j === i || peer.term > s.term) return;
      const other = enter(peer, s.term);
      next.push(state.with(j, other));
      const electedWith = s.log.filter((term) => term < s.term);
      if ((s.leads || s.votes !== 0) && other.vote === 0 && isAtLeastAsUpToDate(electedWith, other.log))
        next.push(state.with(j, { ...other, vote: i + 1 }).with(i, s.leads ? s : countVote(s, j)));
      if (s.leads) for (const log of logsAfterAppend(other.log, s.log)) next.push(state.with(j, store({ ...other, votes: 0 }, log)));
    });
    return next;
  });
}

function initialState(size: number, maxTerm: number): AbstractServer[] {
  const storedInTerm = Array<number>(maxTerm + 1).fill(0);
  return Array<AbstractServer>(size).fill({ log: [], term: 0, vote: 0, leads: false, votes: 0, storedInTerm });
}

/** Returns the states of one random interleaving. Timeouts and lost messages are frequent, so that the logs diverge. */
export function walkStates(random: RandomStream, size: number, steps: number): (readonly AbstractServer[])[] {
  const states: (readonly AbstractServer[])[] = [initialState(size, steps)];
  const count = (state: readonly AbstractServer[], measure: (s: AbstractServer) => number): number =>
    state.reduce((sum, s) => sum + measure(s), 0);
  while (states.length < steps) {
    const state = states.at(-1)!;
    const all = nextStates(state, steps, 5);
    const gainsVote = (s: AbstractServer, i: number): boolean =>
      s.term === state[i]!.term && (s.votes > state[i]!.votes || (s.leads && !state[i]!.leads));
    const votes = all.filter((next) => next.some(gainsVote));
    const writes = all.filter((next) => next.some((s, i) => s.log !== state[i]!.log));
    const timeouts = all.filter((next) => count(next, (s) => Number(s.votes !== 0)) > count(state, (s) => Number(s.votes !== 0)));
    states.push(
      pickRandom(
        random,
        pickRandom(
          random,
          [votes, votes, votes, votes, writes, writes, timeouts, all].filter((kind) => kind.length > 0),
        ),
      ),
    );
  }
  return states;
}

/** Enumerates the states that any interleaving of timeouts, votes, appends and replication reaches. */
export function enumerateStates(size: number, maxTerm: number, maxLength: number): (readonly AbstractServer[])[] {
  const states: (readonly AbstractServer[])[] = [initialState(size, maxTerm)];
  const seen = new Set<string>();
  for (const state of states)
    for (const next of nextStates(state, maxTerm, maxLength)) {
      const key = next.map((s) => `${s.log.join('')},${s.term}${s.vote}${Number(s.leads)}${s.votes},${s.storedInTerm.join('')}`).join('|');
      if (!seen.has(key)) states.push(next);
      seen.add(key);
    }
  return states;
}

/** Rule RC1: whether a majority stored the entry at `index` of `log`, or a later entry of a log that has it, in that entry's term. */
export function isCommitted(state: readonly AbstractServer[], log: Log, index: number): boolean {
  const satisfiesRule = (term: number, i: number): boolean =>
    i + 1 >= index && state.filter((s) => s.storedInTerm[term]! > i).length * 2 > state.length;
  return state.some((s) => s.log[index - 1] === log[index - 1] && s.log.some(satisfiesRule));
}

export const logSetKey = (logs: readonly Log[]): string =>
  logs
    .map((log) => log.join())
    .toSorted()
    .join('|');

export const canBeElected = (logs: readonly Log[], log: Log): boolean =>
  logs.filter((other) => isAtLeastAsUpToDate(log, other)).length * 2 > logs.length;

/** Enumerates the sets of logs that can follow `start` if each of the terms has one leader or none. Ignores the order of the servers. */
export function enumerateLogSets(start: readonly Log[], terms: readonly number[], maxLength: number): Map<string, readonly Log[]> {
  const reached = new Map([[logSetKey(start), start]]);
  for (const term of terms)
    for (const logs of Array.from(reached.values()))
      logs.forEach((log, i) => {
        if (!canBeElected(logs, log) || logs.findIndex((other) => other.join() === log.join()) < i) return;
        for (let own = log; own.length <= maxLength; own = [...own, term]) {
          let results = new Map<string, readonly Log[]>([['', [own]]]);
          for (const follower of logs.toSpliced(i, 1)) {
            const outcomes = logsAfterAppend(follower, own);
            const extended = [...results.values()].flatMap((partial) => outcomes.map((outcome) => [...partial, outcome]));
            results = new Map(extended.map((result) => [logSetKey(result), result]));
          }
          for (const [key, result] of results) reached.set(key, result);
        }
      });
  return reached;
}

/** Like `enumerateLogSets` from empty logs, but returns for each set of logs the committed log of every run that reaches it (rule RC1). */
export function enumerateCommittedLogs(size: number, terms: number, maxLength: number): { logs: readonly Log[]; committed: Log[] }[] {
  const start = Array<Log>(size).fill([]);
  const reached = new Map([[logSetKey(start), { logs: start as readonly Log[], committed: [[]] as Log[] }]]);
  for (let term = 1; term <= terms; term++)
    for (const before of Array.from(reached.values()))
      for (const [key, logs] of enumerateLogSets(before.logs, [term], maxLength)) {
        const inTerm = logs.filter((log) => log.at(-1) === term).toSorted((a, b) => b.length - a.length);
        const onMajority = inTerm[Math.floor(size / 2)];
        const all = [...(reached.get(key)?.committed ?? []), ...(onMajority === undefined ? before.committed : [onMajority])];
        reached.set(key, { logs, committed: [...new Map(all.map((log) => [log.join(), log])).values()] });
      }
  return [...reached.values()];
}
