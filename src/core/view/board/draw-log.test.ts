import { beforeAll, describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { notate, withNotation } from '../../../base/index.ts';
import { COURSE_NOTATION } from '../../../base/notation/testing.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import { ballotColor } from '../drawing/colors.ts';
import type { ImageShape } from '../drawing/shapes.ts';
import type { DiskViewModel } from '../frame.ts';
import { firstBoardSlot, slotsToShow } from './board-frame.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { openFailover, scenesOfSteps } from './cluster-testing.ts';
import { describeBoardLog } from './describe-disks.ts';
import { cellValueOf } from './draw-cell.ts';
import { drawBoardLog } from './draw-log.ts';
import { shownCellAt } from './log-content.ts';
import { countHiddenSlots } from './log-layout.ts';
import { explainNewMark } from './log-note.ts';
import { withoutAnswers } from './without-answers.ts';

const LAPTOP = { width: 740, height: 400, text: 14 };
const PHONE = { width: 374, height: 205, text: 14 };
const PROJECTOR = { width: 690, height: 500, text: 18.4, minText: 16 };

const scenesOf = (scenario: string): BoardScene[] => scenesOfSteps(openSteppedScenario(scenario));

const flatten = (shapes: readonly ImageShape[]): ImageShape[] => shapes.flatMap((s) => (s.kind === 'group' ? flatten(s.shapes) : s));
const textsOf = (scene: BoardScene, area: BoardArea = LAPTOP): string[] =>
  flatten(drawBoardLog(scene, area).shapes).flatMap((s) => (s.kind === 'text' ? s.text : []));

const writes = (commands: readonly string[]): string => commands.map((command) => `command ${command} to n1\nrun 100ms`).join('\n');

eachByTier(
  describe,
  { quick: 1, slow: 'all' },
  [3, 5, 9].flatMap((nodes) => [`${nodes}`, `${nodes} protocol=raft`]),
)('the log of cluster %s', (cluster) => {
  const commands = ['b=2', 'c=3', 'd=4', 'e=5', 'f=6', 'g=7', 'name=alice'];
  let scenes: BoardScene[];
  beforeAll(() => {
    scenes = scenesOf(
      `cluster ${cluster} clients=0 checkpoint=5\ntimeout n1\nrun until leader\n${writes(['a=1'])}\ncrash n3\n${writes(commands)}\nrestart n3\nrun 500ms\ncommand z=9 to n1\nrun until open 1\ncrash n1\nrun 1s`,
    );
  });

  it.each([LAPTOP, PHONE, PROJECTOR])(
    'shows each step’s slots, values and ballots uncut at a width of $width',
    { tags: ['slow'] },
    (area) => {
      withNotation(COURSE_NOTATION, () => {
        for (const scene of scenes) {
          const { slots, log, height } = drawBoardLog(scene, area).log;
          const wanted = slotsToShow(scene.step).slice(0, 2);
          const cells = wanted.flatMap((slot) => log.rows.map(({ node }) => shownCellAt(scene, log, node, slot)));
          const contents = cells.flatMap((cell) => [cellValueOf(cell), cell.ballot?.text ?? '']).filter(Boolean);
          expect(slots, scene.step!.headline).toEqual(expect.arrayContaining(wanted));
          expect(textsOf(scene, area), scene.step!.headline).toEqual(
            expect.arrayContaining(['fsync', ...contents.map((text) => notate(text))]),
          );
          expect(height).toBeLessThanOrEqual(area.height + 0.01);
        }
      });
    },
  );

  it('shows six slots on a laptop, and no empty column while it hides a filled one', () => {
    for (const scene of scenes) {
      const layout = drawBoardLog(scene, LAPTOP).log;
      expect(layout.slots.length, scene.step!.headline).toBeGreaterThanOrEqual(6);
      if (countHiddenSlots(layout).earlier > 0) expect(layout.slots.at(-1)).toBeLessThanOrEqual(layout.log.last);
    }
  });

  it('keeps its rows still through a takeover, and everything during a question', () => {
    const layouts = scenes.map((scene) => drawBoardLog(scene, LAPTOP).log);
    expect(new Set(layouts.map(({ y, rowHeight, lastRowTop }) => `${y} ${rowHeight} ${lastRowTop}`)).size).toBe(1);
    expect(scenes.map((scene) => drawBoardLog(withoutAnswers(scene), LAPTOP).log)).toEqual(layouts);
  });

  it('scrolls no further than the ends of the log', () => {
    const scene = scenes.at(-1)!;
    const [atStart, atEnd] = [1, 99].map((logFirst) => drawBoardLog({ ...scene, logFirst }, PHONE).log);
    expect([countHiddenSlots(atStart!).earlier, countHiddenSlots(atEnd!).later]).toEqual([0, 0]);
  });
});

it('shifts the log by the fewest columns', () => {
  const firstAt = (last: number, slots: number[] = [], commitIndex = last): number => firstBoardSlot({ last, commitIndex, slots }, 6);
  expect([0, 6, 7, 8].map((last) => firstAt(last))).toEqual([1, 1, 2, 3]);
  expect([[5], [9, 10], [4], [2, 10]].map((slots) => firstAt(10, slots))).toEqual([5, 5, 4, 2]);
  expect(firstAt(90, [], 70)).toBe(71);
});

describe('a row', () => {
  const scenes = scenesOf(
    `cluster 3 exact clients=0 sync=20ms\ntimeout n1\nrun until leader\n${writes(['x=1'])}\ncommand y=2 to n1\nrun until open 1\ncrash n1\nrun 2s`,
  );
  const sceneOf = (kind: string): BoardScene => scenes.find(({ step }) => step!.kind === kind)!;

  it('fills its fsync as time passes within one frame', () => {
    const scene = sceneOf('vote');
    expect(textsOf(scene)).not.toContain('15 of 20 ms');
    expect(textsOf({ ...scene, t: scene.t + 15_000 })).toContain('15 of 20 ms');
  });

  it('loses its memory in a crash', () => {
    expect(textsOf(sceneOf('crash'))).toContain('lost');
    expect(describeBoardLog(sceneOf('crash'))).toContain('Disk of n1: promised 1.n1. State in memory: lost.');
  });

  it('shows a synced vote with the unsynced one that replaces it', () => {
    const scene = { ...scenes.findLast(({ step }) => step!.kind === 'elected')!, step: null };
    expect(describeBoardLog(scene).join(' ')).toMatch(/y=2, ballot 2\.n\d, before fsync, fsync will replace y=2, ballot 1\.n1/);
    expect(textsOf(scene)).toContainEqual(expect.stringContaining('keeps y=2 (1.n1) on disk'));
  });

  it('fills a chosen value with one color, whatever its ballot', () => {
    const scene = scenes.at(-1)!;
    const { shapes, log } = drawBoardLog(scene, LAPTOP);
    const fills = flatten(shapes).flatMap((s) => (s.kind === 'rect' && s.h === log.cellHeight && s.fill === s.stroke ? s.fill : []));
    expect(shownCellAt(scene, log.log, 2, 2)).toMatchObject({ state: 'applied', ballot: { round: 2 } });
    expect(new Set(fills)).toEqual(new Set([ballotColor(scene.colors, { node: 1 })]));
  });

  it.each<[Partial<DiskViewModel>, string]>([
    [{ syncMicros: 80_000 }, 'slow: 80 ms'],
    [{ stallMicros: 2_000_000 }, 'stalls 2 s'],
    [{ synced: 2, written: 55, sync: { covers: 3, began: 0, dueAt: 1 } }, '53 unsynced'],
    [{ full: true }, 'disk full'],
    [{ battery: 'failed' }, 'battery failed'],
    [{ replay: { began: 0, dueAt: 1 } }, 'replaying'],
  ])('marks a disk with %o', (change, text) => {
    const scene = scenes.at(-1)!;
    const nodes = scene.frame.nodes.map((node) => (node.id === 2 ? { ...node, disk: { ...node.disk, ...change } } : node));
    expect(textsOf({ ...scene, frame: { ...scene.frame, nodes } })).toContain(text);
  });

  it.each([/could return n\d to 1\.n1/, /y=2 was first chosen in 1\.n1/])('explains a mark of a failover with %s', (note) => {
    expect(scenes.flatMap((scene) => textsOf(scene))).toContainEqual(expect.stringMatching(note));
  });

  it('explains the common marks during the first write, and not again', () => {
    const marksOf = (shown: BoardScene[]): string[] =>
      shown.flatMap((scene) => explainNewMark(scene, drawBoardLog(scene, LAPTOP).log)[0]?.split(':')[0] ?? []);
    const common = ['Dashed', 'Solid outline', 'Filled'];
    expect(marksOf(scenes.filter(({ frame }) => frame.log.last <= 1))).toEqual(expect.arrayContaining(common));
    expect(marksOf(scenes.filter(({ frame }) => frame.log.last > 1)).filter((mark) => common.includes(mark))).toEqual([]);
  });
});

it('returns from the table of promises to the disks once the new leader’s messages can arrive', () => {
  const scenes = scenesOf('cluster 3 clients=0\ntimeout n1\nrun until leader\ncommand a=1 to n1\nrun until open 1\ncrash n1\nrun 2s');
  const at = scenes.findLastIndex(({ step }) => step!.takeover !== undefined);
  expect(textsOf(scenes[at]!)).not.toContain('On disk');
  expect(textsOf({ ...scenes.at(-1)!, step: scenes[at]!.step })).toContain('On disk');
});

it.each(['multi-paxos', 'raft'] as const)('strikes out no entry that a checkpoint replaces in %s', { tags: ['slow'] }, (protocol) => {
  const scene = scenesOfSteps(openFailover(protocol, 3)).find(({ step }) => step!.kind === 'checkpoint-installed')!;
  expect(describeBoardLog(scene).join(' ')).toMatch(/the (checkpoint|snapshot) will replace z=3/);
  expect(flatten(drawBoardLog(scene, LAPTOP).shapes).filter((s) => s.kind === 'path' && s.stroke === scene.colors.bad)).toEqual([]);
  expect(textsOf(scene)).toContainEqual(expect.stringMatching(/^The dashed (checkpoint|snapshot) holds the result of/));
});

it.each([
  ['', /^No longer filled: n1 knew only in memory that x=1 is chosen/],
  ['command y=2 to n1\nrun until in flight 2 Accept 2\nrun 3ms', /^Still filled: n1 had saved on disk that x=1 is chosen\.$/],
  [
    'command y=2 to n1\nrun until in flight 2 Accept 2\ndrop all Accept 2\ncommand z=3 to n1\nrun 35ms',
    /saved on disk that x=1 is chosen\. For z=3, it knew this only in memory/,
  ],
])('explains which cells stay filled in a crash, case %#', (more, note) => {
  const scenes = scenesOf(`cluster 3 exact clients=0\ntimeout n1\nrun until leader\n${writes(['x=1'])}\n${more}\ncrash n1\nrun 10ms`);
  expect(textsOf(scenes.find(({ step }) => step!.kind === 'crash')!)).toContainEqual(expect.stringMatching(note));
});
