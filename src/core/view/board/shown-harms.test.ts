import { describe, expect, it } from 'vitest';
import { HARM_RUNS, LAGGING_READ } from '../../harm/testing.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import type { BoardScene } from './board-scene.ts';
import { listTexts, sceneAtEnd, sceneAtPosition, SCREENS } from './cluster-testing.ts';
import { listCommands } from './command-rows.ts';
import { describeBoard, drawBoard } from './draw-board.ts';
import { mayHaveNextStep } from './sequence.ts';
import { listShownHarms } from './shown-harms.ts';
import { withoutAnswers } from './without-answers.ts';

/** The headline of each run's harm, and the texts that the board has at the run's end. */
const EXPECTED: Readonly<Record<keyof typeof HARM_RUNS, readonly [headline: string, ...texts: string[]]>> = {
  'a phantom write': ['You read x and got nothing, although the write x=7 was acknowledged.', 'done, but lost', 'absent'],
  'a read from a deposed leader': ['You read x and got 1, although the write x=2 was acknowledged.', 'got 1, stale'],
  'a stale checkpoint': ['The replicas disagree after slot 2: n1 has x=2, and n2 has x=1.', 'has x=2', 'has x=1'],
  'a retry without a session table': ['Your x=1 has run twice, in slots 1 and 3.', 'ran twice', '2nd run'],
  'a leader that ignores the reported votes': ['Both x=1 and a no-op have been chosen in slot 1.', 'x=1', 'no-op'],
  'a Raft leader with an outdated log': ['Both a no-op and x=1 have been treated as committed at index 2.', 'at index 2'],
  'a forgotten Raft vote': ['Both n1 and n3 have become the leader of term 1.', 'won term 1'],
};

const textsOn = (scene: BoardScene, screen: string): string =>
  listTexts(drawBoard(scene, 'both', SCREENS[screen]!).shapes)
    .map(({ text }) => text)
    .join('\n');

describe.each(Object.entries(EXPECTED))('%s', (name, [headline, ...texts]) => {
  const { scenario } = HARM_RUNS[name as keyof typeof HARM_RUNS];

  it('has a step for its harm, which the board shows from that step on', () => {
    const run = openSteppedScenario(scenario);
    const steps = [...run.index.between(0, run.start, 'stepped')];
    const position = steps.findIndex(({ kind }) => kind === 'harm');
    expect(steps[position]!.headline).toBe(headline);
    expect(listShownHarms(sceneAtPosition(run, steps[position - 1]!))).toEqual([]);
    expect(listShownHarms(sceneAtPosition(run, steps[position]!))).toHaveLength(1);
  });

  it('keeps the harm on every screen and in the description, except during a question', () => {
    const scene = sceneAtEnd(scenario);
    for (const screen of ['1366×650', '390×664', 'a slide'])
      for (const text of texts) expect(textsOn(scene, screen), screen).toContain(text);
    const [sentence] = scene.frame.harms![0]!.wordings;
    expect(describeBoard(scene, 'both')).toContain(sentence);
    expect(describeBoard(withoutAnswers(scene), 'both')).not.toContain(sentence);
  });
});

it('marks only the replica that differs from the chosen log, and shows every whole state', () => {
  const scene = sceneAtEnd(HARM_RUNS['a stale checkpoint'].scenario);
  expect(scene.frame.harms![0]!.nodes.map(({ isCorrect }) => isCorrect)).toEqual([false, true, true]);
  expect(textsOn(scene, '1366×650')).toContain('x=1 y=3');
});

it('labels the early reply and marks its slot at the violation, and then says that the write is done', () => {
  const run = openSteppedScenario('phantom-write');
  const steps = [...run.index.between(0, run.start, 'stepped')];
  const textsAt = (kind: string): string =>
    textsOn(
      sceneAtPosition(
        run,
        steps.find((step) => step.kind === kind)!,
      ),
      '1366×650',
    );
  expect(textsAt('violation')).toContain('Reply');
  expect(textsAt('violation')).toContain('The leader has replied, but this entry is not chosen.');
  expect(textsAt('answered')).toMatch(/done, \d+ ms/);
  expect(steps.findLast(({ kind }) => kind === 'answered')!.claims).toContainEqual(expect.objectContaining({ kind: 'early-read' }));
});

it('keeps the mark of a violated slot, but not a sentence that may have become false', () => {
  const run = openSteppedScenario(HARM_RUNS['a stale checkpoint'].scenario);
  const reply = [...run.index.between(0, run.start, 'stepped')].findLast(({ kind }) => kind === 'answered')!;
  const scene = sceneAtPosition(run, reply);
  const { violation } = run.source.momentAt(reply.event);
  expect(textsOn({ ...scene, frame: { ...scene.frame, violation } }, '1366×650')).toContain('An invariant was violated in slot 2.');
});

it('leads the summary with the harm', () => {
  const run = openSteppedScenario(HARM_RUNS['a phantom write'].scenario);
  const summary = [...run.index.between(0, run.start + 300)].find(({ kind }) => kind === 'summary')!;
  expect([summary.headline, summary.claims[1]!.kind]).toEqual([
    'The run ends in a failure: a read has missed an earlier write.',
    'past-harm',
  ]);
});

it('lets Next go on from a harm in the event of the violation', () => {
  const { scenario } = HARM_RUNS['a forgotten Raft vote'];
  const run = openSteppedScenario(scenario.replace('go on\n', '').replace('run 60ms', 'run until violation'));
  const last = [...run.index.between(0, run.start)].at(-1)!;
  const { board } = sceneAtPosition(run, last).frame;
  expect([last.kind, board!.later, mayHaveNextStep(board)]).toEqual(['harm', [], true]);
});

it('marks an allowed stale read, but not as an error', () => {
  const [read] = listCommands(sceneAtEnd(LAGGING_READ));
  expect(read).toMatchObject({ tone: 'warn', labels: expect.arrayContaining([expect.objectContaining({ text: 'stale' })]) as unknown });
  expect(read!.isHarmed).toBeUndefined();
});
