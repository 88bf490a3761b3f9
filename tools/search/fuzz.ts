// npm run fuzz: simulates random clusters with random faults, checks the invariants, and requires that every request is eventually
// answered. Exit codes: 0 if nothing is found, 1 if a failure is found (printed with its seed, event, invariant, explanation and facts), 2
// for a usage error.
import '../../src/protocols/register/all.ts';
import { fork } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { DEFAULT_FUZZ_OPTIONS, type FuzzSeedOutcome } from '../../src/addons/verification/model/search/run-seed.ts';
import { runSeedOnBothProtocols, mergeFuzzTotals, shrinkFailingRun, stalledRunToScenario } from './fuzz-runs.ts';
import type { FailingRun } from '../../src/addons/verification/model/search/shrink.ts';
import {
  addSeedOutcome,
  addTotals,
  unexercisedOptionPairs,
  emptyFuzzTotals,
  coverageRarestFirst,
  type FuzzTotals,
} from '../../src/addons/verification/model/search/search-totals.ts';
import { describeIllegalAction } from '../../src/addons/verification/model/search/trace-validation.ts';
import { describeRuleSwitch, ruleSwitchesOf } from '../../src/core/sim/config/switches.ts';
import { minimizedRunTitle, violatingRunToScenario } from '../../src/core/scenario/write-scenario.ts';
import { parseChoiceOption, parseCountOption, parseArguments, parseTextOption, UsageError } from '../../src/cli/arguments.ts';
import { parseSeedRange, readArgumentsOrExit } from '../arguments.ts';
import { searchSeedWithExplorer } from '../../src/addons/verification/search/model/search-with-explorer.ts';
import { shrinkStalledRun } from './shrink-stall.ts';
import { ENGINE_VERSION } from '../../src/core/sim/engines.ts';
import type { ProtocolName, AnyRuleSwitch } from '../../src/core/sim/protocol/protocol-registry.ts';
import { formatEventNumber } from '../../src/base/index.ts';

const USAGE = `npm run fuzz -- [--protocol NAME] [--one-value] [--seeds 1..10000] [--switch NAME] [--jobs N] [--minutes M] [--events N] [--all] [--progress] [--minimize] [--out FILE] [--json]

  --protocol P   multi-paxos (the default), raft, or both: run each seed on both protocols with identical inputs
  --one-value    search Paxos for one value
  --seeds A..B   the seeds to run (default: 1..1000)
  --switch NAME  disable a protocol rule. Multi-Paxos: ${ruleSwitchesOf('multi-paxos').join(', ')};
                 Raft: ${ruleSwitchesOf('raft').join(', ')}
  --progress     check liveness thoroughly: more permanent faults, outages, transfers and membership changes under load
  --jobs N       the number of parallel processes (default: 1)
  --events N     the maximum number of events of one run during fault injection (default: ${DEFAULT_FUZZ_OPTIONS.maxEvents})
  --all          continue after a failure, and count the failures by check
  --minutes M    start no new seeds after M minutes
  --minimize     print the shrunk failure as a scenario
  -o, --out FILE write that scenario to FILE, or the header, inputs and violation if FILE ends in .json
  --json         print the result as JSON`;

interface Options {
  readonly protocol: ProtocolName | 'both';
  readonly oneValue: boolean;
  readonly first: number;
  readonly last: number;
  readonly switches: readonly AnyRuleSwitch[];
  readonly jobs: number;
  readonly maxEvents: number;
  readonly all: boolean;
  /** Time limit. Null runs all seeds. */
  readonly minutes: number | null;
  readonly minimize: boolean;
  readonly progress: boolean;
  readonly out: string | null;
  readonly json: boolean;
}

type MessageFromJob = {
  readonly kind: 'tally';
  readonly job: number;
  readonly tally: FuzzTotals;
  readonly done: boolean;
};
type MessageToJob =
  | { readonly kind: 'go'; readonly job: number; readonly options: Options }
  | { readonly kind: 'limit'; readonly seed: number };

const REPORT_EVERY = 5;

function main(): void {
  const options = readArgumentsOrExit(USAGE, readOptions);
  void runJobs(options).then((tally) => finish(options, tally));
}

const DEFAULTS: Options = {
  first: 1,
  last: 1000,
  protocol: 'multi-paxos',
  oneValue: false,
  switches: [],
  jobs: 1,
  maxEvents: DEFAULT_FUZZ_OPTIONS.maxEvents,
  all: false,
  minutes: null,
  minimize: false,
  progress: false,
  out: null,
  json: false,
};

function readOptions(args: readonly string[]): Options {
  const { options } = parseArguments(args, {
    command: 'fuzz',
    flags: ['--all', '--json', '--progress', '--minimize', '--one-value'],
    values: ['--seeds', '--switch', '--protocol', '--jobs', '--events', '--minutes', '--out'],
  });
  let o = DEFAULTS;
  for (const option of options) {
    const { name } = option;
    if (name === '--switch') continue; // Rule switch names are parsed below, once the protocol is known.
    if (name === '--seeds') o = { ...o, ...parseSeedRange(option) };
    else if (name === '--protocol')
      o = {
        ...o,
        protocol: parseChoiceOption(option, ['multi-paxos', 'raft', 'both']),
      };
    else if (name === '--jobs') o = { ...o, jobs: parseCountOption(option, 1, 64) };
    else if (name === '--events') o = { ...o, maxEvents: parseCountOption(option, 100, 1_000_000) };
    else if (name === '--minutes') o = { ...o, minutes: parseCountOption(option, 1, 10_000) };
    else if (name === '--out') o = { ...o, out: parseTextOption(option, 'file') };
    else if (name === '--one-value') o = { ...o, oneValue: true };
    else o = { ...o, [name.slice(2)]: true };
  }
  const { protocol, oneValue } = o;
  if (oneValue && protocol !== 'multi-paxos') throw new UsageError('--one-value needs the default protocol.');
  const switches = options.filter((option) => option.name === '--switch');
  if (protocol === 'both' && switches.length > 0) throw new UsageError('--switch needs one protocol; found both.');
  if (protocol !== 'both')
    o = { ...o, switches: switches.map((option) => parseChoiceOption(option, ruleSwitchesOf({ protocol, oneValue }))) };
  return o;
}

// Job i runs seeds first + i, first + i + jobs, and so on. Once a job finds a failure, the others run only lower seeds.
function runJobs(options: Options): Promise<FuzzTotals> {
  const tallies = Array.from({ length: options.jobs }, emptyFuzzTotals);
  const startedAt = Date.now();
  let running = options.jobs;
  return new Promise((resolve) => {
    const children = tallies.map((_, job) => {
      const child = fork(fileURLToPath(import.meta.url), ['--as-job'], {
        execArgv: process.execArgv,
      });
      child.on('message', (m: MessageFromJob) => {
        tallies[job] = m.tally;
        const { worst } = m.tally;
        if (worst !== null && !options.all) for (const c of children) c.send({ kind: 'limit', seed: worst.seed } satisfies MessageToJob);
        showProgress(options, mergeFuzzTotals(tallies), startedAt);
        if (m.done && --running === 0) {
          for (const c of children) c.disconnect();
          resolve(mergeFuzzTotals(tallies));
        }
      });
      child.on('exit', (code) => {
        if (code !== 0) throw new Error(`Job ${job} exited with code ${code}.`);
      });
      child.send({ kind: 'go', job, options } satisfies MessageToJob);
      return child;
    });
  });
}

function runAsJob(): void {
  let limit = Infinity;
  process.on('message', (m: MessageToJob) => {
    if (m.kind === 'limit') limit = Math.min(limit, m.seed);
    else {
      if (m.options.minutes !== null) setTimeout(() => (limit = -1), m.options.minutes * 60_000).unref();
      runBatch(m.options, m.job, m.options.first + m.job, emptyFuzzTotals(), () => limit);
    }
  });
}

// Runs seeds in small batches, so that the job can receive a lower seed limit between batches.
function runBatch(options: Options, job: number, from: number, tally: FuzzTotals, limit: () => number): void {
  let seed = from;
  for (
    let i = 0;
    i < REPORT_EVERY && seed <= options.last && seed < limit() && (options.all || tally.worst === null);
    i++, seed += options.jobs
  )
    runOne(tally, seed, options);
  const done = seed > options.last || seed >= limit() || (!options.all && tally.worst !== null);
  process.send!({ kind: 'tally', job, tally, done } satisfies MessageFromJob);
  if (!done) setImmediate(() => runBatch(options, job, seed, tally, limit));
}

function runOne(tally: FuzzTotals, seed: number, { protocol, oneValue, switches, maxEvents, progress }: Options): void {
  const options = { oneValue, switches, maxEvents, progress };
  if (protocol !== 'both') return addTotals(tally, searchSeedWithExplorer(seed, { ...options, protocol }));
  for (const outcome of runSeedOnBothProtocols(seed, options)) addSeedOutcome(tally, outcome);
  tally.seeds--; // The Paxos and Raft runs count as one seed.
}

const protocolsOf = ({ protocol }: Options): readonly ProtocolName[] => (protocol === 'both' ? ['multi-paxos', 'raft'] : [protocol]);

function showProgress(options: Options, t: FuzzTotals, startedAt: number): void {
  const total = options.last - options.first + 1;
  const seconds = (Date.now() - startedAt) / 1000;
  const line = `${t.seeds} of ${total} seeds · ${(t.events / 1e6).toFixed(1)} million events · ${t.chosen} ${options.oneValue ? 'values' : 'slots'} chosen · ${seconds.toFixed(0)} s`;
  process.stderr.write(process.stderr.isTTY ? `\r${line}` : t.seeds % 500 === 0 || t.seeds === total ? `${line}\n` : '');
}

function finish(options: Options, t: FuzzTotals): void {
  if (process.stderr.isTTY) process.stderr.write('\n');
  const o = t.worst;
  process.exitCode = o === null ? 0 : 1;
  const minimized = o?.violation
    ? shrinkFailingRun({
        header: o.header,
        journal: o.journal,
        violation: o.violation,
      })
    : null;
  const scenario = o === null || o.kind === 'failed' ? null : asScenario(o, minimized);
  if (options.out !== null && o !== null) {
    const asJson = scenario === null || options.out.endsWith('.json');
    const found = minimized ?? {
      protocol: o.header.config.protocol,
      header: o.header,
      journal: o.journal,
      why: o.why,
    };
    writeFileSync(options.out, asJson ? JSON.stringify(found, null, 1) : scenario);
  }
  const { worst: _, ...rest } = t;
  if (options.json) {
    const first = o && {
      seed: o.seed,
      kind: o.kind,
      event: o.violation?.event ?? o.events,
      violation: o.violation,
      why: o.why,
      illegalAction: o.illegalAction,
      header: o.header,
      journal: o.journal,
      small: minimized,
      scenario,
    };
    const unexercisedPairs = options.oneValue ? [] : unexercisedOptionPairs(t, ...protocolsOf(options));
    process.stdout.write(
      `${JSON.stringify({ ...rest, unexercisedPairs, engine: ENGINE_VERSION, switches: options.switches, first }, null, 1)}\n`,
    );
    return;
  }
  process.stdout.write(`${formatReport(options, t, minimized)}\n`);
  if (options.minimize && scenario !== null) process.stdout.write(`\n${scenario}`);
}

// Formats a finding as a scenario, or as a comment that explains why it cannot be one.
function asScenario(o: FuzzSeedOutcome, minimized: FailingRun | null): string {
  const written =
    minimized === null
      ? stalledRunToScenario(shrinkStalledRun(o))
      : violatingRunToScenario(minimized, minimizedRunTitle(minimized, o.seed));
  return written.ok ? written.value : `# No scenario: ${written.error}\n`;
}

function formatReport(options: Options, t: FuzzTotals, minimized: FailingRun | null): string {
  const o = t.worst;
  const broken = options.switches.map((s) => `${s}: ${describeRuleSwitch({ ...options, protocol: protocolsOf(options)[0] }, s)}`);
  const ran = `${t.seeds} seeds${options.protocol === 'both' ? ' on both protocols' : ''}, ${t.events} events, ${t.inputs} faults and other inputs, ${t.chosen} ${options.oneValue ? 'values' : 'slots'} chosen.`;
  if (o === null)
    return [
      ...broken,
      `Nothing found in ${ran}`,
      `Tried: ${Object.entries(t.tried)
        .map(([id, n]) => `${id} ${n}`)
        .join(' · ')}.`,
      ...coverageLines(t, options),
    ].join('\n');
  const lines = [
    ...broken,
    `Found in seed ${o.seed} (${o.header.config.nodes} nodes${o.header.config.protocol === 'raft' ? ', Raft' : options.oneValue ? ', one value' : `, ${o.header.config.election} elections`}), after ${ran}`,
  ];
  if (o.violation !== null) {
    const { invariant, event, says, facts, slot, nodes } = o.violation;
    lines.push(
      `${invariant} violated at event ${formatEventNumber(event)}${slot === null ? '' : `, slot ${slot}`}, by ${nodes.map((n) => `n${n}`).join(' ')}: ${says}`,
      `  ${facts[0]}`,
      `  ${facts[1]}`,
    );
  } else lines.push(`${o.kind} at event ${o.events}: ${o.why}.${o.kind !== 'failed' ? ' --out FILE saves the scenario.' : ''}`);
  if (o.illegalAction !== null) lines.push(describeIllegalAction(o.illegalAction));
  if (minimized !== null)
    lines.push(
      `Shrunk from ${o.journal.length} to ${minimized.journal.length} inputs, with the violation at event ${formatEventNumber(minimized.violation.event)} (--minimize prints the scenario, --out FILE saves it).`,
    );
  if (options.all)
    lines.push(
      ...Object.entries(t.found).map(([by, f]) => `${by}: ${f.count} seeds, first in seed ${f.seed}`),
      ...coverageLines(t, options),
    );
  return lines.join('\n');
}

// Lists the coverage points with their hit counts, rarest first, and the pairs of options that no run used together.
function coverageLines(t: FuzzTotals, options: Options): string[] {
  if (options.oneValue) return [];
  const counted = coverageRarestFirst(t, ...protocolsOf(options));
  const unexercised = unexercisedOptionPairs(t, ...protocolsOf(options));
  const exercised = Object.keys(t.optionPairs).length;
  const never = counted.filter(([, n]) => n === 0).length;
  return [
    `Coverage: ${counted.length - never} of ${counted.length} points reached.`,
    ...counted.map(([mark, n]) => `${String(n).padStart(10)}  ${mark}`),
    `Guided searches: ${t.abstractStates} abstract states, ${t.exploredStates} states explored exhaustively.`,
    `Storage faults: ${t.storageRuns} further runs, ${t.storageEvents} events.`,
    `Option pairs: ${exercised} of ${exercised + unexercised.length} exercised.`,
    ...unexercised.map((pair) => `${'never'.padStart(10)}  ${pair}`),
  ];
}

if (process.argv.includes('--as-job')) runAsJob();
else main();
