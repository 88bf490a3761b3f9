import { describe, expect, it } from 'vitest';
import { deserializeSimState, serializeSimState } from '../../history/snapshot.ts';
import { CONCLUSIONS } from '../../history/question-conclusions.ts';
import { MAX_LEADERSHIPS } from '../../metrics/leaderships.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import { describeBrackets } from '../bracket.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { placeBrackets } from './bracket-layout.ts';
import { listTexts, sceneAtEnd, scenesOfSteps, SCREENS, type DrawnText } from './cluster-testing.ts';
import { describeBoardLog } from './describe-disks.ts';
import { splitBoard } from './draw-board.ts';
import { drawBrackets } from './draw-brackets.ts';
import { drawBoardLog } from './draw-log.ts';
import { layOutLog, slotColumn } from './log-layout.ts';
import { withoutAnswers } from './without-answers.ts';

const logAreaOf = (screen: string, nodes = 3): BoardArea => splitBoard(SCREENS[screen]!, nodes).log;
const LAPTOP = logAreaOf('1366×650');
const PHONE = logAreaOf('390×664');

const writes = (node: string, ...commands: string[]): string => commands.map((each) => `command ${each} to ${node}\nrun 100ms`).join('\n');
const elect = (options = '3'): string =>
  `cluster ${options} jitter=0 clients=0 pre-vote=no check-quorum=no\ntimeout n1\nrun until leader n1`;
const THREE_WRITES = writes('n1', 'x=1', 'y=2', 'z=3');
/** n2 must propose z=3 again, because it has not heard that the slot is chosen. */
const failover = (options?: string): string =>
  `${elect(options)}\n${writes('n1', 'x=1', 'y=2')}\ncommand z=3 to n1\nrun 28ms\ncrash n1\ntimeout n2\nrun 100ms\n${writes('n2', 'w=4')}`;

const sentencesOf = (scenario: string): string[] => describeBrackets(sceneAtEnd(scenario).frame, 1, Infinity);
const drawnOf = (scene: BoardScene, area = LAPTOP): DrawnText[] => listTexts(drawBrackets(scene, layOutLog(scene, area)));
const labelsOf = (scene: BoardScene, area = LAPTOP): string[] => drawnOf(scene, area).map(({ text }) => text);
const logTextsOf = (scene: BoardScene, area = LAPTOP): string[] => listTexts(drawBoardLog(scene, area).shapes).map(({ text }) => text);

describe('the brackets of a run', () => {
  it.each([
    ['an idle leader', elect(), ['Phase 1 of n1, ballot 1.n1: slot 1 and all later slots.']],
    ['three writes', `${elect()}\n${THREE_WRITES}`, ['Phase 1 of n1, ballot 1.n1: slot 1 and all later slots.']],
    ['a crashed leader', `${elect()}\n${THREE_WRITES}\ncrash n1`, ['Phase 1 of n1, ballot 1.n1: slots 1–3.']],
    ['a leader that a full disk stops', `${elect()}\nfill-disk n1\n${writes('n1', 'x=1')}`, ['Phase 1 of n1, ballot 1.n1: slot 1.']],
    ['Raft with a setting of Paxos', elect('3 protocol=raft election=basic'), ['Election of n1, term 1: index 1 and all later entries.']],
    ['a failover', failover(), ['Phase 1 of n1, ballot 1.n1: slots 1–3.', 'Phase 1 of n2, ballot 2.n2: slot 3 and all later slots.']],
    [
      'Raft',
      failover('3 protocol=raft'),
      ['Election of n1, term 1: indexes 1–4.', 'Election of n2, term 2: index 5 and all later entries.'],
    ],
    [
      'a deposed leader that still proposes',
      `${elect()}\n${writes('n1', 'x=1')}\nrun 100ms\npartition n1 | n2 n3\ntimeout n2\nrun 50ms\n${writes('n1', 'y=2')}`,
      ['Phase 1 of n1, ballot 1.n1: slots 1–2.', 'Phase 1 of n2, ballot 2.n2: slot 2 and all later slots.'],
    ],
    [
      'leaders without a proposal',
      `${elect()}\nrun 50ms\ntimeout n2\nrun 50ms\ntimeout n3\nrun 50ms`,
      ['Phase 1 of n2, ballot 2.n2: the last of 2 unused Prepares.', 'Phase 1 of n3, ballot 3.n3: slot 1 and all later slots.'],
    ],
    [
      'Basic Paxos while a node leads',
      `cluster 3 clients=0 election=basic\n${writes('n1', 'x=1')}\ncommand y=2 to n1\nrun until leader`,
      ['Phase 1 of n1, ballot 1.n1: slot 1.', 'Phase 1 of n1, ballot 2.n1: slot 2.'],
    ],
    ['a leader that skips Phase 1', `${elect('3 break=skip-phase-1')}\n${THREE_WRITES}`, []],
    ['Paxos for one value', 'cluster 3 one-value=yes\npropose n1 tea\nrun 200ms', []],
  ])('%s', (_, scenario, sentences) => {
    expect(sentencesOf(scenario)).toEqual(sentences);
  });

  it('are limited in number, and survive a stored keyframe', () => {
    const { source, start } = openSteppedScenario('cluster 3 election=basic clients=1\nrun until acknowledged 30');
    const moment = source.momentAt(start);
    expect(moment.leaderships).toHaveLength(MAX_LEADERSHIPS);
    expect(deserializeSimState(serializeSimState(moment)).leaderships).toEqual(moment.leaderships);
  });
});

describe('the drawing', () => {
  const scene = sceneAtEnd(failover());

  it('starts a second line below the slot that both leaders have proposed', () => {
    const [title, first, second] = drawnOf(scene);
    expect([title!.text, first!.text]).toEqual(['Phase 1', 'Prepare 1.n1']);
    expect(second!.text).toMatch(/^one Prepare.* all later slots$/);
    expect(second!.y - first!.y).toBeGreaterThan(first!.size);
    const layout = layOutLog(scene, LAPTOP);
    expect(second!.x - second!.w / 2).toBeCloseTo(slotColumn(layout, 3).left + layout.cellGap / 2);
  });

  it('cuts the older bracket short if there is only one line', () => {
    expect(placeBrackets(scene.frame.brackets!, {}, 1)).toMatchObject([
      { from: 1, to: 2, isCut: true },
      { from: 3, to: Infinity, isCut: false },
    ]);
  });

  it('has a short label until a second write shares the Prepare', () => {
    const [first, second] = [['x=1'], ['x=1', 'y=2']].map((commands) => labelsOf(sceneAtEnd(`${elect()}\n${writes('n1', ...commands)}`)));
    expect([first, second]).toEqual([
      ['Phase 1', 'Prepare 1.n1'],
      ['Phase 1', 'one Prepare, ballot 1.n1, for slot 1 and all later slots'],
    ]);
  });

  it('takes the place of the key on a phone', () => {
    expect(logTextsOf(scene, PHONE)).toEqual(expect.arrayContaining(['Prepare 1.n1', 'Prepare 2.n2']));
    expect([LAPTOP, PHONE].map((area) => logTextsOf(scene, area).includes('synced'))).toEqual([true, false]);
  });

  it('leaves them out for nine nodes on a laptop', () => {
    expect(labelsOf(sceneAtEnd(failover('9')), logAreaOf('1366×650', 9))).toEqual([]);
  });

  it('follows a scrolled log', () => {
    const long = sceneAtEnd(`${failover('3 checkpoint=0')}\n${writes('n2', 'a=1', 'b=1', 'c=1', 'd=1', 'e=1', 'f=1')}`);
    expect([1, 5].map((firstLogSlot) => labelsOf({ ...long, firstLogSlot }).includes('Prepare 1.n1'))).toEqual([true, false]);
  });

  it('counts a folded range of no-ops as one column', () => {
    const [older] = scene.frame.brackets!;
    const placed = placeBrackets([{ ...older!, kind: 'closed', last: 66 }], { noOpRange: { first: 3, last: 65 } }, 2);
    expect(placed).toMatchObject([{ from: 1, to: 4 }]);
  });

  it('names no ballot in a lesson that hides ballots', () => {
    expect(labelsOf({ ...scene, hidesBallots: true }).join(' ')).toMatch(/^Phase 1 Prepare one Prepare for [^.]*$/);
  });

  it('gives way to the reasons of a takeover', () => {
    const takeover = scenesOfSteps(openSteppedScenario(failover())).find(({ step }) => step!.takeover?.proposals.length === 1)!;
    expect(logTextsOf(takeover)).not.toContain('Phase 1');
  });

  it.each(CONCLUSIONS)('is hidden by a question that hides “%s”', (conclusion) => {
    const mentions = (shown: BoardScene): boolean[] =>
      [logTextsOf(shown), describeBoardLog(shown)].map((texts) => texts.join(' ').includes('Phase 1'));
    expect([mentions(scene), mentions(withoutAnswers(scene, [conclusion]))]).toEqual([
      [true, true],
      [false, false],
    ]);
  });
});

describe('the scenarios', () => {
  const latenciesOf = ({ frame }: BoardScene): number[] => frame.answers.map(({ micros }) => micros);

  it('Basic Paxos has a bracket for each write, and three round trips from the client', () => {
    const scene = sceneAtEnd('basic-writes');
    expect(scene.frame.brackets).toMatchObject([1, 2, 3].map((slot) => ({ kind: 'closed', first: slot, last: slot })));
    expect(latenciesOf(scene).map((micros) => Math.round(micros / (2 * scene.frame.config.delayMicros)))).toEqual([3, 3, 3]);
  });

  it('churn wastes elections, and its writes take more than twice as long', () => {
    const scene = sceneAtEnd('churn');
    expect(scene.frame.brackets!.map(({ kind }) => kind)).toEqual(['closed', 'closed', 'unused', 'open']);
    const latencies = latenciesOf(scene);
    expect(latencies.map((micros) => micros > 2 * latencies[0]!).slice(-3)).toEqual([false, true, true]);
  });
});
