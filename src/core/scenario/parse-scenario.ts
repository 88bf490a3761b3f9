// Parses scenario text into blocks of lines, each with its expected output (docs/reference/scenarios.md, Form). The text is untrusted, so
// its size is limited.
import { ok, refuse, type Result } from '../../base/result.ts';
import { DEFAULT_CONFIG, type Config } from '../sim/config.ts';
import type { RunHeader } from '../sim/inputs.ts';
import { isDirective, takeDirective, type Directive } from './directive.ts';
import { disksOf, whyImpossible } from './table.ts';
import { attempt, Words } from './words.ts';

export interface Step {
  /** Source location for error messages: `Line 7`, or `Step 3` in JSON. */
  readonly where: string;
  readonly directive: Directive;
}

/** A group of consecutive non-empty lines. */
export interface Block {
  /** The comment and directive lines, verbatim. */
  readonly source: readonly string[];
  readonly steps: readonly Step[];
  /** The expected output below `----`, or null if the block has no `----`. */
  readonly expected: readonly string[] | null;
}

export interface Scenario {
  readonly title: string;
  /** The engine version that the text names, or null. */
  readonly engine: number | null;
  /** A description of one or two sentences. */
  readonly about: string;
  readonly group: string;
  /** Suggestions for the user to try. */
  readonly tries: readonly string[];
  readonly config: Config;
  /** Initial disk contents. If absent, the nodes start with empty disks. */
  readonly disks?: RunHeader['disks'];
  readonly blocks: readonly Block[];
}

const MAX_TEXT = 200_000;
const MAX_STEPS = 2_000;
const RULE = '----';

/** On failure, the error message gives the line number and the found and expected text. */
export function parseScenario(text: string): Result<Scenario> {
  const reading: Reading = { nodes: DEFAULT_CONFIG.nodes, steps: [], begun: false, acts: false };
  const blocks = readBlocks(text, reading);
  if (!blocks.ok) return blocks;
  const table = readTable(reading);
  return table.ok ? ok({ ...assemble(blocks.value, reading.steps), ...table.value }) : table;
}

/** Parses directives for a cluster of `nodes` nodes that is already running. */
export const parseLines = (text: string, nodes: number): Result<readonly Block[]> =>
  readBlocks(text, { nodes, steps: [], begun: true, acts: true });

interface Reading {
  nodes: number;
  readonly steps: Step[];
  /** True once a directive other than metadata or `trace` has been parsed. `cluster` is rejected from then on. */
  begun: boolean;
  /** True once a directive that runs or inspects the world has been parsed. `holds` is rejected from then on. */
  acts: boolean;
}

function readBlocks(text: string, reading: Reading): Result<readonly Block[]> {
  if (text.length > MAX_TEXT) return refuse(`The scenario has ${text.length} characters; expected at most ${MAX_TEXT}.`);
  const blocks: Block[] = [];
  for (const lines of splitBlocks(text)) {
    const block = readBlock(lines, reading);
    if (!block.ok) return block;
    blocks.push(block.value);
  }
  const steps = reading.steps.reduce((sum, { directive: d }) => sum + (d.kind === 'input' ? (d.times ?? 1) : 1), 0);
  return steps > MAX_STEPS ? refuse(`The scenario has ${steps} directives; expected at most ${MAX_STEPS}.`) : ok(blocks);
}

type NumberedLine = readonly [line: number, text: string];

function splitBlocks(text: string): NumberedLine[][] {
  const blocks: NumberedLine[][] = [[]];
  text.split(/\r?\n/).forEach((line, i) => {
    if (line.trim() === '') blocks.push([]);
    else blocks.at(-1)!.push([i + 1, line]);
  });
  return blocks.filter((b) => b.length > 0);
}

function readBlock(lines: readonly NumberedLine[], reading: Reading): Result<Block> {
  const rule = lines.findIndex(([, l]) => l.trim() === RULE);
  const commands = rule < 0 ? lines : lines.slice(0, rule);
  const steps: Step[] = [];
  for (const [line, text] of commands) {
    if (text.trim().startsWith('#')) continue;
    const step = readLine(line, text, reading);
    if (!step.ok) return step;
    steps.push(step.value);
    reading.steps.push(step.value);
  }
  const skipped = lines.slice(commands.length + 1).find(([, text]) => isDirective(text, reading.nodes));
  if (skipped !== undefined)
    return refuse(`Line ${skipped[0]}: found a directive under “${RULE}”, where it would not run; expected an empty line before it.`);
  const expected = rule < 0 ? null : lines.slice(rule + 1).map(([, l]) => l.trimEnd());
  return ok({ source: commands.map(([, l]) => l.trimEnd()), steps, expected });
}

const isEngineLine = (d: Directive): boolean => d.kind === 'head' && d.name === 'engine';

function readLine(line: number, text: string, reading: Reading): Result<Step> {
  const read = attempt(`Line ${line}`, () => takeDirective(new Words(text, reading.nodes), reading.nodes));
  if (!read.ok) return read;
  const directive = read.value;
  if (isEngineLine(directive) && reading.steps.some((s) => isEngineLine(s.directive)))
    return refuse(`Line ${line}: found a second engine line; expected at most one.`);
  if (directive.kind === 'cluster') {
    if (reading.begun)
      return refuse(`Line ${line}: found a second cluster, or one after something has happened; expected it once, at the beginning.`);
    reading.nodes = directive.config.nodes;
  }
  if (directive.kind === 'input' && directive.input.kind === 'add-node') reading.nodes += directive.times ?? 1;
  if (directive.kind === 'holds') {
    const { node } = directive.held;
    if (reading.acts) return refuse(`Line ${line}: found what n${node} holds after something has happened; expected it before that.`);
    if (reading.steps.some((s) => s.directive.kind === 'holds' && s.directive.held.node === node))
      return refuse(`Line ${line}: found n${node} a second time; expected one line for each node.`);
  } else reading.acts ||= directive.kind !== 'head' && directive.kind !== 'trace' && directive.kind !== 'cluster';
  if (directive.kind !== 'head' && directive.kind !== 'trace') reading.begun = true;
  return ok({ where: `Line ${line}`, directive });
}

/** Builds the initial disks from the `holds` lines. */
function readTable({ steps, nodes }: Reading): Result<Pick<Scenario, 'disks'>> {
  const lines = steps.flatMap(({ where, directive: d }) => (d.kind === 'holds' ? [{ where, held: d.held }] : []));
  if (lines.length === 0) return ok({});
  if (steps.some(({ directive: d }) => d.kind === 'cluster' && d.config.protocol === 'raft'))
    return refuse(`${lines[0]!.where}: found a table of promises and votes; expected none in a cluster of Raft.`);
  const table = lines.map((l) => l.held);
  const cluster = steps.map((s) => s.directive).find((d) => d.kind === 'cluster');
  const why = whyImpossible(table, nodes, cluster?.config);
  return why === null
    ? ok({ disks: disksOf(table, nodes) })
    : refuse(`${lines[0]!.where}: no run of the protocol leads to this table: ${why}.`);
}

function assemble(blocks: readonly Block[], steps: readonly Step[]): Scenario {
  const directives = steps.map((s) => s.directive);
  const heads = (name: string): string[] => directives.flatMap((d) => (d.kind === 'head' && d.name === name ? [d.text] : []));
  const cluster = directives.find((d) => d.kind === 'cluster');
  return {
    title: heads('title').join(' '),
    engine: heads('engine').map(Number)[0] ?? null,
    about: heads('about').join(' '),
    group: heads('group').join(' '),
    tries: heads('try'),
    config: cluster?.kind === 'cluster' ? cluster.config : DEFAULT_CONFIG,
    blocks,
  };
}
