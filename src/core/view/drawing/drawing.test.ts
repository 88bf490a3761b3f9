// Tests that exported images are self-contained, use the page's colors and include the whole cluster diagram.
import { pluralize } from '../../../base/format.ts';
import { describe, expect, it } from 'vitest';
import { formatTime } from '../../../base/units.ts';
import { Moment } from '../../history/moment.ts';
import { loadAndSetUpScenario } from '../../scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../scenario/worlds.ts';
import type { Frame } from '../frame.ts';
import { buildViewFrame } from '../project-frame.ts';
import { mixColors } from './colors.ts';
import { renderFrameSvg, drawFrameImage } from './frame-image.ts';
import { truncateToWidth, estimateTextWidth, wrapToWidth } from './text-width.ts';
import type { ImageShape } from './shapes.ts';

const SENTENCE = 'n4 leads 2.n4: n1, n3 and n4 promised it, a quorum.';
const OPTIONS = { title: 'A run', theme: 'light', log: true } as const;

function frameOf(world: string, more = 40): Frame {
  const opened = loadAndSetUpScenario(BUILT_IN_SCENARIOS.find((w) => w.id === world)!.text);
  if (!opened.ok) throw new Error(opened.error);
  const moment = Moment.first(opened.value.header);
  for (let i = 0; i < opened.value.startEvent + more; i++) moment.step(opened.value.journal);
  return buildViewFrame(moment.world, { firstSlot: null, slots: 16 }, moment.checks, SENTENCE);
}

/** Asserts that the elements are properly nested and returns their names. */
function elementsOf(svg: string): string[] {
  const open: string[] = [];
  const names: string[] = [];
  for (const [, end, name, own] of svg.matchAll(/<(\/?)([a-z]+)[^<>]*?(\/?)>/g)) {
    if (end === '/') expect(open.pop()).toBe(name);
    else if (own === '') open.push(name!);
    if (end === '') names.push(name!);
  }
  expect(open).toEqual([]);
  return names;
}

const textsOf = (shapes: readonly ImageShape[]): string[] =>
  shapes.flatMap((m) => (m.kind === 'text' ? [m.text] : m.kind === 'group' ? textsOf(m.shapes) : []));

describe('colors', () => {
  it('rounds mixed channels to integers', () => {
    expect(mixColors('#000000', 0.5, '#ffffff')).toBe('#808080');
    expect(mixColors('#123456', 1, '#ffffff')).toBe('#123456');
    expect(mixColors('#123456', 0, '#abcdef')).toBe('#abcdef');
  });
});

describe('frame image', () => {
  it('is a well-formed SVG file without external references for every built-in scenario', { tags: ['slow'] }, () => {
    for (const { id } of BUILT_IN_SCENARIOS) {
      const svg = renderFrameSvg(frameOf(id), { ...OPTIONS, theme: 'dark' });
      const names = new Set(elementsOf(svg));
      expect([...names].every((n) => ['svg', 'title', 'desc', 'g', 'path', 'text'].includes(n))).toBe(true);
      expect(svg).not.toMatch(/var\(|url\(|href|@import|NaN|undefined|Infinity/);
      expect(svg.match(/https?:/g)).toEqual(['http:']);
    }
  });

  it('includes the title, time, event count, nodes, ballots, messages, description and legend', () => {
    const frame = frameOf('leader-dies', 60);
    const { shapes, title, description } = drawFrameImage(frame, { ...OPTIONS, t: frame.at });
    const texts = textsOf(shapes);
    for (const n of frame.nodes) expect(texts).toContain(`n${n.id}`);
    for (const expected of [
      'A run',
      formatTime(frame.at),
      pluralize(frame.event, 'event'),
      SENTENCE,
      'Phase 1',
      'Chosen (global view)',
      'commit index',
    ])
      expect(texts).toContain(expected);
    expect(frame.flights.some((f) => texts.includes(f.label))).toBe(true);
    expect(texts).toContain(frame.leader!.ballot.text);
    expect(title).toBe(
      `A run, ${formatTime(frame.at)} ms, ${pluralize(frame.event, 'event')}: n${frame.leader!.node} leads ballot ${frame.leader!.ballot.text}`,
    );
    expect(description).toContain(SENTENCE);
  });

  it('depends only on the frame and the time', () => {
    const frame = { ...frameOf('calm', 7), nextAt: null };
    const at = (t: number): string => renderFrameSvg(frame, { ...OPTIONS, t });
    expect(at(frame.at)).toBe(at(frame.at));
    expect(frame.flights.length).toBeGreaterThan(0);
    expect(at(frame.at)).not.toBe(at(frame.at + 900));
    expect(at(frame.at - 5000)).toBe(at(frame.at));
  });

  it('escapes markup in user text', () => {
    const svg = renderFrameSvg(
      { ...frameOf('calm'), sentence: '<script>alert("&")</script>\u0000' },
      { ...OPTIONS, title: '"><img src=x>' },
    );
    expect(new Set(elementsOf(svg)).has('script')).toBe(false);
    expect(svg).toContain('&lt;script&gt;alert(&quot;&amp;&quot;)&lt;/script&gt;');
    expect(svg).not.toContain('\u0000');
  });

  it('draws flows instead of labeled messages when too many are in flight', () => {
    const frame = { ...frameOf('leader-dies'), flightCount: 80 };
    const texts = textsOf(drawFrameImage(frame, { ...OPTIONS, log: false }).shapes);
    expect(frame.flights.some((f) => f.slot > 0 && texts.includes(f.label))).toBe(false);
  });
});

describe('image text', () => {
  it('wraps to the width and truncates after the last line', () => {
    const lines = wrapToWidth(SENTENCE.repeat(6), 16, 300, 3);
    expect(lines.length).toBe(3);
    for (const l of lines) expect(estimateTextWidth(l, 16)).toBeLessThanOrEqual(300);
    expect(lines[2]).toMatch(/…$/);
    expect(wrapToWidth('', 16, 300, 2)).toEqual([]);
    expect(truncateToWidth('short', 10, 100)).toBe('short');
  });
});
