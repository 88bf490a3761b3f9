// Runs every script on its smallest real job, and checks the result.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Browser } from '@playwright/test';
import type { BenchMetric } from '../../benchmark/bench-sections.ts';
import { EQUIVALENT_MUTANTS } from '../mutation/equivalent-mutants.ts';
import { findTestFiles } from '../test-files.mjs';
import { PROJECT, ScriptSession } from './testing.ts';

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');
const words = (line: string): string[] => line.split(' ');

const PACKAGE = JSON.parse(read(PROJECT, 'package.json')) as { version: string; scripts: Record<string, string> };

type Job = (script: ScriptSession, browser: Browser) => Promise<void>;

/** CI runs the jobs of these scripts, which users and contributors need daily. The jobs of all other scripts are soak tests. */
const DAILY_SCRIPTS = ['start', 'dev', 'prepack', 'prepare', 'synod', 'fuzz', 'format', 'unit'];

function testScript(name: string, title: string, job: Job, tag: string[] = []): void {
  test(`${name}: ${title}`, { tag }, async ({ browser }) => {
    const script = new ScriptSession(name);
    await job(script, browser).finally(() => script.close());
  });
}

const scriptsWithJobs = new Set<string>();

function testJob(name: string, title: string, job: Job): void {
  scriptsWithJobs.add(name);
  testScript(name, title, job, DAILY_SCRIPTS.includes(name) ? ['@ci'] : []);
}

test('every script in package.json has a job', { tag: '@ci' }, () => {
  const runByTiers = ['build', 'typecheck', 'lint'];
  expect(Object.keys(PACKAGE.scripts).filter((name) => !scriptsWithJobs.has(name) && !runByTiers.includes(name))).toEqual([]);
  expect(Object.keys(PACKAGE.scripts)).toEqual(expect.arrayContaining(DAILY_SCRIPTS));
});

test.describe('benchmarks', () => {
  const SMALL = words('--events 1000 --rounds 1 --samples 3 --overload 1');

  testJob('bench', 'measures Node, the worker, a long run, the page and a baseline', async (script) => {
    type Section = { readonly figures: BenchMetric[] };
    const output = await script.run(...SMALL, '--long', '150000', '--scale', '1', '--baseline', 'dist', '--json');
    const result = JSON.parse(output) as Section & Record<'paired' | 'browser' | 'firstStep' | 'board' | 'load' | 'page', Section>;
    const figures = [result, result.paired, result.browser, result.firstStep, result.board, result.load, result.page].flatMap(
      (section) => section.figures,
    );
    expect(figures.filter(({ value }) => !Number.isFinite(value))).toEqual([]);
    expect(figures.filter(({ value }) => value > 0).map(({ name }) => name)).toEqual(
      expect.arrayContaining([
        'engine’s worker, in memory',
        'engine’s worker with IndexedDB',
        'a run of 0.2 million events opened again',
        'time to the first step',
        'time to the first Next',
        'frames in which the picture moves',
        'an action in the story, p95',
        'keeping up: the load slider, p95',
        'keeping up, with Records: animation frames',
        'after 1 s of overload: memory of the tab',
        'animation frames',
        'time to the first step : baseline',
        'world, checks and history : baseline',
        'engine’s worker with IndexedDB : baseline',
        'baseline: animation frames',
      ]),
    );
  });

  testJob('bench', '--node', async (script) => {
    const output = await script.run('--node', '--quick', ...SMALL);
    expect(output).toMatch(/^world, checks and history +[1-9]/m);
    expect(output).not.toMatch(/NaN|Chromium|first step/);
  });

  testScript('bench', '--page --baseline', async (script) => {
    const output = await script.run(...words('--page --baseline dist'), ...SMALL);
    expect(output).toMatch(/^time to the first step : baseline +\d/m);
    expect(output).toMatch(/^baseline: animation frames +\d/m);
    expect(output).not.toMatch(/NaN|bare loop/);
  });

  testJob('bench', '--only', async (script) => {
    const output = await script.run(...words('--only verify,library-read --rounds 1 --baseline dist'));
    expect(output.match(/^\| \S+(?= \| .* \| [\d.]+ \/ [\d.]+ \| [\d.]+ \/ [\d.]+)/gm)).toEqual(['| verify', '| library-read']);
  });

  testJob('bench', '--first-step', async (script) => {
    const output = await script.run(...words('--first-step --rounds 1'));
    expect(output).toMatch(/^time to the first step +[1-9]/m);
    expect(output).not.toMatch(/NaN|bare loop|animation frames/);
  });
});

test.describe('serving and building', () => {
  for (const name of ['start', 'dev', 'preview'])
    testJob(name, 'serves a page on which Next works', async (script, browser) => {
      const page = await browser.newPage({ reducedMotion: 'reduce' }); // Otherwise the story moves on by itself.
      await page.goto(await script.serve());
      const headline = page.getByRole('region', { name: 'Explanation' }).getByRole('heading');
      const firstStep = await headline.innerText();
      await page.getByRole('button', { name: 'Next', exact: true }).click();
      await expect(headline).not.toHaveText(firstStep);
      await page.close();
    });

  testScript('build', 'builds the same files a second time', async (script) => {
    await script.run('--outDir', script.tempFolder);
    expect(readdirSync(script.tempFolder)).toEqual(readdirSync(join(PROJECT, 'dist')));
    expect(read(script.tempFolder, 'index.html')).toBe(read(PROJECT, 'dist/index.html'));
  });

  testJob('prepack', 'builds a command that runs', async (script) => {
    const copy = script.copyProject();
    expect((await script.runWithExitCode(0)).stderr).not.toContain('Building the page');
    expect(execFileSync(process.execPath, [join(copy, 'lib/synod.js'), '--version'], { encoding: 'utf8' })).toContain(PACKAGE.version);
  });

  testScript('prepack', 'builds a missing page', async (script) => {
    const copy = script.copyProject();
    rmSync(join(copy, 'dist'), { recursive: true });
    await script.run();
    expect(read(copy, 'dist/index.html')).toContain('Synod');
  });

  testJob('prepare', 'builds nothing in a checkout', async (script) => {
    const copy = script.copyProject();
    await script.run();
    expect(existsSync(join(copy, 'lib'))).toBe(false);
  });
});

test.describe('tests and formatting', () => {
  testJob('test', 'prints progress, failures and a summary with the slowest files', async (script) => {
    const copy = script.copyProject();
    for (const file of findTestFiles(['src', 'tools'], /^/)) rmSync(join(copy, file));
    for (const [name, sum] of Object.entries({ right: 2, wrong: 3 }))
      writeFileSync(
        join(copy, `tools/${name}.test.ts`),
        `import { expect, it } from 'vitest'; it('adds', () => expect(1 + 1).toBe(${sum}));`,
      );
    const { stdout, stderr } = await script.runWithExitCode(1, 'unit tests');
    expect(stdout).toContain('2 of 2 files, 1 with failures');
    expect(stderr).toMatch(/wrong\.test\.ts[^]*expected 2 to be 3/);
    const [progress, summary] = stdout.split('— summary');
    expect(progress + stderr).not.toContain('right.test.ts');
    expect(summary).toMatch(/^Slowest files of the unit tests:\n( +[\d.]+ s {2}tools\/\w+\.test\.ts\n){2}/m);
    expect(summary).toMatch(/^Time by step.*\n +[\d.]+ s {2}unit tests: 1 passed, 1 failed$/m);
    expect(stdout).toMatch(/\n1 passed, 1 failed\n$/);
  });

  for (const tier of ['slow', 'all'])
    testJob(`test:${tier}`, 'runs one step of its tier', async (script) => {
      script.copyProject();
      expect(await script.run('build')).toMatch(new RegExp(`The tier "${tier}" took \\d+ s.\n1 passed, 0 failed\n$`));
    });

  testJob('unit', 'runs one file', async (script) => {
    expect(await script.run('screenshots/command-line')).toMatch(/Test Files +1 passed/);
  });

  testJob('journeys', 'runs one test against the built page', async (script) => {
    expect(await script.run('start.spec', '--grep', 'unsupported browser', '--output', script.tempFolder)).toContain('1 passed');
  });

  testJob('format', 'rewrites a file', async (script) => {
    const copy = script.copyProject();
    writeFileSync(join(copy, 'src/example.ts'), 'export const a="b"');
    await script.run('src/example.ts');
    expect(read(copy, 'src/example.ts')).toBe("export const a = 'b';\n");
  });
});

test.describe('checks and measurements', () => {
  testJob('claims', 'checks a scenario and a random run, and rejects planted errors', async (script) => {
    const output = await script.run(...words('failover --seeds 1..1 --protocol multi-paxos --plant'));
    expect(output).toMatch(/^2 runs, \d+ steps and answers, [1-9]\d* claims, 0 rejected$/m);
    expect(output).toMatch(/: [1-9]\d* of \d+ \(\d/);
  });

  testJob('rule-mutants', 'demonstrates the mutants of one function, and lists those that Check accepts', async (script) => {
    const output = await script.run(...words('--function isMyVoteChosen'));
    expect(output).toMatch(/^Safety: ([1-9]\d*) of \1 /m);
    expect(output).toMatch(/^ {2}isMyVoteChosen, line \d+: .* → false$/m);
  });

  testJob('fuzz', 'finds nothing with all rules on', async (script) => {
    expect(await script.run(...words('--seeds 1..2 --protocol both'))).toMatch(/^Nothing found in 2 seeds on both protocols, [1-9]/);
  });

  testJob('fuzz', 'finds and minimizes a violation with a rule off', async (script) => {
    const { stdout } = await script.runWithExitCode(1, ...words('--switch reply-early --minimize'));
    expect(stdout).toMatch(/^I\d+ violated at event [^]*^Shrunk from [^]*^cluster /m);
  });

  testJob('guessability', 'scores one kind of question', async (script) => {
    const output = await script.run(...words('--only raft:elected:easy --exams 1'));
    expect(output).toMatch(/^\| All \| [1-9]\d* (\| [\d.]+%[^|]*){4}\|$/m);
  });

  testJob('measure', 'prints every table and comparison', async (script) => {
    const output = await script.run(...words('--seeds 1 --span 500'));
    expect(output).toMatch(/^Basic Paxos +\d[^]*^every 500 +\d[^]*^\| Raft/m);
    expect(output).not.toMatch(/NaN|undefined/);
  });

  testJob('measure', 'failover', async (script) => {
    expect(await script.run(...words('failover --seeds 2'))).toMatch(/^\| Connected majority \| Raft (\| [\d.]+ T ){3}\| 0 \|$/m);
  });

  testJob('mutate', 'kills a mutant, and runs the simulations for one that the unit tests miss', async (script) => {
    const mutants = (await script.run(...words('--list --count 1e6'))).split('\n');
    const [withoutCampaign] = words(mutants.find((line) => /extensions\/transfer\.ts.* campaign\(.*\(removed\)/.test(line))!);
    const [equivalent] = Object.keys(EQUIVALENT_MUTANTS);
    expect(await script.run(withoutCampaign!, equivalent!)).toMatch(/^2 of \d+ mutants: 1 killed, 1 equivalent, 0 survived\./);
  });

  testJob('pictures', 'takes a screenshot of a state', async (script) => {
    const output = await script.run(...words('--only guided-gap --forms desk-dark --out'), script.tempFolder);
    expect(output).toMatch(/^1 screenshots of 1 states .*; 0 states not reached/m);
    expect(readdirSync(script.tempFolder)).toEqual([expect.stringMatching(/^guided-gap.*desk-dark\.png$/), 'seen.txt']);
  });

  testJob('pictures', 'regenerates a picture of the docs', async (script) => {
    const picture = join(script.copyProject(), 'docs/images/why.png');
    rmSync(picture);
    expect(await script.run(...words('--docs --only why'))).toBe('docs/images/why.png\n');
    expect(readFileSync(picture).toString('ascii', 1, 4)).toBe('PNG');
  });

  testJob('prove', 'proves every obligation that --smt prints', async (script) => {
    const count = (await script.run('--smt')).match(/^\(reset\)$/gm)!.length;
    expect(await script.run()).toContain(`\n${count} of ${count} obligations are proved.`);
  });

  testJob('limits', 'confirms a named limit by experiment', async (script) => {
    expect(await script.run('--seeds', '6..6')).toMatch(/^Without: 1 runs, 1 clear, 1 named, 0 wrong, /m);
  });

  testJob('round-trips', 'compares digests', async (script) => {
    expect(await script.run('--seeds', '1..1')).toMatch(/ [1-9][\d,]* digests compared, 0 runs differ\./);
  });

  testJob('switches', 'names the invariant that catches a switch', async (script) => {
    expect(await script.run(...words('--protocol multi-paxos --switch reply-early --searches 1'))).toMatch(
      /^\| reply-early \| I\d+ 1 \| \d/m,
    );
  });

  testJob('synod', 'writes a run and verifies it', async (script) => {
    const trace = join(script.tempFolder, 'run.synod');
    await script.run('run', 'world:failover', '--out', trace);
    expect(await script.run('verify', trace)).toMatch(/digest/);
  });
});

test.describe('an invalid selection exits with 2 before any result, and names the choices', () => {
  const CASES: readonly (readonly [script: string, args: string, message: RegExp])[] = [
    ['bench', '--events=1e4 --rounds=0', /--rounds is 0; expected a whole number from 1/],
    ['claims', 'failover missing', /No scenario is called missing; .*failover/],
    ['claims', 'failover --protocol raft', /failover uses another protocol .*raft-/],
    ['claims', '--kind typo', /--kind is typo; expected one of .*idea/],
    ['claims', 'failover --kind node-added', /no claim of the kind node-added; expected one of .*idea/],
    ['claims', '--seeds 2..1', /lower seed first/],
    ['fuzz', '--seeds 2..1', /lower seed first/],
    ['fuzz', '--seeds=1..2 -o found.txt --protocol=both --switch=amnesia', /--switch needs one protocol[^]*npm run fuzz --/],
    ['guessability', '--only commit', /--only is commit; .*raft:lost/],
    ['measure', 'costs missing', /“missing”; expected .*costs.*failover/],
    ['mutate', 'missing', /No mutant has the ID missing.*--list/],
    ['pictures', '--docs --only why,wh', /--only wh matches nothing; .*why\.png/],
    ['pictures', '--docs --against missing', /--against is missing, which does not exist/],
    ['round-trips', '--seeds 2..1', /lower seed first/],
    ['round-trips', '--seeds=1..2 surplus', /surplus is not an option of round-trips/],
    ['switches', '--protocol=raft --switch=own-value', /--switch is own-value; expected one of/],
    ['test', 'types missing', /Unknown step "missing"[^]*Steps: types/],
    ['test', '--shard 4/3', /--shard is 4\/3; expected I\/N/],
  ];
  for (const [name, args, message] of CASES)
    testScript(name, args, async (script) => {
      expect(await script.runWithExitCode(2, ...words(args))).toEqual({ stdout: '', stderr: expect.stringMatching(message) });
    });
});
