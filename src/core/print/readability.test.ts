// @module-tag slow
// No two texts of a figure overlap, no text is cut off, and all text has at least 8 pt, at random steps of many runs.
import { describe, expect, it } from 'vitest';
import { makeRandomStream, randomBetween } from '../../base/prng.ts';
import { eachByTier, seedRangesByTier } from '../../base/tier-testing.ts';
import { Moment } from '../history/moment.ts';
import type { BoardView } from '../history/run-annotations.ts';
import { loadAndSetUpScenario } from '../scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../scenario/built-in-scenarios.ts';
import { sequentialStepSource, StepIndex } from '../steps/step-index.ts';
import type { BoardFrame } from '../view/board/board-frame.ts';
import { buildBoardFrame } from '../steps/display/project-board.ts';
import type { Frame } from '../view/frame.ts';
import { buildViewFrame } from '../view/project-frame.ts';
import { findPrintFaults, textsOf } from './figure-testing.ts';
import { drawRunFigure, hasFigureData } from './run-figure.ts';

const STEPS_PER_RUN = 3;
/** The steps are taken from this many events on each side of the scenario's start. */
const EVENT_RANGE = 150;

/** Returns frames at random steps. */
function sampleFrames(scenario: string, seed: number): Frame[] {
  const opened = loadAndSetUpScenario(scenario);
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  const source = sequentialStepSource(Moment.first(header), journal);
  const index = new StepIndex(source);
  const random = makeRandomStream(seed, scenario);
  const events = Array.from({ length: STEPS_PER_RUN }, () =>
    randomBetween(random, Math.max(0, startEvent - EVENT_RANGE), startEvent + EVENT_RANGE),
  );
  return events
    .sort((a, b) => a - b)
    .flatMap((event) => {
      const step = index.upTo({ event, index: 0 }, 1)[0]!;
      const moment = source.momentAt(step.event);
      const frame = buildViewFrame(moment.world, { firstSlot: null, slots: 12 }, moment.checks, '');
      const boardOf = (view: BoardView): BoardFrame => buildBoardFrame(moment, source, null, { view });
      const zoomedIn = { ...frame, board: { ...boardOf('space-time'), step } };
      const board = event === events[0] ? boardOf('chart') : undefined;
      return board?.load === undefined ? [zoomedIn] : [zoomedIn, { ...frame, board }];
    });
}

function findFaults(frame: Frame): string[] {
  const answers = frame.event % 3 === 0 ? 'none' : 'all';
  const views = (['both', 'space-time'] as const).filter((view) => hasFigureData(frame, view));
  const images = hasFigureData(frame, 'chart')
    ? [drawRunFigure(frame, { view: 'chart', answers })]
    : [
        ...views.map((view) => drawRunFigure(frame, { view, answers })),
        drawRunFigure({ ...frame, board: { ...frame.board!, step: null } }, { view: 'cluster', answers }),
      ];
  return images.flatMap((image) => findPrintFaults(image).map((fault) => `${image.title} at event ${frame.event}, ${fault}`));
}

const busyFailover = (protocol: string, nodes: number, seed: number): string => `
cluster ${nodes} protocol=${protocol} clients=${nodes - 1} seed=${seed} loss=5%
timeout n1
run until acknowledged 5
crash n1
timeout n2
timeout n3
run 40ms
restart n1
isolate n${nodes}`;

/** Between them, these have both protocols, one value, a partition, a checkpoint, new members, a damaged disk, a violation and the chart. */
const SCENARIOS_IN_CI = [
  'failover',
  'raft-joint',
  'livelock',
  'minority',
  'slow-follower',
  'members-window',
  'wiped-disk',
  'disjoint-quorums',
  'leader-busy',
];

for (const { seeds, label, tags } of seedRangesByTier({ slow: 1, soak: 12 }))
  describe(`figures are readable, ${label}`, { tags }, () => {
    eachByTier(
      it,
      { slow: ({ id }) => SCENARIOS_IN_CI.includes(id) },
      BUILT_IN_SCENARIOS,
    )('$id', ({ text }) => {
      expect(seeds.flatMap((seed) => sampleFrames(text, seed)).flatMap(findFaults)).toEqual([]);
    });

    describe.each(['multi-paxos', 'raft'])('in a busy failover of %s', (protocol) => {
      eachByTier(
        it,
        { slow: 1 },
        [9, 8, 7, 6, 5, 4, 3],
      )('with %i nodes', (nodes) => {
        expect(seeds.flatMap((seed) => sampleFrames(busyFailover(protocol, nodes, seed), seed)).flatMap(findFaults)).toEqual([]);
      });
    });
  });

it('lists the arrows of a crowded cluster that have no label', () => {
  const frame = sampleFrames('cluster 9\ntimeout n1\nrun until acknowledged 3', 1)[0]!;
  const messages = frame.nodes.flatMap(({ id }) =>
    id === 1
      ? []
      : [[1, id] as const, [id, 1] as const].map(([from, to]) => ({
          id: from * 10 + to,
          from,
          to,
          name: `Ping${from}${to}`,
          detail: null,
          isReply: false,
          arrivesAt: 0,
          ballot: null,
          fate: 'arrived' as const,
        })),
  );
  const { takeover: _, ...step } = frame.board!.step!;
  const image = drawRunFigure({ ...frame, board: { ...frame.board!, step: { ...step, messages } } }, { view: 'cluster', answers: 'all' });
  const text = textsOf(image).join(' ');
  expect(text).toContain('Arrows without a label: ');
  expect(messages.filter(({ name }) => !text.includes(name))).toEqual([]);
  expect(findPrintFaults(image)).toEqual([]);
});
