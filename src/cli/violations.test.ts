// How the commands report violations that only a read or the disks reveal.
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { makeWorld } from '../api/index.ts';
import { runCli, setUpTempFolder } from './testing.ts';

const { at } = setUpTempFolder();
const golden = (name: string): string => readFileSync(`src/core/scenario/testdata/broken-${name}.txt`, 'utf8');
const upTo = (text: string, line: string): string => text.slice(0, text.lastIndexOf(line));
const afterManyWrites = (text: string): string =>
  text
    .replace(' exact', ' exact check-quorum=no')
    .replace(/command del x.*\n.*/, [65, 129].map((count) => `command x=2 to n2 64 times\nrun until acknowledged ${count}`).join('\n'));

const NO_FAULTS = ['--timeouts', '--crashes', '--commands', '--retries', '--copies', '--timers'].map((option) => `${option}=0`);

const CASES = [
  { name: 'a read after a delete', text: golden('read-after-delete'), invariant: 'I10' },
  {
    name: 'a Raft read after a delete',
    text: golden('raft-read-after-delete'),
    invariant: 'I10',
  },
  {
    name: 'a read after 128 writes',
    text: afterManyWrites(golden('read-after-delete')),
    invariant: 'I10',
  },
  {
    name: 'a Raft read after 128 writes',
    text: afterManyWrites(golden('raft-read-after-delete')),
    invariant: 'I10',
  },
  { name: 'an entry chosen on disk', text: golden('chosen-on-disk'), invariant: 'I5' },
];

describe.each(CASES)('$name', ({ text, invariant }) => {
  it('stops the run', async () => {
    const { code, err } = await runCli(['run', '-', '--out', at('run.synod')], text);
    const [, events, violated] = new RegExp(`(\\d+) events.*\\nEvent ([\\d,]+) breaks ${invariant}:[^\\n]*\\n$`).exec(err)!;
    expect([code, Number(events)]).toEqual([1, Number(violated!.replace(',', ''))]);
  });
});

describe.each(CASES.filter(({ invariant }) => invariant === 'I10'))('explore before $name', ({ text }) => {
  it('finds the violation', async () => {
    const { code, out } = await runCli(['explore', '-', ...NO_FAULTS], upTo(text, 'run until acknowledged x?'));
    expect([code, out]).toEqual([1, expect.stringContaining('I10: A read returns stale data')]);
  });
});

describe('explore', () => {
  const explore = async (text: string): Promise<string> => (await runCli(['explore', '-', ...NO_FAULTS], text)).out;
  const start = 'cluster 3 exact\ntimeout n1\nrun until leader n1\nrun 30ms\ncommand x=1 to n1\nrun until in flight 1 Accept n1 -> n3';

  it('says that a slot holds the entry that is chosen on disk', async () => {
    expect(await explore(`${start}\ndrop Accept n1 -> n3\nrun until voted 1 on n2\ncrash n2 keeping 1`)).toContain(
      'Slot 1 already holds x=1.',
    );
  });

  it('does not call a chosen slot behind a gap open', async () => {
    const gap = `${start}\ndrop Accept n1 -> n3\ndrop Accept n1 -> n2\ncommand y=2 to n1\nrun until chosen 2 on n1`;
    expect(await explore(gap)).toMatch(/Slot 1 stays open.*\n\nSlot 2 already holds y=2\./);
  });
});

describe('a failed expect names the violation that stopped the run', () => {
  const text = `${golden('chosen-on-disk')}\nexpect leader n1\n`;
  const message = /does not hold at [\d.]+ ms\. The run has stopped at a violation\. Event 35 breaks I5: A higher ballot/;

  it('in the CLI, in the library and in a grade', { tags: ['slow'] }, async () => {
    expect((await runCli(['run', '-'], text)).err).toMatch(message);
    expect(() => makeWorld(text)).toThrow(message);
    writeFileSync(at('challenge.txt'), 'title Lead\nquestion Why?\ngoal leader\nfrom below\ncluster 3 exact break=own-value\n');
    writeFileSync(at('submission.txt'), text);
    expect((await runCli(['grade', at('challenge.txt'), at('submission.txt'), '--json'])).out).toMatch(message);
  });

  it('but not a violation that the scenario went past', () => {
    expect(() => makeWorld(`${golden('chosen-on-disk')}\ngo on\nexpect leader n1`)).toThrow(/does not hold at [\d.]+ ms\.$/);
  });
});

describe('a witness that discards the only second copy', () => {
  const scenario = (engine: number): string =>
    `engine ${engine}\n${readFileSync('src/protocols/testdata/witness-discards-entries.txt', 'utf8')}`;
  const REPORT = 'I14: The Phase 1 quorum of n2 and n3 cannot rebuild slot 1 from its disks.';

  it.each(['run', 'show'])('is reported by %s on engine 6', { tags: ['slow'] }, async (command) => {
    const { code, out, err } = await runCli([command, '-'], scenario(6));
    expect([code, out + err]).toEqual([1, expect.stringContaining(REPORT)]);
  });

  it('keeps that copy on engine 7', () => {
    expect(makeWorld(scenario(7)).do('show checks')).toMatch(/no violation; tried: .* I14/);
  });
});
