import { copyFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { COMMAND_NAMES, COMMANDS } from './commands.ts';
import { optionNameOf, parseOptions } from './options.ts';
import { runCli, setUpTempFolder } from './testing.ts';

const findWideLines = (text: string): string[] => text.split('\n').filter((line) => line.length > 80);

it('fits the general help, with every command, and the next prompt on a terminal of 24 lines', async () => {
  const { code, out } = await runCli(['--help']);
  expect(code).toBe(0);
  expect(out.split('\n').length).toBeLessThanOrEqual(24);
  expect(findWideLines(out)).toEqual([]);
  expect(COMMAND_NAMES.filter((name) => !out.includes(`\n  ${name} `))).toEqual([]);
});

it.each(COMMAND_NAMES)('the help of %s names exactly its own options, and explains its arguments', async (name) => {
  const { code, out, err } = await runCli([name, '--help']);
  expect([code, err]).toEqual([0, '']);
  expect(findWideLines(out)).toEqual([]);
  expect(new Set(out.match(/--[a-z-]+/g))).toEqual(new Set(Object.keys(COMMANDS[name].options).map(optionNameOf)));
  for (const argument of COMMANDS[name].usage.split(' --')[0]!.match(/[A-Z]+/g) ?? []) expect(out).toContain(`\n  ${argument} `);
  expect((out.match(/docs\/\S+\.md/g) ?? []).filter((page) => !existsSync(page))).toEqual([]);
  expect(out).toContain('Exit codes');
});

describe('the examples in the help', { tags: ['slow'] }, () => {
  const { at } = setUpTempFolder();
  const isPath = (argument: string): boolean => /\.[a-z]+$|^submissions$/.test(argument);

  beforeAll(async () => {
    await runCli(['run', 'world:leader-dies', '--until', '2s', '--out', at('run.synod')]);
    await runCli(['export', at('run.synod'), '--format', 'edn', '--out', at('history.edn')]);
    mkdirSync(at('submissions'));
    copyFileSync(at('run.synod'), at('submissions/ada.synod'));
    copyFileSync('src/addons/classroom/lessons/model/course/leader-dies.md', at('lesson.md'));
    writeFileSync(at('assignment.txt'), 'title Elect a leader\nfrom world:leader-dies\ngoal leader\n');
    writeFileSync(at('scenario.txt'), 'cluster 3\n');
    writeFileSync(at('logs.csv'), 'node,1,2\nn1,1,1\nn2,1,1\nn3,1,\n');
    writeFileSync(at('rules.js'), 'const isDuplicate = (sequence, lastSequence) => sequence <= lastSequence;');
  });

  // These commands need the built page, so e2e/releases/package.spec.ts runs them.
  it.each(['lab', 'site'] as const)('of %s have valid options', (name) => {
    for (const example of COMMANDS[name].examples)
      expect(() => parseOptions(name, COMMANDS[name].options, example.split(' '))).not.toThrow();
  });

  it.each(COMMAND_NAMES.filter((name) => name !== 'lab' && name !== 'site'))('of %s succeed', async (name) => {
    for (const example of COMMANDS[name].examples) {
      const { code, out, err } = await runCli([
        name,
        ...example.split(' ').map((argument) => (isPath(argument) ? at(argument) : argument)),
      ]);
      expect(code, `${example}\n${out}${err}`).toBe(0);
    }
  });
});
