// Random lectures, and what their outputs may display while a question is open. The expectations come from the run, not from the code
// that hides answers.
import { expect } from 'vitest';
import { makeRandomStream, pickRandom, randomBelow, shuffled, type RandomStream } from '../../../base/index.ts';
import { formatBallot } from '../../../consensus/index.ts';
import { compareBookmarkPositions, type Bookmark } from '../../../core/history/run-annotations.ts';
import type { Run } from '../../../core/history/run.ts';
import { toStudentTrace } from '../../../core/documents/student-copy.ts';
import { writeTrace } from '../../../core/trace/trace-file.ts';
import { compareStepPositions, isSteppedStep, type Step } from '../../../core/view/board/step.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { positionOfStop, toStopPosition } from '../../../core/view/board/sequence.ts';

export interface AskedQuestion {
  readonly stop: Bookmark;
  /** The teacher's caption, if there is one, the question and its options. */
  readonly shownTexts: readonly string[];
  /** The answer, and whatever only later steps say or have. */
  readonly secrets: readonly string[];
}

export interface RandomLecture {
  /** The student copy. */
  readonly trace: string;
  readonly stops: readonly Bookmark[];
  readonly questions: readonly AskedQuestion[];
}

/** Every value occurs once, so a displayed value tells which input has been executed. */
const VALUE = /\b7\d\d\b/g;
const NO_OP = /no-op|∅/;

function writeLogScenario(stream: RandomStream, protocol: string): string[] {
  let count = 700;
  const write = (): string => `command ${pickRandom(stream, ['x', 'y'])}=${++count} to n1`;
  const writes = (): string[] => Array.from({ length: randomBelow(stream, 2) }, () => [write(), 'run 40ms']).flat();
  const gap = [write(), 'run until arrival Request', 'isolate n1', 'run 22ms', 'heal'];
  return [
    `cluster ${pickRandom(stream, [3, 5])} clients=0 protocol=${protocol} seed=${1 + randomBelow(stream, 1000)}`,
    ...['timeout n1', 'run until leader n1', 'run 30ms', ...writes()],
    ...(randomBelow(stream, 4) > 0 ? gap : []),
    ...[write(), `run ${12 + randomBelow(stream, 8)}ms`, 'crash n1', 'timeout n2', 'run until leader', 'run 30ms'],
    ...[`command z=${++count}`, 'run 40ms'],
  ];
}

/** The second proposer must adopt the first one's value if it learns of a vote for it. */
function writeOneValueScenario(stream: RandomStream): string[] {
  return [
    `cluster ${pickRandom(stream, [3, 5])} one-value=yes seed=${1 + randomBelow(stream, 1000)}`,
    ...[
      'propose n1 701',
      'run until sent Accept',
      `run ${randomBelow(stream, 15)}ms`,
      'crash n1',
      'propose n2 702',
      'run until choice 1 n2',
    ],
  ];
}

const SCENARIO_WRITERS: readonly ((stream: RandomStream) => string[])[] = [
  writeOneValueScenario,
  (stream) => writeLogScenario(stream, 'multi-paxos'),
  (stream) => writeLogScenario(stream, 'raft'),
];

/** Each text is a word that occurs nowhere else. */
function writeStop(stream: RandomStream, step: Step, number: string, asks: boolean): Bookmark {
  const isPlain = step.index === 0 && step.substep === undefined && randomBelow(stream, 4) === 0;
  const isGenerated = !isPlain && randomBelow(stream, 2) === 0;
  const right = randomBelow(stream, 2);
  const answers = ['A', 'B'].map((letter, i) => ({ text: `Option${number}${letter}`, right: i === right }));
  return {
    branch: 1,
    event: step.event,
    text: `Note${number}`,
    view: pickRandom(stream, ['both', 'records', 'cluster', 'log', 'space-time'] as const),
    ...(!isPlain && toStopPosition(step)),
    ...(isGenerated ? { title: step.headline.slice(0, 120), generatedTitle: true } : { title: `Caption${number}` }),
    ...(randomBelow(stream, 2) === 0 && { explanation: `Explanation${number}` }),
    ...(asks && { question: { ask: `Ask${number}?`, answers, why: `Why${number}` } }),
  };
}

function listSecrets(trace: string, steps: readonly Step[], stops: readonly Bookmark[], stop: Bookmark): string[] {
  const position = positionOfStop(stop);
  const sentencesOf = (listed: readonly Step[]): string[] => listed.flatMap(({ headline, sentences }) => [headline, ...sentences]);
  const said = sentencesOf(steps.filter((step) => compareStepPositions(step, position) < 0)).join(' ');
  const unsaid = sentencesOf(steps.filter((step) => compareStepPositions(step, position) >= 0)).filter((text) => !said.includes(text));
  const cursor = makeRunCursor({ name: 'The lecture', text: trace });
  const laterValues = cursor.course.journal
    .filter(({ event }) => event >= stop.event)
    .flatMap(({ input }) => JSON.stringify(input).match(VALUE) ?? []);
  cursor.to(Math.max(0, stop.event - 1), () => undefined);
  const { log, config } = cursor.frame();
  const slots = Array.from({ length: log.count }, (_, i) => log.first + i);
  const withoutNoOp = slots.filter((slot) => !log.rows.some(({ cells }) => NO_OP.test(JSON.stringify(cells[slot - log.first]))));
  const { ballot } =
    steps.find(({ event }) => event === stop.event)!.claims.find((claim) => claim.kind === 'elected' || claim.kind === 'value-selected') ??
    {};
  const later = stops.slice(stops.indexOf(stop) + 1);
  return [
    ...unsaid,
    ...laterValues.flatMap((value) => [`=${value}`, `wants ${value}`]),
    ...(withoutNoOp.length === slots.length && !NO_OP.test(said) ? ['no-op', '∅'] : withoutNoOp.map((slot) => `index ${slot}: no-op`)),
    ...(ballot === undefined || config.protocol === 'raft' ? [] : [`Accept ${formatBallot(ballot)}`]),
    'global view',
    ...stops.map(({ text }) => text),
    ...[stop, ...later].flatMap(({ explanation, question }) => [explanation ?? [], question?.why ?? []].flat()),
    ...later.flatMap(({ title, generatedTitle, question }) => [generatedTitle ? [] : title, question?.ask ?? []].flat()),
  ];
}

/** A lecture on a failover. One question is in the event of the last election, whose state already has the new leader's decisions. */
export function makeRandomLecture(seed: number): RandomLecture {
  const stream = makeRandomStream(seed, 'lecture');
  const cursor = makeRunCursor({ name: 'The lecture', text: SCENARIO_WRITERS[seed % SCENARIO_WRITERS.length]!(stream).join('\n') });
  const steps = [...cursor.steps(0, Infinity)];
  const selectable = steps.filter((step) => isSteppedStep(step) && step.foldedInto === undefined && step.event > 0);
  const election = selectable.findLast(({ kind }) => kind === 'elected' || kind === 'value-selected')!;
  const atElection = pickRandom(
    stream,
    selectable.filter(({ event }) => event === election.event),
  );
  const picked = [
    atElection,
    ...shuffled(
      stream,
      selectable.filter((step) => step !== atElection),
    ).slice(0, 3),
  ];
  const stops = picked.map((step, i) => writeStop(stream, step, `${seed}x${i}`, i < 2)).sort(compareBookmarkPositions);
  const { header, journal, events } = cursor.course;
  const run: Run = {
    ...{ title: 'A lecture', author: '', notes: '', bookmarks: stops, header, current: 1 },
    ...(randomBelow(stream, 2) === 0 && { lecture: 'bookmarks' }),
    branches: [{ id: 1, name: 'First run', parent: null, forkEvent: 0, tip: events }],
    journal: new Map([[1, journal]]),
  };
  const trace = toStudentTrace(writeTrace(run, new Map()));
  const questions = stops.flatMap((stop): AskedQuestion[] => {
    if (stop.question === undefined) return [];
    const shownTexts = [...(stop.generatedTitle ? [] : [stop.title]), stop.question.ask, ...stop.question.answers.map(({ text }) => text)];
    return [{ stop, shownTexts, secrets: listSecrets(trace, steps, stops, stop) }];
  });
  return { trace, stops, questions };
}

/** Drawings wrap and split their text. */
const squeeze = (text: string): string => text.replaceAll(/\s/g, '').toLowerCase();

export function expectNoSecret({ secrets }: AskedQuestion, displayed: string, output: string): void {
  const text = squeeze(displayed);
  expect(
    secrets.filter((secret) => text.includes(squeeze(secret))),
    `${output} displays: ${displayed.replaceAll(/\s+/g, ' ')}`,
  ).toEqual([]);
}

export function expectOpenQuestion(question: AskedQuestion, displayed: string, output: string): void {
  for (const text of question.shownTexts) expect(displayed, output).toContain(text);
  expectNoSecret(question, displayed, output);
}
