import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NO_BALLOT } from '../../protocols/common/ballot.ts';
import type { LogTable } from './log-table.ts';
import { scenarioToTable } from './scenario-table.ts';
import { gridToTable, tableToGrid } from './table-grid.ts';
import { tableToScenario } from './table-scenario.ts';
import { printMarkdownTable, readTableText } from './table-text.ts';
import { normalizeValue } from './table-value.ts';
import { tableFromText } from './testing.ts';

/** The protocol, then each row's cells. */
function cellsOf(text: string): string[] {
  const { protocol, cells } = tableToGrid(tableFromText(text));
  return [protocol, ...cells.map((row) => row.join('|'))];
}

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
    ['index 0 1\nn1 1 2\nn2 1', ['||1|2', '||1|'], 'counts from 0'],
    [
      '  3 4\nn1:\nn2: 3 4\nn3: 2',
      ['||2|2||', '||2|2|3|4', '||2|2|2|'],
      'starts at index 3. Every log is assumed to have entries of term 2',
    ],
  ])('say how they differ from the text: %j', (text, rows, note) => {
    expect(cellsOf(text)).toEqual(['raft', ...rows]);
    expect(readTableText(text, 'raft')).toMatchObject({ value: { note: expect.stringContaining(note) as string } });
  });

  it('report how the nodes were renamed, and keep the row of an omitted node', () => {
    expect(readTableText('S1 1\nS3 1', 'raft')).toMatchObject({
      value: { note: 'Renamed rows: S1 is now n1, S3 is now n3.', grid: { cells: { length: 3 } } },
    });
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

  it('keep their slot numbers', () => {
    expect(cellsOf('node,2,3\nn1,1 a,1 b')).toEqual(['multi-paxos', '||1 a|1 b']);
    expect(cellsOf('slot 2  slot 3\nn1 1:a 1:b')).toEqual(['multi-paxos', '||1 a|1 b']);
  });

  it('use the default protocol only if the text fits both', () => {
    expect(readTableText('n1,1 x,1 y', 'raft')).toMatchObject({ value: { fitsBothProtocols: true, grid: { protocol: 'raft' } } });
    expect(readTableText('n1,,1 y', 'raft')).toMatchObject({ value: { fitsBothProtocols: false, grid: { protocol: 'multi-paxos' } } });
  });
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
  ['S1 1 1\nS2 1 x', 'n2, index 2: found “x”; expected a term'],
  ['S1,1,,2\nS2,1,1,2', 'n1, index 2: found nothing; expected a term, because a log has no gaps'],
  ['node,promised,1\nn1,high,3 x', 'n1, promised: found “high”; expected a ballot'],
  ['node,promised,1\nn1,3,3', 'n1, slot 1: found “3”; expected a ballot and a value'],
  ['n1,3.4 x\nn2,', 'n1, slot 1: found “3.4 x”; expected a ballot of one of the 2 nodes'],
  ['node,term,voted for\nn1,3,n2', 'n1, voted for: found “n2”'],
  ['node,color,1,2\nn1,1,1,1', 'Column 2: found the heading “color”'],
  ['Acceptor,seen,taken,content\nA,5,3,x', 'Column 2: found the heading “seen”'],
  ['acceptor,maxBal,maxVBal,maxVal\na1,1,0,x', 'found “0 x”; expected a ballot of at least 1'],
  ['node,promised,1\nn1,3,3 set x 1', 'expected a ballot and a one-word value'],
  ['n1 ∞:x 3.1:y\nn2 2.1:x', 'in place of ∞'],
  ['S1 S2\n1 1\n2', 'Write - in an empty cell'],
  ['S1,1\nS2,1\nTaken from the exam of last year,', 'in the first column; expected a node name'],
  ['S1,1\nS2,1\nTotal,2', 'Found “Total” in the first column'],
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

it('reads back any table that was printed as Markdown or as a scenario', () => {
  fc.assert(
    fc.property(tables, (table) => {
      expect(tableFromText(printMarkdownTable(table))).toEqual(table);
      expect(scenarioToTable(tableToScenario(table))).toEqual({ ok: true, value: table });
    }),
    { numRuns: 300 },
  );
});

it('returns a rectangular grid or a sentence for any text', () => {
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
  fc.assert(
    fc.property(fc.array(piece, { maxLength: 25, size: 'max' }), (pieces) => {
      const read = readTableText(pieces.flat().join(''), 'raft');
      if (!read.ok) return void expect(read.error).toMatch(/^[A-Z].*\.$/s);
      const { cells } = read.value.grid;
      expect(new Set(cells.map((row) => row.length)).size).toBe(1);
      const parsed = gridToTable(read.value.grid);
      if (parsed.ok) expect(parsed.table.rows).toHaveLength(cells.length);
      else expect(parsed.errors[0]!.message).toMatch(/^n\d+, [a-z \d]+: found/);
    }),
    { numRuns: 3000 },
  );
});
