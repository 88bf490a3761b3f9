import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCli } from './testing.ts';

let folder = '';
const at = (name: string): string => join(folder, name);
const read = (name: string): string => readFileSync(at(name), 'utf8');

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-exam-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

it('writes the sheets and a separate key, in the format of the file name', { tags: ['slow'] }, async () => {
  const args = [
    'exam',
    'raft:easy',
    'multi-paxos:elected',
    '--variants',
    '2',
    '--heading',
    'Quiz 3',
    '--paper',
    'letter',
    '--seed',
    '4711',
    '--edition',
    '3',
  ];
  expect(await runCli([...args, '--out', at('quiz.tex')])).toEqual({
    code: 0,
    out: '',
    err: `The answer key is in ${at('quiz-key.tex')}.\n`,
  });
  expect(read('quiz.tex').match(/Question \d/g)).toHaveLength(12);
  expect(read('quiz.tex')).toMatch(/letterpaper[^]*Quiz 3/);
  expect(read('quiz.tex')).not.toMatch(/4711\b|Solution/);
  expect(read('quiz-key.tex')).toContain('seed 4711 in edition 3');
  const codes = ['quiz.tex', 'quiz-key.tex'].map((name) => [...new Set(read(name).match(/Exam code \w+/g))]);
  expect(codes).toEqual([[expect.any(String)], codes[0]]);
});

it('asks about a custom table, and keeps its answer off the sheets', async () => {
  writeFileSync(at('gap.txt'), 'S1 1:a 1:b 1:c\nS2 1:a - 1:c\nS3 - - -');
  const { code, err } = await runCli(['exam', `multi-paxos:gaps:points=3:table=${at('gap.txt')}`, '--out', at('a.tex')]);
  expect([code, err]).toEqual([0, expect.stringContaining('S1 is now n1')]);
  expect(read('a-key.tex')).toMatch(/op possible: slot 2\./);
  expect(read('a.tex')).not.toMatch(/op possible|gap\.txt/);
});

it.each([
  ['proposed', 'Must propose: slot 1 (no{-}op).', 'Node Promised 1\nS1 1.1 1.1:no-op\nS2 2.2 2.2:nop\nS3 2.2 -'],
  ['chosen', 'Chosen: slot 1 (x).', 'S1 1:x\nS2 1:"x"\nS3 -'],
  ['chosen', 'Chosen: slot 1 (red).', 'Server 1 Log: [red]\nServer 2 Log: [red]'],
  ['gaps', 'None.', 'Node 3 4\nS1 1:x 1:y\nS2 1:x -\nS3 - -'],
  ['gaps', 'No{-}op possible: slot 1, slot 2.', 'Node 1 2 3 4\nS1 - - 1:x 1:y\nS2 - - 1:x -\nS3 - - - -'],
])('reads a custom table as synod table does, and answers %s with “%s”', async (topic, answer, table) => {
  writeFileSync(at('table.txt'), table);
  await runCli(['exam', `multi-paxos:${topic}:table=${at('table.txt')}`, '--variants', '1', '--out', at('a.tex')]);
  expect(/Answer in every variant: (.*)\}/.exec(read('a-key.tex'))![1]).toBe(answer);
});

it.each([
  ['multi-paxos:chosen', 'a.tex', 'Question 1 has no key. The state is impossible.'],
  ['raft:possible', 'a.tex', 'is for multi-paxos; expected a table for raft.'],
  ['multi-paxos:possible', 'table.tex', 'table.tex'],
])('writes nothing for %s about an impossible table, with --out %s', async (question, out, message) => {
  const text = 'promised 1\n1 1:a\n1 1:b\n1 -';
  writeFileSync(at('table.tex'), text);
  const { code, err } = await runCli(['exam', `${question}:table=${at('table.tex')}`, '--out', at(out)]);
  expect([code, err, readdirSync(folder), read('table.tex')]).toEqual([3, expect.stringContaining(message), ['table.tex'], text]);
});

it('draws a new seed for each exam, and reports it so that the exam can be repeated', async () => {
  const args = ['exam', 'multi-paxos:gaps:easy', '--format', 'moodle'];
  const [first, second] = [await runCli(args), await runCli(args)];
  expect(second.out).not.toBe(first.out);
  expect(await runCli([...args, .../--seed \d+ --edition 3/.exec(first.err)![0].split(' ')])).toEqual({ code: 0, out: first.out, err: '' });
});

it('repeats an exam from the command in its key', { tags: ['slow'] }, async () => {
  const questions = ['raft:chosen:medium:old-term-majority:draw=2:points=2.5', 'multi-paxos:elected:medium:open'];
  await runCli(['exam', ...questions, '--variants', '2', '--notation', 'names=S1', '--out', at('a.tex')]);
  const key = read('a-key.tex').replaceAll(/\\penalty\d+%\n|[{}]/g, '');
  const lines = /synod (exam .*?) --out/s.exec(key.replaceAll(' \\textbackslash\\newline\n\\mbox', ' '))![1]!;
  await runCli([...lines.split(' '), '--out', at('b.tex')]);
  expect(read('b.tex')).toBe(read('a.tex'));
  expect(read('a.tex')).toMatch(/Question 1 \(2\.5 points\)[^]*S\d is the leader/);
});

it('lists the misconceptions in its help', async () =>
  expect((await runCli(['exam', '--help'])).out).toMatch(
    /Misconceptions of raft:elected\n(  .*\n)*  longest-log +The longest log wins \(medium, hard\)\n/,
  ));

it('writes PDF files', { tags: ['slow'] }, async () => {
  await runCli(['exam', 'raft:elected', '--variants', '1', '--out', at('a.pdf'), '--key', at('b.pdf')]);
  expect(readdirSync(folder).map((name) => `${name} ${read(name).slice(0, 4)}`)).toEqual(['a.pdf %PDF', 'b.pdf %PDF']);
});

it.each([
  [[], 'exam has no --out'],
  [['--format', 'latex'], 'exam has no --key'],
  [['--format', 'moodle', '--key', 'key.xml'], '--key cannot be used with moodle'],
  [['--format', 'docx'], 'expected one of pdf, latex, moodle'],
  [['raft:hard:elected'], 'raft:hard:elected is not a question'],
  [['raft', 'raft', 'raft:lost'], 'The exam has 11 questions; expected at most 10.'],
  [['raft:chosen:easy:old-term-majority'], 'a misconception of raft:chosen:easy:\n  all-servers: Every server'],
  [['raft:lost:draw=0'], 'expected a draw from 1 to 9999.'],
  [['raft:points=-1'], 'expected 0 to 1000 points.'],
  [['raft:points=1:points=2'], 'expected only one.'],
  [['--seed', '5'], '--seed has no --edition; expected --seed 5 --edition 3 for a new exam.'],
  [['--seed', '5', '--edition', '1'], 'Keep the PDF of that exam, or generate it again with Synod 0.5.0.'],
  [['--edition', '2'], 'Synod 0.5.0.'],
  [['--edition', '4'], '--edition is 4; expected 3'],
  [['raft:gaps'], 'a topic that raft lacks'],
  [['raft:table=a.md'], 'expected PROTOCOL:TOPIC[:points=N]:table=FILE.'],
  [['raft:lost:hard:table=a.md'], 'expected PROTOCOL:TOPIC[:points=N]:table=FILE.'],
  [['--variants', '101'], '--variants is 101; expected 1 to 100.'],
  [['--heading', 'x'.repeat(101)], '--heading is too long'],
])('rejects exam %j', async (args, message) => {
  expect(await runCli(['exam', ...args])).toMatchObject({ code: 2, out: '', err: expect.stringContaining(message) as string });
});

it('refuses to write the sheets over the key', async () => {
  expect((await runCli(['exam', '--out', at('a.tex'), '--key', at('./a.tex')])).code).toBe(3);
  expect(readdirSync(folder)).toEqual([]);
});
