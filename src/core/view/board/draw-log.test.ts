import { beforeAll, describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { withNotation } from '../../../base/index.ts';
import { COURSE_NOTATION } from '../../../base/notation/testing.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import { ballotColor, THEME_COLORS } from '../drawing/colors.ts';
import type { ImageShape } from '../drawing/shapes.ts';
import type { DiskViewModel } from '../frame.ts';
import { EMPTY_CELL, makeLogCell } from '../labels.ts';
import { firstBoardSlot, slotsToShow } from './board-frame.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { listTexts, openFailover, sceneAtEnd, scenesOfSteps } from './cluster-testing.ts';
import { describeBoardLog } from './describe-disks.ts';
import { cellValueOf, drawCell, drawGlobalCell, drawPromise, tintOf } from './draw-cell.ts';
import { drawBoardLog } from './draw-log.ts';
import { findSlotMarks, foldedLogOf, shownCellAt } from './log-content.ts';
import { countHiddenSlots } from './log-layout.ts';
import { withoutAnswers } from './without-answers.ts';

const LAPTOP = { width: 740, height: 400, fontSize: 14 };
const PHONE = { width: 374, height: 205, fontSize: 14 };
const PROJECTOR = { width: 690, height: 500, fontSize: 18.4, minFontSize: 16 };

const scenesOf = (scenario: string): BoardScene[] => scenesOfSteps(openSteppedScenario(scenario));

const flatten = (shapes: readonly ImageShape[]): ImageShape[] => shapes.flatMap((s) => (s.kind === 'group' ? flatten(s.shapes) : s));
const textsOf = (scene: BoardScene, area: BoardArea = LAPTOP): string[] =>
  flatten(drawBoardLog(scene, area).shapes).flatMap((s) => (s.kind === 'text' ? s.text : []));

const writes = (commands: readonly string[]): string => commands.map((command) => `command ${command} to n1\nrun 100ms`).join('\n');

it('outlines every slot that has no entry, on each disk and in the global view', () => {
  const scenes = scenesOf(`cluster 3 clients=0\ntimeout n1\nrun until leader\n${writes(['a=1'])}`);
  const countOutlines = (scene: BoardScene): number =>
    flatten(drawBoardLog(scene, LAPTOP).shapes).filter((s) => s.kind === 'rect' && s.stroke === scene.colors.line).length;
  const columns = drawBoardLog(scenes[0]!, LAPTOP).log.slots.length;
  expect([scenes[0]!, scenes.at(-1)!].map(countOutlines)).toEqual([4 * columns, 4 * (columns - 1)]);
});

eachByTier(
  describe,
  { quick: 1, slow: (cluster) => cluster === '9 protocol=raft' },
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
          expect(textsOf(scene, area), scene.step!.headline).toEqual(expect.arrayContaining(['fsync', ...contents.map((text) => text)]));
          expect(height).toBeLessThanOrEqual(area.height + 0.01);
        }
      });
    },
  );

  it('shows six slots on a laptop, and no empty column while it hides a filled one', () => {
    for (const scene of scenes) {
      const layout = drawBoardLog(scene, LAPTOP).log;
      // A long value takes the room of empty columns.
      const hasLongValue = textsOf(scene, LAPTOP).includes('name=alice');
      expect(layout.slots.length, scene.step!.headline).toBeGreaterThanOrEqual(hasLongValue ? 4 : 6);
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
    const [atStart, atEnd] = [1, 99].map((firstLogSlot) => drawBoardLog({ ...scene, firstLogSlot }, PHONE).log);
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
    const filledAfter = (micros: number): number[] =>
      flatten(drawBoardLog({ ...scene, timeMicros: scene.timeMicros + micros }, LAPTOP).shapes).flatMap((s) =>
        s.kind === 'rect' && s.fill === scene.colors.warn ? s.w : [],
      );
    expect(textsOf(scene)).toContain('20 ms');
    expect(Math.max(...filledAfter(15_000))).toBeGreaterThan(Math.max(...filledAfter(0)));
  });

  it('says nothing about an idle disk, and names the applied slot only in the step that applies it', () => {
    expect(textsOf(sceneOf('answered')).filter((text) => /ms|up to/.test(text))).toEqual([]);
    expect(textsOf(sceneOf('applied'))).toContain('up to slot 1');
  });

  it('has a ring only around the cell that the step is about, and fades the other slots', () => {
    const scene = scenes.findLast(({ step }) => step!.kind === 'propose' && step!.nodes.includes(1))!;
    const shapes = flatten(drawBoardLog(scene, LAPTOP).shapes);
    const weightsOf = (value: string): unknown[] => shapes.flatMap((s) => (s.kind === 'text' && s.text === value ? s.weight : []));
    expect(shapes.filter((s) => s.kind === 'rect' && s.fill === undefined && s.stroke !== scene.colors.line)).toHaveLength(1);
    expect(weightsOf('y=2')).toEqual([600]);
    expect(new Set(weightsOf('x=1'))).toEqual(new Set([400]));
  });

  it('loses its memory in a crash', () => {
    expect(textsOf(sceneOf('crash'))).toContain('lost');
    expect(describeBoardLog(sceneOf('crash'))).toContain('Disk of n1: promised 1.n1. State in memory: lost.');
  });

  it('shows a synced vote with the unsynced one that replaces it', () => {
    const scene = { ...scenes.findLast(({ step }) => step!.kind === 'elected')!, step: null };
    expect(describeBoardLog(scene).join(' ')).toMatch(/y=2, ballot 2\.n\d, before fsync, fsync will replace y=2, ballot 1\.n1/);
  });

  it('gives each cell the color of the ballot in it', () => {
    const scene = { ...scenes.at(-1)!, step: null };
    const { shapes, log } = drawBoardLog(scene, LAPTOP);
    const fills = flatten(shapes).flatMap((s) =>
      s.kind === 'rect' && s.h === log.cellHeight && s.fill !== scene.colors.badSoft ? (s.fill ?? []) : [],
    );
    const ballots = [1, 2, 3].flatMap((node) => [1, 2].flatMap((slot) => shownCellAt(scene, log.log, node, slot).ballot ?? []));
    expect(shownCellAt(scene, log.log, 2, 2)).toMatchObject({ state: 'applied', ballot: { round: 2 } });
    expect(fills.slice(0, ballots.length)).toEqual(
      ballots.map((ballot) => tintOf(scene.colors, ballotColor(scene.colors, ballot), 'synced')),
    );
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
  expect(flatten(drawBoardLog(scene, LAPTOP).shapes).filter((s) => s.kind === 'path' && s.dash !== undefined)).toEqual([]);
  expect(textsOf(scene)).toContainEqual(expect.stringMatching(/^(Checkpoint|Snapshot): the state after/));
});

it.each(['', 'protocol=raft', 'checkpoint=2', 'checkpoint=4 protocol=raft'])(
  'removes only the check marks of synced cells in a crash: %s',
  (options) => {
    const start = `cluster 3 exact clients=0 ${options}\ntimeout n1\nrun until leader\n${writes(['x=1', 'y=2', 'z=3', 'x=4', 'y=5'])}`;
    const [before, after] = [start, `${start}\ncrash n1`].map((scenario) => {
      const scene = sceneAtEnd(scenario);
      const { shapes, log } = drawBoardLog(scene, LAPTOP);
      const boxes = flatten(shapes).filter((s) => s.kind === 'rect');
      return {
        cells: boxes.filter(({ h }) => h === log.cellHeight),
        marks: flatten(shapes).filter((s) => s.kind === 'path' && s.round).length,
      };
    });
    expect(after!.cells).toEqual(before!.cells);
    expect(after!.marks).toBeLessThan(before!.marks);
  },
);

it('names the ballot of a lost vote, because an older vote for its value can remain', () => {
  const scene = sceneAtEnd(
    'cluster 3 exact\ntimeout n1\nrun until leader n1\ncommand x=1 to n1\nrun until synced 1 everywhere\ncrash n1\ntimeout n2\nrun until leader n2\ncrash n2 keeping 0',
  );
  expect(textsOf(scene)).toContain('Lost: n2 had not synced x=1 in ballot 2.n2.');
  expect(textsOf({ ...scene, hidesBallots: true })).toContain('Lost: n2 had not synced its latest record of x=1.');
});

it.each(['light', 'dark'] as const)('gives the text of every cell a contrast of 4.5:1 in the %s theme', (theme) => {
  const luminanceOf = (hex: string): number =>
    [0.2126, 0.7152, 0.0722].reduce((sum, weight, i) => {
      const channel = parseInt(hex.slice(1 + 2 * i, 3 + 2 * i), 16) / 255;
      return sum + weight * (channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4);
    }, 0);
  const box = { w: 70, h: 50, fontSize: 14, minFontSize: 11, colors: THEME_COLORS[theme] };
  for (let node = 1; node <= 9; node++)
    for (const shapes of [false, true].flatMap((isFaded) =>
      [drawCell, drawGlobalCell].map((draw) =>
        draw(box, { ...EMPTY_CELL, state: 'chosen', text: 'x=1', ballot: { round: 1, node, text: '1' } }, { isFaded }),
      ),
    )) {
      const [background, ...texts] = shapes.flatMap((s) => (s.kind === 'group' ? [] : luminanceOf(s.fill!) + 0.05));
      expect(texts.map((fontSize) => Math.max(fontSize / background!, background! / fontSize) >= 4.5)).toEqual([true, true]);
    }
});

describe('the no-ops of a membership change', { tags: ['slow'] }, () => {
  const changeWith = (alpha: number, rest: string): BoardScene[] =>
    scenesOf(
      `cluster 3 seed=5 clients=0 window=${alpha} alpha=${alpha} checkpoint=0\ntimeout n1\nrun 200ms\n${writes(['x=1'])}\nadd-node\nreconfigure n1 n2 n3 n4 by alpha-window\n${rest}`,
    );
  const sceneOf = (scenes: readonly BoardScene[], kind: string): BoardScene => scenes.findLast(({ step }) => step?.kind === kind)!;

  it.each([LAPTOP, PHONE, PROJECTOR])('share one column at a width of $width', (area) => {
    const scene = sceneOf(changeWith(64, 'run 600ms'), 'window');
    const { log } = drawBoardLog(scene, area);
    expect(log.slots).toContain(3);
    expect(log.slots.filter((slot) => slot > 3 && slot < 66)).toEqual([]);
    expect(countHiddenSlots(log).later).toBe(0);
    expect(textsOf(scene, area).filter((text) => text.includes('no-op') || text.endsWith('3–65'))).toEqual([
      expect.stringContaining('3–65'),
      '63 no-ops',
    ]);
  });

  it('are described as one range, between their neighbors', () => {
    const scenes = changeWith(64, `run 600ms\n${writes(['y=2'])}`);
    expect(describeBoardLog(sceneOf(scenes, 'window')).join()).toMatch(
      /Log of n1: [^\n]*; slots 3–65: 63 no-ops, ballot 1.n1, before fsync\./,
    );
    const last = sceneOf(scenes, 'learned');
    expect(describeBoardLog(last).join()).toContain('slots 3–65: 63 no-ops, ballot 1.n1, chosen; slot 66: y=2');
    expect(drawBoardLog(last, LAPTOP).log.slots.slice(0, 4)).toEqual([1, 2, 3, 66]);
    expect(findSlotMarks(last, [3], foldedLogOf(last))).toEqual([]);
  });

  it('are described as one range at a takeover', () => {
    const scenes = changeWith(64, 'run until sent Accept 60\nrun 14ms\ncrash n1\nrun 2s');
    const description = describeBoardLog(sceneOf(scenes, 'adopt'));
    expect(description.filter((line) => line.includes('proposes'))).toEqual([expect.stringContaining('slots 3–65: 63 no-ops')]);
  });

  it('keep their own cells with the default α, and when one of them is highlighted', () => {
    expect(drawBoardLog(sceneOf(changeWith(8, 'run 600ms'), 'window'), LAPTOP).log.slots).toEqual(expect.arrayContaining([3, 4, 5, 9]));
    const scene = sceneOf(changeWith(64, 'run 600ms'), 'window');
    expect(textsOf({ ...scene, highlight: { nodes: [], slots: [4], clients: [] } })).not.toContain('63 no-ops');
  });
});

it('shows the slots of the newest checkpoint as chosen, although a crashed node has an older one', () => {
  const scene = sceneAtEnd('cluster 3 clients=3 think=0 checkpoint=10\ntimeout n1\nrun 400ms\ncrash n3\nrun 1500ms');
  const checkpoints = scene.frame.nodes.map(({ checkpoint }) => checkpoint!.index);
  expect(checkpoints[2]).toBeLessThan(checkpoints[0]! - 30);
  const chosen = textsOf(scene).flatMap((text) => /^(?:slots )?1–(\d+)$/.exec(text)?.[1] ?? []);
  expect(chosen).toHaveLength(1);
  const { slots, log } = drawBoardLog(scene, LAPTOP).log;
  expect(Number(chosen[0])).toBe(Math.min(slots[0]! - 1, log.commitIndex));
  expect(Number(chosen[0])).toBeGreaterThan(checkpoints[0]! - 12);
});

it('counts the chosen slots between the checkpoint and the first column', () => {
  const scene = sceneAtEnd('cluster 3 clients=8 think=0 checkpoint=30\ntimeout n1\nrun 500ms');
  const [first] = drawBoardLog(scene, LAPTOP).log.slots;
  expect(Math.max(...scene.frame.nodes.map(({ checkpoint }) => checkpoint!.index))).toBeLessThan(first! - 1);
  expect(textsOf(scene).filter((text) => text.startsWith('slots 1–'))).toEqual([`slots 1–${first! - 1}`]);
});

describe('a small cell', () => {
  const box = { w: 46, h: 52, fontSize: 16, minFontSize: 11, colors: THEME_COLORS.light };
  const ballotOf = (round: number) => ({ round, node: round, text: `t${round}` });
  const textsIn = (shapes: readonly ImageShape[]): string[] => listTexts(shapes).map(({ text }) => text);

  it('names a compare-and-set that does not fit', () => {
    const commands = [{ session: 1, sequence: 1, operation: { op: 'cas', key: 'z', value: '4', expect: 3 } }] as const;
    const cell = makeLogCell('voted', { type: 'commands', commands }, null);
    expect([46, 90].map((w) => textsIn(drawCell({ ...box, w }, cell))[0])).toEqual(['cas z', 'z=4 if v3']);
  });

  it('gives an entry and the one that it replaces one line each', () => {
    const replaced = { ...EMPTY_CELL, state: 'voted', text: 'y=2', ballot: ballotOf(1) } as const;
    const cell = { ...makeLogCell('chosen', { type: 'noop' }, ballotOf(3)), isUnsynced: true, replaced } as const;
    const texts = listTexts(drawCell({ ...box, w: 60 }, cell));
    const lineOf = (isUpper: boolean): string[] => texts.filter(({ y }) => y < box.h / 2 === isUpper).map(({ text }) => text);
    expect([lineOf(true), lineOf(false)]).toEqual([
      ['no-op', 't3'],
      ['y=2', 't1'],
    ]);
    expect(texts.filter(({ y }) => Math.abs(Math.abs(y - box.h / 2) - box.h / 4) > 3)).toEqual([]);
  });

  it('shows only the new promise if two borders do not fit', () => {
    const textsAt = (h: number): string[] => textsIn(drawPromise({ ...box, h }, { ballot: ballotOf(1) }, { ballot: ballotOf(2) }));
    expect([27, 40].map(textsAt)).toEqual([['t2'], ['t2', 't1']]);
  });
});
