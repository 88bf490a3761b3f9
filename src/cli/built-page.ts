// The built page, dist/. An installed Synod has it; in a checkout that has none, it is built first.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Refused } from '../runtime/host/refused.ts';
import { TOP } from './top-folder.ts';

/** The path of one of its files. @throws Refused where it is not there and cannot be built */
export function builtFile(name: string): string {
  const path = join(TOP, 'dist', name);
  if (!existsSync(path)) buildPage();
  if (!existsSync(path)) throw new Refused('The app could not be built; npm run build says why.');
  return path;
}

// Its words go where progress goes: standard output may be the result.
function buildPage(): void {
  process.stderr.write('The app is built first, once.\n');
  spawnSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', '--logLevel', 'warn'], { cwd: TOP, stdio: ['ignore', 2, 2] });
}
