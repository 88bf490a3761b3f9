// Records the interfaces of a release from its checkout. Run it in the project's root.
import '../../src/protocols/register/all.ts';
import { spawnSync } from 'node:child_process';
import fs, { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import type * as Cli from '../../src/cli/main.ts';
import { parseArguments, parseChoiceOption, UsageError } from '../../src/cli/arguments.ts';
import { readArgumentsOrExit } from '../../tools/arguments.ts';
import { BASELINE_COMMANDS, findScriptFile, splitCommand, type CommandBaseline } from './cases.ts';
import { CLAIM_MODES, listClaimCommands, toClaimPins, type ClaimPin } from './claims.ts';
import { emitDeclarations } from './declarations.ts';
import { listGuideAddresses } from './guide.ts';
import { listJsonFields, parseJsonOutput } from './json-output.ts';
import { importFromCheckout, releaseNameOf, toJsonLines, writeRecord } from './releases.ts';
import { SEED_CASES } from './seed-cases.ts';
import { generateFacts, loadGenerators, type SeedPin } from './seeds.ts';
import { LECTURE_SOURCES, recordLecture } from './lectures.ts';

const RECORD_NAMES = ['cli.jsonl', 'claims.jsonl', 'lectures.jsonl', 'seeds.jsonl', 'library.d.ts.txt', 'guide.jsonl'] as const;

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

/** Runs `synod` in this process, because loading it takes longer than most commands. Calls must not overlap. */
async function runScript(script: string, args: readonly string[]): Promise<{ readonly status: number | null; readonly stdout: string }> {
  if (script !== 'synod')
    return spawnSync(process.execPath, ['--import', 'tsx', findScriptFile(checkout, script), ...args], { encoding: 'utf8' });
  const { main } = (await importFromCheckout(checkout, ['cli/main.ts'])) as typeof Cli;
  const { writeSync } = fs;
  const chunks: string[] = [];
  const capture = (data: Buffer | string): number => (chunks.push(String(data)), Buffer.byteLength(data));
  mock.method(process.stdout, 'write', (text: string) => capture(text) >= 0);
  mock.method(process.stderr, 'write', () => true);
  mock.method(fs, 'writeSync', (fd: number, data: Buffer, offset?: number) => (fd === 1 ? capture(data) : writeSync(fd, data, offset)));
  syncBuiltinESMExports();
  try {
    return { status: await main(args, 'npm run synod --'), stdout: chunks.join('') };
  } finally {
    mock.reset();
    syncBuiltinESMExports();
  }
}

async function recordCommands(): Promise<CommandBaseline[]> {
  const tempFolder = mkdtempSync(join(tmpdir(), 'synod-pins-'));
  const commands: CommandBaseline[] = [];
  for (const [command, level] of selectCases(Object.entries(BASELINE_COMMANDS))) {
    const [script, ...args] = splitCommand(command, tempFolder);
    const { status: code, stdout } = await runScript(script!, args);
    commands.push({
      command,
      code,
      ...(level === 'values' && { values: parseJsonOutput(stdout) }),
      ...(level === 'fields' && { fields: listJsonFields(parseJsonOutput(stdout)) }),
    });
  }
  rmSync(tempFolder, { recursive: true });
  return commands;
}

async function recordClaims(): Promise<ClaimPin[]> {
  const pins: ClaimPin[] = [];
  for (const mode of selectCases(CLAIM_MODES)) {
    const outputs: string[] = [];
    for (const args of selectCases(listClaimCommands(mode))) outputs.push((await runScript('synod', args)).stdout);
    pins.push(...toClaimPins(mode, outputs));
  }
  return pins;
}

async function recordSeeds(): Promise<SeedPin[]> {
  const generators = await loadGenerators(checkout);
  return selectCases(SEED_CASES).map((seedCase) => ({ ...seedCase, facts: generateFacts(generators, seedCase.request) }));
}

const RECORDERS: Readonly<Record<(typeof RECORD_NAMES)[number], () => string | Promise<string>>> = {
  'cli.jsonl': async () => toJsonLines(await recordCommands()),
  'claims.jsonl': async () => toJsonLines(await recordClaims()),
  'lectures.jsonl': async () => toJsonLines(await Promise.all(selectCases(LECTURE_SOURCES).map((name) => recordLecture(checkout, name)))),
  'seeds.jsonl': async () => toJsonLines(await recordSeeds()),
  'library.d.ts.txt': () => emitDeclarations(readFileSync(join(checkout, 'src/api/index.ts'), 'utf8')),
  'guide.jsonl': async () => toJsonLines(await listGuideAddresses(checkout)),
};

const release = isTrial ? 'trial' : releaseNameOf(checkout);
for (const name of names) writeRecord(release, name, await RECORDERS[name]());
