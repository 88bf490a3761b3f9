// npm run pictures: takes PNG screenshots of every UI state of the built page in every screen size and theme, and prints automatically
// detected layout problems. With --against, lists the screenshots that differ from a baseline, so that only those need review.
// With --docs, regenerates the pictures of the documentation.
import '../../src/protocols/register/all.ts';
import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import { readArgumentsOrExit } from '../arguments.ts';
import { requireBrowser } from '../setup/browser.mjs';
import { selectScreenshotStates, parseScreenshotOptions, SCREENSHOT_USAGE, type ScreenshotOptions } from './screenshots/command-line.ts';
import { ANIMATIONS, DOCS_PICTURES, writeDocsPicture } from './screenshots/docs-pictures.ts';
import { SCREENSHOT_STATES } from './screenshots/states.ts';
import { captureUiState, type CaptureResult, type CaptureOptions } from './screenshots/capture.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const BASE = '/courses/paxos/';
const ARGS = ['--no-sandbox', '--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run'];

function exitWithError(message: string): never {
  console.error(message);
  process.exit(2);
}

/** Starts the server, and resolves with its port once it is listening. */
function serve(): Promise<{
  readonly server: ChildProcess;
  readonly port: string;
}> {
  const server = spawn(process.execPath, [join(ROOT, 'tools/tests/serve.mjs'), BASE], { stdio: ['ignore', 'pipe', 'inherit'] });
  return new Promise((resolve, reject) => {
    server.stdout.once('data', (output: Buffer) => resolve({ server, port: /port (\d+)/.exec(output.toString())![1]! }));
    server.once('exit', () => reject(new Error('The built page could not be served.')));
  });
}

async function captureAll(options: ScreenshotOptions, names: readonly string[]): Promise<boolean> {
  const { server, port } = await serve();
  const browser = await chromium.launch({
    executablePath: await requireBrowser(),
    args: ARGS,
  });
  const work: CaptureOptions = {
    ...options,
    browser,
    address: `http://127.0.0.1:${port}${BASE}`,
  };
  const lines: string[] = [];
  const totals = { taken: 0, failures: 0, differs: 0 };
  try {
    for (const name of names) {
      if (options.docs) {
        await writeDocsPicture(browser, work.address, options.out, name);
        console.log(join(options.out, name));
        continue;
      }
      const outcome = await captureUiState(work, name, SCREENSHOT_STATES[name]!);
      lines.push(...report(name, outcome));
      totals.taken += outcome.taken;
      totals.failures += outcome.failures.length;
      totals.differs += outcome.differs.length;
    }
  } finally {
    await browser.close();
    server.kill();
  }
  if (options.docs) return true;
  await writeFile(join(options.out, 'seen.txt'), `${lines.join('\n')}\n`);
  const compared = options.against === '' ? '' : `; ${totals.differs} differ from ${options.against}`;
  console.log(`${totals.taken} screenshots of ${names.length} states in ${options.out}${compared}; ${totals.failures} states not reached.`);
  return totals.failures === 0;
}

function report(name: string, { failures, seen, differs }: CaptureResult): readonly string[] {
  const lines = [
    ...failures.map((f) => `NOT REACHED ${f}`),
    ...[...seen].map(([what, forms]) => `${name}: ${what} [${forms.join(' ')}]`),
    ...differs,
  ];
  for (const line of lines) console.log(line);
  return lines;
}

const options = readArgumentsOrExit(SCREENSHOT_USAGE, parseScreenshotOptions);
const names = selectScreenshotStates(
  options.docs ? [...Object.keys(DOCS_PICTURES), ...Object.keys(ANIMATIONS)] : Object.keys(SCREENSHOT_STATES),
  options.only,
);
if (typeof names === 'string') exitWithError(names);
if (options.against !== '' && !existsSync(options.against))
  exitWithError(`--against is ${options.against}, which does not exist; expected the --out folder of an earlier run.`);
if (!existsSync(join(ROOT, 'dist/index.html'))) exitWithError('There is no built page in dist; run npm run build first.');
await mkdir(options.out, { recursive: true });
process.exitCode = (await captureAll(options, names)) ? 0 : 1;
