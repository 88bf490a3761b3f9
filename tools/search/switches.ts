// npm run switches: for each rule switch, measures which invariant catches the bug, how many seeds that takes (the median of several
// searches with different starting seeds), and how far the history shrinks. Exits with 1 if a search runs out of seeds.
import '../../src/protocols/register/all.ts';
import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { DEFAULT_FUZZ_OPTIONS, type FuzzSeedOutcome } from '../../src/addons/verification/model/search/run-seed.ts';
import { shrinkFailingRun } from './fuzz-runs.ts';
import { ruleSwitchesOf } from '../../src/core/sim/config/switches.ts';
import { parseChoiceOption, parseCountOption, parseArguments } from '../../src/cli/arguments.ts';
import { readArgumentsOrExit } from '../arguments.ts';
import { searchSeedWithExplorer } from '../../src/addons/verification/search/model/search-with-explorer.ts';
import { PROTOCOL_NAMES, type ProtocolName, type AnyRuleSwitch } from '../../src/core/sim/protocol/protocol-registry.ts';

interface ProtocolSwitch {
  readonly protocol: ProtocolName;
  readonly name: AnyRuleSwitch;
}

const PROTOCOL_SWITCHES: readonly ProtocolSwitch[] = PROTOCOL_NAMES.flatMap((protocol) =>
  ruleSwitchesOf(protocol).map((name) => ({ protocol, name })),
);

const USAGE = `npm run switches -- [--protocol NAME] [--searches N] [--switch NAME] [--jobs N] [--json]

  --protocol P   test only the switches of one protocol: multi-paxos or raft
  --searches N   the number of searches per switch (default: 20)
  --switch NAME  test only this switch: ${[...new Set(PROTOCOL_SWITCHES.map(({ name }) => name))].join(', ')}
  --jobs N       the number of parallel processes (default: 2)
  --json         print the result as JSON`;

/** Distance between the starting seeds of consecutive searches. */
const SEED_STRIDE = 10_000;
const MAX_SEEDS = 2_000;
/** Number of searches whose histories are shrunk. The smallest result is reported. */
const SHRUNK_SEARCHES = 5;

interface Options {
  readonly searches: number;
  readonly switches: readonly ProtocolSwitch[];
  readonly jobs: number;
  readonly json: boolean;
}

interface SwitchResult extends ProtocolSwitch {
  /** For each invariant, the number of searches in which it was violated first. Stalls are counted as `stuck`. */
  readonly caughtBy: Readonly<Record<string, number>>;
  /** Number of seeds that each search needed to find a violation, sorted. Null means that the search found none. */
  readonly seeds: readonly (number | null)[];
  readonly median: number | null;
  /** The smallest history after shrinking. */
  readonly smallest: {
    readonly invariant: string;
    readonly events: number;
    readonly inputs: number;
    readonly seed: number;
  } | null;
}

async function main(): Promise<void> {
  const options = readArgumentsOrExit(USAGE, readOptions);
  const rows: SwitchResult[] = [];
  let next = 0;
  const work = async (): Promise<void> => {
    for (let i = next++; i < options.switches.length; i = next++)
      rows[i] = await measureInChildProcess(options.switches[i]!, options.searches);
  };
  await Promise.all(Array.from({ length: options.jobs }, work));
  process.stdout.write(options.json ? `${JSON.stringify(rows, null, 1)}\n` : formatTable(rows, options.searches));
  process.exitCode = rows.every((r) => r.seeds.every((s) => s !== null)) ? 0 : 1;
}

function readOptions(args: readonly string[]): Options {
  let o: Options = {
    searches: 20,
    switches: PROTOCOL_SWITCHES,
    jobs: 2,
    json: false,
  };
  const given = parseArguments(args, {
    command: 'switches',
    flags: ['--json'],
    values: ['--switch', '--protocol', '--searches', '--jobs'],
  });
  for (const option of given.options) {
    if (option.name === '--json') o = { ...o, json: true };
    else if (option.name === '--jobs') o = { ...o, jobs: parseCountOption(option, 1, 64) };
    else if (option.name === '--searches') o = { ...o, searches: parseCountOption(option, 1, 100) };
    else {
      const field = option.name === '--switch' ? 'name' : 'protocol';
      const value = parseChoiceOption(option, [...new Set(o.switches.map((rule) => rule[field]))]);
      o = {
        ...o,
        switches: o.switches.filter((rule) => rule[field] === value),
      };
    }
  }
  return o;
}

// Runs in a child process, so that several rule switches can be measured in parallel.
function measureInChildProcess({ protocol, name }: ProtocolSwitch, searches: number): Promise<SwitchResult> {
  const child = fork(fileURLToPath(import.meta.url), ['--as-job', protocol, name, String(searches)], { execArgv: process.execArgv });
  return new Promise((resolve, reject) => {
    child.on('message', (row: SwitchResult) => {
      if (process.stderr.isTTY) process.stderr.write(`${name}: ${row.median ?? 'not found'}\n`);
      resolve(row);
    });
    child.on('exit', (code) => {
      if (code !== 0) reject(new Error(`The search for ${name} exited with code ${code}.`));
    });
  });
}

function measure(rule: ProtocolSwitch, searches: number): SwitchResult {
  const seeds: (number | null)[] = [];
  const caughtBy: Record<string, number> = {};
  let smallest: SwitchResult['smallest'] = null;
  for (let search = 0; search < searches; search++) {
    const first = 1 + search * SEED_STRIDE;
    const found = searchFrom(first, rule);
    seeds.push(found === null ? null : found.seed - first + 1);
    if (found === null) continue;
    const { header, journal, violation } = found;
    const invariant = violation?.invariant ?? found.kind;
    caughtBy[invariant] = (caughtBy[invariant] ?? 0) + 1;
    if (search >= SHRUNK_SEARCHES || violation === null) continue;
    const small = shrinkFailingRun({ header, journal, violation });
    const candidate = {
      invariant,
      events: small.violation.event + 1,
      inputs: small.journal.length,
      seed: found.seed,
    };
    if (smallest === null || candidate.events < smallest.events) smallest = candidate;
  }
  seeds.sort((a, b) => (a ?? Infinity) - (b ?? Infinity));
  return {
    ...rule,
    caughtBy,
    seeds,
    median: seeds[(seeds.length - 1) >> 1] ?? null,
    smallest,
  };
}

function searchFrom(first: number, { protocol, name }: ProtocolSwitch): FuzzSeedOutcome | null {
  for (let seed = first; seed < first + MAX_SEEDS; seed++) {
    const { worst } = searchSeedWithExplorer(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol, switches: [name] });
    if (worst !== null) return { ...worst, seed };
  }
  return null;
}

function formatTable(rows: readonly SwitchResult[], searches: number): string {
  const headings = ['Switch', 'Caught By', 'Median Seeds', 'Maximum Seeds', 'Events', 'Inputs', 'Invariant', 'Seed'];
  const cells = rows.map((r) => {
    const by = Object.entries(r.caughtBy).sort((a, b) => b[1] - a[1]);
    const { smallest: s } = r;
    const maxSeeds = r.seeds.at(-1);
    return [
      r.protocol === 'raft' ? `Raft: ${r.name}` : r.name,
      by.map(([id, n]) => `${id} ${n}`).join(', '),
      String(r.median ?? `not within ${MAX_SEEDS}`),
      String(maxSeeds ?? `not within ${MAX_SEEDS}`),
      ...(s === null ? ['', '', '', ''] : [String(s.events), String(s.inputs), s.invariant, String(s.seed)]),
    ];
  });
  const line = (c: readonly string[]): string => `| ${c.join(' | ')} |`;
  const lines = [line(headings), line(headings.map(() => '---')), ...cells.map(line)];
  return `Searches per switch: ${searches}. The histories of the first ${Math.min(searches, SHRUNK_SEARCHES)} were shrunk.\n\n${lines.join('\n')}\n`;
}

if (process.argv[2] === '--as-job') {
  process.send!(
    measure(
      {
        protocol: process.argv[3] as ProtocolName,
        name: process.argv[4] as AnyRuleSwitch,
      },
      Number(process.argv[5]),
    ),
  );
  process.disconnect!();
} else await main();
