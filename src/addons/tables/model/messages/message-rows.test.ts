import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { samplesByTier } from '../../../../base/tier-testing.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { withNotationLine } from '../../../../core/table/table-notation.ts';
import { TABLE_EXAMPLES } from '../examples.ts';
import { readTableInput } from '../table-input.ts';
import { answerMessageRows } from '../../../diagrams/model/rows/message-answers.ts';
import { readMessageRows } from './message-rows.ts';
import { printMessageRows } from './print-messages.ts';

/** Returns the rows in the short notation, separated by slashes, or the error. */
function read(text: string): string {
  const input = readTableInput(text, 'multi-paxos');
  if (!input.ok || !('messageText' in input.value)) return input.ok ? 'a table of logs' : input.error;
  const messages = readMessageRows(text);
  if (!messages.ok) return messages.error;
  const rows = messages.value.rows.map((row) =>
    row.map(({ kind, ballot, value, mark }) =>
      /^[cr]/.test(kind) ? kind : `${kind[0]!}${ballot}${value ?? ''}${mark === undefined ? '' : `(${mark})`}`,
    ),
  );
  return rows.map((row) => row.join(' ')).join(' / ');
}

it.each([
  'p1 a1A p2',
  'p1 a1,A p2',
  'p1, a1, A, p2',
  'p1 a1vA p2',
  'P1 A1A P2',
  'P 1  A 1  A  P 2',
  'p1 a1:A p2',
  'p1 a1/A p2',
  'p1 a1.A p2',
  'p1 a1(A) p2',
  'p(1) a(1,A) p(2)',
  'P<1> A<1, A> P<2>',
  'prepare(n=1) accept(n=1, v=A) prepare(n=2)',
  'Prepare 1; Accept 1 A; Prepare 2',
  'prepare(1) accept(1, "A") prepare(2)',
  '<- p1   <- a1vA  <- p2',
  '[p1, a1A, p2]',
  'p1 a1A p2  # late',
  'p1 a1A p2 //2nd,late',
  '"p1" "a1A" "p2"',
  'p1, accept(1,"A"), p2',
  'p1 \\quad a1A \\; p2 \\\\',
  'p1 a1A p2 ← too late, as usual',
  'p1 a1A p2 (very slow)',
  'Prepare(1) Accept!(1,A) Prepare(2)',
  'p1 → a1A → p2 ...',
  '`p1` `a1A` | **p2**',
  '$p_1$ $a_{1}A$ $p_2$',
  'p₁ a₁A\u00A0p₂',
])('reads “%s”', (row) => {
  expect(read(`S1: ${row}\nS2: ${row}`)).toBe('p1 a1A p2 / p1 a1A p2');
  expect(read(`A ${row}\nB ${row}`)).toBe('p1 a1A p2 / p1 a1A p2');
});

it.each([
  ['S1: P3.1 A3.1 X P4.5 A4.5X', 'p3.1 a3.1X p4.5 a4.5X'],
  ['A1: p10 a10v10 d10\nA2: p10 a10v?? a11?', 'p10 a10v10 dv10 / p10 a10 a11'],
  ['A: p1 a1foo dfoo\nB: p1 a1 a2 decided(foo)', 'p1 a1foo dfoo / p1 a1 a2 dfoo'],
  ['S1: p1 a1(x=1) a2 7', 'p1 a1x=1 a27'],
  ['S1: p2 p1✗ a1A (rejected) a1(ok) a2B✓', 'p2 p1(rejected) a1A(rejected) a1(accepted) a2B(accepted)'],
  ['S1: p1 crashes reboot p2\nS2: dead...\nS3:\nS4: -', 'p1 crash restart p2 / crash /  / '],
  ['S1: p1 (crash) [reboot] p2 crash/restart\nS2: (nothing)', 'p1 crash restart p2 restart / '],
  ['1. S1 (leader): p1 a1A\n2. S2: p1', 'p1 a1A / p1'],
  ['1: p1 a1A\n2: p1\n3: none', 'p1 a1A / p1 / '],
  ['S1 = [p1, a1A]\nS2 = []', 'p1 a1A / '],
  ['S1: p1 a1A S2: p1, S3: p2', 'p1 a1A / p1 / p2'],
  ['A: p1 a1foo\nB: p1\n  thus a2foo, and so on', 'p1 a1foo / p1'],
  ['S1 p1 a1A p1 a1,A\nS2', 'p1 a1A p1 a1A / '],
  ['S3: p1\nS1: p2', 'p2 /  / p1'],
  ['Alice: p1\nBob: p1\nCarol: -', 'p1 / p1 / '],
  ['Alice: -\nBob: p1\nCarol: -\nDave: -', ' / p1 /  / '],
  ['S1: p1 a1A; S2: p1; S3: p2', 'p1 a1A / p1 / p2'],
  ['S1,p1,a1A\r\nS2,p1,\r\nS3,,"a1,A"', 'p1 a1A / p1 / a1A'],
  ['| Acceptor | 1 | 2 |\n|---|---|---|\n| Server 1 | p1 | a1A |\n| Server 2 | p1 | |', 'p1 a1A / p1'],
  ['\\begin{tabular}{lll}\n$S_1$ & p1 & a1A \\\\ \\hline\n$S_2$ & p1 & \\\\\n\\end{tabular}', 'p1 a1A / p1'],
  ['Example 2:\nS1 starts with n=1\n`S1`: -> proposes A\n`S1`: p1 a1A\n`S2`: p1\n"p1" means a Prepare\nIs A chosen?', 'p1 a1A / p1'],
  ['Timeline:\nAlice: p1\nBob: p1\n\nA question follows.', 'p1 / p1'],
  [
    '\\begin{tabular}{lll}\n\\toprule S1 & p1 & a1A\\\\\n\\rowcolor{gray!20} S2 & p1 & \\\\[2pt]\n\\emph{S3} & & \\\\\n\\end{tabular}',
    'p1 a1A / p1 / ',
  ],
  ['\\begin{tabular}{lll} A1 & p1 & a1A \\\\ A2 & p1 & \\end{tabular}', 'p1 a1A / p1'],
  ['| Acceptor | P1 | P2 |\n|-|-|-|\n| _S1_ | p1 | *a1A* |\n| <b>S2</b> | p1 | |\n| *S3* | | |', 'p1 a1A / p1 / '],
  ['Alice p1 a1A\nBob p1\nFollow-up', 'p1 a1A / p1'],
  ['us-east p1 a1A\nus-west p1\nasia p2', 'p1 a1A / p1 / p2'],
  [
    'Single-decree Paxos\nS1: p1 a1A\nS2: p1\n# S3: p1 is late\n% S4 & p1 \\\\\nWhat happens after p1 a1A?\nNobody receives p2',
    'p1 a1A / p1',
  ],
  ['S1: p1 a1A\n# S2: p1', 'p1 a1A'],
  ['S1: p5 Promise(5) a5? Accepted(5,K)\nS2: p6->ok p5 Nack(6)', 'p5(accepted) a5K(accepted) / p6(accepted) p5(rejected)'],
  ['S1: Promise(5) Accepted(5,K)\nS2: p5 prepare_ok(5) (crashed)', 'p5(accepted) a5K(accepted) / p5(accepted) crash'],
  ['Acceptor,1,2,Why\nS1,p1,a1A,voted first\nS2,p1,,did not hear\nS3,,,down all day', 'p1 a1A / p1 / '],
  ['Step,S1,S2,S3\n1,p1,p1,\n2,a1A,,p2', 'p1 a1A / p1 / p2'],
])('reads %j', (text, rows) => expect(read(text)).toBe(rows));

it.each([
  ['S1: p1\nS2: p1 x1A', 'Line 2: found “x1A”; expected a Prepare such as p1'],
  ['S1: p1\nS2: q1 a1A', 'Line 2: found “q1”'],
  ['Alice: p1\nBob: p1\n\nCarol: q1 a1A', 'Line 4: found “q1”'],
  ['S1: p1\nS2: p1\nS3 is slow', 'Line 3: found “is”'],
  ['S1: p(1,2)\nS2: p(1,2)', 'Line 1: found “p(1,2)”; expected a Prepare'],
  ['S1: p1 a1A*', 'found “a1A*”'],
  ['Proposer 1: p1\nS1: p1', 'only the rows of acceptors'],
  ['S1: p1\nthe slow acceptor: p1', 'Line 2: found “the slow acceptor: p1”'],
  ['S1: p1 p2 rejected a1', 'as in a1A(rejected)'],
  ['S1: p1 a1 lost', 'only the messages that the acceptor receives'],
  ['S1: p1 a1A (never received)', 'Line 1: found “(never”'],
  ['S1: p1 a1A Accepted(1,B)', 'with the same value'],
  ['S1: p1 Nack(7)', 'directly after its Prepare or Accept'],
  ['S1: p1 a1A\nS2: p1\nP1: crash', 'Line 3: found “P1: crash”'],
  ['S1: p1 a1A\nS2: p1\nP1: p1 a1A', 'only the rows of acceptors'],
  ['S1: p1 a1A\nP2 wants Y', '“P2”, which has no ballot'],
  ['S1: p1 a1A\nAlice wants Y', 'lines such as “P2 wants Y”'],
  ['S1: p1 a1A\nS2: p1 ~~a1A~~', 'Line 2'],
  ['S1 & p1 & \\multirow{2}{*}{a1A} \\\\\nS2 & p1 & \\\\', 'in a merged cell'],
  ['S1: p1 a1 (foo)', 'found “(foo)”'],
  ['Firstofthenodes p1 a1A\nSecondofthenodes p1 a1A', 'an acceptor’s name'],
  ['S1: p1 a1 dog', 'as in a1:dog'],
  ['S1: p1 crash p2', 'found “p2” after a crash'],
  ['S1: p1 p2.1', 'every ballot in the same form as 1'],
  ['S1: p1\nS1: p2', '“S1” in two rows'],
  ['p1 p2 a2A\np1 p2', 'an acceptor’s name, a colon'],
  ['p1 a1A\np1 a1A', 'an acceptor’s name, a colon'],
  ['S1: p1 a1A\n    p2 a2A\nS2: p1', 'Line 2: found “p2 a2A”; expected an acceptor’s name'],
  [`S1: ${'p1 '.repeat(201)}`, 'at most 200 events'],
])('names the cause for %j', (text, error) => expect(read(text)).toContain(error));

it.each([
  'P1 P2 P3\n1 1 1\n2 2 -',
  'node P1 P2 P3\nterm 2 2 2\nvotedFor P1 P1 P2\n1 1 1 1',
  'S1,p 1,a 2\nS2,p 1,a 2',
  'S1: p1@1\nS2: p1@1',
  'S1 1 2\nS2 1 2\nNote: p1 is the leader.',
  'S1 1 x\nS2 1 2',
])('leaves %j a table of logs', (text) => expect(read(text)).toBe('a table of logs'));

it('reads the wanted value of each proposer', () => {
  expect(readMessageRows('P1 wants X, P2 wants Y.\nS1: p3.1 p3.2 p4.1 p5.3')).toMatchObject({
    value: { wantedValues: ['X', 'Y', 'X', null], reading: { ignoredLines: [] } },
  });
});

it.each([
  ['a1K Promise(2, 1, K)', 'yes'],
  ['a1K p2 Promise(2, (K, 1))', 'yes'],
  ['Promise(2, null)', 'yes'],
  ['a1? Promise(2, K) a2K', 'yes'],
  ['a1? Promise(2, K) a2L', 'no'],
  ['a1K Promise(2, none)', 'no'],
  ['a1K Promise(2, 1, L)', 'no'],
  ['a1K Promise(3, 2, K)', 'no'],
  ['Promise(2, 1, K)', 'no'],
])('checks the reported vote in “p1 %s”', (events, verdict) => {
  const messages = readMessageRows(`S1: p1 ${events}`);
  expect(messages.ok && answerMessageRows(messages.value)[0]!.findings[0]!.verdict).toBe(verdict);
});

for (const { size, tags } of samplesByTier({ slow: 100, soak: 400 }))
  it(`reads every line that lists messages, or refuses the text (${size} texts)`, { tags }, async () => {
    const names = [
      'S#',
      'acc-#',
      '*S#*',
      '~~S#~~',
      '\\midrule S#',
      '\\mine{S#}',
      '[S#](x)',
      'slow old S#',
      'S#†',
      'a.very.long.name.#',
      '(#)',
    ];
    const row = fc.tuple(fc.constantFrom(...names), fc.subarray(['p1', 'a1A', 'P 2', 'accept(2, A)'], { minLength: 1 }));
    await fc.assert(
      fc.property(row, fc.nat(2), fc.constantFrom(' ', ',', '\t', ' | ', ' & '), ([name, events], position, separator) => {
        const rows = [0, 1, 2].map((i) => (i === position ? [name.replace('#', String(i + 1)), ...events] : [`S${i + 1}`, 'p1', 'a1A']));
        const text = rows.map((cells) => cells.join(separator)).join('\n');
        const messages = readMessageRows(text);
        if (messages.ok)
          expect(
            messages.value.rows.map(({ length }) => length),
            text,
          ).toEqual(rows.map(({ length }) => length - 1));
        else expect(messages.error, text).toMatch(new RegExp(`^Line ${position + 1}(, column 1)?: found`));
      }),
      { numRuns: size },
    );
  });

it('names the acceptors as typed', () => {
  const namesOf = (text: string): unknown => {
    const messages = readMessageRows(text);
    return messages.ok && messages.value.notation.names;
  };
  expect(namesOf('S1: p7 p9\nS3: p7')).toBe('S1');
  expect(namesOf('P1: p3.1 p4.1\nP2: p3.2')).toBe('P1');
});

for (const { size, tags } of samplesByTier({ slow: 30, soak: 400 }))
  it(`answers any edit of a valid text or refuses it in one sentence, and reads its own output (${size} texts)`, { tags }, async () => {
    const pieces = fc.oneof(
      fc.constantFrom(
        ...'p a d v 0 1 2 . , : ? ( ) A S2 ✗ crash reboot (rejected) Promise(9,7,K) Nack ← | = n1 no-op'.split(' '),
        ' ',
        '\n',
      ),
      fc.string({ unit: 'grapheme', maxLength: 3 }),
    );
    const { text: example } = TABLE_EXAMPLES.find(({ title }) => title.includes('messages'))!;
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(example.length), fc.nat(2), pieces), { maxLength: 5 }), (edits) => {
        const text = edits.reduce((all, [at, removed, piece]) => all.slice(0, at) + piece + all.slice(at + removed), example);
        const messages = readMessageRows(text);
        if (!messages.ok) return void expect(messages.error).toMatch(/^[^\n]{10,300}\.$/);
        const reread = readMessageRows(printMessageRows(messages.value));
        expect(reread.ok && printMessageRows(reread.value)).toBe(printMessageRows(messages.value));
        const answers = answerMessageRows(messages.value);
        expect(JSON.stringify(answers)).not.toMatch(/undefined|NaN/);
        const { scenario } = answers[0]!.findings[0]!;
        if (scenario)
          expect(loadAndSetUpScenario(withNotationLine(scenario, messages.value.notation)), scenario).toMatchObject({ ok: true });
      }),
      { numRuns: size },
    );
  });

it('refuses a lone word beside rows with proper names, and reads a row with a dash', () => {
  const rows = 'Alice: p1 a1X\nBob: p1 a1X';
  for (const line of ['Discuss', 'Discuss:'])
    expect(readMessageRows(`${rows}\n${line}`)).toMatchObject({ error: expect.stringMatching(/^Line 3: .*“Discuss: -”/) });
  expect(readMessageRows(`${rows}\nCarol (never asked): -`)).toMatchObject({ value: { rows: { length: 3 } } });
});
