// Tests each layout of a ShiViz log, custom expressions, several executions, and that the diagram has one arrow per message.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { looksLikeVectorClockLog } from '../../../../core/trace/external-log.ts';
import { toSvg } from '../../../../core/view/drawing/to-svg.ts';
import type { VectorClockLog } from './causal-order.ts';
import { drawExternalLogImage } from './external-log-image.ts';
import { readExternalLog, readLogHeader, type LogReading, type LogRequest } from './read-log.ts';

const EVENTS: readonly (readonly [description: string, host: string, clock: string])[] = [
  ['Prepare', 'p1', '{"p1":1}'],
  ['Promise', 'a1', '{"a1":1,"p1":1}'],
  ['Gossip', 'a1', '{"a1":2,"p1":1}'],
  ['Learn', 'a2', '{"a2":1,"a1":2,"p1":1}'],
  ['Count', 'p1', '{"p1":2, "a1":2, "a2":0}'],
];
const printEvents = (print: (description: string, host: string, clock: string, index: number) => string): readonly string[] =>
  EVENTS.map((event, i) => print(...event, i));
const TWO_LINES = printEvents((d, h, c) => `${d}\n${h} ${c}`);

const read = (text: string, request: Partial<LogRequest> = {}): LogReading =>
  readExternalLog({ text, ...readLogHeader(text), execution: null, ...request });

function logOf({ log }: LogReading): VectorClockLog {
  if (!log.ok) throw new Error(log.error);
  return log.value;
}

const LAYOUTS: Readonly<Record<string, readonly string[]>> = {
  'descriptions above': TWO_LINES,
  'descriptions below': printEvents((d, h, c) => `${h} ${c}  \n${d}`),
  'a title, and descriptions below': ['My log', '', ...printEvents((d, h, c) => `${h} ${c}\n${d}`)],
  'events in reverse order': [...TWO_LINES].reverse(),
  'one line per event': printEvents((d, h, c) => `${h} ${c} ${d}`),
  'a prefix before the host': ['started', ...printEvents((d, h, c) => `[INFO] {"pid":7} [app://user/${h}] ${c} ${d}`)],
  'TLC states': [
    'State 1: <Init line 1>\n/\\ Host = p1\n/\\ Clock = "{\\"p1\\":0}"',
    ...printEvents((d, h, c, i) => `State ${i + 2}: <${d} line 3>\n/\\ Clock = ${JSON.stringify(c)}\n/\\ x = 1\n/\\ Host = ${h}\n`),
  ],
  'the default expression': [String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`, '', ...TWO_LINES],
  'a custom expression': [
    String.raw`(?<date>(\d+:)+) (?<clock>{.*}) (?<event>\w+) at (?<host>\w+)`,
    '',
    // The expression in a file must match whole lines, so this line is not an event.
    'skip 1: {"p1":9} Other at p1',
    ...printEvents((d, h, c) => `12:00: ${c} ${d} at ${h} `),
  ],
};

describe('a log', () => {
  it.each(Object.entries(LAYOUTS))('can have %s', (_, lines) => {
    const text = lines.join('\n');
    expect(looksLikeVectorClockLog(text)).toBe(true);
    const { events } = logOf(read(text));
    const arrows = events.flatMap((event) => event.from.map((from) => `${events[from]!.description} > ${event.description}`));
    expect(arrows.sort()).toEqual(['Gossip > Count', 'Gossip > Learn', 'Prepare > Promise']);
    expect(events.slice(0, 3).map((event) => `${event.host} ${event.description}`)).toEqual(['p1 Prepare', 'a1 Promise', 'a1 Gossip']);
  });

  const REQUEST_AND_REPLY = ['ann {"ann":1} asks', 'bob {"bob":1,"ann":1} hears', 'bob {"bob":2,"ann":1} replies'];

  it.each([
    ['ann {"ann":3,"bob":2} is done', 5],
    ['cy {"cy":1,"ann":2,"bob":2} hears', 5],
  ])('is refused if a misspelled host would move an arrow to %j', (later, line) => {
    expect(read([...REQUEST_AND_REPLY, 'ann {"ann":2,"bbo":2} hears', later].join('\n')).log).toMatchObject({
      error: `Line 4: the clock names the host “bbo”, which has no events and is missing from the later clock in line ${line}. Check its spelling.`,
    });
  });

  it.each([
    [['ann {"ann":2,"bob":2} hears'], null],
    [['ann {"ann":2,"bbo":2} hears'], 'Line 4: the clock names the host “bbo”, which has no events, so no arrow is drawn from it.'],
    [['ann {"ann":2,"bob":3} hears'], 'Line 4: the clock names event 3 of “bob”, which is not in the log, so no arrow is drawn from it.'],
    [['ann {"ann":2,"cy":1} hears', 'ann {"ann":3,"cy":2} hears'], expect.stringMatching(/^Line 4: .*“cy”.* at 1 other event\.$/)],
  ])('names the first event from which no arrow is drawn in %j', (lines, warning) => {
    expect(logOf(read([...REQUEST_AND_REPLY, ...lines].join('\n'))).warning).toEqual(warning);
  });

  it('is ordered by the clocks, also within one host', () => {
    expect(logOf(read('a {"a":2} second\na {"a":1} first')).events.map((event) => event.description)).toEqual(['first', 'second']);
  });

  it('is drawn with all hosts, descriptions and messages', () => {
    const svg = toSvg(drawExternalLogImage(logOf(read(TWO_LINES.join('\n'))), 'Paxos <by hand>', 'light'));
    for (const fragment of ['>p1<', '>a2<', '>Learn<', 'Paxos &lt;by hand&gt;']) expect(svg).toContain(fragment);
    expect(svg.match(/stroke-linecap="round"/g)).toHaveLength(3);
  });

  it('keeps long host names distinct in the drawing', () => {
    const text = ['reader', 'writer'].map((name) => `${'x'.repeat(40)}${name}`).map((host) => `${host} {"${host}":1} starts`);
    expect(toSvg(drawExternalLogImage(logOf(read(text.join('\n'))), '', 'light'))).toContain('>…writer<');
  });

  it.each<[string, string, string]>([
    [[...TWO_LINES, TWO_LINES[1]].join('\n'), '', 'Line 12: found event 1 of a1 a second time'],
    ['a {"a":1,"b":1} x\nb {"a":1,"b":1} y', '', 'Line 1: the vector clocks that lead to this event form a cycle'],
    ['{"a":1} at a\n{"a":2} at a', '', 'Set a regular expression'],
    ['a {"a":1}', '(?<host>', 'not a valid JavaScript regular expression'],
    ['a {"a":1}', '(?<host>a) (?<clock>.*)', 'has no group (?<event>…)'],
    ['a {"a":1}', '(?<host>b) (?<clock>.*)(?<event>)', 'matches no event'],
    ['\na [1]', '(?<host>a) (?<clock>.*)(?<event>)', 'Line 2: the clock is “[1]”'],
    ['a {"b":1}', '(?<host>a) (?<clock>.*)(?<event>)', 'has no entry for its host “a”'],
  ])('is refused with the cause: %j %s', (text, regex, error) => {
    expect(read(text, { regex }).log).toMatchObject({ error: expect.stringContaining(error) });
  });

  it('is refused beyond the limits', { tags: ['slow'] }, () => {
    const lines = (count: number, print: (n: number) => string): string => Array.from({ length: count }, (_, i) => print(i + 1)).join('\n');
    expect(read(lines(10_001, (n) => `a {"a":${n}} x`)).log).toMatchObject({ error: expect.stringContaining('limit of 10,000') });
    expect(read(lines(51, (n) => `h${n} {"h${n}":1} x`)).log).toMatchObject({ error: 'The log has 51 hosts; expected at most 50.' });
    expect(read(lines(501, (n) => `=== ${n} ===\nx`)).log).toMatchObject({ error: expect.stringContaining('more than 500 executions') });
  });

  it('gives a causal order or an error after any damage', { tags: ['slow'] }, async () => {
    const fragment = fc.constantFrom(...'{}"\\:,\n 0129', '=== a ===\n', '-1', '"__proto__":1,', '');
    const edits = fc.array(fc.tuple(fc.nat(300), fc.nat(3), fragment), { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(fc.constantFrom(...Object.values(LAYOUTS)), edits, (lines, changes) => {
        const { log } = read(changes.reduce((t, [at, length, insert]) => t.slice(0, at) + insert + t.slice(at + length), lines.join('\n')));
        if (!log.ok) return;
        expect(log.value.events.every((event, row) => event.from.every((from) => from < row))).toBe(true);
        expect(toSvg(drawExternalLogImage(log.value, '', 'light'))).not.toMatch(/NaN|Infinity|undefined/);
      }),
      { numRuns: 1_000 },
    );
  });
});

describe('several executions', () => {
  const twoRuns = (first: string, second: string): string => `${first}\nstarts\na {"a":1}\n${second}\nrestarts\na {"a":1}\n`;
  const describeFirstEvent = (reading: LogReading): string => logOf(reading).events[0]!.description;

  it('are separated by === NAME === and selected by name or number', () => {
    const text = twoRuns('=== 2 ===', '=== last ===');
    expect(read(text).executions).toEqual(['2', 'last']);
    const selected = [null, 'last', '2', 2].map((execution) => describeFirstEvent(read(text, { execution })));
    expect(selected).toEqual(['starts', 'restarts', 'starts', 'restarts']);
    expect(read(text, { execution: 'other' }).log).toMatchObject({ error: expect.stringContaining('“2” and “last”') });
  });

  it('are separated by the delimiter in the second line, or by a given delimiter', () => {
    const text = twoRuns('run A', 'run B');
    expect(read(`${LAYOUTS['the default expression']![0]}\nrun (?<trace>.)\n${text}`).executions).toEqual(['A', 'B']);
    expect(read(`\nrun (?<trace>.)\n${text}`).executions).toEqual(['A', 'B']);
    expect(read(text, { delimiter: '^run .$' }).executions).toEqual(['Execution 1', 'Execution 2']);
  });

  it('report errors with the line number in the file', () => {
    const text = `${twoRuns('=== a ===', '=== b ===')}again\na {"a":1}`;
    expect(read(text, { execution: 'b' })).toMatchObject({ executions: ['a', 'b'], log: { error: expect.stringMatching(/^Line 8:/) } });
  });
});

it('does not mistake other formats for a log', () => {
  for (const text of [
    'cluster 3\nrun 1s',
    'title Clocks\nabout n1 {"n1":1} and\nabout n2 {"n2":1} differ',
    '{"format":"synod-trace"}\n{"event":1}\n{"event":2}',
    '{\n"cluster": { "nodes": 3 },\n"other": { "nodes": 3 }\n}',
    'x {"y":1}',
  ])
    expect(looksLikeVectorClockLog(text)).toBe(false);
});
