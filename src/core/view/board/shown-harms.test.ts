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
