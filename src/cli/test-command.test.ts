import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { testRules } from '../api/index.ts';
import { RULE_CASES } from '../core/rule-code/testdata/cases.ts';
import { runCli, setUpTempFolder } from './testing.ts';

const MISTAKE = RULE_CASES['m19-applies-past-gap'];

describe('synod test', () => {
  const { at } = setUpTempFolder();

  it('says that nothing was found, and writes no run', async () => {
    const { code, out, err } = await runCli(['test', '-', '--run', at('none.json')], RULE_CASES['v05-always-catch-up']);
    expect(out).toMatch(/^Nothing found in \d+ calls of isMyVoteChosen\.\nThe built-in rule applies to onPrepare, /);
    expect(err).toContain('was not written');
    expect([code, existsSync(at('none.json'))]).toEqual([0, false]);
  });

  it('prints the call and the executed lines of a finding', async () => {
    const { code, out } = await runCli(['test', '-'], MISTAKE);
    expect(code).toBe(1);
    expect(out).toContain('applyThrough(0, [2]) returned 2.');
    expect(out).toContain('2 |   return Math.max(applied, ...chosen);');
  });

  it('prints the report of the library as JSON', async () => {
    const report = await testRules(MISTAKE);
    expect(report).toMatchObject({ verdict: 'problem-found', findings: [{ property: 'apply-stops-at-gap', kind: 'safety' }] });
    expect(JSON.parse((await runCli(['test', '-', '--json'], MISTAKE)).out)).toEqual(report);
    await expect(testRules('')).rejects.toThrow('defines no rule');
  });

  it('writes a run that replays and violates an invariant', { tags: ['slow'] }, async () => {
    await runCli(['test', '-', '--run', at('run.json')], MISTAKE);
    expect((await runCli(['verify', at('run.json')])).code).toBe(0);
    expect((await runCli(['show', at('run.json')])).code).toBe(1);
  });

  it('never overwrites the code', async () => {
    writeFileSync(at('own.js'), MISTAKE);
    expect((await runCli(['test', at('own.js'), '--run', at('own.js')])).code).toBeGreaterThan(1);
    expect(readFileSync(at('own.js'), 'utf8')).toBe(MISTAKE);
  });

  it('counts an error in a call as a problem', async () => {
    const { code, out } = await runCli(['test', '-'], 'function isDuplicate() {\n  while (true);\n}');
    expect(code).toBe(1);
    expect(out).toContain('Error in isDuplicate\n  Line 2: ');
  });

  it.each([
    ['', 'defines no rule'],
    ['function isChoosen() { return true; }', 'isChoosen'],
    ['\nfunction isChosen( {', 'Line 2: '],
    ['title A run\ncluster 3\n', 'is a scenario; expected rule code'],
  ])('refuses %j', async (source, message) => {
    expect(await runCli(['test', '-'], source)).toEqual({ code: 3, out: '', err: expect.stringContaining(message) });
  });

  it('refuses a file in a code page', async () => {
    writeFileSync(at('latin.js'), `// é\n${MISTAKE}`, 'latin1');
    expect(await runCli(['test', at('latin.js')])).toEqual({ code: 3, out: '', err: expect.stringContaining('is not UTF-8 text') });
  });

  it.each([
    ['UTF-16 and CRLF', Buffer.from(`\ufeff// é\n${MISTAKE}`.replaceAll('\n', '\r\n'), 'utf16le')],
    ['a code fence', Buffer.from(`\`\`\`js\n${MISTAKE}\n\`\`\`\n`)],
  ])('reads a file with %s', async (_, bytes) => {
    writeFileSync(at('saved.js'), bytes);
    expect(await runCli(['test', at('saved.js')])).toEqual(await runCli(['test', '-'], `\n${MISTAKE}`));
  });
});
