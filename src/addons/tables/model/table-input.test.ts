import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NAMES, WRITERS } from './text/formats-testing.ts';
import { readTableText } from './text/table-text.ts';
import { classifyText } from '../../../runtime/files/file-kinds.ts';
import { readSequence } from '../../diagrams/model/parse/read-sequence.ts';
import { chooseReader, readTableInput } from './table-input.ts';

const readerOf = (text: string) => chooseReader(text, 'multi-paxos');

const REMARKS = [
  'S1 -> S2: Accept was lost',
  'Next, S3 -> S2: Prepare(2). What must it propose?',
  'S3 sends Prepare(2) to S2. What must it propose?',
  'S1 -> S3: Accept lost',
  'Then S2 → S3: Promise(2) arrives.',
  'Note: S1 -x S3: Accept(1, x) never arrived',
  '(b) Suppose S2 ->> S1: Prepare(4). Which value is chosen?',
];
const CELL_REMARKS = ['S1 -> S2: Accept was lost', 'S3 -> S2: Prepare(2)', 'waiting for the leader'];
const NOTES = [
  'about consensus.',
  'try this at home',
  'run the example twice',
  'cluster sizes are odd',
  'holds for every ballot',
  'engine details follow',
  'step two is harder',
  '- [ ] Review the slides',
  '* [x] Read the paper',
  'Page: p1',
  '# Paxos notes',
  '## Week 3',
  'Lecture 3',
  'sequenceDiagrams are useful',
];
const RUN = [
  ['P1', 'A1', 'Prepare(1)'],
  ['P1', 'A2', 'Prepare(1)'],
  ['A1', 'P1', 'Promise(1, none)'],
  ['A2', 'P1', 'Promise(1, none)'],
  ['P1', 'A1', 'Accept(1, X)'],
  ['P1', 'A2', 'Accept(1, X)'],
  ['A1', 'P1', 'Accepted(1, X)'],
] as const;
const writeRun = (arrow: string, length: number = RUN.length): string[] =>
  RUN.slice(0, length).map(([from, to, label]) => `${from}${arrow}${to}: ${label}`);

const some = (lines: readonly string[], maxLength: number) => fc.array(fc.constantFrom(...lines), { maxLength });
const CELLS = {
  paxos: ['1.1:x', '2.2:y', '3.1:z'],
  raft: ['1', '2'],
  values: ['put', 'put', 'inc'],
  messages: ['p1', 'a1A', 'p2'],
};

const annotatedTables = fc
  .record({
    kind: fc.constantFrom(...(Object.keys(CELLS) as (keyof typeof CELLS)[])),
    format: fc.constantFrom(...(Object.keys(WRITERS) as (keyof typeof WRITERS)[])),
    names: fc.constantFrom(...NAMES.slice(0, -1)),
    lengths: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 1, maxLength: 2 }),
    column: fc.option(fc.shuffledSubarray(CELL_REMARKS, { minLength: 3 }), { freq: 2 }),
    above: some(REMARKS, 4),
    below: some(REMARKS, 8),
    exercise: some(['S3 -> S2: Prepare(2)', 'S2 -> S3: Promise(2)'], 3),
    newline: fc.constantFrom('\n', '\r\n'),
  })
  .map(({ kind, format, names, lengths, column, above, below, exercise, newline }) => {
    const cells = CELLS[kind];
    const logs = [3, ...lengths].map((length, i) => [names[i]!, ...cells.map((cell, slot) => (slot < length ? cell : ''))]);
    const grid = [['Node', ...cells.map((_, slot) => String(slot + 1))], ...logs];
    const withColumn = column === null || format === 'words' ? grid : grid.map((row, i) => [...row, ['Remark', ...column][i]!]);
    const text = [...above, '', ...WRITERS[format](withColumn), '', ...below, ...exercise].join(newline);
    return { plain: WRITERS[format](grid).join(newline), text };
  });

const diagramsInNotes = fc
  .record({
    form: fc.constantFrom('fenced', ' -> ', '->>', ' → '),
    length: fc.integer({ min: 2, max: RUN.length }),
    above: some(NOTES, 8),
    below: some(NOTES, 8),
  })
  .map(({ form, length, above, below }) => {
    const lines = form === 'fenced' ? ['```mermaid', 'sequenceDiagram', ...writeRun('->>', length), '```'] : writeRun(form, length);
    return { length, text: [...above, '', ...lines, '', ...below].join('\n') };
  });

describe.each([
  { numRuns: 10, tags: [] },
  { numRuns: 30, tags: ['slow'] },
  { numRuns: 5000, tags: ['soak'] },
])('in $numRuns random texts', ({ numRuns, tags }) => {
  it('remarks change neither the reader nor the logs of a table', { tags }, async () => {
    const property = fc.property(annotatedTables, ({ plain, text }) => {
      expect(readerOf(text)).toBe(readerOf(plain));
      const [read, expected] = [readTableInput(text, 'multi-paxos'), readTableText(plain, 'multi-paxos')];
      if (readerOf(plain) === 'table') expect(read).toMatchObject({ value: { grid: expected.ok && expected.value.grid, cellError: null } });
    });
    await fc.assert(property, { numRuns });
  });

  it('notes hide no sequence', { tags }, async () => {
    const property = fc.property(diagramsInNotes, ({ text, length }) => {
      expect([classifyText(text), readerOf(text)]).toEqual(['sequence', 'sequence']);
      expect(readSequence(text)).toMatchObject({ value: { events: { length } } });
    });
    await fc.assert(property, { numRuns });
  });
});

it.each([
  ['Remark', '"S1 -> S2: Accept(1, x) was lost"'],
  ['Remark', '"waiting -> crashed later"'],
  ['Last event', 'S1 -> S2: Prepare(2)'],
])('ignores the CSV column “%s” with the cell %s', (heading, cell) => {
  const read = readTableInput(`Node,1,${heading}\nS1,1.1 x,${cell}\nS2,,`, 'multi-paxos');
  expect(read).toMatchObject({ value: { cellError: null, reading: { notes: [expect.stringContaining(`Ignored columns: ${heading}.`)] } } });
});

it.each(['\t', ',', ';'])('keeps an unnamed empty log that has a remark, with the separator %j', (separator) => {
  const text = '1|Remark\n1.1:x|\n|S1 -> S2: Accept was lost\n1.1:x|'.replaceAll('|', separator);
  const cells = ['1.n1 x', '', '1.n1 x'].map((entry) => ['', entry]);
  expect(readTableInput(text, 'multi-paxos')).toMatchObject({ value: { grid: { cells } } });
});

const TABLE = ['| Node | 1 |', '|---|---|', '| A1 | 1 X |', '| A2 | 1 X |', '| A3 | |'];

it.each([
  ['one message', 'sequence', writeRun(' -> ', 1)],
  ['wanted values and messages', 'sequence', ['P1 wants X', 'P2 wants Y', ...writeRun(' -> ', 2)]],
  ['numbered messages', 'sequence', writeRun(' -> ').map((line, i) => `${i + 1} ${line}`)],
  ['replies of several nodes', 'sequence', ['S1 -> S2, S3: Accept(5, red)', 'S2, S3 -> S1: Accepted', 'S4, S5 -> S1: Accepted']],
  ['an empty table and a question', 'table', ['Node,1', 'S1,', 'S2,', REMARKS[1]!]],
  ['the size of the cluster and messages', 'sequence', ['3 acceptors', '2 proposers', ...writeRun(' -> ', 2)]],
  ['messages and their result', 'sequence', [...writeRun(' -> ', 3), ...TABLE]],
  ['a table and a short exercise', 'table', [...TABLE, ...writeRun(' -> ', 6)]],
  ['a table and a long sequence', 'sequence', [...TABLE, ...writeRun(' -> ')]],
  ['a table and a Mermaid diagram', 'sequence', [...TABLE, 'sequenceDiagram', ...writeRun('->>', 1)]],
  ['a table and a remark about Mermaid', 'table', [...TABLE, 'sequenceDiagram is the keyword for your answer.']],
  ['an invalid table and a remark', 'table', [...TABLE, '| A1 | 2 Y |', REMARKS[0]!]],
  ['printed state and a remark', 'table', ['A1: n_p=5 n_a=3 v_a=x', 'A2: n_p=5 n_a=3 v_a=x', REMARKS[1]!]],
  ['nodes as columns and a remark', 'table', ['Slot,S1,S2,S3', '1,1.1 x,1.1 x,', REMARKS[2]!]],
  ['rows of messages and a long exercise', 'rows', ['S1: p1 a1A', 'S2: p1', ...writeRun(' -> ')]],
])('reads %s with the %s reader', (_, reader, lines) => expect(readerOf(lines.join('\n'))).toBe(reader));

const DIAGRAM = ['```mermaid', 'sequenceDiagram', ...writeRun('->>'), '```'];

it.each([
  ['lesson', ['# Lesson', '## Step', '```scenario', 'crash n1', '```', ...DIAGRAM]],
  ['lesson', ['# Lesson', '## Step', '```', 'cluster 3', '```', ...DIAGRAM]],
  ['lesson', ['# Lesson', '## Step', ...DIAGRAM, '### Question', 'Is X chosen?', '- [x] Yes', '- [ ] No']],
  ['scenario', ['title P1 -> A1: Prepare(1)', 'about P1 -> A2: Prepare(1)', 'crash n1']],
  ['scenario', ['cluster 3', 'P1 -> A1: Prepare(1)', 'run 1s']],
  ['challenge', ['from below', 'question P1 -> A1: Prepare(1)', 'goal leader']],
  ['sequence', ['title Paxos', ...writeRun(' -> ')]],
  ['sequence', ['Taken', 'from the slides. Its', 'goal is agreement.', ...DIAGRAM]],
  ['table', [...TABLE, ...REMARKS]],
])('classifies a file with messages as a %s: %j', (kind, lines) => expect(classifyText(lines.join('\n'))).toBe(kind));

it('reads the arrows of a Markdown quotation as a sequence', () => {
  expect(readerOf('> P1 -> A1: Prepare(1)\n> A1 -> P1: Promise(1)')).toBe('sequence');
});
