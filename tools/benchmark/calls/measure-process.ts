// Runs Node in a new process, and returns what the process has cost.
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { CallContext, Cost } from './timed-call.ts';

export interface ProcessOptions {
  /** The exit code of a process that has done its work. The default is 0. */
  readonly exitCode?: number | undefined;
  /** Uses the running process. */
  readonly interact?: (child: ChildProcess) => Promise<void>;
}

const REPORT_COST = new URL('./report-cost.mjs', import.meta.url).href;

export async function measureNode(args: readonly string[], folder: string, { exitCode = 0, interact }: ProcessOptions = {}): Promise<Cost> {
  const child = spawn(process.execPath, ['--import', REPORT_COST, ...args], { cwd: folder, stdio: ['ignore', 'pipe', 'pipe', 'pipe'] });
  child.stdout!.resume();
  const [errors, cost] = await Promise.all([
    text(child.stderr!),
    text(child.stdio[3] as Readable),
    once(child, 'close'),
    interact?.(child),
  ]);
  if (child.exitCode !== exitCode) throw new Error(`The exit code is ${child.exitCode}; expected ${exitCode}. ${errors}`.trim());
  return JSON.parse(cost) as Cost;
}

/** No argument in `commandLine` may contain a space. The name of each output must start with `out`, so that earlier ones are removed. */
export function measureSynod(commandLine: string, { packageFolder, folder }: CallContext, options?: ProcessOptions): Promise<Cost> {
  for (const name of readdirSync(folder)) if (name.startsWith('out')) rmSync(join(folder, name), { recursive: true });
  return measureNode([join(packageFolder, 'lib', 'synod.js'), ...commandLine.split(' ')], folder, options);
}
