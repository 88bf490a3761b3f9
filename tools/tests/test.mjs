// Runs one tier of checks and tests (docs/development/testing.md). Continues after a failure, and ends with the line `N passed, N failed`.
// Exit codes: 1 if a check or test failed, 2 for a usage error, 3 if the only failure is a missing browser.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { BROWSER_ENV_VAR, findOrInstallBrowser, NO_BROWSER_EXIT_CODE } from '../setup/browser.mjs';
import { buildIfStale } from '../build/build-if-stale.mjs';
import { installExternalPrograms } from '../setup/other-programs.mjs';
import { install, requireNode, ROOT } from '../setup/setup.mjs';
import { formatSummary, readPlaywrightReport, readVitestReport } from './reports.mjs';
import { findTestFiles } from './test-files.mjs';

const STATIC_CHECKS = { types: 'npm run -s typecheck', format: 'npm run -s format -- --check', lint: 'npm run -s lint' };
const TEST_STEPS = {
  build: async () => singleResult((await runNode([fileURLToPath(new URL('./build-step.mjs', import.meta.url))])) === 0),
  'unit tests': runUnitTests,
  journeys: () => runPlaywright('e2e', ['--config', 'e2e/playwright-config.ts', ...TIERS[tier].e2e]),
  scripts: () =>
    runPlaywright('scripts', ['--config', 'tools/tests/scripts/playwright-config.ts', ...(tier === 'all' ? [] : ['--grep', '@ci'])]),
};
const STEP_NAMES = [...Object.keys(STATIC_CHECKS), ...Object.keys(TEST_STEPS)];
const BROWSER_STEPS = ['journeys', 'scripts'];

/**
 * The steps of each tier, and the arguments with which Vitest and Playwright select its tests. `quick` and `slow` do not overlap, and `ci`
 * is both. A runner must import a file to see its tags, so each tier lists only the files that can have tests in it. Vitest's `--exclude`
 * cannot do this, because projects ignore it.
 */
const TIERS = {
  quick: {
    steps: ['types', 'format', 'build', 'unit tests', 'journeys'],
    unit: ['--tagsFilter', '!slow && !soak', ...findTestFiles(['src', 'tools'], /^(?!.*@module-tag (slow|soak))/s)],
    e2e: ['--project=chromium*', '--grep', '@smoke', ...findTestFiles(['e2e'], /@smoke/)],
  },
  slow: {
    steps: ['lint', 'build', 'unit tests', 'journeys', 'scripts'],
    unit: ['--tagsFilter', 'slow && !soak', ...findTestFiles(['src', 'tools'], /'slow'|\bslow:|@module-tag slow/)],
    e2e: ['--project=chromium*', '--grep', '@ci', ...findTestFiles(['e2e'], /@ci/)],
  },
  ci: {
    steps: STEP_NAMES,
    unit: ['--tagsFilter', '!soak', ...findTestFiles(['src', 'tools'], /^(?!.*@module-tag soak)/s)],
    e2e: ['--project=chromium*', '--grep', '@smoke|@ci', ...findTestFiles(['e2e'], /@smoke|@ci/)],
  },
  all: { steps: STEP_NAMES, unit: [], e2e: [] },
};

requireNode();
const { tier, steps, shardArgs } = readArguments();
install();
// Any installation comes first, so that its announcement is not buried in test output.
const browser = steps.some((name) => BROWSER_STEPS.includes(name)) ? await findOrInstallBrowser() : null;
const blockedSteps = browser?.path === null ? steps.filter((name) => BROWSER_STEPS.includes(name)) : [];
const runnableSteps = steps.filter((name) => !blockedSteps.includes(name));
const missingPrograms = tier === 'all' && runnableSteps.includes('journeys') ? installExternalPrograms() : [];

const reportsDir = `${ROOT}test-results/${tier}/`;
rmSync(reportsDir, { recursive: true, force: true });
const startedAt = Date.now();

// The static checks are mostly single-threaded, so they run in the background.
const staticResults = steps
  .filter((name) => name in STATIC_CHECKS)
  .map((name) => timeStep(name, () => runStaticCheck(STATIC_CHECKS[name])));
const results = [];
for (const name of runnableSteps.filter((name) => name in TEST_STEPS)) {
  console.log(`\n— ${name}`);
  results.push(await timeStep(name, TEST_STEPS[name]));
}
results.unshift(...(await Promise.all(staticResults)));
results.push(...blockedSteps.map((name) => ({ ...singleResult(false), name, millis: 0 })));

const sum = (field) => results.reduce((count, result) => count + result[field], 0);
const total = { passed: sum('passed'), failed: sum('failed') };
console.log(`\n— summary\n${formatSummary(results)}`);
for (const message of missingPrograms) console.log(`\n${message}`);
if (blockedSteps.length > 0) console.error(`\nNot run: ${blockedSteps.join(', ')}. ${browser.advice}`);
console.log(`\nThe tier "${tier}" took ${Math.round((Date.now() - startedAt) / 1000)} s.\n${total.passed} passed, ${total.failed} failed`);
if (blockedSteps.length > 0 && total.failed === blockedSteps.length) process.exit(NO_BROWSER_EXIT_CODE);
process.exit(total.failed > 0 || total.passed === 0 ? 1 : 0);

function readArguments() {
  try {
    const options = { tier: { type: 'string', default: 'quick' }, shard: { type: 'string' } };
    const { values, positionals: requested } = parseArgs({ options, allowPositionals: true });
    if (!Object.hasOwn(TIERS, values.tier)) throw new Error(`Unknown tier "${values.tier}".`);
    const unknown = requested.find((name) => !STEP_NAMES.includes(name));
    if (unknown !== undefined) throw new Error(`Unknown step "${unknown}".`);
    const steps = requested.length > 0 ? STEP_NAMES.filter((name) => requested.includes(name)) : TIERS[values.tier].steps;
    return { tier: values.tier, steps, shardArgs: values.shard === undefined ? [] : readShard(values.shard) };
  } catch (error) {
    const usage = `npm test -- [--tier ${Object.keys(TIERS).join('|')}] [--shard I/N] [STEP…]`;
    console.error(`${error.message}\nUsage: ${usage}\nSteps: ${STEP_NAMES.join(', ')}`);
    process.exit(2);
  }
}

/**
 * Returns the arguments with which Vitest and Playwright select a shard. Playwright cuts its ordered list of tests into consecutive parts,
 * so the `@shared` tests of a shard keep their order and their single worker.
 */
function readShard(shard) {
  const match = /^([1-9]\d*)\/([1-9]\d*)$/.exec(shard);
  if (match === null || Number(match[1]) > Number(match[2]))
    throw new Error(`--shard is ${shard}; expected I/N with I from 1 to N, such as 2/3.`);
  return [`--shard=${shard}`];
}

async function timeStep(name, runStep) {
  const stepStartedAt = Date.now();
  const result = await runStep();
  return { ...result, name, millis: Date.now() - stepStartedAt };
}

/** Returns the exit code. It does not block, so the static checks can report in the meantime. */
async function runNode(args, env = process.env) {
  const [status] = await once(spawn(process.execPath, args, { cwd: ROOT, env, stdio: 'inherit' }), 'close');
  return status;
}

/** Buffers the output, so that concurrent checks do not interleave. */
async function runStaticCheck(command) {
  // The checks import configuration files and must work without a browser, so any attempt to find one fails.
  const env = { ...process.env, [BROWSER_ENV_VAR]: `${ROOT}no-browser` };
  const child = spawn(`${command} 2>&1`, { cwd: ROOT, env, shell: true, stdio: ['ignore', 'pipe', 'inherit'] });
  const [output, [status]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  if (status !== 0) process.stdout.write(output);
  return singleResult(status === 0);
}

async function runUnitTests() {
  const report = `${reportsDir}unit.json`;
  const reporters = [
    '--reporter=minimal',
    '--reporter=./tools/tests/progress-reporter.ts',
    '--reporter=json',
    `--outputFile.json=${report}`,
  ];
  const status = await runNode(['node_modules/vitest/vitest.mjs', 'run', ...TIERS[tier].unit, ...shardArgs, ...reporters]);
  return readResult(status, report, readVitestReport);
}

async function runPlaywright(reportName, selection) {
  if (!buildIfStale()) return singleResult(false);
  const report = `${reportsDir}${reportName}.json`;
  const env = { ...process.env, [BROWSER_ENV_VAR]: browser.path, PLAYWRIGHT_JSON_OUTPUT_NAME: report };
  const options = ['--reporter', 'dot,json', '--output', reportsDir + reportName, ...shardArgs, ...selection];
  const status = await runNode(['node_modules/@playwright/test/cli.js', 'test', ...options], env);
  return readResult(status, report, readPlaywrightReport);
}

function singleResult(passed) {
  return { passed: passed ? 1 : 0, failed: passed ? 0 : 1, files: [], sizes: [] };
}

/** A runner can fail without a failed test, for example when a file does not load. That counts as one failure. */
function readResult(status, path, readReport) {
  try {
    const result = readReport(JSON.parse(readFileSync(path, 'utf8')));
    return status !== 0 && result.failed === 0 ? { ...result, failed: 1 } : result;
  } catch (error) {
    console.error(`Cannot read the report of this step: ${error.message}`);
    return singleResult(false);
  }
}
