// Runs one tier of checks and tests (docs/development/testing.md). Continues after a failure, and ends with the line `N passed, N failed`.
import { spawn } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { requireBrowser, BROWSER_ENV_VAR } from '../setup/browser.mjs';
import { buildIfStale } from '../build/build-if-stale.mjs';
import { installExternalPrograms } from '../setup/other-programs.mjs';
import { install, requireNode, ROOT, run } from '../setup/setup.mjs';
import { findTestFiles } from './test-files.mjs';

/**
 * The steps of each tier, and the arguments with which Vitest and Playwright select its tests. `quick` and `slow` do not overlap. A
 * runner must import a file to see its tags, so each tier lists only the files that can have tests in it. Vitest's `--exclude` cannot do
 * this, because projects ignore it.
 */
const TIERS = {
  quick: {
    steps: ['types', 'format', 'build', 'unit tests', 'journeys'],
    unit: ['--tagsFilter', '!slow && !soak', ...findTestFiles(['src', 'compat', 'tools'], /^(?!.*@module-tag (slow|soak))/s)],
    e2e: ['--project=chromium*', '--grep', '@smoke', ...findTestFiles(['e2e'], /@smoke/)],
  },
  slow: {
    steps: ['lint', 'build', 'unit tests', 'journeys', 'scripts'],
    unit: ['--tagsFilter', 'slow && !soak', ...findTestFiles(['src', 'compat', 'tools'], /'slow'|\bslow:|@module-tag slow/)],
    e2e: ['--project=chromium*', '--grep-invert', '@smoke|@soak'],
  },
  all: { steps: ['types', 'format', 'lint', 'build', 'unit tests', 'journeys', 'scripts'], unit: [], e2e: [] },
};
const STATIC_CHECKS = { types: 'npm run -s typecheck', format: 'npm run -s format -- --check', lint: 'npm run -s lint' };
const TEST_STEPS = {
  build: () => singleResult(buildIfStale()),
  'unit tests': runUnitTests,
  journeys: () => runPlaywright('e2e', ['--config', 'e2e/playwright-config.ts', ...TIERS[tier].e2e]),
  scripts: () => runPlaywright('scripts', ['--config', 'tools/tests/scripts/playwright-config.ts']),
};
const STEP_NAMES = [...Object.keys(STATIC_CHECKS), ...Object.keys(TEST_STEPS)];

requireNode();
const { tier, steps } = readArguments();
install();
// Any installation comes first, so that its announcement is not buried in test output.
const browser = steps.includes('journeys') || steps.includes('scripts') ? await requireBrowser() : null;
const missingPrograms = tier === 'all' && steps.includes('journeys') ? installExternalPrograms() : [];

const reportsDir = `${ROOT}test-results/${tier}/`;
rmSync(reportsDir, { recursive: true, force: true });
const total = { passed: 0, failed: 0 };
const startedAt = Date.now();

// The static checks are mostly single-threaded, so they run in the background.
const staticResults = steps.filter((name) => name in STATIC_CHECKS).map((name) => [name, runStaticCheck(STATIC_CHECKS[name])]);
for (const name of steps.filter((name) => name in TEST_STEPS)) {
  console.log(`\n— ${name}`);
  record(name, TEST_STEPS[name]());
}
for (const [name, result] of staticResults) record(name, await result);

for (const message of missingPrograms) console.log(`\n${message}`);
console.log(`\nThe tier "${tier}" took ${Math.round((Date.now() - startedAt) / 1000)} s.\n${total.passed} passed, ${total.failed} failed`);
process.exit(total.failed > 0 || total.passed === 0 ? 1 : 0);

function readArguments() {
  try {
    const { values, positionals } = parseArgs({ options: { tier: { type: 'string', default: 'quick' } }, allowPositionals: true });
    if (!Object.hasOwn(TIERS, values.tier)) throw new Error(`Unknown tier "${values.tier}".`);
    // Accept the step names of released versions, such as "types of the page".
    const requested = positionals.map((name) => name.replace(/^types of .*/, 'types'));
    const unknown = requested.find((name) => !STEP_NAMES.includes(name));
    if (unknown !== undefined) throw new Error(`Unknown step "${unknown}".`);
    const defaults = TIERS[values.tier].steps;
    return { tier: values.tier, steps: requested.length > 0 ? STEP_NAMES.filter((name) => requested.includes(name)) : defaults };
  } catch (error) {
    console.error(`${error.message}\nUsage: npm test -- [--tier ${Object.keys(TIERS).join('|')}] [STEP…]\nSteps: ${STEP_NAMES.join(', ')}`);
    process.exit(2);
  }
}

function record(name, { passed, failed }) {
  console.log(`${name}: ${passed} passed, ${failed} failed`);
  total.passed += passed;
  total.failed += failed;
}

/** Buffers the output, so that concurrent checks do not interleave. */
async function runStaticCheck(command) {
  // The checks import configuration files and must work without a browser, so any attempt to find one fails.
  const env = { ...process.env, [BROWSER_ENV_VAR]: `${ROOT}no-browser` };
  const child = spawn(`${command} 2>&1`, { cwd: ROOT, env, shell: true, stdio: ['ignore', 'pipe', 'inherit'] });
  const [output, status] = await Promise.all([text(child.stdout), new Promise((resolve) => child.once('close', resolve))]);
  if (status !== 0) process.stdout.write(output);
  return singleResult(status === 0);
}

function runUnitTests() {
  const report = `${reportsDir}unit.json`;
  const reporters = [
    '--reporter=minimal',
    '--reporter=./tools/tests/progress-reporter.ts',
    '--reporter=json',
    `--outputFile.json=${report}`,
  ];
  const { status } = run(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...TIERS[tier].unit, ...reporters]);
  return readCounts(status, report, (json) => ({ passed: json.numPassedTests, failed: json.numFailedTests }));
}

function runPlaywright(reportName, selection) {
  if (!buildIfStale()) return singleResult(false);
  const report = `${reportsDir}${reportName}.json`;
  const env = { ...process.env, [BROWSER_ENV_VAR]: browser, PLAYWRIGHT_JSON_OUTPUT_NAME: report };
  const options = ['--reporter', 'dot,json', '--output', reportsDir + reportName, ...selection];
  const { status } = run(process.execPath, ['node_modules/@playwright/test/cli.js', 'test', ...options], { env });
  return readCounts(status, report, ({ stats }) => ({ passed: stats.expected, failed: stats.unexpected + stats.flaky + stats.skipped }));
}

function singleResult(passed) {
  return passed ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };
}

/** A runner can fail without a failed test, for example when a file does not load. That counts as one failure. */
function readCounts(status, path, count) {
  try {
    const counts = count(JSON.parse(readFileSync(path, 'utf8')));
    return status !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
  } catch (error) {
    console.error(`Cannot read the report of this step: ${error.message}`);
    return singleResult(false);
  }
}
