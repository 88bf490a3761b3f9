import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { withNotation } from '../../../base/index.ts';
import { COURSE_NOTATION } from '../../../base/notation/testing.ts';
import { BOARD_VIEWS, type BoardView } from '../../history/run-annotations.ts';
import type { Step } from './step.ts';
import { openSteppedScenario, type SteppedRun } from '../../steps/testing.ts';
import { CSS_THEME_COLORS, THEME_COLORS } from '../drawing/colors.ts';
import type { ImageShape } from '../drawing/shapes.ts';
import { buildViewFrame } from '../project-frame.ts';
import type { BoardScene } from './board-scene.ts';
import { describeBoard, drawBoard } from './draw-board.ts';
import { drawClients } from './draw-clients.ts';
import { buildLegend } from './legend.ts';
import { buildBoardFrame } from '../../steps/display/project-board.ts';
import { withoutAnswers } from './without-answers.ts';
import { describeBoardView, drawBoardView } from './draw-view.ts';

const LAPTOP = { width: 1318, height: 360, fontSize: 14 };
const PHONE = { width: 364, height: 340, fontSize: 14 };

function sceneAt({ source, index }: SteppedRun, step: Step, view: BoardView = 'both'): BoardScene {
  const moment = source.momentAt(step.event);
  const board = buildBoardFrame(moment, source, index, { view, position: step });
  const frame = {
    ...buildViewFrame(moment.world, { firstSlot: null, slots: 16 }, moment.checks, '', { violation: moment.violation, moment }),
    board,
  };
  return { frame, step: board.step, timeMicros: frame.at, colors: THEME_COLORS.light };
}

const textsOf = (shapes: readonly ImageShape[]): string[] =>
  shapes.flatMap((s) => (s.kind === 'group' ? textsOf(s.shapes) : s.kind === 'text' ? [s.text] : []));

describe('the board', () => {
  const run = openSteppedScenario('failover');
  const steps = run.index.after({ event: run.start, index: 0 }, 8);
  const gap = steps.find((s) => s.kind === 'fill')!;

  it.each([LAPTOP, PHONE])('shows the reports and the no-op at a width of $width', (area) => {
    const texts = textsOf(drawBoard(sceneAt(run, gap), 'both', area).shapes);
    expect(texts).toEqual(expect.arrayContaining(['Promise 2.n1', 'slot 4', 'no-op', 'no vote', 'y=4', '1.n5', '2.n1', 'none reported']));
    expect(texts.filter((text) => text === 'no vote')).toHaveLength(4);
  });

  it.each([LAPTOP, PHONE, { ...LAPTOP, width: 2400 }])('names the no-op nowhere during a question at a width of $width', (area) => {
    expect(textsOf(drawBoard(withoutAnswers(sceneAt(run, gap)), 'both', area).shapes).join()).not.toContain('no-op');
  });

  eachByTier(it, { quick: 1, slow: 'all' }, [LAPTOP, PHONE])(
    'counts the commands that the client’s card has no room for at a width of $width',
    (area) => {
      const busy = openSteppedScenario(`cluster 5 clients=0\ntimeout n1\nrun until leader n1\n${'command a=1\n'.repeat(5)}run 200ms`);
      for (const step of [...busy.index.between(0, busy.start)].filter(({ kind }) => kind === 'propose' || kind === 'answered'))
        for (const scene of [sceneAt(busy, step), withoutAnswers(sceneAt(busy, step))]) {
          const texts = textsOf(drawClients(scene, drawBoard(scene, 'both', area).cluster!.layout).shapes);
          expect(texts[0]).toMatch(scene.hidden === undefined ? /^You: 5 sent$|^(You: )?[3-5] waiting$/ : /^You: 5 sent$/);
        }
    },
  );

  it('keeps the step’s command and the latest values in view on a phone', { tags: ['slow'] }, () => {
    const commands = ['a=1', 'b=2', 'c=3', 'd=4', 'e=5'].map((command) => `command ${command}\n`).join('');
    const busy = openSteppedScenario(`cluster 3 exact\ntimeout n1\nrun until leader n1\n${commands}run 200ms`);
    const all = [...busy.index.between(0, busy.start)];
    const [proposal, reply] = [all.find(({ kind }) => kind === 'propose')!, all.findLast(({ kind }) => kind === 'answered')!];
    const { layout, shapes } = drawBoard(sceneAt(busy, reply), 'cluster', PHONE).cluster!;
    expect(textsOf(drawClients(sceneAt(busy, proposal), layout).shapes).join()).toContain('a=1');
    expect(textsOf(shapes)).toContainEqual(expect.stringMatching(/d=4 e=5( \+\d)?$/));
  });

  it('omits ballots on request', () => {
    const texts = textsOf(drawBoard({ ...sceneAt(run, gap), step: null, hidesBallots: true }, 'both', LAPTOP).shapes);
    expect(texts).toContain('x=3');
    expect(texts.filter((text) => /\d\.n\d|ballot/.test(text))).toEqual([]);
  });

  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    BOARD_VIEWS,
  )('draws and describes the view %s with finite coordinates', (view) => {
    for (const step of [run.index.upTo({ event: 0, index: 0 }, 1)[0]!, ...steps]) {
      const scene = sceneAt(run, step, view);
      const json = JSON.stringify(drawBoardView(scene, view, LAPTOP).shapes, (_, value: unknown) =>
        typeof value === 'number' && !Number.isFinite(value) ? 'NaN' : value,
      );
      expect(json).not.toMatch(/NaN|undefined/);
      expect(describeBoardView(scene, view)).not.toEqual([]);
    }
  });

  it('tells a screen reader what the promises reported', () => {
    expect(describeBoard(sceneAt(run, gap), 'log')).toEqual(
      expect.arrayContaining(['n1 reported: slot 3: x=3, ballot 1.n5.', 'n1 proposes: slot 4: no-op, ballot 2.n1.']),
    );
  });

  it.each([LAPTOP, { width: 1242, height: 560, fontSize: 18.4 }])(
    'keeps six columns still through a failover at a width of $width',
    { tags: ['slow'] },
    (area) => {
      for (const step of steps.filter((s) => sceneAt(run, s).frame.log.last <= 6)) {
        const { log } = drawBoard(sceneAt(run, step), 'both', area);
        expect(log!.slots.slice(0, 6), step.label).toEqual([1, 2, 3, 4, 5, 6]);
      }
    },
  );
});

describe('the marks of the log', () => {
  function sceneOfKind(scenario: string, kind: Step['kind']): BoardScene {
    const run = openSteppedScenario(scenario);
    return sceneAt(
      run,
      run.index.after({ event: 0, index: 0 }, 200, 0).findLast((step) => step.kind === kind)!,
    );
  }
  const drawnTexts = (scene: BoardScene): string[] => textsOf(drawBoard(scene, 'both', LAPTOP).shapes);

  it.each([
    ['', 'checkpoint', 'Checkpoint of n3, up to slot 4, before fsync: a=1 b=2 c=3 d=4.'],
    ['protocol=raft', 'snapshot', 'Snapshot of n3, up to index 4, before fsync: a=1 b=2 c=3.'],
  ])('draws an installed checkpoint as one block with its contents: %s', (setting, title, sentence) => {
    const writes = ['a=1', 'b=2', 'c=3', 'd=4'].map((write) => `command ${write} to n1\nrun 100ms`).join('\n');
    const scenario = `cluster 3 clients=0 checkpoint=4 ${setting}\ntimeout n1\nrun until leader\ncrash n3\n${writes}\nrestart n3`;
    const scene = sceneOfKind(scenario, 'checkpoint-installed');
    expect(drawnTexts(scene).filter((text) => new RegExp(`^${title} (up to \\w+ )?4$`).test(text))).toHaveLength(3);
    const onCluster = textsOf(drawBoard(scene, 'cluster', LAPTOP).shapes);
    expect(drawnTexts(scene)).toContain(/: (.*)\./.exec(sentence)![1]);
    expect(onCluster.slice(-2)).toEqual([expect.stringMatching(/ 1–4$/), /: (.*)\./.exec(sentence)![1]]);
    expect(describeBoard(scene, 'log')).toContain(sentence);
  });

  it.each([
    ['members-window', 'takes-effect', /^From slot \d+, the members are n1, n2, n3, n4 and n6/],
    ['disjoint-quorums', 'violation', /different entry in slot 1/],
  ] as const)('marks a slot of %s, but not during a question', { tags: ['slow'] }, (scenario, kind, note) => {
    const scene = sceneOfKind(scenario, kind);
    for (const textsAt of [drawnTexts, (shown: BoardScene) => describeBoard(shown, 'log')]) {
      expect(textsAt(scene).filter((text) => note.test(text))).toHaveLength(1);
      expect(textsAt(withoutAnswers(scene)).filter((text) => note.test(text))).toEqual([]);
    }
  });
});

describe('the details of the cluster', () => {
  const run = openSteppedScenario('intro');
  const steps = run.index.after({ event: 0, index: 0 }, 40, 0);
  const sceneOf = (kind: Step['kind']): BoardScene =>
    sceneAt(
      run,
      steps.findLast((step) => step.kind === kind)!,
    );
  const drawnTexts = (scene: BoardScene): string[] =>
    textsOf(drawBoard(scene, 'cluster', { width: 575, height: 340, fontSize: 14 }).shapes);

  it.each([
    ['vote', ['Accepted waits for fsync', 'promised 1.n1'], 'Not synced: x=1.'],
    ['elected', ['leader, ballot 2.n2'], 'Not synced: y=2.'],
    ['crash', ['crashed'], 'Lost in the crash: y=2.'],
    ['campaign', ['timer ran out'], 'The previous timer of n2 has just run out.'],
  ] as const)('draws and describes the step %s', (kind, texts, sentence) => {
    expect(drawnTexts(sceneOf(kind))).toEqual(expect.arrayContaining([...texts]));
    expect(describeBoard(sceneOf(kind), 'cluster').join(' ')).toContain(sentence);
  });

  it('shows the overlap of the quorums only if a voter lacks the chosen value', { tags: ['slow'] }, () => {
    const electedAfter = (fault: string): BoardScene => {
      const write = `timeout n1\nrun until leader n1\n${fault}\ncommand x=1 to n1\nrun until acknowledged 1\ncrash n1`;
      const failover = openSteppedScenario(`cluster 3 clients=0 pre-vote=no\n${write}\ntimeout n2\nrun until leader n2`);
      return sceneAt(
        failover,
        failover.index.upTo({ event: failover.start, index: 9 }, 9).findLast(({ kind }) => kind === 'elected')!,
      );
    };
    const scene = electedAfter('cut n1 -> n3');
    expect(drawnTexts(scene)).toEqual(expect.arrayContaining(['n1 n2 stored slot 1', 'n2 n3 elected n2', 'in both quorums']));
    expect(describeBoard(scene, 'cluster')).toContain('In both quorums: n2.');
    expect(drawnTexts(electedAfter('')).join()).not.toMatch(/stored|both/);
  });

  it('keeps the ballot’s number if there is no room for its name', () => {
    const size = { width: 300, height: 340, fontSize: 16 };
    const draw = () => textsOf(drawBoard(withoutAnswers(sceneOf('elected')), 'cluster', size).shapes);
    const texts = withNotation(COURSE_NOTATION, draw);
    expect(texts.filter((text) => /^pro.*…$/.test(text))).toEqual([]);
    expect(texts).toContain('leader 2.2');
  });

  it.each(['vote', 'crash', 'campaign', 'answered'] as const)('hides timers, replies and statuses during a question at %s', (kind) => {
    const hidden = withoutAnswers(sceneOf(kind));
    const answer = /timer|wait|done|applied|network/;
    expect(drawnTexts(sceneOf(kind)).join(' ')).toMatch(answer);
    expect([...drawnTexts(hidden), ...describeBoard(hidden, 'cluster')].join(' ')).not.toMatch(answer);
  });

  it('shows the status of a command during a question that hides something else', () => {
    expect(drawnTexts(withoutAnswers(sceneOf('answered'), ['chosen'])).join(' ')).toContain('done');
  });

  it('does not tell a screen reader what a new leader proposes during a question', () => {
    const failover = openSteppedScenario('failover');
    const fill = failover.index.after({ event: failover.start, index: 0 }, 8).find((step) => step.kind === 'fill')!;
    expect(describeBoard(withoutAnswers(sceneAt(failover, fill)), 'cluster').join(' ')).not.toContain('no-op');
  });
});

describe('the legend', () => {
  /** Names each shape's fill, stroke and dashes. All ballots count as one color, and so does the gray of a missing ballot. */
  const stylesOf = (shapes: readonly ImageShape[]): string[] =>
    shapes.flatMap((s) => {
      if (s.kind === 'group') return stylesOf(s.shapes);
      if (s.kind === 'text') return [];
      const style = `${s.fill ?? 'none'} / ${s.stroke ?? 'none'}${s.dash === undefined ? '' : ' dashed'}`;
      return style.replace(/var\(--(n\d|ink-2)\)/g, 'ballot').replace(/var\(--([\w-]+)\)|color-mix\(in oklab, /g, '$1');
    });
  const NETWORK_FAULTS = ['minority', 'one-way', 'slow-follower', 'disjoint-quorums'];
  const NOT_MARKS = [
    /^surface \/ line-strong dashed$/, // Two marks combined: faded and unsynced.
    /^none \/ (bad|warn) 50%/, // The ring around a lost entry or a gap.
    /^(none|surface|sunken) \/ (line|line-soft|line-strong)$/, // Rules, links, and plain cards and disks.
    /^(sunken|surface) \/ none$|^none \/ on-node$/, // The clients' background and margin, and the pause sign on a leader.
  ];

  eachByTier(it, { slow: (id) => ['one-way', 'disjoint-quorums', 'failover', 'raft-intro'].includes(id) }, [
    ...NETWORK_FAULTS,
    'failover',
    'raft-intro',
    'raft-early-commit',
    'paused',
    'members-window',
    'wiped-disk',
  ])('has every style that the board draws in %s', (scenario) => {
    const run = openSteppedScenario(scenario);
    const scenes = run.index.after({ event: 0, index: 0 }, 40, 0).map((step) => ({ ...sceneAt(run, step), colors: CSS_THEME_COLORS }));
    const marks = Object.values(buildLegend(scenes[0]!.frame, CSS_THEME_COLORS)).flat();
    const known = new Set(marks.flatMap(([sample]) => stylesOf(sample)));
    const drawn = scenes
      .flatMap((scene) => [scene, { ...scene, step: null, traffic: { showsCounts: false } }])
      .flatMap((scene) => stylesOf(drawBoard(scene, 'both', LAPTOP).shapes));
    expect([...new Set(drawn)].filter((style) => !known.has(style) && !NOT_MARKS.some((pattern) => pattern.test(style)))).toEqual([]);
  });
});

it.each([
  ['a current read', '', 'got 2', 'ink'],
  ['a read that misses a write', 'partition n1 n2 | n3', 'got 1', 'warn'],
] as const)('colors the result of %s', (_, fault, status, tone) => {
  const run = openSteppedScenario(`cluster 3 clients=0
timeout n1
run until leader n1
command x=1 to n1
run 200ms
${fault}
command x=2 to n1
run 120ms
command x? stale to n3
run 40ms`);
  const reply = [...run.index.between(0, run.start)].findLast((step) => step.claims[0]?.kind === 'answered')!;
  const flatten = (shape: ImageShape): ImageShape[] => (shape.kind === 'group' ? shape.shapes.flatMap(flatten) : [shape]);
  const shapes = drawBoard(sceneAt(run, reply), 'both', LAPTOP).shapes.flatMap(flatten);
  expect(shapes.find((shape) => shape.kind === 'text' && shape.text.startsWith(status))).toMatchObject({ fill: THEME_COLORS.light[tone] });
});
