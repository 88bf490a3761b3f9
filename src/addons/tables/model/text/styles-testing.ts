// Writes random tables of logs in the styles that the reader accepts.
import * as fc from 'fast-check';
import type { Ballot } from '../../../../consensus/ballot.ts';
import type { LogTable, TableEntry } from '../../../../core/table/log-table.ts';

const FORMATS = ['csv', 'semicolons', 'tsv', 'markdown', 'latex', 'aligned', 'words', 'columns', 'pairs', 'printed'] as const;
const NAMES: readonly ((index: number) => string)[] = [
  (i) => `n${i + 1}`,
  (i) => `S${i + 1}`,
  (i) => `S${i}`,
  (i) => `peer${i}`,
  (i) => `Server ${i + 1}`,
  (i) => `Servidor ${i + 1}`,
  (i) => 'ABCDE'[i]!,
  (i) => ['Ada', 'Émile', 'Иван', 'Chidi', 'Mei'][i]!,
];
const VOTES: readonly ((ballot: string, value: string) => string)[] = [
  (b, v) => `${b}:${v}`,
  (b, v) => `(${b}, ${v})`,
  (b, v) => `${v}@${b}`,
  (b, v) => `${v} in ${b}`,
];
const LATEX_VALUES: Readonly<Record<string, string>> = {
  v̄: '$\\bar{v}$',
  v̂: '$\\hat v$',
  "v'": '$v^\\prime$',
  v_α: '$v_{\\alpha}$',
  β: '$\\beta$',
};
const LATEX_MARKUP = [
  '#',
  '\\textbf{#}',
  '\\textcolor{red}{#}',
  '{\\color[rgb]{0,0,1}#}',
  '\\cellcolor[gray]{0.9}#',
  '\\multicolumn{1}{|c|}{#}',
  '#\\phantom{2}',
];
const LATEX_WRAPPERS = [
  ['\\begin{tabular}{@{}l|*{9}{c}@{}}\\toprule', '\\bottomrule\\end{tabular}'],
  ['\\[ \\begin{array}{lccc}', '\\end{array} \\]'],
  ['\\begin{table}[h]\\centering\n\\begin{tabularx}{\\textwidth}{lXXX}\n\\rowcolor{gray!20}', '\\end{tabularx}\\label{t}\\end{table}'],
  ['\\begin{longtable}[c]{lccc}\\hline', '\\end{longtable}'],
] as const;
const MARKDOWN_MARKUP = ['#', '**#**', '*#*', '`#`', '<b>#</b>'];
/** Markup that the reader must refuse, because it may change what a cell says. */
const UNKNOWN_MARKUP = { latex: '\\sout{#}', markdown: '~~#~~' } as const;
const REMARKS = [
  'Table 1: Logs',
  'Figure 7. The logs after a crash',
  'Tabelle 2: Protokolle der Server',
  'Tableau 1 : Journaux',
  'Таблица 3: Журналы',
  '表1：日志',
  '* not yet committed',
  'Which entries are safe?',
  'Page 7',
  'Seite 7',
  'Taulukko 4: Lokit',
  '7',
  '- 12 -',
];

export const tableStyles = fc.record({
  format: fc.constantFrom(...FORMATS),
  terms: fc.boolean(),
  /** For each node: its promise, its vote, and the round, owner and value of each entry. */
  nodes: fc.array(
    fc.record({
      promised: fc.integer({ min: 1, max: 12 }),
      vote: fc.nat(4),
      log: fc.array(
        fc.option(
          fc.tuple(fc.integer({ min: 1, max: 12 }), fc.nat(5), fc.constantFrom('x', 'y', '100', 'v', ...Object.keys(LATEX_VALUES))),
        ),
        { maxLength: 4 },
      ),
    }),
    { minLength: 2, maxLength: 5 },
  ),
  hasState: fc.boolean(),
  hasOwners: fc.boolean(),
  firstSlot: fc.nat(1),
  corner: fc.constantFrom('Node', 'Server', 'Acceptor', 'Knoten', ''),
  /** Each number selects a name, a notation or a kind of markup. */
  choices: fc.array(fc.nat(999), { minLength: 8, maxLength: 8 }),
  above: fc.subarray(REMARKS, { maxLength: 2 }),
  below: fc.subarray(REMARKS, { maxLength: 2 }),
  hasUnknownMarkup: fc.constantFrom(false, false, false, true),
});
type TableStyle = typeof tableStyles extends fc.Arbitrary<infer T> ? T : never;

interface WrittenTable {
  readonly text: string;
  readonly table: LogTable;
  readonly names: readonly string[];
  readonly hasUnknownMarkup: boolean;
}

const pick = <T>(items: readonly T[], choice: number): T => items[choice % items.length]!;

export function writeTable(style: TableStyle): WrittenTable {
  const { format, terms, nodes, hasState, choices } = style;
  const names = nodes.map((_, i) => pick(NAMES, choices[0]!)(i));
  const firstNumber = names[0]!.endsWith('0') ? 0 : 1;
  const ballotOf = (round: number, owner: number): Ballot => ({ round, node: !terms && style.hasOwners ? owner + 1 : 0 });
  const rows = nodes.map(({ promised, vote, log }, i) => {
    // The first node has an entry of its own, so that every table has a slot and, with owners, one other than 0.
    const given = [...(i === 0 ? [[1, 1, 'x'] as const] : []), ...log].filter((entry) => !terms || entry !== null);
    const hasValues = !terms || format === 'printed';
    const entries = given.map((entry) => entry && { ballot: ballotOf(entry[0], entry[1]), value: hasValues ? entry[2] : null });
    return {
      promised: hasState ? ballotOf(promised, vote) : null,
      ...(hasState && terms ? { votedFor: (vote % nodes.length) + 1 } : {}),
      entries: entries.slice(0, entries.findLastIndex((entry) => entry !== null) + 1),
    };
  });
  const writeBallot = ({ round, node }: Ballot): string => (node === 0 ? String(round) : `${round}.${node - 1 + firstNumber}`);
  const slots = Array.from({ length: Math.max(...rows.map(({ entries }) => entries.length)) }, (_, i) => i);
  const stateHeadings = !hasState ? [] : terms ? ['Term', 'Voted for'] : ['Promised'];
  const states = rows.map(({ promised, votedFor }) => [
    ...(promised === null ? [] : [writeBallot(promised)]),
    ...(votedFor === undefined
      ? []
      : [choices[1]! % 2 === 0 && !names[0]!.includes(' ') ? names[votedFor - 1]! : String(votedFor - 1 + firstNumber)]),
  ]);
  const writeEntry = (entry: TableEntry | null | undefined): string[] => {
    if (format === 'pairs' && !terms) return entry ? [writeBallot(entry.ballot), entry.value!] : ['', ''];
    if (!entry) return [''];
    const value = format === 'latex' ? (LATEX_VALUES[entry.value ?? ''] ?? entry.value) : entry.value;
    return [value === null ? writeBallot(entry.ballot) : pick(VOTES, choices[2]!)(writeBallot(entry.ballot), value)];
  };
  const slotHeadings = slots.map(
    (slot) => `${slots.length > 1 ? pick(['', terms ? 'Index ' : 'Slot '], choices[3]!) : ''}${slot + style.firstSlot}`,
  );
  const body = rows.map(({ entries }, i) => {
    const cells = [...states[i]!, ...slots.flatMap((slot) => writeEntry(entries[slot]))];
    // A proper name needs more than one number after it, or it could be a remark.
    const couldBeRemark = names[0] === 'Ada' && /^\d*$/.test(cells.filter((cell) => cell !== '').join(' '));
    return [names[i]!, ...(couldBeRemark && cells.includes('') ? cells.with(cells.indexOf(''), '-') : cells)];
  });
  // These first headings could also be names.
  const isAmbiguous =
    style.corner === 'Knoten' ? names[0] === 'Ada' : style.corner === 'Server' && names[0] === 'Server 1' && style.firstSlot === 0;
  const headings = [isAmbiguous ? 'Node' : style.corner, ...stateHeadings];
  const grid =
    format === 'pairs' && !terms
      ? [
          [...headings, ...slotHeadings.flatMap((heading) => [heading, ''])],
          [...headings.map(() => ''), ...slots.flatMap(() => ['Ballot', 'Value'])],
          ...body,
        ]
      : [[...headings, ...slotHeadings], ...body];
  const lines =
    format === 'printed'
      ? rows.map(({ entries }, i) =>
          printNode(
            names[i]!,
            states[i]!,
            entries.map((entry) => entry && [writeBallot(entry.ballot), entry.value!]),
            style,
          ),
        )
      : writeGrid(grid, style);
  return {
    text: [...style.above, ...lines, ...style.below].join(pick(['\n', '\r\n'], choices[4]!)),
    table: {
      protocol: terms ? 'raft' : 'multi-paxos',
      rows,
      ...(format !== 'printed' && style.firstSlot === 0 && { countsFromZero: true }),
    },
    names,
    hasUnknownMarkup: style.hasUnknownMarkup && format in UNKNOWN_MARKUP,
  };
}

function writeGrid(grid: readonly (readonly string[])[], { format, choices, hasUnknownMarkup }: TableStyle): string[] {
  const delimit = (rows: typeof grid, separator: string): string[] =>
    rows.map((row) => row.map((cell) => (cell.includes(separator) ? `"${cell}"` : cell)).join(separator));
  const markUp = (markups: readonly string[], unknown: string): string[][] =>
    grid.map((row, i) =>
      row.map((cell, k) => {
        const markup = hasUnknownMarkup && i === 1 && k === 0 ? unknown : pick(markups, choices[5]! * (i + 2 * k));
        return cell === '' ? '' : markup.replace('#', () => cell);
      }),
    );
  const columns = grid[0]!.map((_, k) => grid.map((row) => row[k]!));
  if (format === 'latex') {
    const [begin, end] = pick(LATEX_WRAPPERS, choices[6]!);
    const rule = pick(['', ' \\hline', '[2pt] \\cmidrule(lr){1-2}', ' % a comment & more'], choices[7]!);
    return [begin, ...markUp(LATEX_MARKUP, UNKNOWN_MARKUP.latex).map((row) => `${row.join(' & ')} \\\\${rule}`), end];
  }
  if (format === 'markdown') {
    const rows = markUp(MARKDOWN_MARKUP, UNKNOWN_MARKUP.markdown).toSpliced(
      1,
      0,
      columns.map(() => '---'),
    );
    return rows.map((row) => `| ${row.join(' | ')} |`);
  }
  if (format === 'aligned') {
    const widths = columns.map((column) => Math.max(...column.map((cell) => cell.length)));
    return grid.map((row) =>
      row
        .map((cell, k) => (k > 0 && choices[6]! % 2 === 0 ? cell.padStart(widths[k]!) : cell.padEnd(widths[k]!)))
        .join('  ')
        .trimEnd(),
    );
  }
  if (format === 'words') return grid.map((row, i) => row.map((cell) => cell || (i === 0 ? '' : '-')).join(' '));
  if (format === 'columns' && /^[nSAp](\d|eer|erver |$)/.test(grid[1]![0]!)) return delimit(columns, '\t');
  return delimit(grid, format === 'csv' ? ',' : format === 'semicolons' ? ';' : '\t');
}

/** Prints a node as Go does with `%v`, `%+v` and `%#v`, or as Python prints tuples, dicts and records. */
function printNode(
  name: string,
  state: readonly string[],
  log: readonly (readonly string[] | null)[],
  { terms, choices }: TableStyle,
): string {
  const key = terms ? 'Term' : 'Ballot';
  const [start, separator, end, gap, print] = pick<readonly [string, string, string, string, (ballot: string, value: string) => string]>(
    [
      ['[', ' ', ']', '<nil>', (b, v) => `{${b} ${v}}`],
      ['[', ' ', ']', `{${key}:0 Command:<nil>}`, (b, v) => `{${key}:${b} Command:${v}}`],
      ['[]main.Entry{', ', ', '}', `main.Entry{${key}:0, Value:interface {}(nil)}`, (b, v) => `main.Entry{${key}:${b}, Value:"${v}"}`],
      ['[', ', ', ']', 'None', (b, v) => `(${b}, "${v}")`],
      ['[', ',\n ', ']', 'None', (b, v) => `{'${key.toLowerCase()}': ${b}, 'value': "${v}"}`],
      ['[', ', ', ']', 'None', (b, v) => `Entry(command="${v}", ${key.toLowerCase()}=${b})`],
    ],
    choices[6]!,
  );
  const list = `${start}${log.map((entry) => (entry === null ? gap : print(entry[0]!, entry[1]!))).join(separator)}${end}`;
  const variables = state.map((text, i) => `${(terms ? ['currentTerm', 'votedFor'] : ['promised'])[i]!}=${text} `);
  return `${name}: ${variables.join('')}${state.length > 0 ? 'log=' : ''}${list}`;
}
