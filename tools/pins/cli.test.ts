// The commands keep the exit codes and the JSON output of the release. New fields and reworded sentences are allowed.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runCli, runNode } from '../../src/cli/testing.ts';
import { BASELINE_COMMANDS, CLI_BASELINE_FILE, splitCommand, type CommandBaseline } from './cases.ts';
import { listJsonFields, parseJsonOutput } from './json-output.ts';

const PINS = readFileSync(CLI_BASELINE_FILE, 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as CommandBaseline);

function missingFields(pinned: readonly string[], output: string): string[] {
  const current = new Set(listJsonFields(parseJsonOutput(output)));
  return pinned.filter((field) => !current.has(field));
}

describe('released commands', () => {
  it('are all recorded', () => expect(PINS.map((pin) => pin.command)).toEqual(Object.keys(BASELINE_COMMANDS)));

  for (const pin of PINS) {
    const [script, ...args] = splitCommand(pin.command);
    it(pin.command, { tags: script === 'synod' ? [] : ['slow'] }, async () => {
      const { code, out, err } = script === 'synod' ? await runCli(args) : runNode(['--import', 'tsx', `tools/${script}.ts`, ...args]);
      expect(code, err).toBe(pin.code);
      if (pin.fields !== undefined) expect(missingFields(pin.fields, out)).toEqual([]);
      if (pin.values !== undefined) expect(parseJsonOutput(out)).toMatchObject(pin.values);
    });
  }
});

describe('the comparison of fields', () => {
  const output = '{"shown":[{"kind":"a","slot":1},{"kind":"b","slot":2}]}';
  const pinned = listJsonFields(parseJsonOutput(output));

  it('allows a new field', () => expect(missingFields(pinned, output.replace('2', '2,"more":3'))).toEqual([]));

  it.each(['"index":2', '"slot":"2"', '"slot":null'])('rejects changing a field of one variant to %s', (changed) => {
    expect(missingFields(pinned, output.replace('"slot":2', changed))).toEqual(['.shown[](kind=b).slot: number']);
  });
});
