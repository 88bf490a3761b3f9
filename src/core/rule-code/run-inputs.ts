// The inputs that Check takes from seeded runs with faults. The runs use the reference, so every source gets the same inputs, and a mistake
// in one function cannot change the inputs of another.
import { groupBy } from '../../base/index.ts';
import type { RuleCall, RuleFunctionName } from '../../consensus/rule-code.ts';
import {
  executeTakeoverPlan,
  planTakeovers,
  RETRYING_CLIENT,
  UNRELIABLE_NETWORK,
  windowFor,
  type TakeoverOptions,
} from './takeover-plan.ts';
import { makeAnyWorld } from '../sim/index.ts';
import { REFERENCE_SOURCE } from './reference.ts';

interface SeededRun extends TakeoverOptions {
  readonly seed: number;
}

const SHORT_RUN = { takeovers: 6, firstRound: 1, firstWrites: 1 };

/** The test of this file lists the cases that the seeds must reach. */
const RUNS: readonly SeededRun[] = [
  { ...SHORT_RUN, seed: 59, settings: { oneValue: true, proposers: 2 } },
  { ...SHORT_RUN, seed: 24, settings: { oneValue: true, proposers: 3, nodes: 5, ...UNRELIABLE_NETWORK }, firstRound: 97, takeovers: 12 },
  { ...SHORT_RUN, seed: 52, settings: { oneValue: true, nodes: 4 } },
  { ...SHORT_RUN, seed: 58, settings: { checkpointEvery: 2 }, firstRound: 99 },
  { ...SHORT_RUN, seed: 26, settings: { nodes: 5, ...UNRELIABLE_NETWORK }, firstRound: 998, firstWrites: 3 },
  { ...SHORT_RUN, seed: 13, settings: { ...windowFor(60), checkpointEvery: 0, jitterMicros: 2_000 }, firstWrites: 60, takeovers: 3 },
  {
    ...SHORT_RUN,
    seed: 16,
    settings: { ...RETRYING_CLIENT, nodes: 1, delayMicros: 1_000, jitterMicros: 900, delayShape: 'heavy', duplicatePpm: 500_000 },
    takeovers: 3,
  },
];

let recorded: ReadonlyMap<RuleFunctionName, readonly RuleCall[]> | undefined;

/** Returns the distinct arguments of a function, shortest first. The first call executes the runs. The sandbox must be loaded. */
export function listRecordedArguments(name: RuleFunctionName): readonly RuleCall['args'][] {
  recorded ??= recordCalls();
  return (recorded.get(name) ?? []).map(({ args }) => args);
}

function recordCalls(): ReadonlyMap<RuleFunctionName, readonly RuleCall[]> {
  const rules = { api: 1, source: REFERENCE_SOURCE } as const;
  const calls = new Map<string, RuleCall>();
  for (const run of RUNS) {
    const plan = planTakeovers(run.seed, run);
    for (const record of executeTakeoverPlan(plan, makeAnyWorld({ config: { ...plan.config, rules } })))
      for (const note of record.notes)
        if (note.kind === 'rule-call') calls.set(JSON.stringify([note.call.name, note.call.args]), note.call);
  }
  const shortestFirst = [...calls].sort(([a], [b]) => a.length - b.length).map(([, call]) => call);
  return groupBy(shortestFirst, ({ name }) => name);
}
