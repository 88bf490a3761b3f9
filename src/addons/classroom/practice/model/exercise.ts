// Generates an exercise: a few decision points of one node in a random run. The same level and seed always produce the same exercise, so
// a class can work on it together.
import { makeRandomStream, pickRandom, isClient, phrase, byVocabulary, type EventNumber, type NodeId } from '../../../../base/index.ts';
import type { NodeInput } from '../../../../protocols/paxos/algorithm/effects.ts';
import { beginDiskReplay } from '../../../../protocols/paxos/algorithm/recovery.ts';
import { cloneSimNode, type EventRecord, type SimNode, type World } from '../../../../core/sim/index.ts';
import { asPaxosWorld } from '../../../../protocols/paxos/simulation/paxos-world.ts';
import { describeEvent } from '../../../../core/narration/describe.ts';
import { prepareQuestions, acceptQuestions, heartbeatQuestions } from './acceptor.ts';
import { timeoutQuestions, promiseQuestions, rejectQuestions, acceptedQuestions, requestQuestions } from './proposer.ts';
import { computeCorrectAnswers, type PracticeAnswers, type PracticeQuestion, type PracticeDecisionPoint } from './decision.ts';
import { findExposedMisconceptions, type MisconceptionName } from './misconceptions.ts';
import { generatePracticeRun } from './random-run.ts';
import { isInstructive, selectByMisconception, type StepCandidate } from './step-selection.ts';
import { paxosAlgorithmOf, type MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';

/** The kinds of event in which a student decides. */
const QUESTIONS_BY_DECISION = {
  prepare: prepareQuestions,
  accept: acceptQuestions,
  heartbeat: heartbeatQuestions,
  'time-out': timeoutQuestions,
  promise: promiseQuestions,
  reject: rejectQuestions,
  accepted: acceptedQuestions,
  request: requestQuestions,
};
export type Decision = keyof typeof QUESTIONS_BY_DECISION;

export interface PracticeLevel {
  /** Identifies the difficulty level in URLs. */
  readonly id: string;
  readonly title: string;
  readonly difficulty: 'Easy' | 'Medium' | 'Hard' | 'Expert';
  readonly description: string;
  readonly nodes: number;
  readonly decisions: readonly Decision[];
  /** IDs of the questions that are not asked at this difficulty level. */
  readonly omittedQuestions: readonly string[];
  /** Every exercise exposes at least one of these misconceptions, preferably the first. */
  readonly focus: readonly MisconceptionName[];
}

const FOLLOWER_DECISIONS: readonly Decision[] = ['prepare', 'accept', 'heartbeat'];
const LEADER_DECISIONS: readonly Decision[] = ['time-out', 'promise', 'accepted', 'request', 'reject'];
const COMPETING_VALUES: readonly MisconceptionName[] = [
  'the most reported value wins',
  'a leader keeps its own value',
  'the earliest value wins',
];

export const PRACTICE_LEVELS: readonly PracticeLevel[] = [
  {
    id: 'acceptor',
    title: 'Acceptor',
    difficulty: 'Easy',
    get description(): string {
      return `Promise, ${byVocabulary('vote', 'accept')} or reject, and decide what to write to disk first. A write survives a crash only after fsync has flushed it to disk.`;
    },
    nodes: 3,
    decisions: ['prepare', 'accept'],
    omittedQuestions: ['reports'],
    focus: ['a vote is never replaced'],
  },
  {
    id: 'follower',
    title: 'Follower',
    difficulty: 'Medium',
    get description(): string {
      return `Also decide which ${phrase('votes')} a Promise reports, and which slots a follower knows to be chosen.`;
    },
    nodes: 5,
    decisions: FOLLOWER_DECISIONS,
    omittedQuestions: [],
    focus: ['the commit index confirms every vote'],
  },
  {
    id: 'leader',
    title: 'Candidate and leader',
    difficulty: 'Hard',
    get description(): string {
      return `Win an election, decide what to propose, and count ${phrase('votes:counted')} until a slot is known to be chosen.`;
    },
    nodes: 5,
    decisions: LEADER_DECISIONS,
    omittedQuestions: [],
    focus: COMPETING_VALUES,
  },
  {
    id: 'node',
    title: 'All roles',
    difficulty: 'Expert',
    description: 'Play follower, candidate and leader, like a node in a real cluster.',
    nodes: 5,
    decisions: [...FOLLOWER_DECISIONS, ...LEADER_DECISIONS],
    omittedQuestions: [],
    focus: COMPETING_VALUES,
  },
];

export interface ExerciseStep {
  readonly situation: PracticeDecisionPoint;
  readonly decision: Decision;
  readonly questions: readonly PracticeQuestion[];
  /** The misconceptions that give a wrong answer in this step. */
  readonly misconceptions: readonly MisconceptionName[];
  /** Descriptions of the events that the node handled since the previous exercise step. */
  readonly eventsSince: readonly string[];
}

export interface PracticeExercise {
  readonly level: PracticeLevel;
  readonly seed: number;
  readonly node: NodeId;
  readonly steps: readonly ExerciseStep[];
  /** The whole run as a scenario, so that the user can inspect it. */
  readonly scenario: string;
}

export const MAX_EXERCISE_SEED = 999_999;
/** The version of the generator, which a link names beside the seed. Increment it if a level and seed give another exercise. */
export const EXERCISE_EDITION = 2;
/** Maximum number of random runs to generate while looking for a run that yields enough exercise steps. */
const MAX_ATTEMPTS = 50;
const SEED_STRIDE = 1_000_003;

export function makeExercise(level: PracticeLevel, seed: number): PracticeExercise {
  let best: PracticeExercise | null = null;
  for (let n = 0; n < MAX_ATTEMPTS; n++) {
    const found = exerciseFromRun(level, seed, seed + n * SEED_STRIDE);
    if (isInstructive(found.steps, level.focus)) return found;
    if (best === null || found.steps.length > best.steps.length) best = found;
  }
  return best!;
}

function exerciseFromRun(level: PracticeLevel, seed: number, runSeed: number): PracticeExercise {
  const histories: NodeHistory[] = [];
  const scenario = generatePracticeRun(`Be the node: ${level.id} ${seed}`, runSeed, level.nodes, (record, world) =>
    recordEvent(histories, level, record as EventRecord<MultiPaxos>, asPaxosWorld(world)),
  );
  const stream = makeRandomStream(runSeed, `practice ${level.id}`);
  const choices = histories.map(({ id, decisionPoints }) => ({
    id,
    ...selectByMisconception(decisionPoints, level.focus, stream),
  }));
  const maxScore = Math.max(...choices.map((c) => c.score));
  const best = choices.filter((c) => c.score === maxScore);
  const { id, steps } = pickRandom(stream, best);
  const inTimeOrder = [...steps].sort((a, b) => a.situation.event - b.situation.event);
  return { level, seed, node: id, steps: toExerciseSteps(inTimeOrder, histories[id - 1]!), scenario };
}

type DecisionPoint = Omit<ExerciseStep, 'eventsSince'> & StepCandidate;

interface NodeHistory {
  readonly id: NodeId;
  readonly decisionPoints: DecisionPoint[];
  readonly eventTexts: { readonly event: EventNumber; readonly text: string }[];
  before: SimNode<MultiPaxos>;
}

/** Adds the event to its node's history, and keeps each node's latest state for its next decision point. */
function recordEvent(histories: NodeHistory[], level: PracticeLevel, record: EventRecord<MultiPaxos>, world: World<MultiPaxos>): void {
  const actor = histories[record.actor - 1];
  if (actor !== undefined) {
    const { text, topics } = describeEvent(record, world);
    const situation = toSituation(actor.before, record);
    const point = situation && toDecisionPoint(level, situation);
    if (point !== null) actor.decisionPoints.push(point);
    if (!topics.includes('heartbeat')) actor.eventTexts.push({ event: record.number, text });
  }
  for (const n of world.nodes)
    if (histories[n.id - 1] === undefined)
      histories.push({ id: n.id, decisionPoints: [], eventTexts: [], before: cloneSimNode(world.rules, n) });
    else if (n.id === record.actor || record.happening.kind === 'input') histories[n.id - 1]!.before = cloneSimNode(world.rules, n);
}

/** Returns null unless the node was up and handled a message or a timer. */
function toSituation({ status, node, disk }: SimNode<MultiPaxos>, record: EventRecord<MultiPaxos>): PracticeDecisionPoint | null {
  const input = inputOf(record);
  if (input === null || status !== 'up') return null;
  const records = Array.from({ length: disk.rows.length }, (_, i) => disk.rows.get(i)!.record);
  const synced = beginDiskReplay();
  for (const r of records.slice(0, disk.durable)) paxosAlgorithmOf(node.settings).replayRecord(synced, r);
  return { event: record.number, at: record.at, node, unsynced: records.slice(disk.durable), syncedPromise: synced.promised, input };
}

function toDecisionPoint(level: PracticeLevel, situation: PracticeDecisionPoint): DecisionPoint | null {
  for (const decision of level.decisions) {
    const questions = QUESTIONS_BY_DECISION[decision](situation)?.filter(({ id }) => !level.omittedQuestions.includes(id));
    if (questions === undefined) continue;
    const correct = computeCorrectAnswers(situation, questions);
    const misconceptions = findExposedMisconceptions(situation, decision, questions, correct);
    const step = { situation, decision, questions, misconceptions };
    const firstAnswer = correct[questions[0]!.id]!.join();
    return { ...step, firstAnswer, kind: kindOf(decision, questions, correct) };
  }
  return null;
}

function inputOf({ happening: h }: EventRecord<MultiPaxos>): NodeInput | null {
  if (h.kind === 'deliver' && !isClient(h.flight.to)) return { kind: 'message', from: h.flight.from, message: h.flight.message };
  return h.kind === 'timer' ? { kind: 'timer', timer: h.timer } : null;
}

function kindOf(decision: string, questions: readonly PracticeQuestion[], correct: PracticeAnswers): string {
  const categories = questions.map((p) => {
    const chosen = correct[p.id] ?? [];
    // Ignore the specific slot or entry when categorizing an answer, but distinguish by the number of choices.
    if (/^\d/.test(chosen[0] ?? '')) return 'a number';
    return p.id.startsWith('slot-') ? `${chosen.includes('∅') ? 'filled' : 'adopted'} of ${p.choices.length}` : chosen.join();
  });
  return `${decision} ${categories.join(' ')}`;
}

function toExerciseSteps(decisionPoints: readonly DecisionPoint[], { eventTexts }: NodeHistory): readonly ExerciseStep[] {
  return decisionPoints.map(({ situation, decision, questions, misconceptions }, i) => {
    const from = decisionPoints[i - 1]?.situation.event ?? situation.event;
    const eventsSince = eventTexts.filter((t) => t.event > from && t.event < situation.event).map((t) => t.text);
    return { situation, decision, questions, misconceptions, eventsSince };
  });
}
