// npm run claims: checks every claim in the steps of random runs and scenarios. Exits with 1 if a claim is false.
import '../../../src/protocols/register/all.ts';
import { readFileSync, statSync } from 'node:fs';
import { parseArguments, parseChoiceOption, UsageError } from '../../../src/cli/arguments.ts';
import { loadOldRuns } from '../../../src/runtime/engines/load-old-runs.ts';
import { parseSeedRange, readArgumentsOrExit } from '../../arguments.ts';
import { CLAIM_KINDS } from './check-claims.ts';
import { checkPlantedErrors, checkRun, listScenarios, nameOf, scenarioToRun, type RunResult } from './check-run.ts';
import { range } from './ensure.ts';
import { IDEA_NAMES } from './idea-checks.ts';
import { ERROR_TYPES } from './plant-errors.ts';
import { makeRandomRun, type RunToCheck } from './random-runs.ts';
import { makeRepairRun } from './repair-runs.ts';
import type { RunEvent } from './run-record.ts';
import { PROTOCOL_NAMES, type ProtocolName } from '../../../src/core/sim/protocol/protocol-registry.ts';
import { makeRandomOneValueRun } from './one-value-runs.ts';

const USAGE = `npm run claims -- [SCENARIO...] [--scenarios] [--seeds A..B] [--repairs] [--protocol NAME] [--kind KIND] [--plant] [--events]

  SCENARIO      a scenario file, or the name of a built-in or test scenario
  --scenarios   check all built-in and test scenarios
  --seeds A..B  check these random runs (without arguments: 1..1000, and all scenarios)
  --repairs     take the random runs with an unsafe fsync, in which followers lose entries
  --protocol P  only multi-paxos, raft or one-value
  --kind KIND   report only claims of this kind
  --plant       also plant errors in true claims, and report how many are rejected
  --events      print the settings, the inputs and the last events before each rejected claim`;

/** How many rejected claims are printed for one kind and reason. */
const MAX_EXAMPLES = 3;
const PRINTED_EVENTS = 12;

interface Options {
  /** Each run, with the arguments that select it. */
  readonly runs: readonly (readonly [string, () => RunToCheck])[];
  readonly kind: string | null;
  readonly plants: boolean;
  readonly printsEvents: boolean;
}

type Variant = ProtocolName | 'one-value';

const variantOf = ({ header: { config } }: RunToCheck): Variant => (config.oneValue ? 'one-value' : config.protocol);

function makeRunOf(variant: Variant, seed: number, hasRepairs: boolean): RunToCheck {
  if (variant === 'one-value') return makeRandomOneValueRun(seed);
  return hasRepairs ? makeRepairRun(seed, variant) : makeRandomRun(seed, variant);
}

function readOptions(args: readonly string[]): Options {
  const syntax = {
    command: 'claims',
    flags: ['--scenarios', '--repairs', '--plant', '--events'],
    values: ['--seeds', '--protocol', '--kind'],
    allowPositionals: true,
  } as const;
  const { options, positionals } = parseArguments(args, syntax);
  const find = (name: string): (typeof options)[number] | undefined => options.findLast((option) => option.name === name);
  const [seeds, protocol, kind] = [find('--seeds'), find('--protocol'), find('--kind')];
  const checksAll = positionals.length === 0 && seeds === undefined && find('--scenarios') === undefined;
  const { first, last } = seeds === undefined ? { first: 1, last: checksAll ? 1000 : 0 } : parseSeedRange(seeds);
  const hasRepairs = find('--repairs') !== undefined;
  const choices: readonly Variant[] = hasRepairs ? PROTOCOL_NAMES : [...PROTOCOL_NAMES, 'one-value'];
  const protocols = protocol === undefined ? choices : [parseChoiceOption(protocol, choices)];
  const isSelected = (text: string): boolean => protocol === undefined || variantOf(scenarioToRun(text)) === protocol.value;
  const includesKnown = checksAll || find('--scenarios') !== undefined;
  const scenarios = [
    ...(includesKnown ? listScenarios().filter(([, text]) => isSelected(text)) : []),
    ...positionals.map((name) => [name, readScenario(name, isSelected)] as const),
  ];
  return {
    runs: [
      ...scenarios.map(([name, text]) => [name, () => scenarioToRun(text)] as const),
      ...protocols.flatMap((name) =>
        range(first, last).map(
          (seed) =>
            [
              `--protocol ${name} --seeds ${seed}..${seed}${hasRepairs ? ' --repairs' : ''}`,
              () => makeRunOf(name, seed, hasRepairs),
            ] as const,
        ),
      ),
    ],
    kind: kind === undefined ? null : parseChoiceOption(kind, CLAIM_KINDS),
    plants: find('--plant') !== undefined,
    printsEvents: find('--events') !== undefined,
  };
}

/** Returns the text of a known scenario or a file. @throws UsageError if there is none, or if `--protocol` excludes it. */
function readScenario(name: string, isSelected: (text: string) => boolean): string {
  const known = new Map(listScenarios());
  const text = known.get(name) ?? (statSync(name, { throwIfNoEntry: false })?.isFile() ? readFileSync(name, 'utf8') : null);
  if (text !== null && isSelected(text)) return text;
  const problem = text === null ? `No scenario is called ${name}` : `${name} uses another protocol than --protocol selects`;
  const choices = [...known.keys()].filter((choice) => isSelected(known.get(choice)!));
  throw new UsageError(`${problem}; expected a file, or one of ${choices.join(', ')}.`);
}

const add = (counts: Map<string, number>, key: string): number => counts.set(key, (counts.get(key) ?? 0) + 1).get(key)!;
const toLine = (value: unknown): string => JSON.stringify(value).replaceAll('"', '').slice(0, 600);

function formatEvent({ number, at, actor, happening, notes, worldNotes }: RunEvent): string {
  const trigger =
    'flight' in happening ? [happening.kind, happening.flight.id, 'from', happening.flight.from, happening.flight.message] : happening;
  return `    ${number} at ${at}, actor ${actor}: ${toLine(trigger)} ${toLine([...notes, ...worldNotes])}`;
}

function printEvents({ record }: RunResult, event: number): void {
  const { switches, engine, nodes, election, syncPolicy } = record.header.config;
  console.log(`    ${toLine({ switches, engine, nodes, election, syncPolicy })}`);
  const shown = record.events.slice(0, event).filter((e) => e.input !== null || e.number >= event - PRINTED_EVENTS);
  for (const e of shown) console.log(formatEvent(e));
}

function printPlanted(planted: ReadonlyMap<string, number>, survivors: ReadonlyMap<string, number>): void {
  const sum = (counts: ReadonlyMap<string, number>, prefix: string): number =>
    [...counts].reduce((total, [key, count]) => (key.startsWith(prefix) ? total + count : total), 0);
  console.log('\nPlanted errors that are rejected. The others are listed by kind and field, and must be true as well.');
  for (const type of ERROR_TYPES) {
    const [all, passed] = [sum(planted, `${type}: `), sum(survivors, `${type}: `)];
    console.log(`  ${type}: ${all - passed} of ${all} (${((100 * (all - passed)) / Math.max(1, all)).toFixed(1)}%)`);
    for (const [key, count] of [...survivors].sort(([a], [b]) => (a < b ? -1 : 1)))
      if (key.startsWith(`${type}: `)) console.log(`    ${key.slice(type.length + 2)}: ${count} of ${planted.get(key)} pass`);
  }
}

function main(): void {
  const { runs, kind, plants, printsEvents } = readArgumentsOrExit(USAGE, readOptions);
  const [claims, faults, planted, survivors] = [0, 1, 2, 3].map(() => new Map<string, number>()) as [Counts, Counts, Counts, Counts];
  const claimedKinds = new Set<string>();
  let explanations = 0;
  for (const [selection, makeRun] of runs) {
    const result = withContext(selection, () => checkRun(makeRun()));
    explanations += result.explanations.length;
    for (const claim of result.explanations.flatMap((e) => e.claims)) {
      add(claims, nameOf(claim));
      claimedKinds.add(claim.kind);
    }
    for (const { explanation, claim, reason } of result.rejected.filter((r) => kind === null || r.claim.kind === kind)) {
      if (add(faults, `${nameOf(claim)}: ${reason.replace(/: claimed .*/, '').replace(/\d+/g, 'N')}`) > MAX_EXAMPLES) continue;
      console.log(`${nameOf(claim)}: ${reason}\n  npm run claims -- ${selection} --kind ${claim.kind} --events`);
      console.log(`  after ${explanation.event} events: ${explanation.text}\n  ${toLine(claim)}`);
      if (printsEvents) printEvents(result, explanation.event);
    }
    for (const { type, field, claim, isRejected } of plants ? withContext(selection, () => checkPlantedErrors(result)) : []) {
      add(planted, `${type}: ${claim.kind} ${field}`);
      if (!isRejected) add(survivors, `${type}: ${claim.kind} ${field}`);
    }
  }
  if (kind !== null && !claimedKinds.has(kind)) {
    console.error(`These runs make no claim of the kind ${kind}; expected one of ${[...claimedKinds].sort().join(', ')}.`);
    process.exit(2);
  }
  const total = (counts: Counts): number => [...counts.values()].reduce((a, b) => a + b, 0);
  const names = [...CLAIM_KINDS.filter((k) => k !== 'idea'), ...IDEA_NAMES.map((name) => `idea ${name}`)];
  if (kind === null) {
    console.log(`\nClaims: ${names.flatMap((name) => (claims.has(name) ? `${name} ${claims.get(name)}` : [])).join(', ')}`);
    if (runs.length > 1) console.log(`\nNever claimed: ${names.filter((name) => !claims.has(name)).join(', ') || 'none'}`);
  }
  if (plants) printPlanted(planted, survivors);
  console.log(`\n${runs.length} runs, ${explanations} steps and answers, ${total(claims)} claims, ${total(faults)} rejected`);
  for (const [fault, count] of [...faults].sort(([a], [b]) => (a < b ? -1 : 1))) console.log(`  ${count} × ${fault}`);
  process.exitCode = faults.size === 0 ? 0 : 1;
}

type Counts = Map<string, number>;

function withContext<T>(selection: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    throw new Error(`npm run claims -- ${selection} fails.`, { cause });
  }
}

await loadOldRuns();
main();
