import { expect, it } from 'vitest';
import { THEME_COLORS } from '../drawing/colors.ts';
import type { ImageShape } from '../drawing/shapes.ts';
import type { BoardScene } from './board-scene.ts';
import { isOutsideRing } from './cluster-layout.ts';
import { listTexts, openFailover, sceneAtEnd, scenesOfSteps, SCREENS } from './cluster-testing.ts';
import { drawBoard } from './draw-board.ts';
import { sizeParts, totalWidthOf } from './time-bar.ts';
import { withoutAnswers } from './without-answers.ts';

const WRITES = ['x=1', 'y=2', 'z=3'].map((command) => `command ${command} to n1\nrun 60ms`).join('\n');
const FAILOVER = 'crash n1\ncommand w=4 to n1\nrun until acknowledged 4';
const CLIENTS_LAYER = 4;

const sceneAfter = (script: string, nodes = 3): BoardScene =>
  sceneAtEnd(`cluster ${nodes} exact clients=0\ntimeout n1\nrun 100ms\n${WRITES}\n${script}`);

function drawList(scene: BoardScene, screen = '1366×650'): readonly ImageShape[] {
  const layer = drawBoard(scene, 'both', SCREENS[screen]!).cluster!.shapes[CLIENTS_LAYER]!;
  return layer.kind === 'group' ? layer.shapes : [];
}

const textOf = (shapes: readonly ImageShape[]): string =>
  listTexts(shapes)
    .map(({ text }) => text)
    .join(' ');

const widthsOf = (shapes: readonly ImageShape[], color: 'warn' | 'warnSoft'): number[] =>
  shapes.flatMap((shape) => (shape.kind === 'rect' && shape.fill === THEME_COLORS.light[color] ? shape.w : []));

it('lists three writes and a failover with the key, and the last two on a phone', () => {
  const scene = sceneAfter(FAILOVER);
  expect(textOf(drawList(scene))).toMatch(/^You x=1 41 ms y=2 41 ms z=3 41 ms w=4 \d{3} ms network fsync waiting$/);
  expect(textOf(drawList(scene, '390×664'))).toMatch(/^You: 4 sent z=3 41 ms w=4 \d{3} ms .*waiting$/);
});

it('widens only the fsync of the write after a change of the disks', () => {
  const [before] = widthsOf(drawList(sceneAfter('')), 'warn');
  const after = widthsOf(drawList(sceneAfter('set sync=20ms\ncommand w=4 to n1\nrun 100ms')), 'warn');
  expect(before).toBeGreaterThan(2);
  expect(after.slice(0, 3)).toEqual([before, before, before]);
  expect(after[3]).toBeGreaterThan(4 * before!);
});

it('grows the bar of an unanswered command with the time of the scene', () => {
  const scene = sceneAfter('command w=4 to n1');
  const [early, late] = [2000, 8000].map((micros) => widthsOf(drawList({ ...scene, timeMicros: scene.frame.at + micros }), 'warnSoft')[0]!);
  expect(late).toBeCloseTo(4 * early!);
});

it('tells a long wait from a latency without color', () => {
  const scene = sceneAfter('command w=4 to n1');
  expect(textOf(drawList({ ...scene, timeMicros: scene.frame.at + 150_000 }))).toContain('z=3 41 ms w=4 >150 ms');
});

it('marks a failed compare-and-set', () => {
  expect(textOf(drawList(sceneAfter('command x=5 if v7 to n1\nrun 60ms')))).toContain('failed');
});

it('draws the same list during a question, whatever has become of the command', () => {
  const [slow, ...others] = [FAILOVER, 'command w=4 to n1\nrun 60ms'].map((script) => drawList(withoutAnswers(sceneAfter(script))));
  expect(textOf(slow!)).toBe('You x=1 ? y=2 ? z=3 ? w=4 ?');
  expect(others).toEqual([slow]);
});

it.each([3, 5])('keeps the list off the links between %i nodes', (nodes) => {
  const scene = sceneAfter(FAILOVER, nodes);
  for (const [screen, area] of Object.entries(SCREENS)) {
    const { layout } = drawBoard(scene, 'both', area).cluster!;
    expect(isOutsideRing(layout, layout.clients, 0), screen).toBe(true);
  }
});

it('breaks the longest part of a long bar, which stays the longest', () => {
  const parts = [
    { kind: 'waiting', micros: 500 },
    { kind: 'network', micros: 60 },
    { kind: 'fsync', micros: 1 },
  ] as const;
  const sized = sizeParts(parts, { widthPerMicro: 1, minSyncWidth: 3 }, 100);
  expect(totalWidthOf(sized)).toBeCloseTo(100);
  expect(sized.map(({ isBroken }) => isBroken)).toEqual([true, false, false]);
  expect(sized[0]!.width).toBeGreaterThan(50);
  expect(sized[2]!.width).toBe(3);
});

it('fades the bars at a step about the log, but not at a reply or in print', () => {
  const scenes = scenesOfSteps(openFailover('multi-paxos', 3));
  const [vote, reply] = ['vote', 'answered'].map((kind) => scenes.find(({ step }) => step?.kind === kind)!);
  const isFaded = (scene: BoardScene): boolean => drawList(scene).some((shape) => shape.kind === 'group' && (shape.opacity ?? 1) < 1);
  expect([vote!, reply!, { ...vote!, isPrinted: true }].map(isFaded)).toEqual([true, false, false]);
});
