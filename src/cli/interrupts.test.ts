import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { holdInterrupts, InterruptedError } from './interrupts.ts';
import { writeOutput } from './output.ts';
import { setUpTempFolder } from './testing.ts';

const { at, folder } = setUpTempFolder();
const readAll = (): string[] => readdirSync(folder).map((name) => readFileSync(at(name), 'utf8'));

/** Calls only the newest handler, because the test runner may have its own. */
function* interruptedText(): Generator<string> {
  yield 'ne';
  process.listeners('SIGINT').at(-1)!('SIGINT');
  yield 'w';
}

beforeEach(() => ['key', 'sheets'].forEach((name) => writeFileSync(at(name), 'old')));

it('keeps the existing file if a signal arrives during the last chunk', async () => {
  await expect(writeOutput(at('key'), interruptedText())).rejects.toThrow(InterruptedError);
  expect(readAll()).toEqual(['old', 'old']);
});

it('completes files that belong together, and then reports the signal', async () => {
  const written = holdInterrupts(async () => {
    await writeOutput(at('key'), interruptedText());
    await writeOutput(at('sheets'), ['new']);
  });
  await expect(written).rejects.toThrow(InterruptedError);
  expect(readAll()).toEqual(['new', 'new']);
});
