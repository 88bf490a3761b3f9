// Selects test files by their content.
import { readdirSync, readFileSync } from 'node:fs';
import { ROOT } from '../setup/setup.mjs';

/** Returns the test files in `folders` whose text matches `pattern`. Paths are relative to the project and use forward slashes. */
export function findTestFiles(folders, pattern) {
  const paths = folders.flatMap((folder) => readdirSync(ROOT + folder, { recursive: true }).map((path) => `${folder}/${path}`));
  return paths
    .filter((path) => /\.(test|spec)\.tsx?$/.test(path) && pattern.test(readFileSync(ROOT + path, 'utf8')))
    .map((path) => path.replaceAll('\\', '/'));
}
