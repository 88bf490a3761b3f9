// npm run mutate: makes small changes to the protocol algorithms, one at a time, and reports the changes that no test detects. Exit codes:
// 0 if every mutant is killed or listed as equivalent, 1 otherwise, 2 for a usage error.
import { parseArguments, parseCountOption, UsageError } from '../../src/cli/arguments.ts';
import { readArgumentsOrExit } from '../arguments.ts';
import { EQUIVALENT_MUTANTS } from './mutation/equivalent-mutants.ts';
import { formatMutant, sampleMutants, type Mutant } from './mutation/mutants.ts';
import { listAllMutants, suitesOfMutant } from './mutation/population.ts';
import { startMutantTestRunner, type MutantTestRunner } from './mutation/test-runner.ts';

const DEFAULT_SEED = 1;
const DEFAULT_COUNT = 220;

const USAGE = `npm run mutate -- [--seed N] [--count N] [--list] [ID...]

  --seed N   the seed of the sample (default: ${DEFAULT_SEED})
  --count N  the number of mutants in the sample (default: ${DEFAULT_COUNT})
  --list     print the mutants without testing them
  ID...      test these mutants instead of a sample, even if they are listed as equivalent`;

const POPULATION = listAllMutants();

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
  if (unknown !== undefined) throw new UsageError(`No mutant has the ID ${unknown}. To list the IDs: --list --count ${POPULATION.length}`);
  const isSample = ids.length === 0;
  return { mutants: isSample ? sample : ids.map((id) => findMutant(id)!), isSample, list: options.some(({ name }) => name === '--list') };
}

/** Returns the suite and test that kill the mutant, or null if the mutant survives. */
async function findKiller(runner: MutantTestRunner, mutant: Mutant): Promise<string | null> {
  for (const suite of suitesOfMutant(mutant)) {
    const failure = await runner.findFailure(suite, mutant);
    if (failure !== null) return `${suite.name}: ${failure}`;
  }
  return null;
}

async function testMutants({ mutants, isSample }: Options): Promise<number> {
  const runner = await startMutantTestRunner();
  const problems: string[] = [];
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
