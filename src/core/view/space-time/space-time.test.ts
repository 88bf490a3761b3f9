// Tests collection, causality, truncation and drawing of the space-time diagram on a golden scenario.
import { beforeAll, describe, expect, it } from 'vitest';
import { Moment } from '../../history/moment.ts';
import { openScenario } from '../../scenario/open-scenario.ts';
import { DEFAULT_CONFIG } from '../../sim/config.ts';
import { termsOf } from '../../sim/terms.ts';
import { makeWorld } from '../../sim/world.ts';
import type { Pen, TextLook } from '../pen.ts';
import { COLOURS } from '../picture/colours.ts';
import { diagramPicture } from '../picture/diagram-picture.ts';
import { textWidth } from '../picture/marks.ts';
import { toSvg } from '../picture/to-svg.ts';
import { projectFrame } from '../project-frame.ts';
import { becauseOf, litOf, NOTHING_LIT, type Chosen } from './causes.ts';
import { bounded, SpaceTimeCollector } from './collect.ts';
import { drawSpaceTime } from './draw.ts';
import { placeLabels } from './labels.ts';
import { followed, layoutDiagram, timeAt, wayOf, xOf, zoomed } from './layout.ts';
import type { SpaceTime } from './model.ts';
import { hitAt, stepAcross, stepAlong, stops } from './pick.ts';
import type { DiagramScene } from './scene.ts';
import { sayBecause, sayFlight, sayStretch } from './text.ts';

const GOLDEN = `title Golden
cluster 3 seed=3 clients=1 jitter=0 sync=2ms
timeout n1
run until leader n1
run until acknowledged 2
crash n1
run 5ms
restart n1
run until acknowledged 4
`;

const NOBODY: Chosen = { event: null, flight: null, slot: null, node: null, command: '' };

/** Replays the whole scenario and collects its diagram data. */
function collected(heartbeats = false, scenario = GOLDEN): SpaceTime {
  const opened = openScenario(scenario);
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  const moment = Moment.first(header);
  const collector = new SpaceTimeCollector(moment, heartbeats);
  while (moment.event < startEvent) collector.add(moment.step(journal)!, moment);
  return collector.finish(moment, moment.at, moment.at, { earlier: false, later: false });
}

let run: SpaceTime;
beforeAll(() => {
  run = collected();
});

describe('collection', () => {
  it('records each message from send to arrival', () => {
    const prepares = run.flights.filter((f) => f.type === 'Prepare');
    expect(prepares.map((f) => [f.from, f.to, f.answer, f.shape])).toContainEqual([1, 2, false, 'phase1']);
    for (const f of run.flights) {
      expect(f.endsAt).toBeGreaterThanOrEqual(f.sentAt);
      if (f.end === 'under way') continue;
      const end = run.events.find((e) => e.event === f.endedBy)!;
      expect([end.at, end.flight]).toEqual([f.endsAt, f.id]);
    }
  });

  it('is deterministic and includes idle heartbeats only on request', () => {
    expect(collected()).toEqual(run);
    const heartbeats = (s: SpaceTime) => s.flights.filter((f) => f.shape === 'heartbeat');
    // Heartbeats with an effect are kept, such as those that tell a follower about a chosen slot.
    for (const f of heartbeats(run)) expect(run.events.find((e) => e.event === f.endedBy)!.faint).toBeUndefined();
    expect(heartbeats(collected(true)).length).toBeGreaterThan(heartbeats(run).length);
  });

  it('marks messages to a crashed node as lost', () => {
    const down = run.stretches.find((s) => s.node === 1 && s.status === 'crashed')!;
    expect(down.to - down.from).toBe(5000);
    for (const f of run.flights.filter((x) => x.end === 'down')) {
      expect(f.to).toBe(1);
      expect(f.endsAt).toBeGreaterThanOrEqual(down.from);
    }
  });

  it('records each sync from its first write, with its held messages', () => {
    const synced = run.syncs.filter((s) => s.end === 'synced');
    expect(synced.length).toBeGreaterThan(6);
    for (const s of synced) {
      expect(s.writtenAt).toBeLessThanOrEqual(s.began!);
      expect(s.endsAt).toBeGreaterThan(s.began!);
    }
    expect(synced.some((s) => s.held > 0)).toBe(true);
    // Held messages are sent by the event that ends the sync.
    const held = synced.find((s) => s.held > 0 && s.node === 2)!;
    expect(run.flights.some((f) => f.sentBy === held.endedBy && f.sentAt === held.endsAt)).toBe(true);
  });

  it("records the leader and each follower's view of it", () => {
    const leads = run.stretches.find((s) => s.node === 1 && s.role === 'leader')!;
    expect(leads.ballot?.text).toBe('1.n1');
    expect(run.stretches.some((s) => s.node === 2 && s.leader === 1 && s.from >= leads.from)).toBe(true);
  });

  it('keeps the messages nearest to the focus time and reports truncation', () => {
    const about = run.flights[20]!.sentAt;
    const part = bounded(run, about, 10);
    expect(part.flights).toHaveLength(10);
    expect(part.leftOut).toEqual({ earlier: true, later: true });
    expect(part.from).toBeLessThanOrEqual(about);
    expect(part.to).toBeGreaterThanOrEqual(about);
    expect(part.events.every((e) => e.at >= part.from && e.at <= part.to)).toBe(true);
    expect(bounded(run, about, 100_000)).toBe(run);
  });
});

describe('causal past', () => {
  it('traces an election to the candidacy and every counted promise', () => {
    const lead = run.events.find((e) => e.becomes === 'leader')!;
    expect(lead.because.length).toBeGreaterThan(1);
    const past = becauseOf(run, lead.event);
    const begins = run.events.find((e) => e.becomes === 'candidate')!;
    expect(past.events.has(begins.event)).toBe(true);
    const types = [...past.flights].map((id) => run.flights.find((f) => f.id === id)!.type);
    expect(types).toContain('Prepare');
    expect(types).toContain('Promise');
    expect(sayBecause(past)).toMatch(/^It follows from \d+ events and \d+ messages?\.$/);
  });

  it('reports causes that precede the range', () => {
    const lead = run.events.find((e) => e.becomes === 'leader')!;
    const cut = { ...run, first: lead.event, events: run.events.filter((e) => e.event >= lead.event) };
    expect(becauseOf(cut, lead.event).earlier).toEqual([...lead.because].sort((a, b) => a - b));
  });
});

const layout = () => layoutDiagram(run, { width: 800, height: 300, unit: 11, unfolded: false });
const VIEW = { scale: 4, x: 0 };

function scene(change: Partial<DiagramScene> = {}): DiagramScene {
  const at = layout();
  const labels = placeLabels(run, at, VIEW.scale, new Set());
  const base = { stretch: run, layout: at, view: VIEW, lit: NOTHING_LIT, chosen: NOBODY, labels, colours: COLOURS.light };
  return { ...base, now: 150_000, scrolled: 0, heartbeats: false, ...change };
}

/** A pen that logs its drawing calls. */
class LogPen implements Pen {
  readonly log: string[] = [];
  lines(points: readonly number[], look: { dash?: readonly number[]; stroke: string }): void {
    this.log.push(`lines ${points.length / 4} ${look.stroke} ${look.dash === undefined ? 'solid' : 'dashed'}`);
  }
  rect(): void {
    this.log.push('rect');
  }
  sign(_: string, x: number, y: number): void {
    this.log.push(`sign ${Math.round(x)} ${Math.round(y)}`);
  }
  text(_x: number, _y: number, words: string, look: TextLook): void {
    this.log.push(`text ${words} ${look.size}`);
  }
  within(_x: number, _y: number, _w: number, _h: number, draw: () => void): void {
    draw();
  }
}

/** Returns each drawn text with its horizontal extent. */
function textsOf(at: DiagramScene): { readonly text: string; readonly left: number; readonly right: number }[] {
  const texts: ReturnType<typeof textsOf> = [];
  const pen = new LogPen();
  pen.text = (x, _, text, { size, anchor = 'start' }: TextLook) => {
    const width = textWidth(text, size);
    const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
    texts.push({ text, left, right: left + width });
  };
  drawSpaceTime(pen, at);
  return texts;
}

describe('drawing', () => {
  const drawn = (change: Partial<DiagramScene> = {}): string[] => {
    const pen = new LogPen();
    drawSpaceTime(pen, scene(change));
    return pen.log;
  };

  it("draws requests dashed and responses solid, in the ballot's color", () => {
    const log = drawn();
    const n1 = COLOURS.light.nodes[0]!;
    expect(log.some((l) => l.startsWith('lines') && l.endsWith(`${n1} dashed`))).toBe(true);
    expect(log.some((l) => l.startsWith('lines') && l.endsWith(`${n1} solid`))).toBe(true);
    for (const name of ['n1', 'n2', 'n3']) expect(log.some((l) => l.startsWith(`text ${name} `))).toBe(true);
  });

  it('keeps labels off the playhead and inside the right edge', () => {
    const labels = new Set(run.flights.filter((f) => f.shape !== 'client').map((f) => f.label));
    for (let now = run.from; now <= run.to; now += 700) {
      const at = scene({ now, view: { scale: 4, x: 400 - (now / 1000) * 4 } });
      const words = textsOf(at);
      const line = xOf(at.layout, at.view, now);
      for (const w of words.filter(({ text }) => labels.has(text)))
        expect(w.left < line && line < w.right, `${w.text} at ${now}`).toBe(false);
      for (const w of words.filter(({ text }) => / m?s$/.test(text))) expect(w.right, w.text).toBeLessThanOrEqual(at.layout.width);
    }
  });

  it('counts overlapping operations on a shared lane', () => {
    const wait = (client: number, from: number) => ({ ...run.operations[0]!, client, from, to: null, label: `x=${client}` });
    const stretch = { ...run, clients: [101, 102, 103], operations: [wait(101, 100_000), wait(102, 100_500), wait(103, 101_000)] };
    const texts = (unfolded: boolean): string[] => {
      const at = layoutDiagram(stretch, { width: 800, height: 300, unit: 11, unfolded });
      return textsOf(scene({ stretch, layout: at, labels: [] })).flatMap(({ text }) => (text.startsWith('x=') ? [text] : []));
    };
    expect(texts(false)).toEqual(['x=101 +2']);
    expect(texts(true)).toEqual(['x=101', 'x=102', 'x=103']);
  });

  it('draws no text below the small text size', () => {
    for (const line of drawn().filter((l) => l.startsWith('text'))) expect(Number(line.split(' ').at(-1))).toBeGreaterThanOrEqual(11);
  });

  it('depends only on the scene', () => {
    expect(drawn()).toEqual(drawn());
  });

  it('batches 1,500 messages into few drawing calls', () => {
    const many = Array.from({ length: 1500 }, (_, i) => ({ ...run.flights[i % run.flights.length]!, id: i }));
    const log = drawn({ stretch: { ...run, flights: many }, labels: [] });
    expect(log.filter((l) => l.startsWith('lines')).length).toBeLessThan(run.events.length + 400);
  });
});

describe('image export', () => {
  it('contains the clipped diagram and its alt text', () => {
    const frame = projectFrame(makeWorld({ config: DEFAULT_CONFIG }), { firstSlot: null, slots: 12 }, null, '');
    const span = { from: run.from, to: run.to, t: run.to };
    const picture = diagramPicture(frame, run, { title: 'Golden & more', theme: 'light', ...span, heartbeats: false, unfolded: false });
    const svg = toSvg(picture);
    expect(svg).toMatch(/<svg x="[\d.]+" y="0" width="[\d.]+" height="[\d.]+" viewBox=/);
    for (const words of ['Golden &amp; more', '>n1<', '>n3<', 'election 1.n1', 'believes so']) expect(svg).toContain(words);
    expect(svg).not.toMatch(/NaN|undefined|var\(--/);
    expect(picture.says).toContain('crashed from');
  });
});

describe('interaction', () => {
  it('hit-tests message lines and node names', () => {
    const s = scene();
    const f = run.flights.find((x) => x.type === 'Prepare' && x.to === 3)!;
    const way = wayOf(s.layout, s.view, f)!;
    const hit = hitAt(s, way.x0 + (way.x1 - way.x0) * 0.7, way.y0 + (way.y1 - way.y0) * 0.7);
    expect(hit?.kind === 'flight' && hit.flight.id).toBe(f.id);
    expect(hitAt(s, 3, s.layout.lanes.at(-1)!.y)).toEqual({ kind: 'node', node: 3 });
    expect(hitAt(s, 3, 1)).toBeNull();
  });

  it('steps along time and across lanes', () => {
    const events = stops(run, false);
    const first = stepAlong(events, null, run.events[30]!.at, 1)!;
    expect(first.at).toBeLessThanOrEqual(run.events[30]!.at);
    const next = stepAlong(events, first.event, 0, 1)!;
    expect(stepAlong(events, next.event, 0, -1)).toEqual(first);
    const other = stepAcross(
      events,
      layout(),
      events.find((e) => e.actor === 1)!,
      1,
    )!;
    expect(other.actor).toBe(2);
  });

  it('zooms around a point and follows the playhead', () => {
    const at = layout();
    const near = zoomed(at, VIEW, 3, 400);
    expect(timeAt(at, near, 400)).toBeCloseTo(timeAt(at, VIEW, 400), 6);
    const moved = followed(at, VIEW, 900_000, true, false);
    expect(xOf(at, moved, 900_000)).toBeLessThan(at.width);
    expect(followed(at, VIEW, 100_000, true, false)).toBe(VIEW);
  });
});

describe('text alternative', () => {
  it('describes the range, nodes and messages', () => {
    const words = sayStretch(run, run.from, run.to, false);
    expect(words.summary).toMatch(/^From 0\.000 to [\d.,]+ ms: \d+ messages/);
    expect(words.nodes[0]).toContain('crashed from');
    expect(words.nodes[0]).toContain('leads 1.n1');
    expect(sayFlight(run.flights.find((f) => f.type === 'Prepare')!)).toMatch(
      /^n1’s Prepare 1\.n1 to n\d: sent at [\d.]+ ms, arrived at [\d.]+ ms, after 10 ms\.$/,
    );
  });

  it('uses Raft terminology for a Raft run', () => {
    const raft = collected(false, GOLDEN.replace('cluster 3', 'cluster 3 protocol=raft'));
    const said = JSON.stringify(sayStretch(raft, raft.from, raft.to, false, termsOf({ protocol: 'raft' })));
    expect(said).toContain('index 2 applied');
    expect(said).not.toMatch(/ballot|slot|promise|chosen/i);
  });

  it('highlights the messages of one command', () => {
    const command = run.flights.find((f) => f.type === 'Accept')!.command;
    const lit = litOf(run, { ...NOBODY, command });
    const types = new Set([...lit.flights].map((id) => run.flights.find((f) => f.id === id)!.type));
    expect([...types]).toEqual(expect.arrayContaining(['Request', 'Accept', 'Accepted', 'Reply']));
  });
});
