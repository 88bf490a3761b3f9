// Compares the solver with an enumeration of all completions, which shares no code with it. Actors 0 to 2 are the acceptors, and actor
// 3 + b is the proposer of ballot b.
import { expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { makeRandomStream, minOf, pickRandom, randomBelow, type RandomStream } from '../../../../base/index.ts';
import { propertySeed, propertySeeds, USES_DEFAULT_SEEDS } from '../../../../base/seed-testing.ts';
import { NO_CAVEATS, type MessageEvent, type Sequence, type SequenceMessage } from '../sequence.ts';
import { answerSequence } from './answer-sequence.ts';

const ACCEPTORS = [0, 1, 2];
const BALLOTS = [0, 1, 2];
const VALUES = ['X', 'Y'];
const QUORUMS = [[0, 1], [0, 2], [1, 2], ACCEPTORS];

interface Line {
  readonly type: 'Prepare' | 'Accept' | 'Promise' | 'Accepted' | 'RejectPrepare' | 'RejectAccept';
  readonly acceptor: number;
  readonly ballot: number;
  /** The reported vote's ballot, or the promise in a Reject. -1 for none. */
  readonly other: number;
  readonly value: string;
  readonly isLost?: boolean;
}

interface State {
  readonly promised: readonly number[];
  readonly voted: readonly number[];
  /** By ballot. An empty value is not picked yet. */
  readonly values: readonly string[];
  readonly replies: readonly Line[];
  /** By ballot: the quorum, if it has a promise that the text omits. */
  readonly inferredQuorums: readonly (readonly number[] | null)[];
  readonly added: number;
}

const START: State = {
  promised: [-1, -1, -1],
  voted: [-1, -1, -1],
  values: ['', '', ''],
  replies: [],
  inferredQuorums: [null, null, null],
  added: 0,
};
const lineOf = (type: Line['type'], acceptor: number, ballot: number): Line => ({ type, acceptor, ballot, other: -1, value: '' });
const find = (lines: readonly Line[], type: string, acceptor: number, ballot: number): Line | undefined =>
  lines.find((line) => line.type === type && line.acceptor === acceptor && line.ballot === ballot);
const print = ({ type, acceptor, ballot, other, value }: Line): string => `${type} ${acceptor} ${ballot} ${other} ${value}`;

function receive(state: State, type: 'Prepare' | 'Accept', acceptor: number, ballot: number): State {
  const [promised, voted] = [state.promised[acceptor]!, state.voted[acceptor]!];
  const reply = (kind: Line['type'], other: number, value = ''): Line[] => [
    ...state.replies,
    { type: kind, acceptor, ballot, other, value },
  ];
  if (ballot < promised) return { ...state, replies: reply(`Reject${type}`, promised) };
  const next = { ...state, promised: state.promised.with(acceptor, ballot) };
  if (type === 'Prepare') return { ...next, replies: reply('Promise', voted, state.values[voted]) };
  return { ...next, voted: state.voted.with(acceptor, ballot), replies: reply('Accepted', -1, state.values[ballot]) };
}

function allowedValues(state: State, ballot: number, quorum: readonly number[]): readonly string[] {
  const promises = quorum.flatMap((acceptor) => find(state.replies, 'Promise', acceptor, ballot) ?? []);
  const highest = promises.filter(({ other }) => other >= 0 && other < ballot).sort((a, b) => b.other - a.other)[0];
  if (promises.length < quorum.length) return [];
  return highest === undefined ? VALUES : [highest.value];
}

const isPhase1 = ({ type }: Line): boolean => !type.includes('Accept');

/** A request has only one reply. */
const contradicts = (line: Line, reply: Line): boolean =>
  line.type !== 'Prepare' &&
  line.type !== 'Accept' &&
  line.acceptor === reply.acceptor &&
  line.ballot === reply.ballot &&
  isPhase1(line) === isPhase1(reply) &&
  print(line) !== print(reply);

/** Says whether a completion may add a request that the lines do not draw. */
type MayAdd = (lines: readonly Line[], request: Line) => boolean;

const ANY_REQUEST: MayAdd = () => true;
const OMITTED_PHASE: MayAdd = (lines, { type, ballot }) => !lines.some((line) => line.type === type && line.ballot === ballot);
const ANSWERED_REQUEST: MayAdd = (lines, request) =>
  OMITTED_PHASE(lines, request) ||
  lines.some((line) => line.acceptor === request.acceptor && line.ballot === request.ballot && isPhase1(line) === isPhase1(request));

/**
 * Returns the first line without a completion, or else the fewest requests that a completion adds. To save time, it drops the states that
 * contradict one of `legalLines`. If those lines have no completion, it still returns one of them.
 */
function enumerate(
  lines: readonly Line[],
  mayAdd: MayAdd,
  allowsDelays: boolean,
  legalLines: readonly Line[] = [],
): { line: number } | { added: number } {
  let states = [START];
  for (const [i, line] of lines.entries()) {
    const arrived = lines.slice(0, i).filter(({ isLost }) => isLost !== true);
    const pick = (state: State, ballot: number): State[] => {
      if (state.values[ballot] !== '') return [state];
      const isOmitted = (acceptor: number): boolean => !find(lines, 'Promise', acceptor, ballot);
      return QUORUMS.filter((quorum) => quorum.every((a) => isOmitted(a) || find(arrived, 'Promise', a, ballot))).flatMap((quorum) => {
        const inferredQuorums = state.inferredQuorums.with(ballot, quorum.some(isOmitted) ? quorum : null);
        return allowedValues(state, ballot, quorum).map((value) => ({
          ...state,
          inferredQuorums,
          values: state.values.with(ballot, value),
        }));
      });
    };
    const reached = new Map<string, State>();
    const visit = (state: State): void => {
      const latest = state.replies.at(-1);
      if (latest !== undefined && legalLines.some((other) => contradicts(other, latest))) return;
      const key = JSON.stringify([state.replies.map(print).sort(), state.values, state.inferredQuorums]);
      if (reached.has(key)) return;
      reached.set(key, state);
      for (const a of ACCEPTORS)
        for (const b of BALLOTS)
          for (const [type, reply] of [
            ['Prepare', 'Promise'],
            ['Accept', 'Accepted'],
          ] as const) {
            const isDelayed = allowsDelays && find(arrived, type, a, b) !== undefined;
            if ((find(lines, type, a, b) && !isDelayed) || find(state.replies, reply, a, b) || find(state.replies, `Reject${type}`, a, b))
              continue;
            if (!isDelayed && !mayAdd(lines, lineOf(type, a, b))) continue;
            if (b < state.promised[a]! && !find(lines, `Reject${type}`, a, b)) continue;
            for (const next of type === 'Accept' ? pick(state, b) : [state])
              visit({ ...receive(next, type, a, b), added: state.added + 1 });
          }
    };
    states.forEach(visit);
    const { type, acceptor, ballot, value } = line;
    const isFirstAccept = !lines.slice(0, i).some((other) => other.type === 'Accept' && other.ballot === ballot);
    const respectsShownPromises = (state: State): boolean => {
      const quorum = state.inferredQuorums[ballot];
      const shown = ACCEPTORS.filter((a) => find(arrived, 'Promise', a, ballot));
      return !isFirstAccept || !quorum || allowedValues(state, ballot, [...quorum, ...shown]).includes(value);
    };
    states = [...reached.values()].flatMap((state) => {
      if (type !== 'Prepare' && type !== 'Accept') return state.replies.map(print).includes(print(line)) ? state : [];
      const ready =
        type === 'Prepare' ? [state] : pick(state, ballot).filter((s) => s.values[ballot] === value && respectsShownPromises(s));
      return ready.map((s) => (line.isLost === true || allowsDelays ? s : receive(s, type, acceptor, ballot)));
    });
    if (states.length === 0) return { line: i + 1 };
  }
  return { added: minOf(states.map(({ added }) => added)) };
}

/** Interleaves three attempts, and then deletes, corrupts and moves lines. */
function randomLines(random: RandomStream): Line[] {
  const chance = (percent: number): boolean => randomBelow(random, 100) < percent;
  const requests = BALLOTS.flatMap((ballot) =>
    (['Prepare', 'Accept'] as const).flatMap((type, phase) =>
      ACCEPTORS.map((acceptor) => ({ type, acceptor, ballot, time: 16 * ballot + 12 * phase + randomBelow(random, 14) })),
    ),
  );
  let state = START;
  const lines = requests
    .sort((a, b) => a.time - b.time)
    .flatMap(({ type, acceptor, ballot }): Line[] => {
      if (type === 'Accept' && state.values[ballot] === '') {
        const allowed = allowedValues(state, ballot, pickRandom(random, QUORUMS));
        state = { ...state, values: state.values.with(ballot, pickRandom(random, allowed.length === 0 || chance(15) ? VALUES : allowed)) };
      }
      const request = { ...lineOf(type, acceptor, ballot), value: state.values[ballot]! };
      if (chance(type === 'Accept' ? 30 : 5)) return [{ ...request, isLost: true }];
      state = receive(state, type, acceptor, ballot);
      return [request, { ...state.replies.at(-1)!, isLost: chance(5) }];
    });
  const corrupt = (line: Line): Line => {
    if (line.type === 'Promise') return line.other < 0 ? { ...line, other: 0, value: 'X' } : { ...line, other: -1, value: '' };
    if (line.type === 'Accepted') return { ...line, type: 'RejectAccept', other: 2, value: '' };
    return line.type === 'RejectAccept' ? { ...line, type: 'Accepted', other: -1, value: 'X' } : line;
  };
  const keptPercent = pickRandom(random, [70, 95]);
  const kept = lines.filter(() => chance(keptPercent)).map((line) => (chance(5) ? corrupt(line) : line));
  if (chance(20)) kept.splice(randomBelow(random, kept.length), 0, kept.splice(randomBelow(random, kept.length), 1)[0]!);
  return kept;
}

function toMessage({ type, ballot, other, value }: Line): SequenceMessage {
  if (type === 'Prepare') return { type, ballot };
  if (type === 'Promise') return { type, ballot, vote: other < 0 ? 'none' : { ballot: other, value } };
  if (type === 'Accept' || type === 'Accepted') return { type, ballot, value };
  return { type: 'Reject', ballot, request: type === 'RejectAccept' ? 'Accept' : 'Prepare', promised: other };
}

const toSequence = (lines: readonly Line[]): Sequence => ({
  actors: ['A1', 'A2', 'A3', 'P1', 'P2', 'P3'].map((name, i) => ({ name, role: i < 3 ? 'acceptor' : 'proposer' })),
  ballots: BALLOTS.map((ballot) => ({ label: String(ballot), round: ballot, proposer: 3 + ballot })),
  events: lines.map((line, i): MessageEvent => {
    const [acceptor, proposer] = [line.acceptor, 3 + line.ballot];
    const route = line.type === 'Prepare' || line.type === 'Accept' ? { from: proposer, to: acceptor } : { from: acceptor, to: proposer };
    return {
      kind: 'message',
      line: i + 1,
      text: '',
      ...route,
      message: toMessage(line),
      delivery: line.isLost === true ? 'lost' : 'immediate',
    };
  }),
  ignoredLines: [],
  ...NO_CAVEATS,
  assumptions: [],
});

eachByTier(it, { slow: 1 }, [[8, propertySeed(1)], ...propertySeeds(2).map((seed): [number, number] => [40, seed])])(
  'finds the same first line, or the same fewest requests, as an enumeration (%i sequences, seed %i)',
  (count, seed) => {
    const random = makeRandomStream(seed, 'corrupted sequences');
    const counts = { yes: 0, no: 0, undecided: 0 };
    for (let n = 0; n < count; n++) {
      const lines = randomLines(random);
      const { summary, findings } = answerSequence(toSequence(lines))[0]!;
      const { verdict, line, reason, scenario, runNotes, completion } = findings[0]!;
      const text = lines.map((other) => `${print(other)}${other.isLost === true ? ' lost' : ''}`).join('\n');
      counts[verdict]++;
      const withAny = enumerate(lines, ANY_REQUEST, false);
      const asDrawn = enumerate(lines, verdict === 'no' ? ANSWERED_REQUEST : OMITTED_PHASE, false);
      const firstLine = 'line' in asDrawn ? asDrawn.line : undefined;
      // Added requests do not excuse a value that breaks rule L3.
      const breaksL3 = verdict !== 'yes' && reason.includes('rule L3');
      if (breaksL3) expect(line, text).toBeLessThanOrEqual(firstLine ?? Infinity);
      else expect(line, text).toBe(firstLine);
      if (verdict === 'no' && !breaksL3) expect(withAny, text).toHaveProperty('line');
      const fewest = verdict === 'yes' ? asDrawn : withAny;
      if ('added' in fewest) expect(Number(/(\d+) request/.exec(completion?.description ?? summary)?.[1] ?? 0), text).toBe(fewest.added);
      else expect(completion !== undefined, text).toBe('added' in enumerate(lines, ANY_REQUEST, true, lines));
      if (verdict === 'yes') expect(scenario, `${text}\n${runNotes!.join(' ')}`).not.toBeNull();
    }
    if (USES_DEFAULT_SEEDS) expect(Math.min(counts.yes + counts.undecided, counts.no)).toBeGreaterThan(count / 8);
  },
);
