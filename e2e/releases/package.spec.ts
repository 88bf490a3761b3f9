// Installs the package outside the checkout, from a tarball (offline) and from a git URL. It must serve the lab, run the manual's example,
// and have no dependencies.
import { spawn, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from '../support/lab.ts';
import { reportSize } from '../support/report-size.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const MANUAL = readFileSync(`${ROOT}docs/reference/package.md`, 'utf8');
const [, EXAMPLE, EXPECTED_OUTPUT] = /```js\n([\s\S]*?)```\n\nIt prints\n\n```\n([\s\S]*?)```/.exec(MANUAL)!;

/** A temporary project that depends on the package. */
class Project {
  readonly folder = mkdtempSync(join(tmpdir(), 'synod-project-'));

  constructor() {
    this.write('package.json', '{"private":true,"type":"module"}');
  }

  at(name: string): string {
    return join(this.folder, name);
  }

  write(name: string, text: string): void {
    writeFileSync(this.at(name), text);
  }

  /** Runs a command, asserts that it succeeds, and returns its stdout. */
  run(program: string, ...args: string[]): string {
    const { status, stdout, stderr } = spawnSync(program, args, {
      cwd: this.folder,
      encoding: 'utf8',
      env: cleanEnv(),
      maxBuffer: Infinity,
    });
    expect(status, `${program} ${args.join(' ')}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  }

  synod(...args: string[]): string {
    return this.run(this.at('node_modules/.bin/synod'), ...args);
  }

  installed(): readonly string[] {
    return readdirSync(this.at('node_modules')).filter((name) => !name.startsWith('.'));
  }

  files(): readonly string[] {
    const from = this.at('node_modules/synod');
    return readdirSync(from, { recursive: true, encoding: 'utf8' }).filter((name) => statSync(join(from, name)).isFile());
  }
}

/** The environment without npm's variables or forced colors, as in a user's terminal. */
const cleanEnv = (): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm_|INIT_CWD|NODE_ENV|FORCE_COLOR)/i.test(name)));

const QUIET = ['--no-audit', '--no-fund'];

const it = test.extend<{ project: Project }>({
  project: async ({}, use) => {
    const project = new Project();
    await use(project);
    rmSync(project.folder, { recursive: true });
  },
});

it('installed offline from a tarball, the package serves the lab and works as a library', { tag: '@ci' }, async ({ project, lab }) => {
  const builder = [`${ROOT}node_modules/vite/bin/vite.js`, 'build', '--logLevel', 'warn', '--config', 'tools/build/package/vite-config.ts'];
  expect(spawnSync(process.execPath, builder, { cwd: ROOT, stdio: 'inherit' }).status).toBe(0);
  const packed = project.run('npm', 'pack', ROOT, '--ignore-scripts', '--json');
  const [{ filename, size }] = JSON.parse(packed) as [{ readonly filename: string; readonly size: number }];
  reportSize('the package', size);
  project.run('npm', 'install', `./${filename}`, '--offline', ...QUIET);
  expect(project.installed()).toEqual(['synod']);

  project.write('example.js', EXAMPLE!);
  expect(project.run(process.execPath, 'example.js')).toBe(EXPECTED_OUTPUT);
  const types = ['--noEmit', '--strict', '--target', 'es2023', '--module', 'nodenext'];
  project.write('example.ts', EXAMPLE!);
  project.run(process.execPath, `${ROOT}node_modules/typescript/bin/tsc`, ...types, '--lib', 'es2023,dom', 'example.ts');
  project.run(process.execPath, `${ROOT}node_modules/rolldown/bin/cli.mjs`, 'example.js', '--platform', 'browser', '--file', 'bundle.js');
  expect(project.run(process.execPath, 'bundle.js')).toBe(EXPECTED_OUTPUT);

  const scenario = JSON.stringify('cluster 3\nrules api=1\ncode const isElected = (_, promises) => promises.length > 1\nrun until leader');
  project.write(
    'rules.js',
    `import * as synod from 'synod'; await synod.loadRuleSandbox(); console.log(synod.makeWorld(${scenario}).is('leader'));`,
  );
  expect(project.run(process.execPath, 'rules.js')).toContain('true');

  project.synod('run', 'world:leader-dies', '--until', '1s', '--out', 'mine.synod');
  expect(project.synod('verify', 'mine.synod')).toContain('equal');
  expect(project.synod('export', 'mine.synod', '--format', 'html')).toContain('id="synod-run"');
  expect(project.synod('export', 'mine.synod', '--format', 'pdf')).toMatch(/^%PDF-[^]*DejaVuSansCondensed/);
  mkdirSync(project.at('course'));
  cpSync(project.at('mine.synod'), project.at('course/failover.synod'));
  project.write('course/course.txt', 'publish failover.synod\n');
  expect(project.synod('site', 'course', '--out', 'site')).toMatch(/^#course=failover +Lecture: /);
  expect(readdirSync(project.at('site'))).toEqual(expect.arrayContaining(['assets', 'course.json', 'index.html']));
  // Bundled libraries and fonts must ship with their licenses.
  const licences = readFileSync(project.at('node_modules/synod/dist/licences.txt'), 'utf8');
  for (const built of ['react-dom', 'mediabunny', '@fontsource-variable/inter']) expect(licences).toContain(`\n${built} `);
  for (const path of project
    .synod('table', '--help')
    .match(/\b[\w/-]+\.md\b/g)!
    .filter((p) => p.includes('/')))
    expect(existsSync(project.at(`node_modules/synod/${path}`)), path).toBe(true);

  // A fake `xdg-open` records the URL that it receives.
  mkdirSync(project.at('desktop'));
  writeFileSync(project.at('desktop/xdg-open'), '#!/bin/sh\necho "$1" > asked\n', { mode: 0o755 });
  const env = { ...cleanEnv(), DISPLAY: ':0', PATH: `${project.at('desktop')}:${process.env['PATH']}` };
  const server = spawn(project.at('node_modules/.bin/synod'), ['--port', '0'], { cwd: project.folder, env });
  const ended = new Promise((resolve) => server.once('exit', resolve));
  const url = await new Promise<string>((resolve) => {
    server.stdout.on('data', (chunk) => resolve(/http:\S+/.exec(String(chunk))![0]));
  });
  await lab.open(url);
  await expect.poll(() => existsSync(project.at('asked')) && readFileSync(project.at('asked'), 'utf8')).toBe(`${url}\n`);
  await lab.page.close(); // The page may still be loading code, and would report that the server is gone.
  server.kill('SIGINT');
  expect(await ended).toBe(0);
});

it('installed from a git URL, the package builds itself and works the same way', async ({ project }) => {
  const listed = spawnSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], { cwd: ROOT, encoding: 'utf8' }).stdout;
  for (const name of listed.split('\n').filter((n) => n !== '' && existsSync(ROOT + n))) {
    mkdirSync(dirname(project.at(`origin/${name}`)), { recursive: true });
    cpSync(ROOT + name, project.at(`origin/${name}`));
  }
  const git = (...args: string[]): string =>
    project.run('git', '-C', 'origin', '-c', 'user.name=A', '-c', 'user.email=a@localhost', ...args);
  git('init', '--quiet');
  git('add', '--all');
  git('commit', '--quiet', '--message', 'All of it');
  project.run('npm', 'install', `git+file://${project.at('origin')}`, '--prefer-offline', ...QUIET);
  expect(project.installed()).toEqual(['synod']);
  expect(project.files()).toEqual(expect.arrayContaining(['dist/index.html', 'dist/stand-alone.html', 'lib/synod.js', 'lib/index.d.ts']));
  project.write('example.js', EXAMPLE!);
  expect(project.run(process.execPath, 'example.js')).toBe(EXPECTED_OUTPUT);
  expect(project.synod('show', 'world:calm')).toContain('nodes, seed');
});
