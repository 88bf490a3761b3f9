// Runs the real setup scripts in a small project whose Vite, Vitest, npm, apt-get and Playwright only record their arguments.
import { execFileSync, spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { resolveConfig } from 'vite';

const FAKE_VITE = `
const fs = require('node:fs');
console.log(['vite', ...process.argv.slice(2)].join(' '));
if (process.argv[2] === 'build') {
  if (fs.existsSync('src/broken.ts')) process.exit(1);
  fs.mkdirSync('dist', { recursive: true });
  fs.writeFileSync('dist/index.html', 'page');
}`;
const BUILD = 'vite build --logLevel warn';

let project = '';

function write(path: string, text: string) {
  mkdirSync(dirname(join(project, path)), { recursive: true });
  writeFileSync(join(project, path), text, { mode: 0o755 });
}

function node(...args: string[]) {
  const env = { ...process.env, PATH: join(project, 'bin') + delimiter + process.env['PATH'], npm_lifecycle_event: 'prepack' };
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: project, env, encoding: 'utf8' });
  return { status, calls: stdout.split(/\r?\n/).filter((line) => /^(vite|npm)\b/.test(line)) };
}

const start = (...args: string[]) => node('tools/setup/start.mjs', ...args);

beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), 'My Courses & Labs '));
  for (const name of readdirSync('tools', { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.mjs')))
    cpSync(join('tools', name), join(project, 'tools', name));
  write('node_modules/vite/bin/vite.js', FAKE_VITE);
  write('bin/npm', '#!/bin/sh\necho npm $1\n');
  write('bin/npm.cmd', '@echo npm %1\r\n');
  write('package-lock.json', '{}');
  write('src/main.ts', 'first');
});
afterEach(() => rmSync(project, { recursive: true }));

describe('npm start', () => {
  it('installs and builds once, and passes options to the server', { tags: ['slow'] }, () => {
    expect(start()).toEqual({ status: 0, calls: ['npm ci', BUILD, 'vite preview'] });
    expect(start('--port', '8000', '--host').calls).toEqual(['vite preview --port 8000 --host']);
    expect(start('--force').calls).toEqual([BUILD, 'vite preview']);
  });

  it.each([
    ['a source file changed', () => write('src/main.ts', 'other')],
    ['a source file was deleted', () => rmSync(join(project, 'src/main.ts'))],
    ['the build was deleted', () => rmSync(join(project, 'dist'), { recursive: true })],
  ])('rebuilds after %s', { tags: ['slow'] }, (_name, change) => {
    start();
    change();
    expect(start().calls).toEqual([BUILD, 'vite preview']);
  });

  function startOnNode(version: string) {
    write('version.cjs', `Object.defineProperty(process.versions, 'node', { value: '${version}' });`);
    return node('-r', './version.cjs', 'tools/setup/start.mjs', '--dev');
  }

  it('refuses a Node before 26, before it installs anything', { tags: ['slow'] }, () => {
    for (const version of ['20.19.0', '25.9.0']) expect(startOnNode(version)).toEqual({ status: 2, calls: [] });
  });

  it('installs again after Node has changed', { tags: ['slow'] }, () => {
    for (const version of ['26.0.0', '27.0.0']) expect(startOnNode(version)).toEqual({ status: 0, calls: ['npm ci', 'vite'] });
    expect(startOnNode('27.0.0').calls).toEqual(['vite']);
  });

  it('does not serve an outdated page after a failed build', { tags: ['slow'] }, () => {
    start();
    write('src/broken.ts', '');
    expect(start()).toEqual({ status: 1, calls: [BUILD] });
    expect(start()).toEqual({ status: 1, calls: [BUILD] });
  });

  it('keeps the origin under which released versions stored their runs', { tags: ['slow'] }, async () => {
    const { preview } = await resolveConfig({ root: join(import.meta.dirname, '../..') }, 'serve', 'production', 'production', true);
    expect([preview.host ?? 'localhost', preview.port]).toEqual(['localhost', 5173]);
  });
});

it('npm run dev starts the development server without building', { tags: ['slow'] }, () => {
  expect(start('--dev', '--open').calls).toEqual(['npm ci', 'vite --open']);
});

it('npm run bench installs the dependencies only if they are missing', { tags: ['slow'] }, () => {
  write('node_modules/vite/index.js', '');
  expect(node('tools/setup/install-if-missing.mjs')).toEqual({ status: 0, calls: [] });
  rmSync(join(project, 'node_modules'), { recursive: true });
  expect(node('tools/setup/install-if-missing.mjs')).toEqual({ status: 0, calls: ['npm ci'] });
});

const readJson = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));

it('no package has an install script, so npm prints no warning', () => {
  const { packages } = readJson('package-lock.json') as { packages: Record<string, { hasInstallScript?: true }> };
  const paths = Object.keys(packages).filter((path) => packages[path]!.hasInstallScript);
  expect(paths).toEqual([]);
});

describe('npm test', () => {
  /** Records its arguments, and reports one test, which fails if the file `failing` exists. */
  const FAKE_VITEST = `
    import fs from 'node:fs';
    console.log('vitest', ...process.argv.slice(2));
    const report = process.argv.at(-1).replace('--outputFile.json=', '');
    const numFailedTests = Number(fs.existsSync('failing'));
    fs.mkdirSync('test-results/quick', { recursive: true });
    fs.writeFileSync(report, JSON.stringify({ numPassedTests: 1 - numFailedTests, numFailedTests, testResults: [] }));`;
  /** Records its arguments and its browser, and fails every download as Playwright does. */
  const FAKE_PLAYWRIGHT = `
    const fs = require('node:fs');
    if (process.argv[2] === 'install') {
      fs.writeFileSync('download', process.argv.slice(2).join(' '));
      for (const attempt of [1, 2]) console.error(new Error('Download failed: server returned code 404'));
      process.exit(1);
    }
    console.log('playwright', ...process.argv.slice(2), 'in', process.env.SYNOD_BROWSER);`;
  const ADVICE = 'Not run: journeys. The end-to-end tests need a browser. Install Chromium or Chrome, or set SYNOD_BROWSER to its path.';

  beforeEach(() => {
    write('bin/apt-get', `#!/bin/sh\necho apt-get "$@"\n[ $1 = update ] || : > '${join(project, 'bin/chromium-headless-shell')}'\n`);
    write('node_modules/vitest/vitest.mjs', FAKE_VITEST);
    write('node_modules/@playwright/test/index.js', 'exports.chromium = { executablePath: () => "" };');
    write('node_modules/@playwright/test/cli.js', FAKE_PLAYWRIGHT);
    for (const folder of ['e2e', 'src']) write(`${folder}/empty`, '');
  });

  /** Runs `npm test` on a machine that has only Node, npm and apt-get. */
  function npmTest(args: string[], env: Record<string, string> = {}, userId = 1000): SpawnSyncReturns<string> {
    // The script sets the user, and hides a browser that is installed on a Mac.
    write(
      'machine.cjs',
      `process.getuid = () => ${userId};
       const fs = require('node:fs'), { existsSync } = fs;
       fs.existsSync = (path) => !String(path).startsWith('/Applications/') && existsSync(path);
       require('node:module').syncBuiltinESMExports();`,
    );
    const options = { cwd: project, env: { PATH: join(project, 'bin'), ...env }, encoding: 'utf8' } as const;
    return spawnSync(process.execPath, ['-r', join(project, 'machine.cjs'), 'tools/tests/test.mjs', ...args], options);
  }

  it('as root, names the system packages of a missing browser and then installs only those', { tags: ['slow'] }, () => {
    const { stdout } = npmTest(['journeys'], {}, 0);
    expect(stdout.match(/^(Installing these|No Chromium|apt-get).*/gm)).toEqual([
      expect.stringContaining('chromium-headless-shell, fonts-dejavu-core'),
      'apt-get update -q',
      'apt-get install -y -q --no-install-recommends --no-upgrade chromium-headless-shell fonts-dejavu-core',
    ]);
  });

  it('as another user, downloads Chromium and changes no system package', { tags: ['slow'] }, () => {
    expect(npmTest(['journeys']).stdout).not.toContain('apt-get');
    expect(readFileSync(join(project, 'download'), 'utf8')).toBe('install --no-shell chromium');
  });

  it('without a browser, runs the other steps, and then gives advice and exits with 3', { tags: ['slow'] }, () => {
    const { status, stdout, stderr } = npmTest([]);
    expect(stdout.match(/(?<= s {2}).*/g)).toEqual([
      ...['types', 'format', 'build', 'unit tests'].map((step) => `${step}: 1 passed, 0 failed`),
      'journeys: 0 passed, 1 failed',
    ]);
    expect(stdout).toMatch(/\n4 passed, 1 failed\n$/);
    expect(stderr.split(/\n+/)).toEqual([
      'Chromium could not be downloaded. Error: Download failed: server returned code 404',
      'Building the page.',
      ADVICE,
      '',
    ]);
    expect(status).toBe(3);
  });

  it('without a browser, exits with 1 if another step fails', { tags: ['slow'] }, () => {
    write('failing', '');
    expect(npmTest(['unit tests', 'journeys'])).toMatchObject({ status: 1, stderr: expect.stringContaining(ADVICE) });
  });

  it('installs nothing and runs the other steps if SYNOD_BROWSER names a missing file', { tags: ['slow'] }, () => {
    const { status, stdout, stderr } = npmTest(['unit tests', 'journeys', 'scripts'], { SYNOD_BROWSER: 'missing' }, 0);
    expect(stdout).not.toMatch(/apt-get|Downloading/);
    expect(stdout).toMatch(/\n1 passed, 2 failed\n$/);
    expect(stderr).toMatch(/^\nNot run: journeys, scripts\. SYNOD_BROWSER is missing, which does not exist.*\n$/);
    expect(status).toBe(3);
  });

  it('finds Edge in the program folders of Windows, and prefers Chrome', { tags: ['slow'] }, () => {
    const folders = { LOCALAPPDATA: join(project, 'Local'), 'PROGRAMFILES(X86)': join(project, 'Programs') };
    for (const path of ['Programs/Microsoft/Edge/Application/msedge.exe', 'Local/Google/Chrome/Application/chrome.exe']) {
      write(path, '');
      expect(npmTest(['journeys'], folders).stdout).toContain(` in ${join(project, path)}\n`);
    }
  });

  it('passes --shard to the runner of each step', { tags: ['slow'] }, () => {
    const { stdout } = npmTest(['--shard', '2/3', 'unit tests', 'journeys', 'scripts'], { SYNOD_BROWSER: process.execPath });
    expect(stdout.match(/^\w+(?= .*--shard=2\/3 )/gm)).toEqual(['vitest', 'playwright', 'playwright']);
  });
});

describe('on simulated Windows', () => {
  it('runs a Node that is installed under Program Files', { tags: ['slow'] }, () => {
    symlinkSync(dirname(process.execPath), join(project, 'Program Files'), 'junction');
    write(
      'windows.cjs',
      `const path = require('node:path');
       process.execPath = path.resolve('Program Files', path.basename(process.execPath));
       process.env.comspec ??= '/bin/sh';
       Object.defineProperty(process, 'platform', { value: 'win32' });`,
    );
    expect(node('-r', './windows.cjs', 'tools/build/package.mjs')).toEqual({
      status: 0,
      calls: [BUILD, expect.stringContaining('--config')],
    });
    write('src/main.ts', 'second');
    expect(node('-r', './windows.cjs', 'tools/setup/start.mjs')).toEqual({ status: 0, calls: ['npm ci', BUILD, 'vite preview'] });
  });

  it('checks out LF line endings with core.autocrlf=true', () => {
    const files = ['src/addons/classroom/lessons/model/course/gaps.md', 'src/protocols/paxos/SPEC.md', 'tools/setup/start.mjs', '.ci/run'];
    execFileSync('git', ['-c', 'core.autocrlf=true', 'checkout-index', `--prefix=${project}/clone/`, ...files]);
    expect(files.filter((file) => readFileSync(join(project, 'clone', file), 'utf8').includes('\r'))).toEqual([]);
  });
});
