// Long-running commands report progress. Interrupting one leaves no partial file and does not change the existing output file.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { beforeAll, describe, expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { setUpCliFixture, setUpTempFolder, type CliResult } from './testing.ts';

const { synod, start, at, folder } = setUpCliFixture();

type Output = Omit<CliResult, 'code'>;

/** Sends the signal as soon as the command is working, and waits for it to exit. The code is the one that a shell reports. */
async function interrupt(child: ChildProcess, signal: NodeJS.Signals, isWorking: (output: Output) => boolean): Promise<CliResult> {
  const output = { out: '', err: '' };
  child.stdout!.setEncoding('utf8').on('data', (text: string) => (output.out += text));
  child.stderr!.setEncoding('utf8').on('data', (text: string) => (output.err += text));
  const poll = setInterval(() => {
    if (!child.killed && isWorking(output)) child.kill(signal);
  }, 10);
  const [code, endedBy] = (await once(child, 'close')) as [number | null, NodeJS.Signals | null];
  clearInterval(poll);
  return { code: code ?? 128 + constants.signals[endedBy!], ...output };
}

const reportsProgress = ({ err }: Output): boolean => /50,\d{3} (of|events)/.test(err);
const hasPartialFile = (): boolean => readdirSync(folder).some((name) => name.endsWith('.part') && statSync(at(name)).size > 0);

describe('grade', { tags: ['slow'] }, () => {
  const course = setUpTempFolder();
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
    expect(ended).toEqual({ code, out: '', err: expect.stringMatching(/ of 1,000 submissions\n/) });
    expect(readFileSync(course.at('filled.csv'), 'utf8')).toBe('what was there');
  });
});

describe('work that blocks the event loop', { tags: ['slow'] }, () => {
  const inputs = setUpTempFolder();
  const ENDLESS = 'cluster 9 clients=32 think=1ms\nrun 3000s\n';
  beforeAll(() => {
    writeFileSync(inputs.at('endless.txt'), ENDLESS);
    writeFileSync(inputs.at('endless.md'), `# L\n\nx\n\n## S\n\n\`\`\`scenario\n${ENDLESS}\`\`\`\n`);
    writeFileSync(inputs.at('kept'), 'what was there');
  });

  eachByTier(it, { slow: 1 }, [
    ['lesson', ...Array.from({ length: 20 }, () => inputs.at('endless.md'))],
    ['export', inputs.at('endless.txt'), '--format', 'pdf', '--out', inputs.at('kept')],
    ['handout', 'moodle', inputs.at('endless.md'), '--out', inputs.at('kept')],
  ])('shows the elapsed time in %s, and ends at SIGINT', async (...args) => {
    const ended = await interrupt(start([...args, '--progress']), 'SIGINT', ({ err }) => /: working for \d+ s\n/.test(err));
    expect(ended.code).toBe(130);
    expect(readFileSync(inputs.at('kept'), 'utf8')).toBe('what was there');
    expect(readdirSync(inputs.folder).sort()).toEqual(['endless.md', 'endless.txt', 'kept']);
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
      err: expect.stringMatching(/run: 50,000 events, \d+\.\d s of 60\.0 s\n[^]*run: 100,000 events, .* s\n[^]*A full pipeline window/),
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
