// Tests parsing of each ShiViz log layout, and that the diagram has exactly one arrow per message.
import { describe, expect, it } from 'vitest';
import { looksLikeVectorClockLog, parseVectorClockLog, type VectorClockLog } from './external-log.ts';
import { drawExternalLogImage } from '../../features/import-log/model/external-log-image.ts';
import { toSvg } from '../view/drawing/to-svg.ts';

const EVENTS: readonly (readonly [says: string, clock: string])[] = [
  ['sends prepare 5', 'p1 {"p1":1}'],
  ['promises 5', 'a1 {"a1":1,"p1":1}'],
  ['tells a2', 'a1 {"a1":2,"p1":1}'],
  ['hears of it', 'a2 {"a2":1,"a1":2,"p1":1}'],
  ['has a promise', 'p1 {"p1":2,"a1":2}'],
];
const log = (text: string): VectorClockLog => {
  const read = parseVectorClockLog(text);
  if (!read.ok) throw new Error(read.error);
  return read.value;
};

describe('external log', () => {
  it.each([
    ['the words above', EVENTS.map(([description, clock]) => `${description}\n${clock}`)],
    ['the words below', EVENTS.map(([description, clock]) => `${clock}\n${description}`)],
    [
      'an expression first',
      ['(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})', '', ...EVENTS.map(([description, clock]) => `${description}\n${clock}`)],
    ],
    ['another order', EVENTS.map(([description, clock]) => `${description}\n${clock}`).reverse()],
  ])('parses a log with %s', (_, lines) => {
    const text = lines.join('\n');
    expect(looksLikeVectorClockLog(text)).toBe(true);
    expect(log(text).events).toEqual([
      { host: 'p1', says: 'sends prepare 5', from: [] },
      { host: 'a1', says: 'promises 5', from: [0] },
      { host: 'a1', says: 'tells a2', from: [] },
      expect.objectContaining({ from: [2] }),
      expect.objectContaining({ from: [2] }),
    ]);
  });

  it('renders all hosts, descriptions and messages', () => {
    const svg = toSvg(drawExternalLogImage(log(EVENTS.flat().join('\n')), 'Paxos <by hand>', 'light'));
    for (const fragment of ['>p1<', '>a2<', '>hears of it<', 'Paxos &lt;by hand&gt;']) expect(svg).toContain(fragment);
    expect(svg.match(/stroke-linecap="round"/g)).toHaveLength(3);
  });

  it('rejects a duplicate event with its line number, and a log that is too long', () => {
    const twice = [...EVENTS, EVENTS[1]!].flat().join('\n');
    expect(parseVectorClockLog(twice)).toMatchObject({ error: 'Line 12: found event 1 of a1 a second time; expected it once.' });
    const long = Array.from({ length: 3_000 }, (_, i) => `x\np1 {"p1":${i + 1}}`).join('\n');
    expect(parseVectorClockLog(long)).toMatchObject({ error: expect.stringContaining('expected at most 2,000') });
  });

  it('does not mistake other Synod formats for an external log', () => {
    for (const text of ['cluster 3\nrun 1s', '{"format":"synod-trace"}\n{"type":"end"}', '{\n"cluster": { "nodes": 3 }\n}', 'x {"y":1}'])
      expect(looksLikeVectorClockLog(text)).toBe(false);
  });
});
