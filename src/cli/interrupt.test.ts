// Long-running commands report progress. Interrupting one leaves no partial file and does not change the existing output file.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { useCliFixture, useTempFolder, type CliResult } from './testing.ts';

const { synod, start, at, folder } = useCliFixture();

type Output = Omit<CliResult, 'code'>;

/** Sends the signal as soon as the command is working, and waits for it to exit. */
async function interrupt(child: ChildProcess, signal: NodeJS.Signals, isWorking: (output: Output) => boolean): Promise<CliResult> {
  const output = { out: '', err: '' };
  child.stdout!.setEncoding('utf8').on('data', (text: string) => (output.out += text));
  child.stderr!.setEncoding('utf8').on('data', (text: string) => (output.err += text));
  const poll = setInterval(() => {
    if (!child.killed && isWorking(output)) child.kill(signal);
  }, 10);
  const [code] = (await once(child, 'close')) as [number | null];
  clearInterval(poll);
  return { code, ...output };
}

const reportsProgress = ({ err }: Output): boolean => /50,\d{3} (of|events)/.test(err);
const hasPartialFile = (): boolean => readdirSync(folder).some((name) => name.endsWith('.part') && statSync(at(name)).size > 0);

describe('grade', { tags: ['slow'] }, () => {
  const course = useTempFolder();
  beforeAll(() => {
    writeFileSync(course.at('task.txt'), 'title T\ngoal leader n1\nfrom below\ncluster 3 exact\n');
    writeFileSync(course.at('canvas.csv'), 'Student,ID,Section,T (8)\nPoints Possible,,,5\nAda,1,A,\n');
    writeFileSync(course.at('filled.csv'), 'what was there');
    mkdirSync(course.at('class'));
    for (let i = 0; i < 1_000; i++) writeFileSync(course.at(`class/${i}.txt`), 'cluster 3 exact\ntimeout n1\nrun 50ms\n');
  });

  eachByTier(it, { slow: 1 }, [
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('counts a class of short submissions, and %s stops it without writing', async (signal, code) => {
    const files = [course.at('task.txt'), course.at('class'), '--gradebook', course.at('canvas.csv'), '--out', course.at('filled.csv')];
    const ended = await interrupt(start(['grade', ...files, '--progress']), signal, ({ err }) => err.includes('1 of 1,000 submissions'));
    expect(ended).toEqual({ code, out: '', err: expect.stringMatching(/submissions\nInterrupted\.\n$/) });
    expect(readFileSync(course.at('filled.csv'), 'utf8')).toBe('what was there');
  });
});

describe('long-running commands', { tags: ['slow'] }, () => {
  let run: CliResult;
  beforeAll(() => {
    run = synod(['run', 'world:busy', '--until', '60s', '--out', at('long.synod'), '--progress']);
    writeFileSync(at('kept.jsonl'), 'what was there');
  });

  it('report progress with --progress', { tags: ['soak'] }, async () => {
    expect(run).toMatchObject({
      code: 0,
      err: expect.stringMatching(/^run: 50,000 events, \d+\.\d s of 60\.0 s\nrun: 100,000 events, .* s\nA full pipeline window/),
    });
    const verified = await interrupt(start(['verify', at('long.synod'), '--progress']), 'SIGINT', reportsProgress);
    expect(verified.code).toBe(130);
    expect(verified.err).toMatch(/long\.synod: 50,000 of \d{3},\d{3} events\n/);
    expect(synod(['verify', at('long.synod')]).err).toBe('');
  });

  for (const [signal, code] of [
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)
    it(`${signal} stops an export, leaving no partial file and the old file unchanged`, async () => {
      const ended = await interrupt(
        start(['export', at('long.synod'), '--format', 'events', '--out', at('kept.jsonl')]),
        signal,
        hasPartialFile,
      );
      expect(ended).toEqual({ code, out: '', err: expect.stringMatching(/Interrupted\.\n$/) });
      expect(readFileSync(at('kept.jsonl'), 'utf8')).toBe('what was there');
      expect(readdirSync(folder).sort()).toEqual(['kept.jsonl', 'long.synod']);
    });

  eachByTier(it, { slow: 1 }, [
    ['run', 'world:busy', '--until', '100000s', '--out', at('never.synod')],
    ['show', at('long.synod'), '--events'],
    ['export', at('long.synod'), '--format', 'history'],
  ])('SIGINT ends %s after its first progress report', async (...args) => {
    expect((await interrupt(start([...args, '--progress']), 'SIGINT', reportsProgress)).code).toBe(130);
    expect(readdirSync(folder).sort()).toEqual(['kept.jsonl', 'long.synod']);
  });
});
