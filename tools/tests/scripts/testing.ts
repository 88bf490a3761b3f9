// Starts scripts as a developer does, in the project or in a temporary copy of it.
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { expect } from '@playwright/test';

export const PROJECT = fileURLToPath(new URL('../../..', import.meta.url));

const NOT_COPIED = ['.git', 'node_modules', 'test-results', 'lib'];
/** These variables would make a nested test runner act as a part of this one, and overwrite its report. */
const RUNNER_VARIABLES = /^(PW_|PLAYWRIGHT_(JSON|TEST)|TEST_(WORKER|PARALLEL)_INDEX|FORCE_COLOR)/;

/** One test's use of a script. It owns the processes and the files that the test creates. */
export class ScriptSession {
  /** An empty folder for the script's output. */
  readonly tempFolder = realpathSync(mkdtempSync(join(tmpdir(), 'synod-script-')));
  private readonly script: string;
  private readonly children: ChildProcessWithoutNullStreams[] = [];
  private cwd = PROJECT;

  /** `script` is a name in package.json, or the path of a TypeScript file. */
  constructor(script: string) {
    this.script = script;
  }

  /** Makes later commands run in a copy of the project, and returns its path. The copy shares the packages, but not their caches. */
  copyProject(): string {
    const copy = join(this.tempFolder, 'project');
    mkdirSync(join(copy, 'node_modules'), { recursive: true });
    for (const name of readdirSync(PROJECT))
      if (!NOT_COPIED.includes(name)) cpSync(join(PROJECT, name), join(copy, name), { recursive: true });
    for (const name of readdirSync(join(PROJECT, 'node_modules'))) {
      const [from, to] = [join(PROJECT, 'node_modules', name), join(copy, 'node_modules', name)];
      if (name.startsWith('.synod-')) cpSync(from, to);
      else if (name === '.bin' || !name.startsWith('.')) symlinkSync(from, to, 'junction');
    }
    this.cwd = copy;
    return copy;
  }

  /** Runs the script, requires it to succeed, and returns its standard output. */
  async run(...args: string[]): Promise<string> {
    return (await this.runWithExitCode(0, ...args)).stdout;
  }

  async runWithExitCode(expected: number, ...args: string[]): Promise<{ readonly stdout: string; readonly stderr: string }> {
    const child = this.start(args);
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
    expect(child.exitCode, stdout + stderr).toBe(expected);
    return { stdout: stripVTControlCharacters(stdout), stderr: stripVTControlCharacters(stderr) };
  }

  /** Starts a script that serves the page on a free port, and returns the URL that it prints. */
  serve(): Promise<string> {
    const child = this.start(['--host', '127.0.0.1', '--port', '0']);
    let output = '';
    return new Promise((resolve, reject) => {
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (chunk: Buffer) => {
          output += chunk.toString();
          const url = /http:\/\/127\.0\.0\.1:\d+\//.exec(stripVTControlCharacters(output));
          if (url !== null) resolve(url[0]);
        });
      child.once('close', () => reject(new Error(`The server has exited.\n${output}`)));
    });
  }

  async close(): Promise<void> {
    for (const child of this.children) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      // npm starts a shell, which passes no signal on, so the signal goes to the whole process group.
      process.kill(-child.pid!);
      await once(child, 'close');
    }
    rmSync(this.tempFolder, { recursive: true });
  }

  private start(args: readonly string[]): ChildProcessWithoutNullStreams {
    const [program, ...command] = this.script.endsWith('.ts') ? ['node', this.script] : ['npm', 'run', '--silent', this.script, '--'];
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !RUNNER_VARIABLES.test(name)));
    const child = spawn(program!, [...command, ...args], { cwd: this.cwd, env, detached: true });
    this.children.push(child);
    return child;
  }
}
