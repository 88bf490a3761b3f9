// Records the CLI and library compatibility baselines from a checkout of a release. Run it in the project's root.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArguments, readArgumentsOrExit, UsageError } from '../../src/cli/arguments.ts';
import { BASELINE_COMMANDS, LIBRARY_BASELINE_FILE, CLI_BASELINE_FILE, splitCommand, type CommandBaseline } from './cases.ts';
import { emitDeclarations } from './declarations.ts';
import { listJsonFields, parseJsonOutput } from './json-output.ts';

const checkout = readArgumentsOrExit('npx tsx tools/pins/record.ts CHECKOUT', (args) => {
  const { positionals } = parseArguments(args, { command: 'record', allowPositionals: true });
  if (positionals.length !== 1) throw new UsageError('Expected the path of a release checkout with its packages installed.');
  return positionals[0]!;
});

const pins = Object.entries(BASELINE_COMMANDS).map(([command, level]): CommandBaseline => {
  const [script, ...args] = splitCommand(command);
  const program = join(checkout, `tools/${script}.ts`);
  const { status: code, stdout } = spawnSync(process.execPath, ['--import', 'tsx', program, ...args], { encoding: 'utf8' });
  if (level === 'exit code') return { command, code };
  const values = parseJsonOutput(stdout);
  return level === 'values' ? { command, code, values } : { command, code, fields: listJsonFields(values) };
});

writeFileSync(CLI_BASELINE_FILE, pins.map((pin) => `${JSON.stringify(pin)}\n`).join(''));
writeFileSync(LIBRARY_BASELINE_FILE, emitDeclarations(readFileSync(join(checkout, 'src/api/index.ts'), 'utf8')));
