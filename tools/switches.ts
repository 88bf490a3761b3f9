// npm run switches: for each rule switch, measures which invariant catches the bug, how many seeds that takes (the median of several
// searches with different starting seeds), and how far the history shrinks. Exits with 1 if a search runs out of seeds.
import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { ProtocolName } from '../src/core/sim/config.ts';
import { runSeed, SEARCH_DEFAULTS } from '../src/core/search/run-seed.ts';
import { shrink, type Found } from '../src/core/search/shrink.ts';
import { ALL_SWITCHES, PROTOCOLS, switchesOf, type AnySwitch } from '../src/core/sim/switches.ts';
import { choiceValue, countValue, parseArguments, readArgumentsOrExit } from '../src/cli/arguments.ts';

const USAGE = `npm run switches -- [--protocol NAME] [--searches N] [--switch NAME] [--jobs N] [--json]

  --protocol P   only the switches of multi-paxos, or of raft
  --searches N   searches for each switch (20)
  --switch NAME  one of them: ${ALL_SWITCHES.join(', ')}
  --jobs N       processes (2)
  --json         the result as JSON`;

/** Distance between the starting seeds of consecutive searches. */
const APART = 10_000;
const MOST_SEEDS = 2_000;
/** Number of searches whose histories are shrunk. The smallest result is reported. */
const MINIMISED = 5;

interface Rule {
  readonly protocol: ProtocolName;
  readonly name: AnySwitch;
}

const RULES: readonly Rule[] = PROTOCOLS.flatMap((protocol) => switchesOf(protocol).map((name) => ({ protocol, name })));

interface Options {
  readonly searches: number;
  readonly switches: readonly Rule[];
  readonly jobs: number;
  readonly json: boolean;
}

interface Row extends Rule {
  /** For each invariant, the number of searches in which it was violated first. */
  readonly caughtBy: Readonly<Record<string, number>>;
  /** Seeds needed by each search, sorted. Null means that the search found no violation. */
  readonly seeds: readonly (number | null)[];
  readonly median: number | null;
  /** The smallest history after shrinking. */
  readonly smallest: { readonly invariant: string; readonly events: number; readonly inputs: number; readonly seed: number } | null;
}

async function main(): Promise<void> {
  const options = readArgumentsOrExit(USAGE, readOptions);
  const rows: Row[] = [];
  let next = 0;
  const work = async (): Promise<void> => {
    for (let i = next++; i < options.switches.length; i = next++) rows[i] = await measureApart(options.switches[i]!, options.searches);
  };
  await Promise.all(Array.from({ length: options.jobs }, work));
  process.stdout.write(options.json ? `${JSON.stringify(rows, null, 1)}\n` : table(rows, options.searches));
  process.exitCode = rows.every((r) => r.seeds.every((s) => s !== null)) ? 0 : 1;
}

function readOptions(args: readonly string[]): Options {
  let o: Options = { searches: 20, switches: RULES, jobs: 2, json: false };
  const given = parseArguments(args, {
    command: 'switches',
    flags: ['--json'],
    values: ['--switch', '--protocol', '--searches', '--jobs'],
  });
  for (const option of given.options) {
    if (option.name === '--json') o = { ...o, json: true };
    else if (option.name === '--jobs') o = { ...o, jobs: countValue(option, 1, 64) };
    else if (option.name === '--searches') o = { ...o, searches: countValue(option, 1, 100) };
    else {
      const field = option.name === '--switch' ? 'name' : 'protocol';
      const value = choiceValue(option, [...new Set(o.switches.map((rule) => rule[field]))]);
      o = { ...o, switches: o.switches.filter((rule) => rule[field] === value) };
    }
  }
  return o;
}

// Runs in a child process, so that several switches can be measured in parallel.
function measureApart({ protocol, name }: Rule, searches: number): Promise<Row> {
  const child = fork(fileURLToPath(import.meta.url), ['--as-job', protocol, name, String(searches)], { execArgv: process.execArgv });
  return new Promise((resolve, reject) => {
    child.on('message', (row: Row) => {
      if (process.stderr.isTTY) process.stderr.write(`${name}: ${row.median ?? 'not found'}\n`);
      resolve(row);
    });
    child.on('exit', (code) => {
      if (code !== 0) reject(new Error(`the search for ${name} ended with ${code}`));
    });
  });
}

function measure(rule: Rule, searches: number): Row {
  const seeds: (number | null)[] = [];
  const caughtBy: Record<string, number> = {};
  let smallest: Row['smallest'] = null;
  for (let search = 0; search < searches; search++) {
    const first = 1 + search * APART;
    const found = searchFrom(first, rule);
    seeds.push(found === null ? null : found.seed - first + 1);
    if (found === null) continue;
    const { invariant } = found.run.violation;
    caughtBy[invariant] = (caughtBy[invariant] ?? 0) + 1;
    if (search >= MINIMISED) continue;
    const small = shrink(found.run);
    const it = { invariant, events: small.violation.event + 1, inputs: small.journal.length, seed: found.seed };
    if (smallest === null || it.events < smallest.events) smallest = it;
  }
  seeds.sort((a, b) => (a ?? Infinity) - (b ?? Infinity));
  return { ...rule, caughtBy, seeds, median: seeds[(seeds.length - 1) >> 1] ?? null, smallest };
}

function searchFrom(first: number, { protocol, name }: Rule): { readonly seed: number; readonly run: Found } | null {
  for (let seed = first; seed < first + MOST_SEEDS; seed++) {
    const { header, journal, violation } = runSeed(seed, { ...SEARCH_DEFAULTS, protocol, switches: [name] });
    if (violation !== null) return { seed, run: { header, journal, violation } };
  }
  return null;
}

function table(rows: readonly Row[], searches: number): string {
  const head = ['switch', 'caught by', 'seeds until found: median', 'most', 'smallest history: events', 'inputs', 'by', 'seed'];
  const cells = rows.map((r) => {
    const by = Object.entries(r.caughtBy).sort((a, b) => b[1] - a[1]);
    const { smallest: s } = r;
    const most = r.seeds.at(-1);
    return [
      r.protocol === 'raft' ? `Raft: ${r.name}` : r.name,
      by.map(([id, n]) => `${id} ${n}`).join(', '),
      String(r.median ?? `not within ${MOST_SEEDS}`),
      String(most ?? `not within ${MOST_SEEDS}`),
      ...(s === null ? ['', '', '', ''] : [String(s.events), String(s.inputs), s.invariant, String(s.seed)]),
    ];
  });
  const line = (c: readonly string[]): string => `| ${c.join(' | ')} |`;
  const lines = [line(head), line(head.map(() => '---')), ...cells.map(line)];
  return `Of ${searches} searches each; histories made smaller of the first ${Math.min(searches, MINIMISED)}.\n\n${lines.join('\n')}\n`;
}

if (process.argv[2] === '--as-job') {
  process.send!(measure({ protocol: process.argv[3] as ProtocolName, name: process.argv[4] as AnySwitch }, Number(process.argv[5])));
  process.disconnect();
} else await main();
