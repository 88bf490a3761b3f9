// Tests violations that the released checks of an engine miss. They stop a run of the current engine. A run of the earlier engine reports
// them, but continues and is graded as in its release.
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { makeWorld } from '../api/index.ts';
import { Moment } from '../core/history/moment.ts';
import { deserializeSimState, serializeSimState } from '../core/history/snapshot.ts';
import { loadAndSetUpScenario } from '../core/scenario/open-scenario.ts';
import { buildViewFrame } from '../core/view/project-frame.ts';
import { runCli, useTempFolder } from './testing.ts';

const { at } = useTempFolder();
const golden = (name: string): string => readFileSync(`src/core/scenario/testdata/broken-${name}.txt`, 'utf8');
const upTo = (text: string, line: string): string => text.slice(0, text.lastIndexOf(line));
const afterManyWrites = (text: string): string =>
  text
    .replace(' exact', ' exact check-quorum=no')
    .replace(/command del x.*\n.*/, [65, 129].map((count) => `command x=2 to n2 64 times\nrun until acknowledged ${count}`).join('\n'));

const NO_FAULTS = ['--timeouts', '--crashes', '--commands', '--retries', '--copies', '--timers'].map((option) => `${option}=0`);
const CONTINUES = 'Engine 5 does not stop at this violation';

/** `released` is what release 1549b79 prints for the scenario, with exit code 0. */
const CASES = [
  { name: 'a read after a delete', text: golden('read-after-delete'), invariant: 'I10', released: '65 events, digest 1a053bf5e96628' },
  {
    name: 'a Raft read after a delete',
    text: golden('raft-read-after-delete'),
    invariant: 'I10',
    released: '66 events, digest 05689f4cdf8b04',
  },
  {
    name: 'a read after 128 writes',
    text: afterManyWrites(golden('read-after-delete')),
    invariant: 'I10',
    released: '1203 events, digest 0569b3f0371fed',
  },
  {
    name: 'a Raft read after 128 writes',
    text: afterManyWrites(golden('raft-read-after-delete')),
    invariant: 'I10',
    released: '1142 events, digest 06b71f6fc3404d',
  },
  { name: 'an entry chosen on disk', text: golden('chosen-on-disk'), invariant: 'I5', released: '44 events, digest 099bedebe64697' },
];

describe.each(CASES)('$name', ({ text, invariant, released }) => {
  it('stops a run of the current engine', async () => {
    const { code, err } = await runCli(['run', '-', '--out', at('run.synod')], text);
    const [, events, violated] = new RegExp(`(\\d+) events.*\\nEvent ([\\d,]+) breaks ${invariant}:[^\\n]*\\n$`).exec(err)!;
    expect([code, Number(events)]).toEqual([1, Number(violated!.replace(',', ''))]);
  });

  it('is reported by a run of engine 5, which has the released digest', { tags: ['slow'] }, async () => {
    const { code, err } = await runCli(['run', '-', '--out', at('run.synod')], `engine 5\n${text}`);
    expect([code, err]).toEqual([1, expect.stringMatching(`${released}\\nEvent [\\d,]+ breaks ${invariant}:.*\\n${CONTINUES}`)]);
    expect((await runCli(['verify', at('run.synod')])).code).toBe(0);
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

describe('a stale read on engine 5', () => {
  const text = `engine 5\n${golden('read-after-delete')}`;

  it.each([
    ['acknowledged x?', 5, 'passed'],
    ['violation', 5, 'failed'],
    ['acknowledged x?', 6, 'failed'],
    ['violation', 6, 'passed'],
  ])('keeps its grade: the goal “%s” on engine %i has %s', async (goal, engine, verdict) => {
    const submission = `engine ${engine}\n${golden('read-after-delete')}`;
    writeFileSync(at('challenge.txt'), `title Read\nquestion Why?\ngoal ${goal}\nfrom below\ncluster 3 exact break=read-without-quorum\n`);
    await runCli(['run', '-', '--out', at('submission.synod')], submission);
    expect((await runCli(['grade', at('challenge.txt'), at('submission.synod'), '--json'])).out).toMatch(
      new RegExp(`"verdict": ?"${verdict}"`),
    );
  });

  it('is reported by `show`, and by a frame from a stored keyframe', async () => {
    expect((await runCli(['show', '-'], text)).out).toMatch(new RegExp(`Event 60 breaks I10.*\\n${CONTINUES}`));
    const opened = loadAndSetUpScenario(text);
    if (!opened.ok) throw new Error(opened.error);
    const { header, journal, startEvent } = opened.value;
    let moment = Moment.first(header);
    while (moment.event < startEvent) {
      moment.step(journal);
      if (moment.event % 12 === 0) moment = deserializeSimState(serializeSimState(moment));
    }
    const frame = buildViewFrame(moment.world, { firstSlot: null, slots: 8 }, moment.checks, '');
    expect([moment.stops(journal), frame.missedViolation?.event]).toEqual([false, 59]);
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

  it.each(['run', 'show'])('is reported by %s on engine 6, with the released exit code', { tags: ['slow'] }, async (command) => {
    const { code, out, err } = await runCli([command, '-'], scenario(6));
    expect([code, out + err]).toEqual([0, expect.stringContaining(REPORT)]);
  });

  it('keeps that copy on engine 7', () => {
    expect(makeWorld(scenario(7)).do('show checks')).toMatch(/no violation; tried: .* I14/);
  });
});
