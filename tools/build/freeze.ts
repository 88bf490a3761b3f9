// npm run freeze: bundles the current engine into one file. Use it only before a change that is too large to guard by engine version
// (docs/development/releasing.md), because the runs of a frozen engine get no later views or features.
import '../../src/protocols/register/all.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build } from 'vite';
import { FROZEN_ENGINE_VERSIONS } from '../../src/runtime/engines/load.ts';
import { parseArguments } from '../../src/cli/arguments.ts';
import { readArgumentsOrExit } from '../arguments.ts';
import { ENGINE_VERSION } from '../../src/core/sim/engines.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const ENTRY = fileURLToPath(new URL('../../src/runtime/host/engine.ts', import.meta.url));
const FILE = `src/runtime/engines/engine-${ENGINE_VERSION}.frozen.js`;

readArgumentsOrExit(`npm run freeze\n\n  Builds the current engine into ${FILE}.`, (args) => parseArguments(args, { command: 'freeze' }));

const built = await build({
  root: ROOT,
  configFile: false,
  logLevel: 'warn',
  publicDir: false,
  build: {
    target: 'es2023',
    write: false,
    lib: { entry: ENTRY, formats: ['es'] },
    rolldownOptions: { output: { codeSplitting: false, minify: true } },
  },
});
const outputs = [built].flat().flatMap((b) => ('output' in b ? b.output : []));
const [file] = outputs;
// The bundler lists an inlined dynamic import as an import of the file itself.
if (file?.type !== 'chunk' || outputs.length !== 1 || [...file.imports, ...file.dynamicImports].some((name) => name !== file.fileName))
  throw new Error(`A frozen engine must be a single file without imports; found ${outputs.map((o) => o.fileName).join(', ')}.`);

writeFileSync(ROOT + FILE, `// Engine ${ENGINE_VERSION}, built by npm run freeze. Never edited by hand.\n${file.code}`);
const bytes = readFileSync(ROOT + FILE);
console.log(`${FILE}: ${Math.round(bytes.length / 1000)} kB, ${Math.round(gzipSync(bytes).length / 1000)} kB gzipped`);
if (!FROZEN_ENGINE_VERSIONS.includes(ENGINE_VERSION)) console.log(`This engine is not loaded yet. Add it to src/runtime/engines/load.ts.`);
