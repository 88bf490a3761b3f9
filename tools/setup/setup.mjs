// Checks the Node version, installs dependencies and runs child processes. Plain JavaScript, because it runs before anything is installed.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The project's folder, with a trailing separator. */
export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
export const VITE = 'node_modules/vite/bin/vite.js';
/** Records the lock file from which node_modules was installed, and the Node that installed it. */
const STAMP_FILE = `${ROOT}node_modules/.synod-lock`;

/** Exits with an explanation unless `engines` in package.json includes this Node. */
export function requireNode() {
  if (Number.parseInt(process.versions.node) >= 26) return;
  console.error(`Synod needs Node 26 or newer; this is Node ${process.versions.node}.`);
  process.exit(2);
}

/** Installs dependencies unless this Node has installed them from the same lock file. npm selects native packages for the running Node. */
export function install() {
  const lockHash = createHash('sha256')
    .update(readFileSync(`${ROOT}package-lock.json`))
    .digest('hex');
  const stamp = [lockHash, process.versions.node, process.platform, process.arch].join(' ');
  if (existsSync(STAMP_FILE) && readFileSync(STAMP_FILE, 'utf8') === stamp) return;
  console.log('Installing dependencies.');
  // On Windows, npm is a batch file and needs a shell. The command contains no path, so nothing needs quoting.
  // During `npm install --global`, this command inherits the global mode through the environment, and `npm ci` rejects that mode.
  const { status } = run('npm ci --global=false --location=project --include=dev --no-audit --no-fund', [], { shell: true });
  if (status !== 0) {
    console.error(`npm ci failed with exit code ${status}. See its output above.`);
    process.exit(status ?? 1);
  }
  mkdirSync(`${ROOT}node_modules`, { recursive: true });
  writeFileSync(STAMP_FILE, stamp);
}

/** Runs a program in the project's folder. No shell is involved, so paths and arguments may contain spaces. */
export function run(command, args, options = {}) {
  return spawnSync(command, args, { cwd: ROOT, stdio: 'inherit', ...options });
}
