// A Chromium for the journeys, on any machine: what a variable names, Playwright's own, the system's, and otherwise one that is installed now.
// Each failure is said in a sentence.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { run } from './setup.mjs';

/** Names the browser to use; a wrong path is an error. */
export const VARIABLE = 'SYNOD_BROWSER';
// The one without windows first: it draws no toolbar for each page, and the journeys take a quarter less time.
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome'];
const PLACES = ['/Applications/Google Chrome.app/Contents/MacOS/Google Chrome', '/Applications/Chromium.app/Contents/MacOS/Chromium'];

/** A browser that is there already, or null. @throws Error where the variable names none. */
export async function findBrowser() {
  const named = process.env[VARIABLE];
  if (named) {
    if (existsSync(named)) return named;
    throw new Error(`${VARIABLE} is ${named}, where there is no file; expected the path of a Chromium or Chrome.`);
  }
  return (await playwrights()) ?? onPath() ?? PLACES.find((p) => existsSync(p)) ?? null;
}

/** A browser, installed where none is there. Ends the process with a sentence where that fails. */
export async function requireBrowser() {
  const found = await findBrowser();
  if (found !== null) return found;
  for (const [what, attempt] of [
    ['Playwright’s own Chromium', byPlaywright],
    ['Debian’s Chromium', byApt],
  ]) {
    console.log(`No browser was found; installing ${what}.`);
    const installed = await attempt();
    if (installed !== null) return installed;
    console.log(`${what} could not be installed.`);
  }
  console.error(`The journeys need a browser: install Chromium or Chrome, or set ${VARIABLE} to the path of one, and run the tests again.`);
  process.exit(3);
}

async function playwrights() {
  const { chromium } = await import('@playwright/test');
  const path = chromium.executablePath();
  return path && existsSync(path) ? path : null;
}

export function onPath(names = NAMES) {
  for (const folder of (process.env.PATH ?? '').split(delimiter))
    for (const name of names) if (folder !== '' && existsSync(join(folder, name))) return join(folder, name);
  return null;
}

async function byPlaywright() {
  const { status } = run(process.execPath, ['node_modules/@playwright/test/cli.js', 'install', '--with-deps', 'chromium'], {
    timeout: 600_000,
  });
  return status === 0 ? playwrights() : null;
}

async function byApt() {
  for (const browser of ['chromium-headless-shell', 'chromium']) {
    aptInstall([browser, 'fonts-dejavu-core']);
    if (onPath() !== null) break;
  }
  return onPath();
}

/** Debian's packages, where that is allowed. */
export function aptInstall(packages) {
  if (process.platform !== 'linux' || process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return;
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  listed ??= run('apt-get', ['update', '-q'], { env, timeout: 300_000 });
  run('apt-get', ['install', '-y', '-q', '--no-install-recommends', ...packages], { env, timeout: 600_000 });
}
let listed = null;
