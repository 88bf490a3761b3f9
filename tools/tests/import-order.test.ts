// A module that reads a registry while it loads works only if another module was imported before it. This test empties the modules that
// register the protocols, and then imports every source module in a new process.
// @module-tag soak
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { build, normalizePath, type Plugin } from 'vite';
import { expect, it, onTestFinished } from 'vitest';

const ROOT = normalizePath(fileURLToPath(new URL('../../', import.meta.url)));
const NOT_SOURCE = /\.(test|d)\.|testing|testdata/;
/** These start a program or a worker, or need a plugin of the page's build. */
const ENTRY_POINTS = /^(app\/(main|standalone|workers|start-page)|cli\/bin|runtime\/(host\/serve-engine|sandbox\/binary-))/;
const REGISTERS_ON_IMPORT = /\/protocols\/register\/(?!rule-code)/;

const withoutRegistration: Plugin = { name: 'without-registration', load: { filter: { id: REGISTERS_ON_IMPORT }, handler: () => '' } };

/** Prints each distinct error with the outermost source module of its stack, which is the module that was loading. */
const IMPORT_ALL = String.raw`
  import { readFileSync } from 'node:fs';
  Error.stackTraceLimit = Infinity;
  const errors = new Set();
  for (const name of JSON.parse(readFileSync(0, 'utf8'))) await import('./src/' + name + '.mjs').catch((error) => errors.add(error));
  console.log(JSON.stringify([...errors].map(({ stack, message }) => [/.*\/src\/(\S+)\.mjs/s.exec(stack)?.[1], message])));
  process.exit();
`;

it('imports every module while nothing is registered', async () => {
  const files = readdirSync(`${ROOT}src`, { recursive: true, encoding: 'utf8' })
    .map(normalizePath)
    .filter((path) => /\.tsx?$/.test(path) && !NOT_SOURCE.test(path) && !ENTRY_POINTS.test(path));
  // The output imports the project's packages, so it must be inside the project.
  mkdirSync(`${ROOT}node_modules/.cache`, { recursive: true });
  const outDir = mkdtempSync(`${ROOT}node_modules/.cache/import-order-`);
  onTestFinished(() => rmSync(outDir, { recursive: true }));
  await build({
    root: ROOT,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [withoutRegistration],
    // Node cannot import this package's exports by name.
    ssr: { noExternal: ['gifenc'] },
    build: {
      ssr: true,
      outDir,
      rolldownOptions: {
        input: files.map((path) => `${ROOT}src/${path}`),
        treeshake: false,
        output: { preserveModules: true, preserveModulesRoot: ROOT, entryFileNames: '[name].mjs' },
      },
    },
  });
  const input = JSON.stringify(files.map((path) => path.replace(/\.tsx?$/, '')));
  const output = execFileSync(process.execPath, ['--input-type=module', '-e', IMPORT_ALL], { cwd: outDir, input, encoding: 'utf8' });
  expect(JSON.parse(output)).toEqual([]);
});
