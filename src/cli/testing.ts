// Test helpers that run the CLI. Prefer `runCli`, which is cheap. Use `setUpCliFixture` when the test needs a real process: pipes, signals,
// exit status.
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, vi } from 'vitest';
import { main } from './main.ts';
import { SANDBOX_ALIASES } from '../../tools/build/package/embed-sandbox.ts';

export interface CliResult {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/**
 * Runs a command in the test's process, with `input` as standard input. Calls must not overlap, because the standard streams are global.
 */
export async function runCli(args: readonly string[], input = ''): Promise<CliResult> {
  const { readSync, writeSync } = fs;
  let unread = Buffer.from(input);
  const out: string[] = [];
  const err: string[] = [];
  const spies = [
    vi.spyOn(process.stdout, 'write').mockImplementation((text) => out.push(String(text)) > 0),
    vi.spyOn(process.stderr, 'write').mockImplementation((text) => err.push(String(text)) > 0),
    vi.spyOn(fs, 'writeSync').mockImplementation((fd, data, ...rest) => {
      if (fd !== 1) return writeSync(fd, data, ...rest);
      out.push(String(data));
      return Buffer.byteLength(data);
    }),
    vi.spyOn(fs, 'readSync').mockImplementation((fd, into, ...rest) => {
      if (fd !== 0) return readSync(fd, into, ...rest);
      const count = unread.copy(into as Buffer);
      unread = unread.subarray(count);
      return count;
    }),
  ];
  syncBuiltinESMExports();
  try {
    const code = await main(args, 'npm run synod --');
    return { code, out: out.join(''), err: err.join('') };
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

/** Runs Node in a child process and waits for it to exit. */
export function runNode(args: readonly string[], input = ''): CliResult {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { input, encoding: 'utf8', maxBuffer: 1 << 28 });
  return { code: status, out: stdout, err: stderr };
}

export interface TempFolder {
  readonly folder: string;
  /** Returns the path of a file in the temporary folder. */
  readonly at: (name: string) => string;
}

/** A folder that exists while the tests of the calling file or suite run. Call it outside of any test. */
export function setUpTempFolder(): TempFolder {
  const folder = join(tmpdir(), `synod-${crypto.randomUUID()}`);
  beforeAll(() => fs.mkdirSync(folder));
  afterAll(() => fs.rmSync(folder, { recursive: true }));
  return { folder, at: (name) => join(folder, name) };
}

export interface CliFixture extends TempFolder {
  /** Runs a `synod` command in a child process and waits for it to exit. */
  readonly synod: (args: readonly string[], input?: string) => CliResult;
  /** Starts a `synod` command in a child process without waiting for it to exit. */
  readonly start: (args: readonly string[]) => ChildProcess;
}

type Bundle = readonly { readonly fileName: string; readonly code: string }[];

/** Shared by all test files that run in this worker. */
let bundle: Promise<Bundle> | undefined;

async function buildCli(): Promise<Bundle> {
  const { build } = await import('vite');
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    publicDir: false,
    resolve: { alias: SANDBOX_ALIASES },
    ssr: { noExternal: true },
    build: { ssr: 'tools/synod.ts', minify: false, write: false },
  });
  return [built].flat().flatMap((result) => ('output' in result ? result.output.filter((file) => file.type === 'chunk') : []));
}

/** The bundled CLI, which starts much faster than the source, and a temporary folder. Call it outside of any test. */
export function setUpCliFixture(): CliFixture {
  const installed = setUpTempFolder();
  const program = installed.at('synod.js');
  beforeAll(async () => {
    fs.copyFileSync('package.json', installed.at('package.json'));
    for (const { fileName, code } of await (bundle ??= buildCli())) {
      fs.mkdirSync(dirname(installed.at(fileName)), { recursive: true });
      fs.writeFileSync(installed.at(fileName), code);
    }
  });
  return {
    ...setUpTempFolder(),
    synod: (args, input) => runNode([program, ...args], input),
    start: (args) => spawn(process.execPath, [program, ...args]),
  };
}
