import { describe, expect, it } from 'vitest';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import { DEFAULT_CONFIG } from '../../sim/config.ts';
import { THEME_COLORS } from '../drawing/colors.ts';
import type { ImageShape, TextShape } from '../drawing/shapes.ts';
import { messageOpacity, messageProgress } from '../flight-motion.ts';
import type { MessageViewModel } from '../frame.ts';
import { messageShapePath } from '../symbols.ts';
import { buildViewFrame } from '../project-frame.ts';
import type { BoardTraffic } from './board-scene.ts';
import { layOutCluster, overlapArea } from './cluster-layout.ts';
import { drawTraffic, explainMessageCounts } from './draw-flows.ts';

const AREA = { width: 690, height: 450, text: 12 };
const NODES = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const idle = buildViewFrame(
  makePaxosWorld({ config: { ...DEFAULT_CONFIG, nodes: NODES.length } }),
  { firstSlot: null, slots: 8 },
  null,
  '',
);

const accept = (id: number, change: Partial<MessageViewModel> = {}): MessageViewModel => ({
  ...{ id, from: 1, to: 6, type: 'Accept', shape: 'phase2', answer: false, ballot: null, label: `Accept ${id}`, slot: id },
  ...{ sentAt: 0, arrivesAt: 100, duplicate: false, fields: [], command: '' },
  ...change,
});

function draw(flights: readonly MessageViewModel[], t: number, traffic: Partial<BoardTraffic> = {}) {
  const scene = { frame: { ...idle, flights }, step: null, t, progress: 1, colors: THEME_COLORS.light };
  return drawTraffic(scene, { showsCounts: false, ...traffic }, layOutCluster(AREA, NODES, []), AREA);
}

const textsOf = (shapes: readonly ImageShape[]): TextShape[] =>
  shapes.flatMap((s) => (s.kind === 'group' ? textsOf(s.shapes) : s.kind === 'text' ? [s] : []));

describe('message symbols', () => {
  const positionsOf = (traffic: Partial<BoardTraffic>): number =>
    new Set(Array.from({ length: 21 }, (_, i) => draw([accept(1)], i * 5, traffic).labels.get(1)!.y)).size;

  it('move with virtual time, or between three positions with reduced motion', () => {
    expect([positionsOf({}), positionsOf({ isMotionReduced: true })]).toEqual([21, 3]);
  });

  it('stop and fade when the message is lost', () => {
    const lost = { sentAt: 1000, arrivesAt: 11_000, lostAt: 6000 };
    expect([0, 3500, 20_000].map((t) => messageProgress(lost, t))).toEqual([0, 0.25, 0.5]);
    expect([1000, 6000].map((t) => messageOpacity(lost, t))).toEqual([1, 0]);
  });

  it('use separate lanes for the two directions, neighboring slots and duplicates', () => {
    const flights = [accept(1), accept(2), accept(3, { slot: 2, duplicate: true }), accept(4, { from: 6, to: 1 })];
    expect(new Set([...draw(flights, 50).labels.values()].map(({ x }) => Math.round(x))).size).toBe(4);
  });

  it('go around the cards between their ends', () => {
    const { cards } = layOutCluster(AREA, NODES, []);
    for (const to of NODES.slice(1))
      for (let t = 0; t <= 100; t += 10) {
        const center = { ...draw([accept(3, { to })], t).labels.get(3)!, w: 1, h: 1 };
        expect(NODES.filter((node) => node !== 1 && node !== to && overlapArea(center, cards.get(node)!) > 0)).toEqual([]);
      }
  });

  it('differ between the kinds of message', () => {
    const shapes = ['phase1', 'phase2', 'client', 'catch-up', 'heartbeat'] as const;
    expect(new Set(shapes.map((shape) => messageShapePath(shape, 8))).size).toBe(shapes.length);
  });

  it('omit labels that have no room, but always label the pointed message and move no other label', () => {
    const flights = Array.from({ length: 20 }, (_, i) => accept(i));
    const before = textsOf(draw(flights, 50).tags);
    expect(before.length).toBeGreaterThan(0);
    expect(before.length).toBeLessThan(flights.length);
    for (const { id, label } of flights) {
      const after = textsOf(draw(flights, 50, { pointedFlight: id }).tags);
      expect(after).toEqual(expect.arrayContaining([...before, expect.objectContaining({ text: label })]));
    }
  });
});

describe('message counts', () => {
  it('replace the symbols during fast playback or when there are very many', () => {
    expect(explainMessageCounts(idle, true, 0.05)).toBe('');
    expect(explainMessageCounts(idle, true, 10)).toMatch(/^Too fast to animate/);
    expect(explainMessageCounts(idle, false, 10)).toBe('');
    expect(explainMessageCounts({ ...idle, flightCount: 143 }, false, 0.05)).toMatch(/^143 messages in flight/);
  });

  it('are given for each direction of a link', () => {
    const { tags } = draw([accept(1), accept(2), accept(3, { from: 6, to: 1 })], 50, { showsCounts: true });
    expect(textsOf(tags).map(({ text }) => text)).toEqual(['2', '1']);
  });
});
