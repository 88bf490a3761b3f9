import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { withNotation } from '../base/index.ts';
import { printJson, printStderr, printStdout, writeOutput } from './output.ts';
import { withProgress } from './progress-reporter.ts';
import { useTempFolder } from './testing.ts';

const GUARDED = withNotation({ names: 'S1' }, () => 'n2');
const temp = useTempFolder();

it('prints no guards', () => {
  const printed: unknown[] = [];
  for (const stream of [process.stdout, process.stderr]) vi.spyOn(stream, 'write').mockImplementation((text) => printed.push(text) > 0);
  onTestFinished(() => void vi.restoreAllMocks());
  for (const print of [printStdout, printStderr, printJson]) print(GUARDED);
  expect(printed).toEqual(['n2\n', 'n2\n', '"n2"\n']);
});

it('removes the guards from the text of a file, and leaves its bytes alone', async () => {
  const file = `${temp.folder}/output`;
  await withProgress(file, false, (reporter) => writeOutput(file, [GUARDED, Buffer.from(GUARDED)], reporter));
  expect(readFileSync(file, 'utf8')).toBe('n2n\u20602');
});
