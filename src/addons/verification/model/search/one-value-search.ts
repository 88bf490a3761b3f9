// The random search of Paxos for one value. A run ends with its decision, so a seed has many short runs: proposers compete while nodes crash
// and messages are lost or delayed. Then the faults end, and every proposer must learn the decision.
import {
  makeRandomStream,
  nodeName,
  pickRandom,
  randomBelow,
  randomBetween,
  randomChance,
  type RandomStream,
} from '../../../../base/index.ts';
import { nodesWithRole, ONE_VALUE_SLOT } from '../../../../consensus/index.ts';
import {
  DEFAULT_CONFIG,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnyWorld,
  type SimulationInput,
  type WorldConfig,
} from '../../../../core/sim/index.ts';
import { CheckedRun } from './checked-run.ts';
import { baseConfigOf, ruleCodeSettingsOf, runToOutcome, type RandomRunOptions, type FuzzSeedOutcome } from './run-seed.ts';
import { addSeedOutcome, emptyFuzzTotals, type FuzzTotals } from './search-totals.ts';

const RUNS_PER_SEED = 20;
const MAX_FAULT_EVENTS = 250;
const MAX_RECOVERY_EVENTS = 20_000;
const VALUES = ['tea', 'milk', 'juice', 'water'];

export function searchOneValueSeed(seed: number, options: RandomRunOptions): FuzzTotals {
  const totals = emptyFuzzTotals();
  for (let nth = 0; nth < RUNS_PER_SEED && totals.worst === null; nth++) addSeedOutcome(totals, runOneValueSeed(seed, options, nth));
  return { ...totals, seeds: 1, coverage: {}, optionPairs: {} };
}

export function runOneValueSeed(seed: number, options: RandomRunOptions, nth = 0): FuzzSeedOutcome {
  const stream = makeRandomStream(seed, `one value ${nth}`);
  const run = CheckedRun.start({ ...randomConfig(stream), ...baseConfigOf(seed, options), ...ruleCodeSettingsOf(options) }, options.only);
  return runToOutcome(run, () => {
    injectFaults(run, stream, randomBetween(stream, 20, Math.min(options.maxEvents, MAX_FAULT_EVENTS)));
    return run.mustMakeProgress ? findStall(run, stream) : null;
  });
}

function randomConfig(s: RandomStream): WorldConfig {
  const nodes = pickRandom(s, [1, 2, 3, 3, 3, 3, 3, 4, 5, 5]);
  const quorum2 = randomChance(s, 100_000) ? 1 + randomBelow(s, nodes) : 0;
  return {
    ...DEFAULT_CONFIG,
    oneValue: true,
    nodes,
    proposers: pickRandom(s, [0, 2, 2, 3]),
    learners: pickRandom(s, [0, 0, 1]),
    clients: 0,
    quorum1: quorum2 === 0 ? 0 : nodes + 1 - quorum2,
    quorum2,
    backoff: randomChance(s, 500_000),
    electionTimeoutMicros: pickRandom(s, [30_000, 60_000]),
    jitterMicros: pickRandom(s, [0, 9_000]),
    syncMicros: pickRandom(s, [1_000, 1_000, 8_000]),
    duplicatePpm: pickRandom(s, [0, 0, 200_000]),
  };
}

function injectFaults(run: CheckedRun, s: RandomStream, events: number): void {
  const { world } = run;
  const [proposalPpm, messageFaultPpm, nodeFaultPpm] = [
    [20_000, 80_000],
    [100_000, 300_000, 500_000],
    [0, 30_000, 150_000],
  ].map((rates) => pickRandom(s, rates));
  while (world.events < events && run.violation === null) {
    const isProposal = world.nextAt() === null || randomChance(s, proposalPpm!);
    const record = (isProposal ? run.apply(randomProposal(world, s)) : run.step())!;
    for (const { id: flight, from, to } of record.sent)
      if (from !== to && randomChance(s, messageFaultPpm!))
        run.apply(
          randomChance(s, 500_000) ? { kind: 'drop', flight } : { kind: 'delay', flight, byMicros: 1_000 * randomBetween(s, 5, 150) },
        );
    if (randomChance(s, nodeFaultPpm!)) run.applyAll(randomNodeFault(world, record, s));
  }
}

function randomProposal(world: AnyWorld, s: RandomStream): SimulationInput {
  const role = world.config.proposers > 0 && randomChance(s, 900_000) ? 'proposer' : 'acceptor';
  const node = pickRandom(s, nodesWithRole(world.config, role));
  return world.node(node).status === 'crashed' ? { kind: 'restart', node } : { kind: 'propose', node, value: pickRandom(s, VALUES) };
}

/** The fault hits the node that has just acted, because that node may have an unsynced record. */
function randomNodeFault(world: AnyWorld, { actor: node }: AnyEventRecord, s: RandomStream): SimulationInput[] {
  const restart: SimulationInput = { kind: 'restart', node };
  if (world.node(node).status === 'crashed') return [restart];
  if (randomChance(s, 100_000)) return [{ kind: 'fail-sync', node }];
  const crash: SimulationInput = { kind: 'crash', node };
  if (randomChance(s, 30_000)) return [crash, { kind: 'lose-disk', node }, restart];
  return randomChance(s, 800_000) ? [crash, restart] : [crash];
}

/** Lets all proposers compete without faults, and returns the reason if one of them does not learn the decision (rules V3, V4). */
function findStall(run: CheckedRun, s: RandomStream): string | null {
  const { world } = run;
  for (const { id, status } of world.nodes) if (status === 'crashed') run.apply({ kind: 'restart', node: id });
  // A lost disk or a pending fsync error can leave the cluster without a quorum.
  if (world.nodes.some(({ status, disk }) => status !== 'up' || disk.failsNextSync)) return null;
  const proposers = nodesWithRole(world.config, world.config.proposers > 0 ? 'proposer' : 'acceptor');
  run.apply({ kind: 'set', field: 'backoff', value: true });
  for (const node of proposers) run.apply({ kind: 'propose', node, value: pickRandom(s, VALUES) });
  for (let left = MAX_RECOVERY_EVENTS; run.step() !== null; left--)
    if (left === 0) return 'the proposers keep competing despite their backoff';
  const uninformed = proposers.find((id) => nodeStateReaderOf(world).chosen(world.node(id).node, ONE_VALUE_SLOT) === undefined);
  return uninformed === undefined ? null : `${nodeName(uninformed)} has stopped without learning the decision`;
}
