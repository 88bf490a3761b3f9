// A command that `synod` starts runs in a new process, so it must load the sandbox itself.
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { scenarioWithCode } from '../runtime/sandbox/testing.ts';
import { runCli, setUpCliFixture } from './testing.ts';

describe('a run with rule code', { tags: ['slow'] }, () => {
  const { at, synod } = setUpCliFixture();
  const scenario = scenarioWithCode('const isDuplicate = (a, b) => a <= b // first');
  const editTrace = (from: string, to: string): string => readFileSync(at('run.synod'), 'utf8').replace(from, to);

  beforeAll(() => {
    expect(synod(['run', '-', '--out', at('run.synod')], scenario).code).toBe(0);
    writeFileSync(at('lesson.md'), `# Code\n\nAbout.\n\n## One\n\n~~~scenario\n${scenario.replace(/^title.*\n/, '')}~~~\n\nText.\n`);
    writeFileSync(at('challenge.txt'), `goal leader n3\nfrom below\n${scenario}`);
  });

  it.each([
    'verify run.synod',
    'show run.synod --steps',
    'table run.synod',
    'explore run.synod --event 0 --timeouts 0 --commands 0',
    'export run.synod --format svg',
    'lesson lesson.md',
    'handout notes lesson.md',
  ])('works with synod %s', (command) => {
    const { code, err } = synod(command.split(' ').map((word) => (word.includes('.') ? at(word) : word)));
    expect(code, err).toBe(0);
  });

  it('fails verification if a comment of the source changes', async () => {
    expect(await runCli(['verify', '-'], editTrace('// first', '// second'))).toMatchObject({
      code: 1,
      out: expect.stringContaining('differs'),
    });
  });

  it('is refused in a trace of an earlier engine', async () => {
    expect((await runCli(['verify', '-'], editTrace('"engine":7', '"engine":6'))).out).toContain('Rule code needs engine 7');
  });

  it.each(['a <=', 'a <= c'])('names the line of the error in “%s”', async (expression) => {
    const result = await runCli(['show', '-'], editTrace('a <= b', expression));
    expect(result).toMatchObject({ code: 3, err: expect.stringContaining('Line 1 of the code') });
  });

  it('is graded, also beside a submission whose code does not compile', () => {
    writeFileSync(at('good.txt'), `${scenario}timeout n3\nrun until leader n3\n`);
    writeFileSync(at('bad.txt'), scenarioWithCode('('));
    const { out } = synod(['grade', at('challenge.txt'), at('bad.txt'), at('good.txt')]);
    expect(out).toContain('Line 1 of the code');
    expect(out).toMatch(/good\.txt.*passed/);
  });
});
