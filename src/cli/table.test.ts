import { expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { loadAndSetUpScenario } from '../core/scenario/open-scenario.ts';
import type { TableAnswer } from '../core/table/table-solver.ts';
import { runCli } from './testing.ts';
import { listNotations } from '../base/notation/testing.ts';
import { printNotation } from '../base/index.ts';

const table = (input: string, ...options: readonly string[]): ReturnType<typeof runCli> => runCli(['table', '-', ...options], input);

it('prints the table that it read and the five answers with their reasons', async () => {
  const { code, out, err } = await table('S1 1 2\nS2 1 2\nS3 1');
  expect([code, err]).toEqual([0, '']);
  expect(out).toMatch(/^\| S3 +\| +\| +\| 1 +\| +\|$/m);
  expect(out.match(/^[A-Z].*\?/gm)).toHaveLength(5);
  expect(out).toMatch(/S3: cannot be elected\n {4}\S/);
});

it('exits with 1 for an impossible table, in any format, and with 3 for an invalid cell', async () => {
  const scenario = { format: 'synod-scenario', version: 1, cluster: { protocol: 'raft' }, steps: [{ holds: 'n1 log 2 1' }] };
  for (const input of ['2 1\n1\n1', 'cluster 3 protocol=raft\nholds n1 log 2 1', JSON.stringify(scenario)])
    expect(await table(input)).toMatchObject({ code: 1, out: expect.stringContaining('Is this state possible? No.') as string });
  expect(await table('1 x 1')).toMatchObject({ code: 3, err: expect.stringContaining('n1, index 2: found “x”') as string });
});

it('keeps the names, the ballots and the values as they were typed', async () => {
  const { out, err } = await table('node promised 1\nS1 2.3 1.1:add\nS2 2.3 1.1:add\nS3 2.3 -');
  expect([err, out]).toEqual(['', expect.stringContaining('A majority (S1 and S2) voted for add in slot 1, all in ballot 1.1.')]);
  expect(out).not.toMatch(/n\d/);
  expect((await table('leader 1 2\n(a) 1 2\n(b) 1')).out).toContain('Can be elected: leader and a. Cannot be elected: b.');
  expect((await table('node promised 1\nS0 1.0 1.0:x\nS1 1.0 -')).out).toContain('| S0   | 1.S0     | 1.S0 x |');
  expect(await table('node promised 1\nA 1.B 1.B:x\nB 1.B -')).toMatchObject({ err: '', out: expect.stringContaining('1.B x') as string });
});

it('uses the notation of a scenario, and prefers that of the option', async () => {
  expect((await table('notation names=A\ncluster 3\nholds n1 voted 1 2 x')).out).toContain('Can be elected: A, B and C.');
  expect((await table('S1 1\nS2 1', '--notation', 'names=A')).out).toContain('Can be elected: A and B.');
});

it('says why it cannot keep a name', async () => {
  expect((await table('Constantinople 1 2\nRome 1')).err).toMatch(
    /^Renamed rows: Constantinople is now n1, Rome is now n2\..*at most 10 characters/,
  );
});

it('answers rows of messages, and gives their run in the JSON', { tags: ['slow'] }, async () => {
  const rows = 'S1: p7 a7K p9\nS2: p7 p8 a8L\nS3: p8 p9 a9K';
  const { code, out } = await table(rows);
  expect([code, out]).toEqual([0, expect.stringContaining('Which value is chosen? None.')]);
  expect(out).toContain('| S2       | Prepare(7), Prepare(8), Accept(8, L) |');
  const { answers } = JSON.parse((await table(rows, '--json')).out) as { answers: { findings: { scenario: string }[] }[] };
  expect(loadAndSetUpScenario(answers[0]!.findings[0]!.scenario).ok).toBe(true);
  expect(await table(rows.replace('a9K', 'a9L'))).toMatchObject({
    code: 1,
    out: expect.stringContaining('S1 reports K in ballot 7') as string,
  });
  expect(await table(rows.replace('p8', 'q8'))).toMatchObject({ code: 3, err: expect.stringContaining('Line 2: found “q8”') as string });
});

it('keeps the case of the first word in a line', async () => {
  expect((await table('A 1\nB 1')).out).toContain('Can be elected: A and B.');
  expect(await table('S1 S2 S3\nX@1 X@1 -', '--protocol', 'multi-paxos')).toMatchObject({ code: 0 });
});

it('prints the ignored lines, and adds the names and the ignored lines to the JSON', async () => {
  const { err, out } = await table("{'A': [1, 2],\n 'B': [1]}\nFigure 2", '--json');
  expect(err).toBe('Renamed rows: A is now n1, B is now n2.\nIgnored line 3: Figure 2\n');
  expect(JSON.parse(out)).toMatchObject({
    reading: {
      names: [
        { name: 'A', node: 1 },
        { name: 'B', node: 2 },
      ],
      ignoredLines: [{ line: 3, text: 'Figure 2' }],
      notes: [],
    },
  });
});

it('answers a table whose proposer has no row', async () => {
  const { code, out } = await table('node promised 1\nA1 2.4 2.4:x\nA2 2.4 -\nA3 none -', '--json');
  expect([code, out]).toEqual([0, expect.stringContaining('the table has no row for n4')]);
});

it('keeps the omitted promises of a scenario unknown', async () => {
  const { out } = await table('cluster 3\nholds n1 voted 1 2.n1 x\nshow log');
  expect(out).toMatch(/^\| n2 +\| +\| +\|$/m);
});

it('asks for the protocol only if the table fits both', async () => {
  expect((await table('1:x\n1:x\n-')).err).toContain('Use --protocol');
  expect(await table('1:x\n1:x\n-', '--protocol', 'raft')).toMatchObject({ err: '', out: expect.stringMatching(/^Raft/) as string });
  expect((await table('1 1\n1', '--protocol', 'multi-paxos')).err).toContain('is for Raft');
});

it('says who can be elected at the end of a run, or at an earlier event', async () => {
  const isolated = ['timeout n3', 'run until leader n3', 'isolate n3', 'command x=1 to n3 5 times', 'run 50ms'];
  const run = ['cluster 3 exact protocol=raft timeout=1s', ...isolated, 'timeout n1', 'run 100ms'].join('\n');
  expect((await table(run)).out).toContain('Who can be elected? Can be elected: n1 and n2. Cannot be elected: n3.');
  expect((await table(run, '--event', '0')).out).toContain('Can be elected: n1, n2 and n3.');
});

it.each(['n1,1.1 a,1.1 b\nn2,1.1 a,\nn3,,', '1 2\n1 3\n1'])('gives each "yes" in the JSON a scenario that runs: %j', async (text) => {
  const { out } = await table(text, '--json');
  const { answers } = JSON.parse(out) as { answers: { question: string; findings: { verdict: string; scenario: string | null }[] }[] };
  expect(answers.map((answer) => answer.question)).toEqual(['possible', 'chosen', 'elected', 'proposed', 'lost']);
  for (const { verdict, scenario } of answers.flatMap((answer) => answer.findings))
    expect(scenario !== null && loadAndSetUpScenario(scenario).ok).toBe(verdict === 'yes');
});

const AMBIGUOUS_VALUES = 'node,promised,1,2,3,4\nA,3.1,3.1 n2,2.2 2.n1,2.2 vote,2.2 ballot\nB,3.1,3.1 n2,,,\nC,3.1,,,,';

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  listNotations().map(printNotation),
)('keeps values that look like nodes, ballots or terms under %s', async (line) => {
  const { out } = await table(AMBIGUOUS_VALUES, '--notation', line);
  for (const text of ['slot 1 (n2)', 'slot 2–4 (2.n1, vote, ballot)', ' n2 in slot 1, all ']) expect(out).toContain(text);
});

it('prints the same single numbers in the table and the answers, and says how they are formed', async () => {
  const { out } = await table(AMBIGUOUS_VALUES, '--notation', 'ballots=25 words=proposal');
  expect(out).toMatch(/^\| A +\| 31 +\| 31 n2 +\| 22 2\.n1 /m);
  expect(out).toContain('The last digit of a proposal number is its node (A has 1, B has 2, and so on)');
  expect(out).toContain('accepted n2 in slot 1, all with proposal number 31.');
});

it('prints the same JSON in every notation', async () => {
  expect(await table(AMBIGUOUS_VALUES, '--json', '--notation', 'names=S1 words=proposal')).toEqual(await table(AMBIGUOUS_VALUES, '--json'));
});
it('names the first line of a sequence diagram that breaks a rule, and the switch that allows it', { tags: ['slow'] }, async () => {
  const lines = ['P -> A, B: Prepare(3)', 'P -> A, B: Accept(3, plum)', 'Q -> B, C: Prepare(8)', 'Q -> B, C: Accept(8, pear)'];
  const { code, out } = await table(['# Notes', '```mermaid', 'sequenceDiagram', ...lines, '```'].join('\n'), '--json');
  expect(code).toBe(1);
  expect(JSON.parse(out)).toMatchObject({
    reading: { ignoredLines: [{ line: 1 }] },
    actors: ['A', 'B', 'C', 'P', 'Q'].map((name) => ({ name })),
    answers: [{ findings: [{ line: 7, rule: 'L3' }] }, { summary: 'Chosen: plum in ballot 3.' }],
  });
  expect((await table(lines.join('\n'))).out).toMatch(/What really happens: .*Possible with the rule switch.*Footnote: /s);
  expect((await table(lines.join('\n').replace('pear', 'plum'))).code).toBe(0);
});

it('does not call rows of messages Multi-Paxos', async () => {
  expect((await table('S1: p1 a1A\nS2: p1\nS3: -')).out).toMatch(/^Paxos/);
});

it('judges a Multi-Paxos diagram', { tags: ['slow'] }, async () => {
  const text = 'S1 -> S2, S3: Accept(5, pos=1, red)\nS1 -> S2, S3: Accept(5, pos=2, blue)';
  const { code, out } = await table(text);
  expect(code).toBe(0);
  expect(out).toMatch(/^Multi-Paxos.*Chosen: slot 1 \(red\) and slot 2 \(blue\)/s);
  const illegal = await table(`${text}\nS1 -> S2: Accept(5, pos=2, green)`, '--json');
  expect(illegal.code).toBe(1);
  expect(JSON.parse(illegal.out)).toMatchObject({ answers: [{ findings: [{ line: 3, rule: 'L5' }] }] });
});

it.each([
  ['P    A  B\nX--->|->|  Prepare(1)\n|<---X--X  Promise(1)', /Line \d.*: found /],
  ['C1: |-Wx1-|\nC2:    |-Rx1-|', /Line 1.*: found “-Wx1-”/],
  ['State 2:\n/\\ maxBal = (a1 :> 1)\n/\\ msgs = {}', /Line 3: found /],
])('refuses %j, which is in another notation', async (text, error) => {
  expect(await table(text)).toMatchObject({ code: 3, err: expect.stringMatching(error) as string });
});

const WITH_QUESTION = '| Node | 1 |\n|---|---|\n| S1 | 1.1 x |\n| S2 | 1.1 z |\n| S3 | |\n\nS3 -> S2: Prepare(2)';

it.each([
  ['table', 0, 'Node,1,2,Remark\nS1,1.1 x,1.1 y,S1 -> S2: Accept was lost\nS2,1.1 x,,waiting for the leader\nS3,,,has been down all day'],
  ['table', 1, WITH_QUESTION],
  ['rows', 0, 'S1: p1 a1A\nS2: p1\nS3 sends Prepare(2) to S2. What must it propose?'],
  ['sequence', 0, '# Notes\nThis page is\nabout consensus.\n```mermaid\nsequenceDiagram\nP1->>A1: Prepare(1)\n```'],
  [null, 0, 'cluster 3\nholds n1 voted 1 2 x'],
])('names the reader %s in the JSON, and exits with %i', async (readAs, exitCode, text) => {
  const { code, out } = await table(text, '--json');
  expect([code, JSON.parse(out)]).toMatchObject([exitCode, { readAs }]);
});

it('names the reader, also if it fails, and obeys --read-as', async () => {
  const advice = 'Read as: table of logs. If that is wrong, use --read-as rows or --read-as sequence.\n';
  expect((await table(WITH_QUESTION)).out).toContain(advice);
  expect((await table('S1 1\nS1 2')).err).toContain(advice);
  expect((await table(WITH_QUESTION, '--read-as', 'sequence')).out).toContain('Read as: sequence of messages.\n');
  expect((await table(WITH_QUESTION, '--read-as', 'rows')).code).toBe(3);
  expect((await table(`${WITH_QUESTION}\nsequenceDiagram`, '--read-as', 'table')).code).toBe(1);
});

it('exits with 4 if the first answer is undecided', async () => {
  const { code, out } = await table('P -> A: Prepare(3)\nP -> A, B, C: Accept(3, plum)');
  expect([code, out]).toEqual([4, expect.stringContaining('Is this sequence possible? Undecided.')]);
});

it.each([
  ['a table from slot 0', 'Node 0 1 2\nA 2.1:p 2.1:q 2.1:r\nB 2.1:p 2.1:q -\nC - - -', [0, 2], [1, 2]],
  ['a Raft table from index 0', 'Index 0 1\nA 1 2\nB 1 2\nC 1', [0, 1], [0, 1]],
  ['a diagram of one slot', 'S1 -> S2: Accept(3, slot=7, plum)', [7], [undefined]],
])('has the written slot numbers in the JSON of %s', async (_title, text, slots, lastSlots) => {
  const { answers } = JSON.parse((await table(text, '--json')).out) as { answers: TableAnswer[] };
  expect(answers[1]!.findings.map(({ claim }) => 'slot' in claim && claim.slot)).toEqual(slots);
  expect(answers[1]!.findings.map(({ lastSlot }) => lastSlot)).toEqual(lastSlots);
});

it('says that it takes the rows for the whole cluster if that may be wrong', async () => {
  const rows = 'Leader: 1 1 4 4\nS2: 1 1 2';
  expect((await table(rows)).out).toMatch(
    /No\. Synod takes the 2 rows for the whole cluster\..*cluster of 3 nodes, these logs are possible/s,
  );
  expect(await table(`${rows}\nS3: -`)).toMatchObject({ code: 0, out: expect.not.stringContaining('whole cluster') as string });
  expect((await table('S1: 1\nS2: 1')).out).toContain('Yes. Synod takes the 2 rows for the whole cluster.');
  expect((await table('S1: 2 1\nS2: 1\nS3: 1')).out).not.toContain('whole cluster');
});

it.each([
  'S1: 1 4\nS2: 1\nS3: 1 4',
  '| Node | 1 |\n|---|---|\n| S1 | 1:x |\n| S2 | - |',
  '"S1",1,2\n"S2",1,',
  'Node 1   2\nS1   1:x 1:y\nS2       1:y',
])('reads %j in a Markdown quotation', async (text) => {
  const { out } = await table(text);
  for (const marks of ['> ', '> > ']) expect((await table(text.replace(/^/gm, marks))).out).toBe(out);
});
