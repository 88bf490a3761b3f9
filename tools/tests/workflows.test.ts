// @module-tag slow
// Compares the jobs of GitHub's CI workflow with the tier that .ci/run runs.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { expect, it } from 'vitest';

interface Workflow {
  readonly jobs: {
    readonly tests: {
      readonly strategy: { readonly matrix: { readonly args: string[] } };
      readonly steps: { readonly run?: string; readonly with?: Record<string, unknown> }[];
    };
  };
}

const read = (path: string): string => readFileSync(path, 'utf8');
const { strategy, steps: jobSteps } = (load(read('.github/workflows/ci.yml')) as Workflow).jobs.tests;

/** The tier `ci` has every step, and the usage message lists them. */
function listSteps(): string[] {
  const { stderr } = spawnSync(process.execPath, ['tools/tests/test.mjs', '--help'], { encoding: 'utf8' });
  return /^Steps: (.*)/m.exec(stderr)![1]!.split(', ');
}

it('each job runs the command of .ci/run', () => {
  const command = read('.ci/run').trim().split('\n').at(-1)!;
  expect(jobSteps.at(-1)!.run).toBe(`${command} \${{ matrix.args }}`);
});

it('the jobs run each step once, in whole or in shards', () => {
  // Each job that needs the page builds its own.
  for (const step of listSteps().filter((name) => name !== 'build')) {
    const shards = strategy.matrix.args.filter((args) => args.includes(step)).map((args) => /--shard (\S+)/.exec(args)?.[1] ?? '1/1');
    expect(shards, step).not.toEqual([]);
    expect(shards, step).toEqual(shards.map((_, i) => `${i + 1}/${shards.length}`));
  }
});

it('the jobs use the oldest Node version that package.json allows', () => {
  const { engines } = JSON.parse(read('package.json')) as { engines: { node: string } };
  expect(jobSteps.map((step) => `>=${String(step.with?.['node-version'])}`)).toContain(engines.node);
});
