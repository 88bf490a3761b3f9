// Rebuilds dist/ when it does not match the sources. Compares contents, because a checkout or a copy can set any modification time.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, run, VITE } from '../setup/setup.mjs';

const SOURCES = [
  'src',
  'public',
  'tools',
  'docs/guide',
  'docs/reference',
  'index.html',
  'vite.config.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
];
/** Holds the hashes of the sources and the output of the last successful build. */
const STAMP_FILE = `${ROOT}node_modules/.synod-build`;

const TEST_FILE = /\.(test|spec)\.tsx?$/;

const runVite = (env) => run(process.execPath, [VITE, 'build', '--logLevel', 'warn'], { env });

/** Returns false if the build failed. `build` runs the build's process with the given environment. */
export function buildIfStale({ force = false, build = runVite } = {}) {
  // Hashed before building, so that an edit made during the build causes another build.
  const sourcesHash = hashFiles(SOURCES);
  const stamp = () => `${sourcesHash} ${hashFiles(['dist'])}`;
  if (!force && existsSync(STAMP_FILE) && readFileSync(STAMP_FILE, 'utf8') === stamp()) return true;
  console.error('Building the page.'); // Standard output may be a tool's JSON.
  if (build({ ...process.env, NODE_ENV: 'production' }).status !== 0) return false;
  writeFileSync(STAMP_FILE, stamp());
  return true;
}

function hashFiles(paths) {
  const hash = createHash('sha256');
  for (const path of paths.flatMap(listFiles)) hash.update(`${path}\0`).update(readFileSync(join(ROOT, path)));
  return hash.digest('hex');
}

function listFiles(path) {
  const stats = statSync(join(ROOT, path), { throwIfNoEntry: false });
  if (stats === undefined || TEST_FILE.test(path)) return [];
  if (!stats.isDirectory()) return [path];
  return readdirSync(join(ROOT, path))
    .sort()
    .flatMap((name) => listFiles(join(path, name)));
}
