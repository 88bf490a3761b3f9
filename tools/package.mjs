// What npm runs before it packs Synod (`prepack`, `prepare`): builds the page and lib/. `prepare` also runs after a plain `npm install` in the checkout,
// where nothing is packed and nothing needs building; where Synod is installed from a git address or a folder, npm was started elsewhere.
import { existsSync } from 'node:fs';
import { isAbsolute, relative } from 'node:path';
import { install, ROOT, run, VITE } from './setup.mjs';

const { npm_lifecycle_event: event, INIT_CWD: startedIn = ROOT } = process.env;
const way = relative(ROOT, startedIn);
const startedHere = !way.startsWith('..') && !isAbsolute(way);

if (event !== 'prepare' || !startedHere) {
  if (!existsSync(`${ROOT}node_modules/vite`)) install();
  for (const config of [[], ['--config', 'tools/package/vite-config.ts']]) {
    const { status } = run(process.execPath, [VITE, 'build', '--logLevel', 'warn', ...config]);
    if (status !== 0) process.exit(status ?? 1);
  }
}
