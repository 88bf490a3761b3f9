// npm run round-trips [-- --seeds 1..1000]
// Saves, reopens and replays every built-in scenario, every lesson and one random run per seed. Exits with 1 if any digest differs.
import { parseArguments, rangeValue, readArgumentsOrExit } from '../src/cli/arguments.ts';
import { READY, tripOfReady, tripOfSeed, type RoundTrip } from './round-trip.ts';

function main(): number {
  const ranges = readArgumentsOrExit('npm run round-trips -- [--seeds FIRST..LAST]', (args) =>
    parseArguments(args, { command: 'round-trips', values: ['--seeds'] }).options.map(rangeValue),
  );
  const { first, last } = ranges.at(-1) ?? { first: 1, last: 1000 };
  const trips: RoundTrip[] = READY.map(tripOfReady);
  for (let seed = first; seed <= last; seed++) {
    trips.push(tripOfSeed(seed));
    if (trips.length % 100 === 0) process.stderr.write(`${trips.length} runs\n`);
  }
  const wrong = trips.filter((t) => t.wrong !== null);
  for (const t of wrong) console.log(`${t.name}: ${t.wrong}`);
  const sum = (of: (t: RoundTrip) => number): string => trips.reduce((n, t) => n + of(t), 0).toLocaleString('en');
  console.log(
    `${trips.length} runs, ${sum((t) => t.events)} events, ${sum((t) => t.compared)} digests compared, ${wrong.length} runs differ.`,
  );
  return wrong.length === 0 ? 0 : 1;
}

process.exitCode = main();
