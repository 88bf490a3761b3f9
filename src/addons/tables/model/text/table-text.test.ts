import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { samplesByTier } from '../../../../base/tier-testing.ts';
import { NO_BALLOT } from '../../../../consensus/ballot.ts';
import { tableToScenario, type LogTable } from '../../../../core/table/log-table.ts';
import { normalizeValue } from '../../../../core/table/table-value.ts';
import { scenarioToTable } from '../../../../core/scenario/run-table.ts';
import { tableStyles, writeTable } from './styles-testing.ts';
import { gridToTable, tableToGrid } from '../table-grid.ts';
import { describeReading, readTableText, type TableReading } from './table-text.ts';
import { tableFromText } from '../testing.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { printMarkdownTable } from './markdown-table.ts';

/** The protocol, then each row's cells. */
function cellsOf(text: string): string[] {
  const { protocol, cells } = tableToGrid(tableFromText(text));
  return [protocol, ...cells.map((row) => row.join('|'))];
}

const readingOf = (text: string): TableReading => unwrapOrReject(readTableText(text, 'raft')).reading;

function expectGridOrSentence(text: string): void {
  const read = readTableText(text, 'raft');
  if (!read.ok) return void expect(read.error).toMatch(/^[A-Z].*\.$/s);
  const { grid, cellError } = read.value;
  expect(new Set(grid.cells.map((row) => row.length)).size).toBe(1);
  const parsed = gridToTable(grid);
  if (parsed.ok) expect(parsed.table.rows).toHaveLength(grid.cells.length);
  else expect(cellError).toMatch(/^Line [1-9]\d*, [^,]+, [a-z \d]+: found/);
}

describe('consecutive numbers above rows without names', () => {
  it.each([',', ';', '\t', ' '])('are the slots if every entry has a value, with the separator %j', (separator) => {
    for (const slots of ['135 136 137', '1 2 3', '0 1 2']) {
      const text = `${slots}\n1:x 1:y -\n1:x - -\n- - 1:z`.replaceAll(' ', separator);
      expect(tableFromText(text)).toEqual(tableFromText(`Node ${slots}\nn1 1:x 1:y -\nn2 1:x - -\nn3 - - 1:z`));
      expect(readingOf(text).notes).toContain('Line 1 is read as the headings.');
    }
  });

  it('do not become a fourth node if the logs also fit Raft', () => {
    expect(tableFromText('5 6 7\n1:x 1:y\n1:x\n1:x').rows).toHaveLength(3);
    expect(tableFromText('5\n1:x\n1:x\n1:x').rows).toHaveLength(3);
  });

  it('need names if the headings have a column for them', () => {
    const error = 'Line 2: found the entry “1:x”; expected a name such as S1 at the start of each row.';
    expect(readTableText('Slot 135 136\n1:x 1:y\n1:x -\n- 1:y', 'multi-paxos')).toEqual({ ok: false, error });
  });

  it('are a log among logs of terms, with a note that says how to make them headings', () => {
    expect(cellsOf('5 6 7\n1 1 2\n1 1')).toEqual(['raft', '||5|6|7', '||1|1|2', '||1|1|']);
    expect(readingOf('5 6 7\n1 1 2\n1 1').notes).toEqual([expect.stringContaining('Line 1 is read as a log.')]);
    expect(tableFromText('5 6 7\nS1 1 1 2\nS2 1 1').rows).toHaveLength(2);
  });
});

describe('Raft logs', () => {
  it.each([
    ['rows of terms', '1 1 2\n1\n1 3'],
    ['names', 'S1 1 1 2\nS2 1\nS3 1 3'],
    ['names in another order', 'S3 1 3\nS1 1 1 2\nS2 1'],
    ['names of two words', 'Server 1 1 1 2\nServer 2 1\nServer 3 1 3'],
    ['names of two words under headings', 'Server 1 2 3\nServer 1 1 1 2\nServer 2 1\nServer 3 1 3'],
    ['the labels of a figure', 'log index 1 2 3\nleader 1 1 2\n(a) 1\n(b) 1 3'],
    ['indexes above the names', '   1 2 3\nn1 1 1 2\nn2 1\nn3 1 3'],
    ['lists', 'Server A: [1, 1, 2]\nServer B: [1]\nServer C: [1, 3]'],
    ['lists without brackets', 'a: 1, 1, 2\nb: 1\nc: 1, 3'],
    ['TSV with an empty corner', '\t1\t2\t3\r\nS1\t1\t1\t2\r\nS2\t1\t\t\r\nS3\t1\t3\t\r\n\t\t\t\r\n'],
    ['TSV with a margin and a title', '\tQuiz 2\t\t\t\n\t\t1\t2\t3\n\tS1\tt1\tt1\tt2\n\tS2\tt1\t\t\n\tS3\tt1\tt3\t'],
    ['CSV with a column for the log', '\uFEFFserver,log\nS1,"1,1,2"\nS2,1\nS3,1 3'],
    ['decimal numbers', 'S1,1.0,1.0,2.0\nS2,1.0,,\nS3,1.0,3.0,'],
    ['a row of dashes, and decimal headings', 'node,1.0,2.0,3.0\n,-,-,-\nS1,1,1,2\nS2,1,,\nS3,1,3,'],
    ['semicolons', 'sep=;\n1;1;2\n1;;\n1;3;'],
    [
      'Markdown in a text',
      'The logs:\n\n| | 1 | 2 | 3 |\n|:-|-:|--|--|\n| **S1** | 1 | 1 | `2` |\n| S2 | 1 | - | |\n| S3 | 1 | 3 |\n\nWho wins?',
    ],
    ['Markdown without names', '1 | 2 | 3\n--|--|--\n1 | 1 | 2\n1 | - | -\n1 | 3 | -'],
    ['nodes as columns', 'index,S1,S2,S3\n1,1,1,1\n2,1,,3\n3,2,,'],
    ['nodes as columns, without indexes', 'S1 S2 S3\n1 1 1\n1 - 3\n2 - -'],
    ['nodes as columns, with indexes and no corner', 'S1 S2 S3\n1 1 1 1\n2 1 - 3\n3 2 - -'],
    ['names with roles', 'S1 (leader): 1 1 2\nS2 (crashed): 1\nS3: 1 3'],
    ['variables without brackets', 'S1: log=1 1 2\nS2: log=1\nS3: log=1,3'],
    ['a rule under the headings', 'node 1 2 3\n---- -----\nS1 1 1 2\nS2 1\nS3 1 3'],
    ['names with subscripts', 'S₃ 1 3\nS₁ 1 1 2\nS₂ 1'],
    ['entries written as term.index', 'S1: 1.1 1.2 2.3\nS2: 1.1\nS3: 1.1 3.2'],
    ['one digit for each term', 'a: 112\nb: 1\nc: 13'],
    ['terms with a word', 'Server,1,2,3\nS1,term 1,Term 1,term2\nS2,T1,,\nS3,t1,t3,'],
    ['a leader with its term', 'log index\t1\t2\t3\nleader for term 8\t1\t1\t2\n(a)\t1\n(b)\t1\t3'],
    ['Markdown with a short rule', '| | 1 | 2 | 3 |\n|-|-|-|-|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | 1 | 3 | |'],
    ['pairs of index and term', 'node,term,log\nS1,,"(1,1) (2,1) (3,2)"\nS2,,"(1,1)"\nS3,,"(1,1) (2,3)"'],
    ['pairs of term and index', 'node,term,log\nS1,,"(1,1) (1,2) (2,3)"\nS2,,"(1,1)"\nS3,,"(1,1) (3,2)"'],
    ['numbers with exponents', 'node,1E+00,2E+00,3E+00\nS1,1E+00,1,2\nS2,1,,\nS3,1,3,'],
    ['names of two words in another language', 'Knoten 1 1 1 2\nKnoten 2 1\nKnoten 3 1 3'],
    ['a heading over the indexes', 'Server\tLog\t\t\n\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t\t\nS3\t1\t3\t'],
    ['a Python list of logs', '[[1, 1, 2], [1], [1, 3]]'],
    ['a Python dict of logs', "{'S1': [1, 1, 2],\n 'S2': [1],\n 'S3': [1, 3]}"],
    ['Go slices', 'S0: []int{1, 1, 2}\nS1: []int{1}\nS2: []int{1, 3}'],
    ['logs with a placeholder', 'index 0 1 2 3\nS0 0 1 1 2\nS1 0 1\nS2 0 1 3'],
    ['terms from 0', 'S1 0 0 1\nS2 0\nS3 0 2'],
    ['variables', 'S1: log=[1, 1, 2]\nS2: log=[1]\nS3: log = [1, 3]'],
    [
      'box drawing',
      '┌────┬───┬───┬───┐\n│    │ 1 │ 2 │ 3 │\n├────┼───┼───┼───┤\n│ S1 │ 1 │ 1 │ 2 │\n│ S2 │ 1 │   │   │\n│ S3 │ 1 │ 3 │   │\n└────┴───┴───┴───┘',
    ],
    [
      'LaTeX',
      '\\centering\n\\begin{tabular}{l|*{3}{c}}\\hline\nServer & 1 & 2 & 3 \\\\ \\hline % logs\n$S_1$ & 1 & 1 & \\textbf{2} \\\\\n$S_{2}$ & 1 & & \\\\\n$S_3$ & 1 & 3 & $\\bot$\n\\end{tabular}\n\\caption{Logs}',
    ],
  ])('are read from %s', (_, text) => expect(cellsOf(text)).toEqual(['raft', '||1|1|2', '||1||', '||1|3|']));

  it('can have terms, votes by name, and values', () => {
    const expected = ['raft', '3|n2|1 x=1|3 add', '3|none|1|'];
    expect(cellsOf('server  current term  voted for  log\nA 3 B 1:x=1 3:add\nB 3 none 1')).toEqual(expected);
    expect(cellsOf('\tA\tB\ncurrentTerm\t3\t3\nvotedFor\tB\t-\n1\t1 x := 1\t1\n2\t(3, add)\t')).toEqual(expected);
  });

  it('can have a Vote column, a vote for oneself, and cells of two lines', () => {
    const expected = ['raft', '2|n1|1 x←3', '2|n1|1 x←3'];
    expect(cellsOf('Server\tTerm\tVote\t1\nA\t2\tself\t"1\nx←3"\nB\t2\tA\t"1\r\nx←3"')).toEqual(expected);
    expect(cellsOf('Server|Term|Vote|1\n-|-|-|-\nA|2|A|1<br>x←3\nB|2|A|1<br/>x←3')).toEqual(expected);
  });

  it('keep terms of two digits', () => {
    expect(cellsOf('S1 12\nS2 11')).toEqual(['raft', '||12', '||11']);
  });

  it('do not lose a first log that looks like a heading', () => {
    expect(cellsOf('1 2 3\n1 2\n1')).toHaveLength(4);
    expect(cellsOf('first 1 2 3\nsecond 1 2\nthird 1')).toHaveLength(4);
  });

  it.each([
    ['node,role,term,commit index,log\nn1,leader,3,1,1 3\nn2,follower,3,0,1', ['3||1|3', '3||1|'], 'Ignored columns: role, commit index.'],
    [
      '  3 4\nn1:\nn2: 3 4\nn3: 2',
      ['||2|2||', '||2|2|3|4', '||2|2|2|'],
      'starts at index 3. Every log is assumed to have entries of term 2',
    ],
  ])('say how they differ from the text: %j', (text, rows, note) => {
    expect(cellsOf(text)).toEqual(['raft', ...rows]);
    expect(describeReading(readingOf(text), {}).join(' ')).toContain(note);
  });

  it('report how the nodes were renamed, and keep the row of an omitted node', () => {
    expect(cellsOf('S1 1\nS3 1')).toEqual(['raft', '||1', '||', '||1']);
    expect(describeReading(readingOf('S1 1 1 (leader after n2)\nS3 1'), { names: 'S1' })).toEqual([
      'Ignored remarks: “(leader after n2)”.',
      'The text has no row for S2, which gets an empty log.',
    ]);
    expect(describeReading(readingOf('S1 1\nS3 1'), {})).toEqual([
      'Renamed rows: S1 is now n1, S3 is now n3.',
      'The text has no row for n2, which gets an empty log.',
    ]);
  });
});

describe('Paxos votes', () => {
  it.each([
    '3.n1 x',
    '3.1 x',
    '3.1:x',
    '(3.1, x)',
    '⟨3.1,x⟩',
    'x@3.1',
    'x (3.1)',
    'v=x 3.n1',
    '(x, 3.1)',
    '((3, 1), x)',
    'b3.1: x',
    '3.S1 x',
  ])('can be written %s', (cell) => {
    expect(cellsOf(`n1\t${cell}`)).toEqual(['multi-paxos', '|3.n1 x']);
  });

  it.each([
    ['slots', 'Node,Promised,Slot 1\nA1,3.1,3.1 x\nA2,none,\nA3,?,-'],
    ['words', 'promised vote\nA1 3.1 3.1:x\nA2 - -\nA3 ? -'],
    ['separate ballots and values', 'acceptor minProposal acceptedProposal acceptedValue\nA1 3.1 3.1 x\nA2 0 0 ⊥\nA3 ? - -'],
    ['words with spaces in a vote', 'promised vote\nA1 3.1 3.1 x\nA2 - -\nA3 ? -'],
    ['the variables of Fast Paxos', 'Acceptor,rnd,vrnd,vval\nA,3.A,3.A,x\nB,-1,-1,N/A\nC,,0,null'],
    ['headings with IDs', 'Acceptor,Promised ID,Accepted ID,Accepted Value\nA,3.1,3.1,x\nB,0,,\nC,,,'],
    ['two ballot columns', 'Acceptor,Ballot,Accepted ballot,Value\nA,3.1,3.1,x\nB,0,,\nC,,,'],
    ['pairs', 'Acceptor\tPromised\tAccepted (n, v)\nA\t(3, 1)\t((3, 1), x)\nB\t⊥\t(0, ⊥)\nC\t?\t(-, -)'],
    ['decimal commas', 'Node;Promised ballot;Vote ballot;Vote value\n1;3,1;3,1;x\n2;0;;\n3;;;'],
  ])('are read from %s', (_, text) => expect(cellsOf(text)).toEqual(['multi-paxos', '3.n1|3.n1 x', 'none|', '|']));

  it('can be no-ops in any case', () => {
    expect(cellsOf('n1,1.1 NOOP,1.1 No-op')).toEqual(['multi-paxos', '|1.n1 no-op|1.n1 no-op']);
  });

  it('fill the first slots of a short row, with a note', () => {
    const text = 'node promised 1 2\nn1 3 3:x 3:y\nn2 3 3:x\nn3 3';
    expect(cellsOf(text)).toEqual(['multi-paxos', '3|3 x|3 y', '3|3 x|', '3||']);
    expect(readingOf(text).notes).toEqual([
      'A short row is read as a log that ends early (line 3). Write - in an empty slot before a vote.',
    ]);
  });

  it('keep their slot numbers', () => {
    for (const text of ['node,2,3\nn1,1 a,1 b', 'slot 2  slot 3\nn1 1:a 1:b'])
      expect(tableFromText(text)).toMatchObject({ chosenPrefix: 1, rows: [{ entries: [null, { value: 'a' }, { value: 'b' }] }] });
  });

  it('use the default protocol only if the text fits both', () => {
    expect(readTableText('n1,1 x,1 y', 'raft')).toMatchObject({ value: { fitsBothProtocols: true, grid: { protocol: 'raft' } } });
    expect(readTableText('n1,,1 y', 'raft')).toMatchObject({ value: { fitsBothProtocols: false, grid: { protocol: 'multi-paxos' } } });
  });
});

it.each([
  ['Go’s %v with the term last', 'S0: [{<nil> 0} {100 1} {set x 2}]\nS1: [{<nil> 0}]', 'raft', '||1 100|2 set_x', '|||'],
  ['Go’s %v with indexes', 'S0: [{1 1 x} {3 2 y}]\nS1: []', 'multi-paxos', '|1 x|3 y', '||'],
  ['Go’s %#v', 'S0: []raft.Entry{raft.Entry{Term:0x2, Index:0x1, Command:"x"}}\nS1: []raft.Entry(nil)', 'raft', '||2 x', '||'],
  [
    'Go’s structs',
    '&{me:0 currentTerm:3 votedFor:1 log:[{Term:1 Command:{Put k}}]}\n&{me:1 currentTerm:3 votedFor:-1 log:[]}',
    'raft',
    '3|n2|1 Put_k',
    '3|none|',
  ],
  [
    'Go’s maps and logger',
    '2024/01/02 12:00:00 A1 log: map[1:{3 x} 3:{3 z}]\n2024/01/02 12:00:00 A2 log: map[]',
    'multi-paxos',
    '|3 x||3 z',
    '|||',
  ],
  [
    'Python’s records',
    "A: Acceptor(promised=(3, 1), accepted={0: ((3, 1), 'x')})\nB: Acceptor(promised=None, accepted={})",
    'multi-paxos',
    '3.n1|3.n1 x',
    'none|',
  ],
  ['printed logs under headings', 'server term log\nS1 3 [{1 7} {3 8}]\nS2 3 []', 'raft', '3||1 7|3 8', '3|||'],
  [
    'two aligned heading rows',
    'Acceptor  Slot 1  Slot 2\n          b   v   b   v\nA1        1   x   3   y\nA2                3   y',
    'multi-paxos',
    '|1 x|3 y',
    '||3 y',
  ],
  ['aligned words without headings', 'A1  1.1 x  3.1 y\nA2         3.1 y', 'multi-paxos', '|1.n1 x|3.n1 y', '||3.n1 y'],
  ['aligned nodes as columns', 'slot  A1   A2\n1     1:a\n2          2:b', 'multi-paxos', '|1 a|', '||2 b'],
  [
    'a nested LaTeX table',
    '\\begin{tabular}{lc}S1 & \\begin{tabular}[c]{@{}c@{}}1\\\\ x\\end{tabular}\\end{tabular}',
    'multi-paxos',
    '|1 x',
  ],
  ['markup in CSV', 'A1,1 **y**,1 $\\bar v$\nA2,1 \\textcolor{red}{y},1 v*', 'multi-paxos', '|1 y|1 v̄', '|1 y|1 v*'],
  ['accents over groups', 'A1 & 1 $\\overline{xy}$ & 1 $\\bar\\mathbf{v}$ \\\\', 'multi-paxos', '|1 x̄ȳ|1 v̄'],
  ['an accent over nested groups', 'A1 & 1 $\\bar{\\mathbf{v}}$ & 1 v \\\\', 'multi-paxos', '|1 v̄|1 v'],
  ['a table after a formula', '$\\begin{array}{c}a\\end{array}$\n\\begin{tabular}{lc}S1 & 1\\end{tabular}', 'raft', '||1'],
  ['gaps under a Log heading', 'Node  Log\nA1    1:x  1:y\nA2         1:y', 'multi-paxos', '|1 x|1 y', '||1 y'],
  ['gaps under a merged Log heading', 'Node,Log,\nA1,1:x,1:y\nA2,,1:y', 'multi-paxos', '|1 x|1 y', '||1 y'],
  ['unnamed logs above a title', '1 2\n1\nDistributed Systems', 'raft', '||1|2', '||1|'],
  ['ballots with named fields', "A1: [Vote(ballot=Ballot(node=1, round=3), value='x')]", 'multi-paxos', '|3.n1 x'],
  ['footnote marks', 'A1*,1 y†\nA2,1 y\n* leader\n† chosen', 'multi-paxos', '|1 y', '|1 y'],
  ['ballots of node 0', 'node promised 1\nS1 1.1 1.1:y\nS0 1.0 1.0:x', 'multi-paxos', '1.n1|1.n1 x', '1.n2|1.n2 y'],
  ['rounds from 0', 'A1: n_p=0 n_a=0 v_a=x\nA2: n_p=1 n_a=1 v_a=y\nA3: n_p=-1', 'multi-paxos', '1|1 x', '2|2 y', 'none|'],
  ['proposers without a row', 'node promised 1\nA1 2.4 2.P:x\nA2 2.4 -', 'multi-paxos', '2.n4|2.n5 x', '2.n4|'],
])('reads %s', (_, text, ...expected) => expect(cellsOf(text)).toEqual(expected));

it('lists the lines that it ignores', () => {
  const latex = '\\centering\n\\begin{longtable}{lc}\\caption{Logs}\\\\\n% S9 & 1 \\\\\nS1 & 1\\footnote{late} \\\\\n\\end{longtable} 7';
  expect(readingOf(latex).ignoredLines.map(({ line, text }) => `${line} ${text}`)).toEqual([
    '1 \\centering',
    '2 \\caption{Logs}',
    '3 % S9 & 1 \\\\',
    '4 \\footnote{late}',
    '5 7',
  ]);
  expect(readingOf('Ada,1\nMei,-\nTaken from the exam,').ignoredLines).toEqual([{ line: 3, text: 'Taken from the exam,' }]);
});

for (const { size, tags } of samplesByTier({ slow: 100, soak: 400 }))
  it(`reads a table in any accepted style as written, or refuses it with a line (${size} tables)`, { tags }, async () => {
    await fc.assert(
      fc.property(tableStyles, (style) => {
        const { text, table, names, hasUnknownMarkup } = writeTable(style);
        const read = readTableText(text, table.protocol);
        const remarks = [...style.above, ...style.below];
        const error = read.ok ? read.value.cellError : read.error;
        if (hasUnknownMarkup) return void expect(error, text).toMatch(/^Line \d+, column 1: found .* Synod does not know/);
        if (error !== null && remarks.length > 0) return void expect(error, text).toMatch(/^Line \d+.*: found .*; expected /);
        const { grid, reading } = unwrapOrReject(read);
        expect(gridToTable(grid), text).toEqual({ ok: true, table });
        expect(reading.names).toEqual(names.map((name, i) => ({ name, node: i + 1 })));
        expect(
          reading.ignoredLines.map((line) => line.text),
          text,
        ).toEqual(expect.arrayContaining(remarks));
      }),
      { numRuns: size },
    );
  });

for (const { size, tags } of samplesByTier({ slow: 60, soak: 400 }))
  it(`returns a grid or a sentence for a damaged table (${size} tables)`, { tags }, async () => {
    const damage = fc.tuple(fc.nat(), fc.nat(8), fc.constantFrom('', ...'{}[]()"\'\\$&|*,=:%\n\t0'));
    await fc.assert(
      fc.property(tableStyles, fc.array(damage, { minLength: 1, maxLength: 4 }), (style, changes) => {
        const text = changes.reduce(
          (damaged, [at, length, inserted]) =>
            damaged.slice(0, at % (damaged.length + 1)) + inserted + damaged.slice((at % (damaged.length + 1)) + length),
          writeTable(style).text,
        );
        expectGridOrSentence(text);
      }),
      { numRuns: size },
    );
  });

it('reads the variables of Paxos acceptors', () => {
  expect(cellsOf('A1: n_p=5 n_a=3 v_a=foo\nA2: n_p=5, n_a=5, v_a=foo\nA3: n_p=2 n_a=nil v_a=nil')).toEqual([
    'multi-paxos',
    '5|3 foo',
    '5|5 foo',
    '2|',
  ]);
});

it.each([
  ['', 'The text is empty'],
  ['S1 1 1\n\nS2 1 x', 'Line 3, S2, index 2: found “x”; expected a term'],
  ['S1,1,,2\nS2,1,1,2', 'S1, index 2: found nothing; expected a term, because a log has no gaps'],
  ['node,promised,1\nn1,high,3 x', 'n1, promised: found “high”; expected a ballot'],
  ['node,promised,1\nn1,3,3', 'n1, slot 1: found “3”; expected a ballot and a value'],
  ['node,term,voted for\nn1,3,n2', 'n1, voted for: found “n2”'],
  ['node,color,1,2\nn1,1,1,1', 'Line 1, column 2: found the heading “color”'],
  ['Acceptor,seen,taken,content\nA,5,3,x', 'Line 1, column 2: found the heading “seen”'],
  ['acceptor,maxBal,maxVBal,maxVal\na1,1,0,0', 'found “0 0”; expected a ballot of at least 1'],
  ['node,promised,1\nn1,3,3 set x 1', 'expected a ballot and a one-word value'],
  ['S1 S2\n1 1\n2', 'Write - in an empty cell'],
  ['S1,1\nS2,1\nTotal,2', 'Line 3: found “Total,2”; expected a row that starts with a node name, such as “S1”.'],
  ['S1 1 1\nS2 1\n1 2', 'Line 3: found “1 2”; expected a row that starts with a node name'],
  ['S1\n4\n4\nS2\n4', 'Line 2: found “4”'],
  ['S1,1\nS2,1\nS3 1 2', 'Line 3: found “S3 1 2”; expected the same separators'],
  ['S1 1\nS2 1\nS1 1 2', 'found “S1” in two rows'],
  ['S1,"1"2\nS2,1', 'Line 1: found a stray quotation mark'],
  ['index,S1,S2\n1,1,1\n2,x,', 'Line 3, S1, index 2: found “x”'],
  ['node,1,\n,Ballot,Wert\nA1,1,x', 'column 3: found the heading “Wert”'],
  ['node,NA,2\nS1,1,2', 'Line 1, column 2: found the heading “NA”'],
  ['Knoten Zusage Eintrag\nA1 3 1:x\nA2 3 -', 'Line 1: found the headings'],
  ['Server,Term,Voted for\nS0,2,3\nS1,2,1\nS2,2,1', 'Line 2: found a vote for “3”'],
  ['node,promised\nS0,1\nS1,1.1', 'a spreadsheet may have shortened from 1.0'],
  ['S1 1 1 0\nS2 0 1', 'expected a term of at least 1'],
  ['S1 & 1 \\\\\nS2 & \\hl{1} \\\\', 'Line 2, column 2: found the LaTeX command “\\hl”'],
  ['S1 & 1 & 1 \\\\\nS2 & \\multicolumn{2}{c}{1} \\\\', 'Line 2: found “1” in a merged cell'],
  ['S1 & \\textcolor{white}{1} \\\\', 'Line 1, column 2: found white text'],
  ['S1 1\nS2 1\nQ3', 'Line 3: found “Q3”'],
  ['Server,Term,Voted for\nS0,2,S2\nS1,2,S1', 'Line 2: found a vote for “S2”'],
  ['S1 & {1 & 1 \\\\', 'Line 1, column 2: found “&” inside a group'],
  ['| S1 | 1 | <del>2</del> |', 'Line 1, column 3: found markup'],
  ['S0: [{100 1} {101 2}]\nS1: [{100 1}]', 'either number could be the term'],
  ['S0: {3 1 [{1 7}]}', 'a record with field names'],
  ['S0: [{Term:1 Index:1} {Term:1 Index:1}]', 'a different number for each entry'],
  ['1\n'.repeat(10), 'expected at most 9 nodes'],
  ['1 '.repeat(201), 'expected slots from 1 to 200'],
  [`node,log\nn1,${'1 '.repeat(201)}`, 'The table has 201 slots; expected at most 200'],
  ['1 '.repeat(100_001), 'expected at most 200,000'],
])('rejects invalid table %#, and names the place', (text, error) => expect(() => tableFromText(text)).toThrow(error));

const value = fc
  .oneof(
    fc.constantFrom('x', 'y=1', 'no-op', 'del x', 'x?', 'x=1 if v2', 'v=no-op', '*a*', 'a|b', '<b>', '(a)', '3', '-', 'a,b'),
    fc.string({ maxLength: 5 }),
  )
  .map((text) => normalizeValue(text) ?? 'x');
const round = fc.integer({ min: 1, max: 12 });
const term = round.map((r) => ({ round: r, node: 0 }));
const ballot = fc.record({ round, node: fc.nat(3) }, { noNullPrototype: true });
const rowsOf = <T>(row: fc.Arbitrary<T>): fc.Arbitrary<T[]> => fc.array(row, { minLength: 3, maxLength: 7 });
const tables: fc.Arbitrary<LogTable> = fc.oneof(
  fc.record({
    protocol: fc.constant('raft'),
    rows: rowsOf(
      fc.record(
        {
          promised: fc.option(fc.oneof(term, fc.constant(NO_BALLOT))),
          votedFor: fc.constantFrom(null, 1, 3),
          entries: fc.array(fc.record({ ballot: term, value: fc.option(value) })),
        },
        { requiredKeys: ['promised', 'entries'] },
      ),
    ),
  }),
  fc.record({
    protocol: fc.constant('multi-paxos'),
    rows: rowsOf(
      fc.record({
        promised: fc.option(fc.oneof(ballot, fc.constant(NO_BALLOT))),
        entries: fc.array(fc.option(fc.record({ ballot, value }))).map((all) => all.slice(0, all.findLastIndex((e) => e !== null) + 1)),
      }),
    ),
  }),
);

for (const { size, tags } of samplesByTier({ slow: 30, soak: 150 }))
  it(`reads back any table that was printed as Markdown or as a scenario (${size} tables)`, { tags }, async () => {
    await fc.assert(
      fc.property(tables, (table) => {
        expect(tableFromText(printMarkdownTable(table))).toEqual(table);
        expect(scenarioToTable(tableToScenario(table))).toEqual({ ok: true, value: table });
      }),
      { numRuns: size },
    );
  });

for (const { size, tags } of samplesByTier({ slow: 200, soak: 1500 }))
  it(`returns a rectangular grid or a sentence for any text (${size} texts)`, { tags }, async () => {
    const words = [
      'n1',
      'S2',
      'Server',
      'node',
      'term',
      'voted for',
      'promised',
      'ballot',
      'value',
      'log',
      'slot',
      '1',
      '2',
      '3',
      '0',
      '3.1',
      'x',
      '3:x',
    ];
    const separators = [' ', ' ', '\t', ',', ';', '|', '\n', '\n', '\r\n', '"', '(', ')', '[', ']', ': ', '--', '-', '\\', ''];
    const piece = fc.tuple(
      fc.oneof({ weight: 9, arbitrary: fc.constantFrom(...words, '') }, { weight: 1, arbitrary: fc.string({ maxLength: 3 }) }),
      fc.constantFrom(...separators),
    );
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 25, size: 'max' }), (pieces) => expectGridOrSentence(pieces.flat().join(''))),
      { numRuns: size },
    );
  });
