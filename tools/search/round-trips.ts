// npm run round-trips [-- --seeds 1..1000]
// Saves, reopens and replays every built-in scenario, every lesson and one random run per seed. Exits with 1 if any digest differs.
import '../../src/protocols/register/all.ts';
import { parseArguments } from '../../src/cli/arguments.ts';
import { parseSeedRange, readArgumentsOrExit } from '../arguments.ts';
import { ROUND_TRIP_SCENARIOS, checkScenarioRoundTrip, checkSeededRunSaveLoad, type RoundTripResult } from './round-trip.ts';

function main(): number {
  const ranges = readArgumentsOrExit('npm run round-trips -- [--seeds FIRST..LAST]', (args) =>
    parseArguments(args, { command: 'round-trips', values: ['--seeds'] }).options.map(parseSeedRange),
  );
  const { first, last } = ranges.at(-1) ?? { first: 1, last: 1000 };
  const trips: RoundTripResult[] = ROUND_TRIP_SCENARIOS.map(checkScenarioRoundTrip);
  for (let seed = first; seed <= last; seed++) {
    trips.push(checkSeededRunSaveLoad(seed));
    if (trips.length % 100 === 0) process.stderr.write(`${trips.length} runs\n`);
  }
  const failures = trips.filter((t) => t.wrong !== null);
  for (const t of failures) console.log(`${t.name}: ${t.wrong}`);
  const sum = (select: (t: RoundTripResult) => number): string => trips.reduce((n, t) => n + select(t), 0).toLocaleString('en');
  console.log(
    `${trips.length} runs, ${sum((t) => t.events)} events, ${sum((t) => t.compared)} digests compared, ${failures.length} runs differ.`,
  );
  return failures.length === 0 ? 0 : 1;
}

process.exitCode = main();
