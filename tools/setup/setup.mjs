// Checks the Node version, installs dependencies and runs child processes. Plain JavaScript, because it runs before anything is installed.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The project's folder, with a trailing separator. */
export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
export const VITE = 'node_modules/vite/bin/vite.js';
const MIN_NODE_VERSION = [20, 19];
/** Holds the hash of the lock file from which node_modules was installed. */
const STAMP_FILE = `${ROOT}node_modules/.synod-lock`;

/** Exits with an explanation if Node is too old. */
export function requireNode() {
  const [major, minor] = process.versions.node.split('.').map(Number);
  if (major > MIN_NODE_VERSION[0] || (major === MIN_NODE_VERSION[0] && minor >= MIN_NODE_VERSION[1])) return;
  console.error(`Synod needs Node ${MIN_NODE_VERSION.join('.')} or newer; this is Node ${process.versions.node}.`);
  process.exit(2);
}

/** Installs dependencies unless they already match the lock file. */
export function install() {
  const lockHash = createHash('sha256')
    .update(readFileSync(`${ROOT}package-lock.json`))
    .digest('hex');
  if (existsSync(STAMP_FILE) && readFileSync(STAMP_FILE, 'utf8') === lockHash) return;
  console.log('Installing dependencies.');
  // On Windows, npm is a batch file and needs a shell. The command contains no path, so nothing needs quoting.
  // During `npm install --global`, this command inherits the global mode through the environment, and `npm ci` rejects that mode.
  const { status } = run('npm ci --global=false --location=project --include=dev --no-audit --no-fund', [], { shell: true });
  if (status !== 0) {
    console.error(`npm ci failed with exit code ${status}. See its output above.`);
    process.exit(status ?? 1);
  }
  mkdirSync(`${ROOT}node_modules`, { recursive: true });
  writeFileSync(STAMP_FILE, lockHash);
}

/** Runs a program in the project's folder. No shell is involved, so paths and arguments may contain spaces. */
export function run(command, args, options = {}) {
  return spawnSync(command, args, { cwd: ROOT, stdio: 'inherit', ...options });
}
