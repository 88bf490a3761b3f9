// @module-tag slow
// Runs the real npm and the real package hook on a small package, offline and with a temporary global folder.
import { execFileSync, spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';

const MANIFEST = { name: 'synod', version: '1.0.0', devDependencies: { vite: 'file:vite' } };
const FILES = {
  'package.json': JSON.stringify({ ...MANIFEST, scripts: { prepare: 'node tools/build/package.mjs' } }),
  'package-lock.json': JSON.stringify({
    lockfileVersion: 3,
    packages: { '': MANIFEST, 'node_modules/vite': { resolved: 'vite', link: true }, vite: { version: '1.0.0', dev: true } },
  }),
  'vite/package.json': JSON.stringify({ name: 'vite', version: '1.0.0' }),
  'vite/bin/vite.js': 'require("node:fs").writeFileSync(process.argv.includes("--config") ? "built.js" : "page.html", "");',
};

let folder = '';
let checkout = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-package-'));
  checkout = join(folder, 'checkout');
  for (const [name, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(checkout, name)), { recursive: true });
    writeFileSync(join(checkout, name), text);
  }
  for (const path of ['tools/build/package.mjs', 'tools/build/build-if-stale.mjs', 'tools/setup/setup.mjs'])
    cpSync(path, join(checkout, path));
});
afterEach(() => rmSync(folder, { recursive: true }));

function runWithTemporaryPrefix(command: string, variables: NodeJS.ProcessEnv = {}): SpawnSyncReturns<string> {
  const inherited = Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name));
  const npmConfig = { npm_config_prefix: join(folder, 'global'), npm_config_cache: join(folder, 'cache'), npm_config_offline: 'true' };
  const env = { ...Object.fromEntries(inherited), ...npmConfig, ...variables };
  return spawnSync(command, { cwd: folder, env, shell: true, encoding: 'utf8' });
}

it('builds the page and the library although npm is in global mode', () => {
  const { status, stderr } = runWithTemporaryPrefix('node checkout/tools/build/package.mjs', { npm_config_global: 'true' });
  expect([status, ...['page.html', 'built.js'].map((name) => existsSync(join(checkout, name)))], stderr).toEqual([0, true, true]);
});

it('either completes a global installation from a git URL, or fails and names the alternative', () => {
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false'].flatMap((setting) => ['-c', setting]);
  for (const args of [
    ['init', '-q'],
    ['add', '.'],
    ['commit', '-qm', 'Test'],
  ])
    execFileSync('git', [...settings, ...args], { cwd: checkout });
  const { status, stderr } = runWithTemporaryPrefix(`npm install --global --allow-git=root "git+${pathToFileURL(checkout).href}"`);
  // The outcome depends on the version of npm.
  if (status === 0) expect(existsSync(join(runWithTemporaryPrefix('npm root --global').stdout.trim(), 'synod/built.js'))).toBe(true);
  else expect(stderr).toContain('Run "npm pack URL"');
});
