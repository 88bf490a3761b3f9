import { describe, expect, it } from 'vitest';
import { flattenShapes } from '../../print/flatten-shapes.ts';
import { buildMotion } from '../../steps/display/project-board.ts';
import { openSteppedScenario, type SteppedRun } from '../../steps/testing.ts';
import { nodeColor, THEME_COLORS } from '../drawing/colors.ts';
import type { ImageShape } from '../drawing/shapes.ts';
import { listArrivals } from './arrivals.ts';
import type { BoardScene } from './board-scene.ts';
import { listTexts, openFailover, sceneAtEnd, sceneAtPosition, scenesOfSteps, SCREENS } from './cluster-testing.ts';
import { drawBoard } from './draw-board.ts';
import { drawBoardLog } from './draw-log.ts';
import { drawMessages } from './draw-messages.ts';
import { rowTop } from './log-layout.ts';
import { listLabels, type MessageToken } from './message-tokens.ts';
import { sceneDuringMotion, scheduleMotion, type MotionSchedule } from './motion.ts';
import { addChanges, listMovesAt } from './value-moves.ts';
import { withoutAnswers } from './without-answers.ts';

const LAPTOP = SCREENS['1366×650']!;
const COLORS = THEME_COLORS.light;

const tokensOf = (scene: BoardScene, area = LAPTOP): readonly MessageToken[] => drawBoard(scene, 'both', area).cluster!.tokens;
const chipsOf = (tokens: readonly MessageToken[]): string[] => tokens.flatMap(({ chips }) => chips?.values.map(({ text }) => text) ?? []);
const labelsOf = (tokens: readonly MessageToken[]): string[] => listLabels(tokens).map(({ lines }) => lines.join(' / '));
const listFills = (shapes: readonly ImageShape[]): (string | undefined)[] =>
  flattenShapes(shapes).flatMap(({ shape }) => (shape.kind === 'rect' ? [shape.fill] : []));

const schedule = ({ source }: SteppedRun, { frame: origin }: BoardScene, { frame }: BoardScene): MotionSchedule =>
  scheduleMotion(buildMotion(source, origin.event, frame.event, frame.board!)!, origin, frame);

const play = (motion: MotionSchedule, destination: BoardScene): BoardScene[] =>
  Array.from({ length: Math.ceil(motion.totalSeconds * 20) + 1 }, (_, k) => sceneDuringMotion(motion, destination, k / 20));

describe('the chips of a message', () => {
  const write = (nodes: number, command = 'x=1'): BoardScene =>
    sceneAtEnd(`cluster ${nodes} exact clients=0\ntimeout n1\nrun 100ms\ncommand ${command} to n1\nrun 15ms`);

  it('carry the value along each link, except in print', () => {
    const [shown, printed] = [tokensOf(write(3)), tokensOf({ ...write(3), isPrinted: true })];
    expect([chipsOf(shown), labelsOf(shown)]).toEqual([['x=1', 'x=1'], ['Accept 1.n1 / slot 1: x=1']]);
    expect([chipsOf(printed), labelsOf(printed)]).toEqual([[], ['Accept 1.n1 / slot 1: x=1']]);
  });

  it('are on one link of a broadcast in a large cluster', () => {
    const tokens = tokensOf(write(9));
    expect([chipsOf(tokens), labelsOf(tokens)]).toEqual([['x=1'], ['Accept 1.n1 / slot 1: x=1']]);
  });

  it('are not on the link to a crashed node', () => {
    const scene = sceneAtEnd('cluster 3 exact clients=0\ntimeout n1\nrun 100ms\ncrash n3\ncommand x=1 to n1\nrun 15ms');
    expect(tokensOf(scene).flatMap(({ chips, message }) => (chips === undefined ? [] : message.to))).toEqual([2]);
  });

  it('stay on a slanted link, however wide they are', () => {
    expect(chipsOf(tokensOf(write(3, 'color=blue')))).toEqual(['color=blue', 'color=blue']);
  });

  it('leave a value that is too long in the label', () => {
    const tokens = tokensOf(write(3, 'weather=thunderstorm'), SCREENS['390×664']);
    expect([chipsOf(tokens), labelsOf(tokens)]).toEqual([[], [expect.stringContaining('weather')]]);
  });

  it.each([
    { writes: 2, chips: ['k=1', 'k=2'], label: 'Promise 2.n2 / slot 1: k=1 (1.n1) / slot 2: k=2 (1.n1)' },
    { writes: 5, chips: ['k=1 +4'], label: expect.stringContaining('1: k=1 (1.n1)') },
  ])('show $writes reported votes in the color of their own ballot', ({ writes, chips, label }) => {
    const commands = Array.from({ length: writes }, (_, i) => `command k=${i + 1} to n1`).join('\n');
    const scene = sceneAtEnd(
      `cluster 3 exact clients=0 pre-vote=no\ntimeout n1\nrun 100ms\n${commands}\nrun 28ms\ncrash n1\nrun 5ms\ntimeout n2\nrun until sent Promise n3 -> n2`,
    );
    const { tokens, layout } = drawBoard(scene, 'both', LAPTOP).cluster!;
    const promises = tokens.filter(({ message }) => message.name === 'Promise');
    expect([chipsOf(promises), labelsOf(promises)]).toEqual([chips, [label]]);
    expect(listFills(drawMessages(scene, layout, promises).tokens)).toEqual([COLORS.surface, ...chips.map(() => nodeColor(COLORS, 1))]);
  });
});

it('draws both sides of a duel in their colors, and only heartbeats in gray', () => {
  const fillsOfDots = (scene: BoardScene): (string | undefined)[] => {
    const { tokens, layout } = drawBoard(scene, 'both', LAPTOP).cluster!;
    const dots = tokens.filter(({ mark }) => mark === 'dot');
    return listFills(drawMessages(scene, layout, dots).lines);
  };
  const duel = openSteppedScenario('cluster 3 exact clients=0 pre-vote=no\ntimeout n1\nrun 3ms\ntimeout n2\nrun 4ms');
  const second = scenesOfSteps(duel).findLast(({ step }) => step!.messages?.some(({ name, from }) => name === 'Prepare' && from === 2))!;
  expect(fillsOfDots(second)).toEqual([nodeColor(COLORS, 1), nodeColor(COLORS, 1)]);
  const oneValue = openSteppedScenario('cluster 3 one-value=yes proposers=2\npropose n4 tea\nrun 28ms\npropose n5 milk\nrun 1ms');
  const interruption = scenesOfSteps(oneValue).findLast(({ step }) => step!.kind === 'attempt')!;
  expect(fillsOfDots(interruption)).toEqual(Array(3).fill(nodeColor(COLORS, 4)));
  const idle = sceneAtEnd('cluster 3 exact clients=0\ntimeout n1\nrun 100ms\nrun until sent Heartbeat n1 -> n2');
  expect(new Set(fillsOfDots(idle))).toEqual(new Set([COLORS.lineStrong]));
});

describe.each(['multi-paxos', 'raft'] as const)('a write in %s', (protocol) => {
  const run = openSteppedScenario(`cluster 3 protocol=${protocol} clients=0\ntimeout n1\nrun 100ms\ncommand x=1 to n1\nrun 50ms`);
  const scenes = scenesOfSteps(run);
  const [request, answered] = ['request', 'answered'].map((kind) => scenes.findLast(({ step }) => step!.kind === kind)!) as [
    BoardScene,
    BoardScene,
  ];
  const motion = schedule(run, request, answered);

  it('lands in every row, and moves into the last row from a majority that has synced it', () => {
    const changes = motion.changes.map(({ change }) => change);
    expect(changes.flatMap((change) => (change.kind === 'written' ? change.node : [])).toSorted()).toEqual([1, 2, 3]);
    const chosen = motion.changes.flatMap(({ change, start }) => (change.kind === 'chosen' ? { sources: change.sources, start } : []));
    expect(chosen.map(({ sources }) => sources.length)).toEqual([2]);
    for (const { change, end } of motion.changes)
      if (change.kind === 'written' && chosen[0]!.sources.includes(change.node)) expect(end).toBeLessThanOrEqual(chosen[0]!.start);
  });

  it('has arrived in the last row before the leader knows that it is chosen', () => {
    const moving = play(motion, answered).filter(({ moves }) => moves?.some(({ kind }) => kind === 'chosen'));
    expect(moving.length).toBeGreaterThan(4);
    expect(new Set(moving.map(({ frame }) => frame.nodes[0]!.commitIndex))).toEqual(new Set([request.frame.nodes[0]!.commitIndex]));
  });

  it('ends in the picture of the step, and moves nothing on the way back or during a question', () => {
    const pictures = play(motion, answered);
    expect(pictures.at(-1)).toBe(answered);
    expect(schedule(run, answered, request).changes).toEqual([]);
    expect(pictures.flatMap((scene) => withoutAnswers(scene).moves)).toEqual([]);
  });

  it('marks the node of a vote in a picture that stands still, but not in print', () => {
    const vote = scenes.findLast(({ step }) => step!.kind === 'vote')!;
    expect(listArrivals(vote).map(({ node }) => node)).toEqual(vote.step!.nodes);
    expect(listArrivals({ ...vote, isPrinted: true })).toEqual([]);
  });

  it('has the same moves in playback, which sees one event after another', () => {
    let changes: ReturnType<typeof addChanges> = [];
    const at = (event: number): BoardScene => sceneAtPosition(run, { event, index: 0 });
    for (let event = request.frame.event; event < answered.frame.event; event++)
      changes = addChanges(changes, at(event), at(event + 1), event);
    expect(changes.map(({ change }) => change)).toEqual(motion.changes.map(({ change }) => change));
    expect(listMovesAt(changes, answered.frame.event + 2)).toEqual([]);
  });
});

describe('a vote that a new leader adopts', () => {
  const run = openFailover('multi-paxos', 3);
  const scenes = scenesOfSteps(run);
  const index = scenes.findIndex(({ step }) => step!.kind === 'adopt');
  const adopt = scenes[index]!;
  const pictures = play(schedule(run, scenes[index - 1]!, adopt), adopt);

  it('moves down from the reports into the row of proposals', () => {
    const { log } = drawBoardLog(adopt, LAPTOP);
    const traveling = pictures.filter(({ moves }) => moves?.some(({ kind, progress }) => kind === 'proposed' && progress < 0.75));
    const lowest = traveling.map((scene) => {
      const moving = listTexts([drawBoardLog(scene, LAPTOP).shapes.at(-1)!]).filter(({ text }) => text === 'z=3');
      return moving.at(-1)!.y;
    });
    expect(lowest).toEqual(lowest.toSorted((a, b) => a - b));
    expect(lowest[0]).toBeLessThan(rowTop(log, 3));
    expect(lowest.at(-1)).toBeGreaterThan(rowTop(log, 3));
  });

  it('does not redraw the rest of the log while it moves', () => {
    const moving = pictures.filter(({ moves }) => moves?.some(({ kind }) => kind === 'proposed'));
    expect(moving.length).toBeGreaterThan(10);
    expect(new Set(moving.map((scene) => drawBoardLog(scene, LAPTOP).shapes[0])).size).toBe(1);
  });
});
