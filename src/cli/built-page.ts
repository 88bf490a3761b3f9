// Locates the package and its built app in dist/. An installed package includes the app; a checkout builds it when needed.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { UserFacingError } from '../runtime/host/rejected-error.ts';

function findPackageRoot(folder: string): string {
  const parent = dirname(folder);
  return parent === folder || existsSync(join(folder, 'package.json')) ? folder : findPackageRoot(parent);
}

export const PACKAGE_ROOT = findPackageRoot(dirname(fileURLToPath(import.meta.url)));

const BUILD_SCRIPT = join(PACKAGE_ROOT, 'tools', 'build', 'build-if-stale.mjs');

/** Returns the path of a file in dist/. Throws if the file is missing and the build does not produce it. */
export const resolveDistFile = (name: string): string =>
  join(existsSync(join(PACKAGE_ROOT, 'dist', name)) ? join(PACKAGE_ROOT, 'dist') : resolveCurrentDist(), name);

/** Returns the path of dist/. A checkout first rebuilds it if the sources have changed. */
export function resolveCurrentDist(): string {
  const build = `process.exitCode = (await import(${JSON.stringify(pathToFileURL(BUILD_SCRIPT))})).buildIfStale() ? 0 : 1`;
  // Build output goes to stderr, because stdout may carry the command's result.
  const isBuilt = existsSync(BUILD_SCRIPT)
    ? spawnSync(process.execPath, ['--input-type=module', '--eval', build], { stdio: ['ignore', 2, 2] }).status === 0
    : existsSync(join(PACKAGE_ROOT, 'dist'));
  if (!isBuilt) throw new UserFacingError('The app could not be built. Run npm run build to see the error.');
  return join(PACKAGE_ROOT, 'dist');
}
