// Records the commands, the library, the seeds and the guide's addresses of a release from its checkout. Run it in the project's root.
import '../../src/protocols/register/all.ts';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArguments, UsageError } from '../../src/cli/arguments.ts';
import { readArgumentsOrExit } from '../../tools/arguments.ts';
import { BASELINE_COMMANDS, findScriptFile, splitCommand, type CommandBaseline } from './cases.ts';
import { emitDeclarations } from './declarations.ts';
import { listGuideAddresses } from './guide.ts';
import { listJsonFields, parseJsonOutput } from './json-output.ts';
import { recordPath } from './releases.ts';
import { SEED_CASES } from './seed-cases.ts';
import { generateFacts, loadGenerators, type SeedPin } from './seeds.ts';

const USAGE = `npx tsx compat/pins/record.ts CHECKOUT [--trial]

  --trial  record only the first command and the first seed, under the release name "trial"`;

const { checkout, isTrial } = readArgumentsOrExit(USAGE, (args) => {
  const { options, positionals } = parseArguments(args, { command: 'record', flags: ['--trial'], allowPositionals: true });
  if (positionals.length !== 1) throw new UsageError('Expected the path of a release checkout with its packages installed.');
  return { checkout: positionals[0]!, isTrial: options.length > 0 };
});

const selectCases = <T>(cases: readonly T[]): readonly T[] => (isTrial ? cases.slice(0, 1) : cases);
const release = isTrial ? 'trial' : execFileSync('git', ['-C', checkout, 'rev-parse', 'HEAD'], { encoding: 'utf8' }).slice(0, 7);

const tempFolder = mkdtempSync(join(tmpdir(), 'synod-pins-'));
const commands = selectCases(Object.entries(BASELINE_COMMANDS)).map(([command, level]): CommandBaseline => {
  const [script, ...args] = splitCommand(command, tempFolder);
  const program = findScriptFile(checkout, script!);
  const { status: code, stdout } = spawnSync(process.execPath, ['--import', 'tsx', program, ...args], { encoding: 'utf8' });
  if (level === 'exit code') return { command, code };
  const values = parseJsonOutput(stdout);
  return level === 'values' ? { command, code, values } : { command, code, fields: listJsonFields(values) };
});
rmSync(tempFolder, { recursive: true });

const generators = await loadGenerators(checkout);
const seeds = selectCases(SEED_CASES).map((seedCase): SeedPin => ({ ...seedCase, facts: generateFacts(generators, seedCase.request) }));

const toJsonLines = (values: readonly unknown[]): string => values.map((value) => `${JSON.stringify(value)}\n`).join('');
mkdirSync(dirname(recordPath(release, 'cli.jsonl')), { recursive: true });
writeFileSync(recordPath(release, 'cli.jsonl'), toJsonLines(commands));
writeFileSync(recordPath(release, 'seeds.jsonl'), toJsonLines(seeds));
writeFileSync(recordPath(release, 'library.d.ts.txt'), emitDeclarations(readFileSync(join(checkout, 'src/api/index.ts'), 'utf8')));
writeFileSync(recordPath(release, 'guide.jsonl'), toJsonLines(await listGuideAddresses(checkout)));
