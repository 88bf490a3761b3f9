import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { flattenShapes } from '../../print/flatten-shapes.ts';
import { buildBoardFrame, buildMotion } from '../../steps/display/project-board.ts';
import { openSteppedScenario, type SteppedRun } from '../../steps/testing.ts';
import { THEME_COLORS } from '../drawing/colors.ts';
import { buildViewFrame } from '../project-frame.ts';
import type { BoardScene } from './board-scene.ts';
import { drawBoard } from './draw-board.ts';
import { sceneDuringMotion, scheduleMotion } from './motion.ts';
import type { StepPosition } from './step.ts';

const LAPTOP = { width: 1318, height: 360, fontSize: 14 };
const FPS = 30;

function sceneAt({ source, index }: SteppedRun, position: StepPosition): BoardScene {
  const moment = source.momentAt(position.event);
  const board = buildBoardFrame(moment, source, index, { view: 'both', position });
  const frame = { ...buildViewFrame(moment.world, { firstSlot: null, slots: 16 }, moment.checks, '', { moment }), board };
  return { frame, step: board.step, timeMicros: frame.at, colors: THEME_COLORS.light };
}

/** Returns the scenes that a screen shows on the way from one step to another. The last is the destination. */
function play(run: SteppedRun, from: StepPosition, to: StepPosition, fps = FPS): BoardScene[] {
  const [origin, destination] = [sceneAt(run, from), sceneAt(run, to)];
  const schedule = scheduleMotion(
    buildMotion(run.source, from.event, to.event, destination.frame.board!)!,
    origin.frame,
    destination.frame,
  );
  const count = Math.ceil(schedule.totalSeconds * fps) + 1;
  return Array.from({ length: count }, (_, k) => sceneDuringMotion(schedule, destination, k / fps));
}

const textOf = (scene: BoardScene): string =>
  flattenShapes(drawBoard(scene, 'both', LAPTOP).shapes)
    .flatMap(({ shape }) => (shape.kind === 'text' ? [shape.text] : []))
    .join(' ');

const at = (event: number): StepPosition => ({ event, index: 0 });
const isAscending = (values: readonly number[]): boolean => values.every((value, i) => i === 0 || value >= values[i - 1]!);

describe('the motion between two steps', () => {
  const intro = openSteppedScenario('intro');

  eachByTier(it, { quick: 1, slow: 'all' }, [
    { from: 0, to: 8, cause: /Promise 1.n1 nothing to report/, effect: /leader, ballot 1.n1/ },
    { from: 23, to: 27, cause: /Accept 1.n1 slot 1: x=1/, effect: /Accepted waits/ },
    { from: 34, to: 36, cause: /Reply/, effect: /x=1 \d+ ms network/ },
    { from: 45, to: 52, cause: /crashed/, effect: /candidate 2.n2/ },
    { from: 53, to: 58, cause: /Promise/, effect: /leader, ballot 2.n2/ },
  ])('shows $cause before $effect, and Back reverses that', ({ from, to, cause, effect }) => {
    const texts = play(intro, at(from), at(to)).map(textOf);
    const before = texts.slice(
      0,
      texts.findIndex((text) => effect.test(text)),
    );
    expect(texts.at(-1)).toMatch(effect);
    expect(before.filter((text) => cause.test(text)).length).toBeGreaterThan(FPS / 4);
    const back = play(intro, at(to), at(from));
    expect(isAscending(back.map(({ timeMicros }) => timeMicros).toReversed())).toBe(true);
    expect(back.map(textOf).filter((text) => cause.test(text) && !effect.test(text)).length).toBeGreaterThan(FPS / 8);
  });

  it('leaves out the states that last no time, without a jump in time', () => {
    const { frames } = buildMotion(intro.source, 0, 36, sceneAt(intro, at(36)).frame.board!)!;
    expect(frames.length).toBeLessThan(36);
    expect([0, ...frames.map(({ nextAt }) => nextAt)]).toEqual([...frames.map((frame) => frame.at), intro.source.momentAt(36).at]);
  });

  eachByTier(it, { slow: 2 }, ['intro', 'raft-intro', 'failover'])(
    'changes a node only after its message has arrived, in %s',
    (scenario) => {
      const run = openSteppedScenario(scenario);
      const steps = run.index.after(at(0), 20);
      let deliveries = 0;
      for (const [i, to] of steps.slice(1).entries()) {
        const scenes = play(run, steps[i]!, to, 200);
        expect(isAscending(scenes.map(({ timeMicros }) => timeMicros))).toBe(true);
        for (const [k, { frame }] of scenes.entries()) {
          const last = scenes[k - 1];
          if (last === undefined || last.frame.event === frame.event) continue;
          const moment = run.source.momentAt(frame.event);
          expect(frame.nodes).toEqual(buildViewFrame(moment.world, { firstSlot: null, slots: 1 }, moment.checks, '').nodes);
          const { happening } = moment.record!;
          const flight = last.frame.flights.find(({ id }) => happening.kind === 'deliver' && id === happening.flight.id);
          if (flight === undefined || flight.arrivesAt === flight.sentAt) continue;
          deliveries++;
          expect((last.timeMicros - flight.sentAt) / (flight.arrivesAt - flight.sentAt)).toBeGreaterThan(0.8);
        }
      }
      expect(deliveries).toBeGreaterThan(15);
    },
  );

  it('moves a label toward its receiver', () => {
    const distances = play(intro, at(34), at(36)).flatMap((scene) => {
      const reply = scene.frame.flights.find(({ shape }) => shape === 'client');
      const { tokens, cards } = drawBoard(scene, 'both', LAPTOP).cluster!;
      return reply === undefined ? [] : [Math.abs(tokens.find(({ message }) => message.id === reply.id)!.box.x - cards.get(reply.to)!.x)];
    });
    expect(isAscending(distances.toReversed())).toBe(true);
    expect(distances[0]! - distances.at(-1)!).toBeGreaterThan(50);
  });

  it('runs a timer down, and shows the heartbeat that resets it', () => {
    const scenes = play(intro, at(99), at(120));
    const timeLeft = scenes.map(({ frame, timeMicros }) => frame.nodes[2]!.timeout!.dueAt - timeMicros);
    const reset = scenes.findIndex(
      ({ frame }, k) => k > 0 && frame.nodes[2]!.timeout!.setAt > scenes[k - 1]!.frame.nodes[2]!.timeout!.setAt,
    );
    expect(timeLeft[reset - 1]).toBeLessThan(timeLeft[0]!);
    const { tokens } = drawBoard(scenes[reset - 1]!, 'both', LAPTOP).cluster!;
    expect(tokens.map(({ message }) => `${message.name} to ${message.to}`)).toContain('Heartbeat to 3');
  });

  it('plays only the end of a long way, forward and back', { tags: ['slow'] }, () => {
    const run = openSteppedScenario('cluster 9 clients=4\nrun 2s');
    const scenes = play(run, at(0), at(run.start));
    expect(scenes.length).toBeLessThan(4 * FPS);
    expect(scenes[0]!.frame.event).toBeGreaterThan(run.start - 50);
    const back = play(run, at(run.start), at(500)).map(({ frame }) => frame.event);
    expect(back[0]).toBeGreaterThan(500);
    expect(Math.max(...back)).toBeLessThan(550);
  });
});

it('draws every message of a broadcast after one is dropped', () => {
  const run = openSteppedScenario(
    'cluster 5 clients=0\ntimeout n1\nrun until in flight 4 Prepare from n1 to any\ndrop Prepare from n1 to n3',
  );
  const scene = sceneAt(run, at(run.start));
  const { tokens } = drawBoard(scene, 'both', LAPTOP).cluster!;
  expect(scene.frame.flights.filter(({ id }) => tokens.some(({ message }) => message.id === id)).map(({ to }) => to)).toEqual(
    expect.arrayContaining([2, 4, 5]),
  );
});
