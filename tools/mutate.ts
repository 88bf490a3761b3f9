// npm run mutate: makes small changes to the protocol algorithms, one at a time, and reports the changes that no test detects. Exit codes:
// 0 if every mutant is killed or listed as equivalent, 1 otherwise, 2 for a usage error.
import { readdirSync, readFileSync } from 'node:fs';
import { parseArguments, parseCountOption, UsageError } from '../src/cli/arguments.ts';
import { readArgumentsOrExit } from './arguments.ts';
import { EQUIVALENT_MUTANTS } from './mutation/equivalent-mutants.ts';
import { formatMutant, listMutants, sampleMutants, type Mutant } from './mutation/mutants.ts';
import { startMutantTestRunner, type MutantTestRunner, type TestSuite } from './mutation/test-runner.ts';

const DEFAULT_SEED = 1;
const DEFAULT_COUNT = 220;

const USAGE = `npm run mutate -- [--seed N] [--count N] [--list] [ID...]

  --seed N   the seed of the sample (default: ${DEFAULT_SEED})
  --count N  the number of mutants in the sample (default: ${DEFAULT_COUNT})
  --list     print the mutants without testing them
  ID...      test these mutants instead of a sample, even if they are listed as equivalent`;

// The suites state the expected behavior. Tests of recorded digests and known seeds are left out, because they fail after almost any change
// without showing that a rule is tested.
const PAXOS_UNIT: TestSuite = { name: 'Multi-Paxos unit tests', paths: ['paxos/algorithm/'] };
const RAFT_UNIT: TestSuite = { name: 'Raft unit tests', paths: ['raft/algorithm/'] };
const COMMON_UNIT: TestSuite = { name: 'shared unit tests', paths: ['consensus/', 'paxos/algorithm/', 'raft/algorithm/'] };
const PAXOS_SIMULATED: TestSuite = {
  name: 'Multi-Paxos simulations',
  paths: ['scenario/golden.test', 'protocols/known-faults.test', 'sim/variants.test', 'search/seeds.test'],
  titles: /^(?!.*(raft-|\[R[A-Z]\d|reproduce the run|regression seeds|a seed outcome))/,
};
const RAFT_SIMULATED: TestSuite = {
  name: 'Raft simulations',
  paths: ['scenario/golden.test', 'protocols/known-faults.test', 'search/raft-seeds.test'],
  titles: /raft-.*\.txt$|\[R[A-Z]\d|with all rules enabled/,
};

/** The mutated folders and their suites, cheapest first. */
const SUITES_BY_FOLDER: Readonly<Record<string, readonly TestSuite[]>> = {
  'src/protocols/paxos/algorithm/': [PAXOS_UNIT, PAXOS_SIMULATED],
  'src/protocols/raft/algorithm/': [RAFT_UNIT, RAFT_SIMULATED],
  'src/consensus/': [COMMON_UNIT, PAXOS_SIMULATED, RAFT_SIMULATED],
};

const POPULATION: readonly Mutant[] = Object.keys(SUITES_BY_FOLDER)
  .flatMap((folder) => readdirSync(folder).map((name) => folder + name))
  .filter((file) => !/(\.test|testing)\.ts$/.test(file))
  .flatMap((file) => listMutants(file, readFileSync(file, 'utf8')));

const findMutant = (id: string): Mutant | undefined => POPULATION.find((mutant) => mutant.id === id);

interface Options {
  readonly mutants: readonly Mutant[];
  readonly isSample: boolean;
  readonly list: boolean;
}

function readOptions(args: readonly string[]): Options {
  const syntax = { command: 'mutate', flags: ['--list'], values: ['--seed', '--count'], allowPositionals: true };
  const { options, positionals: ids } = parseArguments(args, syntax);
  const numberOf = (name: string): number | undefined =>
    options.flatMap((option) => (option.name === name ? parseCountOption(option, 1) : [])).at(-1);
  const sample = sampleMutants(POPULATION, numberOf('--seed') ?? DEFAULT_SEED, numberOf('--count') ?? DEFAULT_COUNT);
  const unknown = ids.find((id) => findMutant(id) === undefined);
  if (unknown !== undefined) throw new UsageError(`No mutant has the ID ${unknown}.`);
  const isSample = ids.length === 0;
  return { mutants: isSample ? sample : ids.map((id) => findMutant(id)!), isSample, list: options.some(({ name }) => name === '--list') };
}

/** Returns the suite and test that kill the mutant, or null if the mutant survives. */
async function findKiller(runner: MutantTestRunner, mutant: Mutant): Promise<string | null> {
  for (const suite of SUITES_BY_FOLDER[mutant.file.replace(/[^/]*$/, '')]!) {
    const failure = await runner.findFailure(suite, mutant);
    if (failure !== null) return `${suite.name}: ${failure}`;
  }
  return null;
}

async function testMutants({ mutants, isSample }: Options): Promise<number> {
  const runner = await startMutantTestRunner();
  const problems = Object.keys(EQUIVALENT_MUTANTS).flatMap((id) => (findMutant(id) ? [] : `Listed as equivalent, but gone: ${id}`));
  const counts = { killed: 0, equivalent: 0, survived: 0 };
  try {
    for (const mutant of mutants) {
      const reason = EQUIVALENT_MUTANTS[mutant.id];
      const killer = isSample && reason !== undefined ? null : await findKiller(runner, mutant);
      const outcome = killer !== null ? 'killed' : reason !== undefined ? 'equivalent' : 'survived';
      counts[outcome]++;
      console.error(`${formatMutant(mutant)}\n  ${outcome}: ${killer ?? reason ?? 'every test passes'}`);
      if (outcome === 'survived') problems.push(`Survived: ${formatMutant(mutant)}`);
      if (outcome === 'killed' && reason !== undefined) problems.push(`Listed as equivalent, but killed: ${formatMutant(mutant)}`);
    }
  } finally {
    await runner.close();
  }
  const totals = Object.entries(counts).map(([outcome, count]) => `${count} ${outcome}`);
  console.log([...problems, `${mutants.length} of ${POPULATION.length} mutants: ${totals.join(', ')}.`].join('\n'));
  return problems.length === 0 ? 0 : 1;
}

const options = readArgumentsOrExit(USAGE, readOptions);
if (options.list) console.log(options.mutants.map(formatMutant).join('\n'));
else process.exitCode = await testMutants(options);
