import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { withNotation } from '../../../base/index.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import type { MessageViewModel } from '../frame.ts';
import type { BoardScene, BoardTraffic } from './board-scene.ts';
import { boxesOf, distanceBetween, distanceToBox, layOutCluster } from './cluster-layout.ts';
import { listTexts, openFailover, sceneAtEnd, sceneAtPosition, scenesOfSteps } from './cluster-testing.ts';
import { drawBoardCluster } from './draw-cluster.ts';
import { drawCounts, explainMessageCounts } from './draw-flows.ts';
import { drawHighlights } from './draw-node.ts';
import { findLabelPart, listLabels, placeTooltip, type MessageToken } from './message-tokens.ts';

const AREA = { width: 575, height: 390, fontSize: 14 };
const tokensOf = (scene: BoardScene): readonly MessageToken[] => drawBoardCluster(scene, AREA).tokens;
const labelsOf = (scene: BoardScene): string[] => listLabels(tokensOf(scene)).map(({ lines }) => lines.join(' / '));

describe('the token of a message', () => {
  const run = openFailover('multi-paxos', 3);
  const scenes = scenesOfSteps(run);
  const sceneOf = (kind: string): BoardScene => scenes.find(({ step }) => step!.kind === kind)!;

  it('labels the proposals of a new leader if no later step of the event shows them, as in the story', () => {
    const fill = sceneOf('fill');
    const frame = { ...fill.frame, board: { ...fill.frame.board!, later: [] } };
    expect(labelsOf({ ...fill, frame })).toEqual([expect.stringMatching(/^Accept .*no-op/)]);
  });

  it('keeps its label, only moves forward, and stays where it arrives', () => {
    const [sent, arrived] = [sceneOf('propose'), sceneOf('vote')];
    const { id, to } = arrived.step!.messages![0]!;
    const between: BoardScene[] = [];
    for (let event = sent.frame.event; event < arrived.frame.event; event++) {
      const scene = sceneAtPosition(run, { event, index: 0 });
      const end = sceneAtPosition(run, { event: event + 1, index: 0 }).timeMicros;
      for (const share of [0, 0.5, 1])
        between.push({ ...scene, step: sent.step, timeMicros: scene.timeMicros + share * (end - scene.timeMicros) });
    }
    const tokens = [sent, ...between, arrived].map((scene) => tokensOf(scene).find(({ message }) => message.id === id)!);
    expect(new Set(tokens.map(({ label }) => label?.lines.join(' / ')))).toEqual(new Set(['Accept 1.n1 / slot 1: x=1']));
    const distances = tokens.map(({ box }) => distanceBetween(box, layOutCluster(AREA, 3).nodes.get(to)!));
    expect(distances).toEqual(distances.toSorted((a, b) => b - a));
    expect(distances[0]! - distances.at(-1)!).toBeGreaterThan(80);
    expect(tokens.at(-1)!.box).toEqual(tokens.at(-2)!.box);
  });

  it('does not appear at the receiver if the network has lost it', () => {
    const { frame, step, ...scene } = sceneOf('propose');
    const messages = step!.messages!.map((message, i) => (i === 0 ? { ...message, isLostInTransit: true as const } : message));
    const tokens = tokensOf({ ...scene, frame: { ...frame, flights: [], flightCount: 0 }, step: { ...step!, messages } });
    expect(tokens.map(({ message }) => message.id)).toEqual([messages[1]!.id]);
  });

  it('lists the votes of a Promise, or says in any notation that it has none', () => {
    expect(scenes.flatMap(labelsOf)).toContainEqual(expect.stringMatching(/^Promise 2\.n2 .*slot 3: z=3 \(1\.n1\)/));
    expect(labelsOf(sceneOf('elected'))).toContain('Promise 1.n1 / nothing to report');
    expect(withNotation({ words: 'proposal' }, () => labelsOf(sceneOf('elected')))).toContain('Promise 1.n1 / nothing to report');
  });
});

const afterElection = (script: string): BoardScene => sceneAtEnd(`cluster 3 exact clients=0\ntimeout n1\nrun 100ms\n${script}`);

it('stops a message at a cut that was made during its flight', () => {
  const tokens = tokensOf(afterElection('command x=1 to n1\nrun 12ms\ncut n1 -> n2\nrun 7ms\ncut n2 -> n1'));
  const shareTo = (node: number) => tokens.find(({ message }) => message.name === 'Accept' && message.to === node)!.share;
  expect(shareTo(2)).toBeLessThan(0.5);
  expect(shareTo(3)).toBeGreaterThan(0.8);
});

it('ties the label of a broadcast to a link that delivers, and labels the messages on cut links too', () => {
  const scene = sceneAtEnd('cluster 5 exact clients=0 pre-vote=no\npartition n1 n2 | n3 n4 n5\ntimeout n4\nrun 5ms');
  for (const area of [AREA, { width: 374, height: 190, fontSize: 12 }]) {
    const prepares = drawBoardCluster(scene, area).tokens.filter(({ message }) => message.name === 'Prepare');
    expect(prepares.filter(({ label }) => label !== null)).toHaveLength(4);
    expect(listLabels(prepares).map(({ members }) => members[0]!.isDoomed)).toEqual([false]);
  }
});

describe('messages that travel together', () => {
  it('share one label, in which each message of the nearest link has its line as a target', () => {
    const scene = afterElection('command x=1 to n1\ncommand y=2 to n1\nrun 15ms');
    expect(labelsOf(scene)).toEqual(['Accept 1.n1 / slot 1: x=1 / slot 2: y=2']);
    const texts = listTexts(drawBoardCluster(scene, AREA).shapes);
    const contents = tokensOf(scene)
      .filter((token) => findLabelPart(token) !== null)
      .sort((a, b) => a.message.id - b.message.id)
      .map((token) => [token.flight!.slot, texts.findLast((text) => distanceToBox(text, findLabelPart(token)!) === 0)?.text]);
    expect(contents).toEqual([
      [1, 'slot 1: x=1'],
      [2, 'slot 2: y=2'],
    ]);
  });

  it('are all named if the step resends them', () => {
    const run = openSteppedScenario(
      'cluster 3 exact clients=0\ntimeout n1\nrun 100ms\ncommand x=1 to n1\ncommand y=2 to n1\nrun 12ms\ndrop all Accept 1\ndrop all Accept 2\nrun 100ms',
    );
    const scene = scenesOfSteps(run).find(({ step }) => step!.kind === 'resend')!;
    expect(scene.step!.slots).toEqual([1, 2]);
    expect(labelsOf(scene)).toEqual(['Accept 1.n1 / slot 1: x=1 / slot 2: y=2']);
  });

  it('are counted if they are identical', () => {
    const scene = sceneAtEnd('cluster 3 exact sync=100ms\ncrash n1\ntimeout n2\nrun until sent Promise n3 -> n2');
    expect(labelsOf(scene)).toContain('Promise 1.n2 ×2 / nothing to report');
  });
});

it('keeps a message for a paused node in the network, before the place where a partition cuts its link', () => {
  const paused = 'pause n3\ncommand x=1 to n1\nrun 2s';
  expect(labelsOf(afterElection(paused))).toEqual(['Accept 1.n1 / slot 1: x=1 / waits for n3']);
  expect(tokensOf(afterElection(paused)).find(({ label }) => label !== null)!.share).toBeLessThan(0.5);
  expect(labelsOf(afterElection(`${paused}\npartition n1 n2 | n3\nresume n3\nrun 5ms`))).toEqual([]);
});

describe('the traffic of nine nodes', () => {
  const idle = sceneAtPosition(openSteppedScenario('cluster 9 clients=0'), { event: 0, index: 0 });
  const accept = (id: number, change: Partial<MessageViewModel> = {}): MessageViewModel => ({
    ...{ id, from: 1, to: 6, type: 'Accept', shape: 'phase2', answer: false, ballot: null, label: `Accept ${id}`, slot: id },
    ...{ sentAt: 0, arrivesAt: 100, duplicate: false, fields: [], command: '', sentBy: 0 },
    content: { name: change.label ?? `Accept ${id}`, isReply: change.answer ?? false, detail: null },
    ...change,
  });
  const sceneWith = (flights: readonly MessageViewModel[], timeMicros: number, traffic: Partial<BoardTraffic> = {}): BoardScene => ({
    ...idle,
    frame: { ...idle.frame, flights },
    step: null,
    timeMicros,
    traffic: { showsCounts: false, ...traffic },
  });

  it('moves with virtual time, or between three positions with reduced motion', () => {
    const positionsOf = (traffic: Partial<BoardTraffic>): number =>
      new Set(Array.from({ length: 21 }, (_, i) => tokensOf(sceneWith([accept(1)], i * 5, traffic))[0]!.box.y)).size;
    expect([positionsOf({}), positionsOf({ isMotionReduced: true })]).toEqual([21, 3]);
  });

  it('stops and fades where it is lost', () => {
    const tokens = [0, 50, 90].map((t) => tokensOf(sceneWith([accept(1, { lostAt: 50 })], t))[0]!);
    expect(tokens.map(({ progress }) => progress)).toEqual([0, 0.5, 0.5]);
    expect(tokens.map(({ opacity }) => opacity)).toEqual([1, 0, 0]);
  });

  it('has one full label for a broadcast, and a box for every message and heartbeat', () => {
    const flights = [...[2, 3, 4, 5, 6].map((to) => accept(to, { to, label: 'Accept 1' })), accept(7, { shape: 'heartbeat' })];
    expect(labelsOf(sceneWith(flights, 50))).toEqual(['Accept 1']);
    expect(
      tokensOf(sceneWith(flights, 50))
        .map(({ message }) => message.id)
        .sort((a, b) => a - b),
    ).toEqual([2, 3, 4, 5, 6, 7]);
  });

  it('keeps the label of a broadcast still while its arrows grow', () => {
    const flights = [2, 3, 4, 5, 6, 7, 8, 9].map((to) => accept(to, { to, label: 'Accept 1' }));
    const labels = [10, 50, 90].flatMap((t) => boxesOf(listLabels(tokensOf(sceneWith(flights, t)))));
    expect(labels).toEqual(Array(3).fill(labels[0]));
  });

  it('names the receivers of a label if other arrows look the same', () => {
    const flights = [2, 3, 4, 5].map((to) => accept(to, { to, label: to < 5 ? 'Accept 1' : 'Accept 2' }));
    expect(labelsOf(sceneWith(flights, 50))).toEqual(['Accept 1 / to n2 n3 n4', 'Accept 2']);
  });

  it.each([2, 3, 4, 5, 6])('marks the ends of the pointed message to node %i, and moves no token of its broadcast', (node) => {
    const flights = [2, 3, 4, 5, 6].map((to) => accept(to, { to, label: 'Accept 1' }));
    const [resting, pointing] = [sceneWith(flights, 50), { ...sceneWith(flights, 50), pointedFlight: node }];
    const layout = layOutCluster(AREA, 9);
    expect(tokensOf(pointing)).toEqual(tokensOf(resting));
    expect(drawHighlights(pointing, layout)).toEqual(
      drawHighlights({ ...resting, highlight: { nodes: [1, node], slots: [], clients: [] } }, layout),
    );
  });

  it('keeps the messages of a crowded link apart, and labels the dot that the user points at', () => {
    const flights = Array.from({ length: 10 }, (_, i) => accept(i + 1));
    const boxes = tokensOf(sceneWith(flights, 50)).map(({ box }) => box);
    for (const box of boxes) expect(boxes.filter((other) => distanceBetween(box, other) < AREA.fontSize / 2)).toEqual([box]);
    const pointing = { ...sceneWith(flights, 50), pointedFlight: 10 };
    expect(tokensOf(pointing).map(({ box }) => box)).toEqual(boxes);
    expect(placeTooltip(pointing, layOutCluster(AREA, 9), tokensOf(pointing))).toMatchObject([{ label: { lines: ['Accept 10'] } }]);
  });

  it('has a lane for each direction, in which oncoming messages pass with their labels', () => {
    for (let t = 0; t <= 100; t += 5) {
      const [down, up] = tokensOf(sceneWith([accept(1), accept(2, { from: 6, to: 1 })], t));
      expect([down!.label?.style, up!.label?.style]).toEqual(['full', 'full']);
      expect(distanceBetween(down!.track.points[0]!, up!.track.points.at(-1)!)).toBeGreaterThanOrEqual(AREA.fontSize);
    }
  });

  it('becomes a count for each direction of a link when it is too fast or too much', () => {
    expect(explainMessageCounts(idle.frame, true, 0.05)).toBe('');
    expect(explainMessageCounts(idle.frame, true, 10)).toMatch(/^Too fast to animate/);
    expect(explainMessageCounts(idle.frame, false, 10)).toBe('');
    expect(explainMessageCounts({ ...idle.frame, flightCount: 143 }, false, 0.05)).toMatch(/^143 messages in flight/);
    const scene = sceneWith([accept(1), accept(2), accept(3, { from: 6, to: 1 })], 50, { showsCounts: true });
    expect(tokensOf(scene)).toEqual([]);
    expect(drawCounts(scene, layOutCluster(AREA, 9)).tokens.flatMap((s) => (s.kind === 'text' ? s.text : []))).toEqual(['2', '1']);
  });
});

eachByTier(it, { quick: 1, slow: 'all' }, ['multi-paxos', 'raft'] as const)(
  'hides no reply that elects a leader of five nodes in %s',
  (protocol) => {
    const tokens = tokensOf(scenesOfSteps(openFailover(protocol, 5)).find(({ step }) => step!.kind === 'elected')!);
    const replies = tokens.filter(({ message }) => message.fate === 'arrived');
    expect(replies.map(({ mark }) => mark)).toEqual(['arrow', 'arrow']);
    expect(listLabels(tokens)).toEqual([replies[0]!.label]);
    expect(replies.filter(({ box, label }) => distanceToBox(box, label!.box) === 0)).toEqual([]);
  },
);

eachByTier(it, { quick: 1, slow: 'all' }, ['multi-paxos', 'raft'] as const)(
  'labels only the followed write under load in %s',
  (protocol) => {
    const run = openSteppedScenario(`cluster 3 protocol=${protocol} clients=12\ntimeout n1\nrun 400ms\ncommand q=1 to n1\nrun 60ms`);
    const steps = [...run.index.between(0, run.start, 'all')].filter(({ at, kind }) => at > 400_000 && ['propose', 'vote'].includes(kind));
    const scenes = steps.map((step) => sceneAtPosition(run, step));
    expect(scenes.length).toBeGreaterThan(1);
    for (const scene of scenes) {
      expect(labelsOf(scene)).toEqual([expect.stringMatching(new RegExp(`^\\w+ \\S+ / \\w+ ${scene.step!.slots![0]}: q=1$`))]);
      expect(tokensOf(scene).filter(({ mark }) => mark === 'dot').length).toBeGreaterThan(3);
    }
  },
);
