// Records the interfaces of a release from its checkout. Run it in the project's root.
import '../../src/protocols/register/all.ts';
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArguments, parseChoiceOption, UsageError } from '../../src/cli/arguments.ts';
import { readArgumentsOrExit } from '../../tools/arguments.ts';
import { BASELINE_COMMANDS, findScriptFile, splitCommand, type CommandBaseline } from './cases.ts';
import { CLAIM_MODES, listClaimCommands, toClaimPins, type ClaimPin } from './claims.ts';
import { emitDeclarations } from './declarations.ts';
import { listGuideAddresses } from './guide.ts';
import { listJsonFields, parseJsonOutput } from './json-output.ts';
import { releaseNameOf, toJsonLines, writeRecord } from './releases.ts';
import { SEED_CASES } from './seed-cases.ts';
import { generateFacts, loadGenerators, type SeedPin } from './seeds.ts';

const RECORD_NAMES = ['cli.jsonl', 'claims.jsonl', 'seeds.jsonl', 'library.d.ts.txt', 'guide.jsonl'] as const;

const USAGE = `npx tsx compat/pins/record.ts CHECKOUT [--only RECORD] [--trial]

  --only RECORD  write only this file: ${RECORD_NAMES.join(', ')}
  --trial        record only the first case of each file, under the release name "trial"`;

const { checkout, names, isTrial } = readArgumentsOrExit(USAGE, (args) => {
  const syntax = { command: 'record', flags: ['--trial'], values: ['--only'], allowPositionals: true } as const;
  const { options, positionals } = parseArguments(args, syntax);
  if (positionals.length !== 1) throw new UsageError('Expected the path of a release checkout with its packages installed.');
  const only = options.filter(({ name }) => name === '--only').map((option) => parseChoiceOption(option, RECORD_NAMES));
  return {
    checkout: positionals[0]!,
    names: only.length > 0 ? only : RECORD_NAMES,
    isTrial: options.some(({ name }) => name === '--trial'),
  };
});

const selectCases = <T>(cases: readonly T[]): readonly T[] => (isTrial ? cases.slice(0, 1) : cases);

const runScript = (script: string, args: readonly string[]): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, ['--import', 'tsx', findScriptFile(checkout, script), ...args], { encoding: 'utf8', maxBuffer: Infinity });

function recordCommands(): CommandBaseline[] {
  const tempFolder = mkdtempSync(join(tmpdir(), 'synod-pins-'));
  const commands = selectCases(Object.entries(BASELINE_COMMANDS)).map(([command, level]): CommandBaseline => {
    const [script, ...args] = splitCommand(command, tempFolder);
    const { status: code, stdout } = runScript(script!, args);
    if (level === 'exit code') return { command, code };
    const values = parseJsonOutput(stdout);
    return level === 'values' ? { command, code, values } : { command, code, fields: listJsonFields(values) };
  });
  rmSync(tempFolder, { recursive: true });
  return commands;
}

function recordClaims(mode: string): ClaimPin[] {
  const outputs = selectCases(listClaimCommands(mode)).map((args) => runScript('synod', args).stdout);
  return toClaimPins(mode, outputs);
}

async function recordSeeds(): Promise<SeedPin[]> {
  const generators = await loadGenerators(checkout);
  return selectCases(SEED_CASES).map((seedCase) => ({ ...seedCase, facts: generateFacts(generators, seedCase.request) }));
}

const RECORDERS: Readonly<Record<(typeof RECORD_NAMES)[number], () => string | Promise<string>>> = {
  'cli.jsonl': () => toJsonLines(recordCommands()),
  'claims.jsonl': () => toJsonLines(selectCases(CLAIM_MODES).flatMap(recordClaims)),
  'seeds.jsonl': async () => toJsonLines(await recordSeeds()),
  'library.d.ts.txt': () => emitDeclarations(readFileSync(join(checkout, 'src/api/index.ts'), 'utf8')),
  'guide.jsonl': async () => toJsonLines(await listGuideAddresses(checkout)),
};

const release = isTrial ? 'trial' : releaseNameOf(checkout);
for (const name of names) writeRecord(release, name, await RECORDERS[name]());
