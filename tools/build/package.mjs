// npm `prepack` and `prepare` hook: builds the page and lib/. Skips the build when `prepare` runs for a plain `npm install` in the
// checkout. An install from a git URL or a folder does build, and is recognized by npm having been started elsewhere.
import { existsSync } from 'node:fs';
import { isAbsolute, relative } from 'node:path';
import { install, requireNode, ROOT, run, VITE } from '../setup/setup.mjs';
import { buildIfStale } from './build-if-stale.mjs';

const { npm_lifecycle_event: event, INIT_CWD: initialCwd = ROOT } = process.env;
const relativePath = relative(ROOT, initialCwd);
const startedInProject = !relativePath.startsWith('..') && !isAbsolute(relativePath);

// npm 10 and 11 prepare a git dependency with a nested `npm install` that inherits --global. It links the global package to a temporary
// clone, which npm then deletes, so the installation would report success and leave a broken command.
const preparesGitClone = process.env._PACOTE_NO_PREPARE_ !== undefined;
const isGlobal = process.env.npm_config_global === 'true' || process.env.npm_config_location === 'global';
if (preparesGitClone && isGlobal && !existsSync(`${ROOT}node_modules/vite`)) {
  console.error('This version of npm cannot install Synod globally from a git URL.');
  console.error('Run "npm pack URL", and then "npm install --global" with the tarball that it creates.');
  process.exit(1);
}

if (event !== 'prepare' || !startedInProject) {
  requireNode();
  if (!existsSync(`${ROOT}node_modules/vite`)) install();
  if (!buildIfStale()) process.exit(1);
  const { status } = run(process.execPath, [VITE, 'build', '--logLevel', 'warn', '--config', 'tools/build/package/vite-config.ts']);
  process.exit(status ?? 1);
}
