import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import type { ClientViewModel, Frame } from '../../../core/view/frame.ts';
import { layoutCluster } from '../../../core/view/stage-layout.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';
import { explainMessageAggregation } from './flow-mode.ts';
import { placeLabels, type MessageLabel } from '../../../core/view/label-placement.ts';
import { findNodeOrClientBox, clientBoxIndexes, groupClients } from '../../../core/view/stage-positions.ts';
import { formatLeaseTag, fitNodeStatusTags } from '../../../core/view/tags.ts';

const layout = layoutCluster({ width: 690, height: 510, text: 12 }, [1, 2, 3, 4, 5], 2);
const label = (key: number, x: number, y: number, text = `Accept ${key}`): MessageLabel => ({ key, x, y, text, unit: 12 });
const middle = layout.centre;

describe('labels', () => {
  it('overlap neither each other nor the cards', () => {
    const labels = Array.from({ length: 12 }, (_, i) => label(i, middle.x + (i % 4) * 18, middle.y + Math.floor(i / 4) * 18));
    const shown = placeLabels(labels, layout, []).filter((p) => p.shown);
    expect(shown.length).toBeGreaterThan(2);
    const rects = shown.map((p) => ({
      left: p.x - labels[p.key]!.text.length * 3.36,
      right: p.x + labels[p.key]!.text.length * 3.36,
      top: p.y - 12,
      bottom: p.y + 3.6,
    }));
    rects.forEach((a, i) =>
      rects.slice(i + 1).forEach((b) => expect(a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom).toBe(false)),
    );
    const onCard = layout.nodes.get(1)!;
    expect(placeLabels([label(1, onCard.x, onCard.y)], layout, [])[0]!.shown).toBe(false);
  });

  it('place a selected label with minimal overlap when no position is free', () => {
    const card = layout.nodes.get(1)!;
    const bottomY = card.y + card.h / 2;
    const below = { left: 0, right: layout.width, top: bottomY + 10, bottom: bottomY + 200 };
    const pointed = label(1, card.x, bottomY - 10, 'Promise');
    const [placed] = placeLabels([pointed], layout, [below], [], pointed);
    expect(placed!.shown).toBe(true);
    expect(placed!.y).toBeGreaterThan(bottomY);
    expect(placed!.y).toBeLessThan(bottomY + 20);
  });

  it('always show the selected label, and prefer new text over repeated text', () => {
    const onCard = layout.nodes.get(1)!;
    const pointed = label(1, onCard.x, onCard.y, 'Promise');
    expect(placeLabels([pointed], layout, [], [], pointed)[0]!.shown).toBe(true);
    const many = Array.from({ length: 30 }, (_, i) => label(i, 60 + i * 20, middle.y, 'Accept 7'));
    const placed = placeLabels([...many, label(99, middle.x, middle.y + 60, 'Promise')], layout, []);
    expect(placed.find((p) => p.key === 99)!.shown).toBe(true);
    expect(placed.filter((p) => p.shown).length).toBeLessThanOrEqual(18);
  });

  it('stay in place when another message is hovered', () => {
    const many = Array.from({ length: 30 }, (_, i) => label(i, 60 + i * 20, middle.y + (i % 3) * 9));
    const before = placeLabels(many, layout, []);
    for (const pointed of many) {
      const after = placeLabels(many, layout, [], [], pointed);
      expect(after.find((p) => p.key === pointed.key)!.shown).toBe(true);
      const was = before.find((p) => p.key === pointed.key)!;
      expect(after.filter((p) => p.key !== pointed.key || was.shown)).toEqual(before.filter((p) => p.key !== pointed.key || was.shown));
    }
  });
});

describe('clients', () => {
  const client = (id: number, session: number, state: ClientViewModel['state'], since: number): ClientViewModel => ({
    id,
    session,
    name: `c${id - 100}`,
    state,
    operation: 'x=1',
    sequence: 1,
    attempt: 1,
    to: 1,
    since,
    last: '',
    acknowledged: 0,
  });

  it('get one box each, showing the session that has waited longest', () => {
    const groups = groupClients([
      client(100, 100_000, 'idle', 0),
      client(100, 100_001, 'waiting', 50),
      client(100, 100_002, 'waiting', 20),
      client(101, 101_000, 'idle', 0),
    ]);
    expect(groups.map((g) => [g.client, g.shown.session, g.waiting])).toEqual([
      [100, 100_002, 2],
      [101, 101_000, 0],
    ]);
  });

  it('map to the overflow box when they do not fit', () => {
    const groups = groupClients(Array.from({ length: 20 }, (_, i) => client(101 + i, (101 + i) * 1000, 'waiting', i)));
    const crowded = layoutCluster({ width: 690, height: 510, text: 12 }, [1, 2, 3], 20);
    const places = clientBoxIndexes(groups);
    expect(findNodeOrClientBox(crowded, places, 120)).toBe(crowded.clients.at(-1));
    expect(findNodeOrClientBox(crowded, places, 101)).toBe(crowded.clients[0]);
    expect(findNodeOrClientBox(crowded, places, 2)).toBe(crowded.nodes.get(2));
    expect(findNodeOrClientBox(crowded, places, 150)).toBeUndefined();
  });
});

describe('flows', () => {
  const frame = buildViewFrame(makePaxosWorld({ config: DEFAULT_CONFIG }), { firstSlot: null, slots: 8 }, null, '');

  it('replace individual messages during fast playback or when there are very many', () => {
    expect(explainMessageAggregation(frame, true, 0.05)).toBe('');
    expect(explainMessageAggregation(frame, true, 10)).toMatch(/^Too fast to animate/);
    expect(explainMessageAggregation(frame, false, 10)).toBe('');
    const busy: Frame = { ...frame, flightCount: 143 };
    expect(explainMessageAggregation(busy, false, 0.05)).toMatch(/^143 messages in flight/);
  });
});

describe('tags on a card', () => {
  const plain = buildViewFrame(makePaxosWorld({ config: DEFAULT_CONFIG }), { firstSlot: null, slots: 9 }, null, '').nodes[0]!;
  const keys = (n: typeof plain, room = 40): string[] => fitNodeStatusTags(n, 'full', room).map((t) => t.key);

  it('appear only for conditions that apply', () => {
    expect(keys(plain)).toEqual([]);
    expect(keys({ ...plain, processor: { busyUntil: 0, waiting: 3 } })).toEqual(['wait']);
    expect(keys({ ...plain, membership: 'learner' })).toEqual([]); // The learner role appears in the node card's heading instead of in a status tag.
    expect(keys({ ...plain, change: 'Drains its window.', queued: 4 })).toEqual(['change', 'queue']);
    expect(fitNodeStatusTags({ ...plain, membership: 'learner' }, 'medium', 8).map((t) => t.text)).toEqual(['learner']);
  });

  it('are shortened, then dropped by priority, when space is short', () => {
    const lease = { what: 'leader', node: 1, until: 148_200 } as const;
    const busy = { ...plain, leases: [lease], disk: { ...plain.disk, battery: 'failed' as const } };
    expect(keys(busy)).toEqual(['battery', 'lease']);
    expect(keys(busy, 10)).toEqual(['battery', 'lease']);
    expect(fitNodeStatusTags(busy, 'full', 10).map((t) => t.text)).toEqual(['battery', 'lease']);
    expect(keys(busy, 6)).toEqual(['battery']);
    expect(formatLeaseTag(lease, 100_000)).toBe('lease 49 ms');
  });
});
