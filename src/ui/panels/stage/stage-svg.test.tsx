// @vitest-environment happy-dom
import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { THEME_COLORS } from '../../../core/view/drawing/image-themes.ts';
import { drawClusterShapes } from '../../../core/view/drawing/stage-shapes.ts';
import { toSvg } from '../../../core/view/drawing/to-svg.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';
import { StageSvg } from './StageSvg.tsx';

afterEach(cleanup);

/** Returns view data with a leader, node status tags and held messages. Omits in-flight messages, which React does not draw. */
function busyFrame(): Frame {
  const world = makePaxosWorld({ config: DEFAULT_CONFIG });
  for (;;) {
    world.step();
    const frame = buildViewFrame(world, { firstSlot: null, slots: 8 }, null, '');
    if (frame.leader === null || !frame.nodes.some((n) => n.disk.heldCount > 0)) continue;
    const nodes = frame.nodes.map((n) => ({ ...n, region: 'Japan East' }));
    return { ...frame, nodes, flights: [], flightCount: 0 };
  }
}

/** Returns an element's position after the translations of its ancestors. */
function absolutePosition(element: Element, x: number, y: number): number[] {
  const [, dx = '0', dy = '0'] = /translate\((\S+) (\S+)\)/.exec(element.getAttribute('transform') ?? '') ?? [];
  const position: [number, number] = [x + Number(dx), y + Number(dy)];
  return element.parentElement === null ? position : absolutePosition(element.parentElement, ...position);
}

const numberOf = (element: Element, attribute: string): number => Number(element.getAttribute(attribute));

/** Returns the content, position and size of every text, and the starting point of every painted outline. */
function partsOf(svg: Element): (string | number)[][] {
  return [...svg.querySelectorAll('text, rect, path')].flatMap((e) => {
    const [x, y] = [numberOf(e, 'x'), numberOf(e, 'y')];
    if (e.tagName === 'text') return [[e.textContent, ...absolutePosition(e, x, y), numberOf(e, 'font-size')]];
    if ((e.getAttribute('fill') ?? 'none') === 'none' && !e.hasAttribute('stroke')) return [];
    // The SVG export writes a rounded rectangle as a path that starts where its top left corner arc ends.
    const radius = Math.min(numberOf(e, 'rx'), numberOf(e, 'width') / 2, numberOf(e, 'height') / 2);
    const [, startX = x + radius, startY = y] = /^M(\S+) ([-\d.]+)/.exec(e.getAttribute('d') ?? '') ?? [];
    return [['outline', ...absolutePosition(e, Number(startX), Number(startY))]];
  });
}

it.each([
  { width: 900, height: 600, text: 13 },
  { width: 360, height: 300, text: 12 },
])('places every part at the same coordinates as an exported image of $width × $height', (size) => {
  const frame = busyFrame();
  const shapes = drawClusterShapes(frame, size, frame.at, THEME_COLORS.light);
  const file = new DOMParser().parseFromString(toSvg({ ...size, title: '', description: '', shapes }), 'image/svg+xml');
  const exported = partsOf(file.documentElement);
  const page = partsOf(render(<StageSvg frame={frame} size={size} flows={false} />).container);
  expect(page.map(([name]) => name)).toEqual(expect.arrayContaining(['n1', frame.leader!.ballot.text, 'outline']));
  expect(page).toEqual(
    exported.map((part) => part.map((value): unknown => (typeof value === 'number' ? expect.closeTo(value, 1) : value))),
  );
});
