// Tests that exported images are self-contained, use the page's colors and include the whole cluster diagram.
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { Moment } from '../../history/moment.ts';
import { loadAndSetUpScenario } from '../../scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../scenario/built-in-scenarios.ts';
import type { Frame } from '../frame.ts';
import { buildViewFrame } from '../project-frame.ts';
import { mixColors } from './colors.ts';
import { drawPicture, type PictureOptions } from '../board/draw-slide.ts';
import { toSvg } from './to-svg.ts';
import { truncateToWidth, estimateTextWidth, wrapToWidth } from './text-width.ts';
import type { ImageShape } from './shapes.ts';
import { pluralize, formatTime } from '../../../base/index.ts';

const SENTENCE = 'n4 leads 2.n4: n1, n3 and n4 promised it, a quorum.';
const OPTIONS = { title: 'A run', theme: 'light', view: 'both' } as const;

const renderFrameSvg = (frame: Frame, options: PictureOptions): string => toSvg(drawPicture(frame, options));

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

describe('picture', () => {
  eachByTier(
    it,
    { slow: ({ id }) => ['failover', 'raft-joint', 'livelock', 'minority', 'slow-follower', 'wiped-disk'].includes(id) },
    BUILT_IN_SCENARIOS,
  )('is a well-formed SVG file without external references for $id', ({ id }) => {
    const svg = renderFrameSvg(frameOf(id), { ...OPTIONS, theme: 'dark' });
    const names = new Set(elementsOf(svg));
    expect([...names].every((n) => ['svg', 'title', 'desc', 'g', 'path', 'text', 'tspan'].includes(n))).toBe(true);
    expect(svg).not.toMatch(/var\(|url\(|href|@import|NaN|undefined|Infinity/);
    expect(svg.match(/https?:/g)).toEqual(['http:']);
  });

  it('shows the board and the last event, and names the run and the moment', () => {
    const frame = frameOf('leader-dies', 60);
    const { shapes, title, description } = drawPicture(frame, OPTIONS);
    expect(textsOf(shapes)).toEqual(expect.arrayContaining([...frame.nodes.map((n) => `n${n.id}`), SENTENCE, 'global view']));
    expect(title).toBe(`A run, ${formatTime(frame.at)} ms, ${pluralize(frame.event, 'event')}`);
    expect(description).toContain(SENTENCE);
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
});

describe('image text', () => {
  it('wraps to the width and truncates after the last line', () => {
    const lines = wrapToWidth(SENTENCE.repeat(6), 16, 300, 3);
    expect(lines.length).toBe(3);
    for (const l of lines) expect(estimateTextWidth(l, 16)).toBeLessThanOrEqual(300);
    expect(lines[2]).toMatch(/…$/);
    expect(wrapToWidth('', 16, 300, 2)).toEqual([]);
    expect(wrapToWidth('共识算法共识算法', 10, 50, 2)).toEqual(['共识算法共', '识算法']);
    expect(truncateToWidth('short', 10, 100)).toBe('short');
  });
});
