// Saves the current engine's compatibility corpus, which released.test.ts checks: npx tsx compat/save-corpus.ts [FOLDER]
import '../src/protocols/register/all.ts';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { generateCorpusFiles } from './corpus.ts';
import { ENGINE_VERSION } from '../src/core/sim/engines.ts';

const defaultFolder = fileURLToPath(new URL(`released/engine-${ENGINE_VERSION}`, import.meta.url));
const [folder = defaultFolder] = parseArgs({ allowPositionals: true }).positionals;

if (existsSync(folder)) {
  console.error(`${folder} already exists. Delete it first, but only if engine ${ENGINE_VERSION} has not been released.`);
  process.exit(1);
}
const files = [...generateCorpusFiles()];
for (const { name, text } of files) {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
console.log(`Saved ${files.length} files in ${folder}.`);
