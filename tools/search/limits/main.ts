// npm run limits: checks the steps about load against experiments and events. Exits with 1 if a named limit fails its experiment, or a step is false.
import '../../../src/protocols/register/all.ts';
import { parseArguments } from '../../../src/cli/arguments.ts';
import { parseSeedRange, readArgumentsOrExit } from '../../arguments.ts';
import { runExperiment } from './experiment.ts';
import { DISTURBANCES, drawTrial, type Trial } from './random-trial.ts';
import { describeScore, listFalseSteps, scoreTrial, type Score } from './score.ts';

const DEFAULT_SEEDS = { first: 1, last: 300 } as const;

interface Result extends Pick<Trial, 'kind'>, Pick<Score, 'verdict'> {
  readonly isClear: boolean;
  readonly namesTwoLimits: boolean;
  readonly falseSteps: number;
}

function summarize(results: readonly Result[]): string {
  const count = (holds: (result: Result) => boolean): number => results.filter(holds).length;
  return [
    `${results.length} runs`,
    `${count(({ isClear }) => isClear)} clear`,
    `${count(({ verdict }) => verdict === 'right')} named`,
    `${count(({ verdict }) => verdict === 'wrong')} wrong`,
    `${count(({ namesTwoLimits }) => namesTwoLimits)} with two limits in a step`,
    `${count(({ falseSteps }) => falseSteps > 0)} with a false step`,
  ].join(', ');
}

function trySeed(seed: number): Result {
  const trial = drawTrial(seed);
  const experiment = runExperiment(trial);
  const score = scoreTrial(trial, experiment);
  const { verdict, reports } = score;
  const falseSteps = listFalseSteps(trial, experiment, score);
  if (verdict === 'wrong' || verdict === 'unnamed')
    console.log(`Seed ${seed} (${trial.kind}) is ${verdict}: ${describeScore(experiment, score)}`);
  for (const line of falseSteps) console.log(`Seed ${seed} (${trial.kind}) has a false step: ${line}`);
  const namesTwoLimits = reports.some(({ limits }) => limits.length > 1);
  return { kind: trial.kind, verdict, isClear: experiment.clearLimit !== null, namesTwoLimits, falseSteps: falseSteps.length };
}

function main(): number {
  const ranges = readArgumentsOrExit('npm run limits -- [--seeds FIRST..LAST]', (args) =>
    parseArguments(args, { command: 'limits', values: ['--seeds'] }).options.map(parseSeedRange),
  );
  const { first, last } = ranges.at(-1) ?? DEFAULT_SEEDS;
  const results = Array.from({ length: last - first + 1 }, (_, i) => trySeed(first + i));
  for (const kind of DISTURBANCES) console.log(`${kind}: ${summarize(results.filter((result) => result.kind === kind))}`);
  console.log(`With a fault or a change: ${summarize(results.filter(({ kind }) => kind !== 'none'))}.`);
  console.log(`Without: ${summarize(results.filter(({ kind }) => kind === 'none'))}.`);
  return results.some(({ verdict, falseSteps }) => verdict === 'wrong' || falseSteps > 0) ? 1 : 0;
}

process.exitCode = main();
