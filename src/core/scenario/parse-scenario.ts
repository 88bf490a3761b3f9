// Parses scenario text into blocks of lines, each with its expected output (docs/reference/scenarios.md, Syntax). The text is untrusted, so
// its size is limited.
import {
  MAX_SCENARIO_CHARACTERS,
  nodeName,
  ok,
  errorResult,
  notationOf,
  withNotation,
  type Result,
  type Notation,
} from '../../base/index.ts';
import { DEFAULT_CONFIG, type RunHeader, type WorldConfig } from '../sim/index.ts';
import { isDirective, parseDirective, type MetadataFieldName, type ScenarioDirective } from './directive.ts';
import { tryParse, TokenReader, isPlainValue } from '../syntax/token-reader.ts';
import type { HoldsLine } from '../table/holds-line.ts';
import { holdsLinesToDisks } from './initial-disks.ts';
import { hasTerms } from '../table/log-table.ts';
import { protocolInfoOf, termsOf } from '../sim/protocol/protocol-catalog.ts';
import { scenarioDefaultsOf } from './options.ts';
import { initialNodeCount } from '../../consensus/index.ts';
import { assembleRuleCode } from './code-lines.ts';
import { parseWorldConfig } from '../sim/config/config.ts';
import { RUN_SUBJECTS, STORY_IDS, type RunSubject, type StoryId } from '../sim/story-id.ts';

interface ScenarioStep {
  /** Source location for error messages: `Line 7`, or `Step 3` in JSON. */
  readonly where: string;
  readonly directive: ScenarioDirective;
}

/** A group of consecutive non-empty lines. */
export interface ScenarioBlock {
  /** The comment and directive lines, verbatim. */
  readonly source: readonly string[];
  readonly steps: readonly ScenarioStep[];
  /** The expected output below `----`, or null if the block has no `----`. */
  readonly expected: readonly string[] | null;
}

export interface Scenario {
  readonly title: string;
  /** The engine version that the text names, or null. */
  readonly engine: number | null;
  /** One or two sentences. */
  readonly description: string;
  readonly group: string;
  /** The story that the text names, or null. */
  readonly storyId: StoryId | null;
  readonly subject: RunSubject | null;
  /** Things for the user to try. */
  readonly suggestions: readonly string[];
  /** From the `notation` line, the names in the `cluster` line, and the plain values of `command` lines. */
  readonly notation: Notation;
  readonly config: WorldConfig;
  /** Initial disk contents. If absent, the nodes start with empty disks. */
  readonly disks?: RunHeader['disks'];
  readonly blocks: readonly ScenarioBlock[];
}

const MAX_STEPS = 2_000;
const OUTPUT_SEPARATOR = '----';

/** On failure, the error message gives the line number and the found and expected text. */
export function parseScenario(text: string): Result<Scenario> {
  const read = parseScenarioWithoutDisks(text);
  if (!read.ok) return read;
  const lines = holdsLinesOf(read.value.blocks.flatMap((block) => block.steps));
  if (lines.length === 0) return read;
  const disks = holdsLinesToDisks(
    lines.map(({ held }) => held),
    read.value.config,
  );
  return disks.ok ? ok({ ...read.value, disks: disks.value }) : errorResult(`${lines[0]!.where}: ${disks.error}`);
}

/** Checks only the syntax of `holds` lines, and builds no initial disks from them. */
export function parseScenarioWithoutDisks(text: string): Result<Scenario> {
  const state: ParserState = { nodes: DEFAULT_CONFIG.nodes, notation: {}, steps: [], isPastHeader: false, hasActions: false };
  const blocks = readBlocks(text, state);
  if (!blocks.ok) return blocks;
  const scenario = assemble(blocks.value, state);
  const error = findUnsupportedHoldsLine(state.steps) ?? findUnsharedCheckpoint(state.steps) ?? findRuleCodeError(scenario.config, state);
  return error === null ? ok(scenario) : errorResult(error);
}

/** Parses directives for a cluster of `nodes` nodes that is already running. */
export const parseScenarioLines = (text: string, nodes: number, notation: Notation = {}): Result<readonly ScenarioBlock[]> =>
  readBlocks(text, { nodes, notation, steps: [], isPastHeader: true, hasActions: true });

interface ParserState {
  nodes: number;
  notation: Notation;
  readonly steps: ScenarioStep[];
  /** True once a directive other than metadata or `trace` has been parsed. `cluster` is rejected from then on. */
  isPastHeader: boolean;
  /** True once a directive that runs or inspects the simulation is parsed. Initial state (`holds`) can no longer be set. */
  hasActions: boolean;
  /** The location of the `rules` line, once it is parsed. */
  rulesLocation?: string;
}

function readBlocks(text: string, state: ParserState): Result<readonly ScenarioBlock[]> {
  if (text.length > MAX_SCENARIO_CHARACTERS)
    return errorResult(`The scenario has ${text.length} characters; expected at most ${MAX_SCENARIO_CHARACTERS}.`);
  const blocks: ScenarioBlock[] = [];
  for (const lines of splitBlocks(text)) {
    const block = readBlock(lines, state);
    if (!block.ok) return block;
    blocks.push(block.value);
  }
  const counted = state.steps.filter(({ directive }) => !isHeadLine(directive, 'code'));
  const steps = counted.reduce((sum, { directive: d }) => sum + (d.kind === 'input' ? (d.times ?? 1) : 1), 0);
  return steps > MAX_STEPS ? errorResult(`The scenario has ${steps} directives; expected at most ${MAX_STEPS}.`) : ok(blocks);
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

function linesBeforeOutput(block: readonly NumberedLine[]): readonly NumberedLine[] {
  const separatorIndex = block.findIndex(([, l]) => l.trim() === OUTPUT_SEPARATOR);
  return separatorIndex < 0 ? block : block.slice(0, separatorIndex);
}

const directiveLinesOf = (block: readonly NumberedLine[]): readonly NumberedLine[] =>
  linesBeforeOutput(block).filter(([, text]) => !text.trim().startsWith('#'));

/** Returns the lines of each block that the parser reads as directives. */
export const listDirectiveLines = (text: string): readonly (readonly string[])[] =>
  splitBlocks(text)
    .map((block) => directiveLinesOf(block).map(([, line]) => line))
    .filter((lines) => lines.length > 0);

function readBlock(lines: readonly NumberedLine[], state: ParserState): Result<ScenarioBlock> {
  const commands = linesBeforeOutput(lines);
  const steps: ScenarioStep[] = [];
  for (const [line, text] of directiveLinesOf(lines)) {
    const step = readLine(line, text, state);
    if (!step.ok) return step;
    steps.push(step.value);
    state.steps.push(step.value);
  }
  const skipped = lines.slice(commands.length + 1).find(([, text]) => isDirective(text, state.nodes));
  if (skipped !== undefined)
    return errorResult(
      `Line ${skipped[0]}: found a directive under “${OUTPUT_SEPARATOR}”, where it would not run; expected an empty line before it.`,
    );
  const expected = commands.length === lines.length ? null : lines.slice(commands.length + 1).map(([, l]) => l.trimEnd());
  return ok({ source: commands.map(([, l]) => l.trimEnd()), steps, expected });
}

const isHeadLine = (d: ScenarioDirective, name: MetadataFieldName): boolean => d.kind === 'head' && d.name === name;

const headTextsOf = (steps: readonly ScenarioStep[], name: MetadataFieldName): string[] =>
  steps.flatMap(({ directive: d }) => (d.kind === 'head' && d.name === name ? [d.text] : []));

/** A line such as `command add` selects plain values. */
export const isPlainCommandLine = (text: string): boolean => isPlainValue(/^\s*command\s+(\p{L}\S*)/u.exec(text)?.[1]);

function readLine(line: number, text: string, state: ParserState): Result<ScenarioStep> {
  if (isPlainCommandLine(text)) state.notation = { values: 'plain', ...state.notation };
  const where = `Line ${line}`;
  const read = tryParse(where, () => parseDirective(new TokenReader(text, state.nodes, state.notation), state.nodes));
  if (!read.ok) return read;
  const d = read.value;
  const misplacement = withNotation(state.notation, () => describeMisplacement(d, state));
  if (misplacement !== null) return errorResult(`${where}: found ${misplacement}.`);
  if (d.kind === 'cluster') state.nodes = initialNodeCount({ ...DEFAULT_CONFIG, ...d.settings });
  if (d.kind === 'cluster' && d.settings.oneValue === true) state.notation = { values: 'plain', ...state.notation };
  if (d.kind === 'cluster' && d.names !== undefined) state.notation = { ...state.notation, names: d.names };
  if (d.kind === 'head' && d.name === 'notation') state.notation = { ...state.notation, ...notationOf(d.text) };
  if (d.kind === 'input' && d.input.kind === 'add-node') state.nodes += d.times ?? 1;
  if (isHeadLine(d, 'rules')) state.rulesLocation = where;
  state.isPastHeader ||= d.kind !== 'head' && d.kind !== 'trace';
  state.hasActions ||= !['head', 'trace', 'cluster', 'holds'].includes(d.kind);
  return ok({ where, directive: d });
}

/** Returns null if the directive may follow the earlier steps. */
function describeMisplacement(d: ScenarioDirective, { steps, isPastHeader, hasActions, rulesLocation }: ParserState): string | null {
  for (const name of ['engine', 'story', 'subject'] as const)
    if (isHeadLine(d, name) && steps.some((s) => isHeadLine(s.directive, name))) return `a second ${name} line; expected at most one`;
  if (d.kind === 'open-here' && steps.some((s) => s.directive.kind === 'open-here')) return 'a second “open here”; expected at most one';
  if (d.kind === 'cluster' && isPastHeader) return 'a repeated or late cluster line; expected only one, before the first action';
  if (d.kind === 'head' && d.name === 'notation' && isPastHeader)
    return 'a late notation line; expected it before the cluster line and the first action';
  if (isHeadLine(d, 'rules') && (hasActions || rulesLocation !== undefined))
    return 'a repeated or late rules line; expected only one, before the first action';
  if (isHeadLine(d, 'code') && (hasActions || rulesLocation === undefined))
    return 'a misplaced code line; expected it after “rules api=1” and before the first action';
  if (d.kind !== 'holds') return null;
  const { node } = d.held;
  if (hasActions) return `“holds ${nodeName(node)}” after the run has started; expected it before the first action`;
  return holdsLinesOf(steps).some(({ held }) => held.node === node)
    ? `${nodeName(node)} a second time; expected one line for each node`
    : null;
}

function configOf(steps: readonly ScenarioStep[], engine: number | null = null): WorldConfig {
  const settings = steps.map((s) => s.directive).find((d) => d.kind === 'cluster')?.settings;
  const config = { ...scenarioDefaultsOf(engine), ...settings };
  const [options] = headTextsOf(steps, 'rules');
  return options === undefined ? config : { ...config, rules: assembleRuleCode(options, headTextsOf(steps, 'code')) };
}

function findRuleCodeError(config: WorldConfig, { rulesLocation }: ParserState): string | null {
  if (rulesLocation === undefined) return null;
  const checked = parseWorldConfig(config);
  return checked.ok ? null : `${rulesLocation}: ${checked.error}`;
}

const holdsLinesOf = (steps: readonly ScenarioStep[]): readonly { readonly where: string; readonly held: HoldsLine }[] =>
  steps.flatMap(({ where, directive: d }) => (d.kind === 'holds' ? [{ where, held: d.held }] : []));

function findUnsupportedHoldsLine(steps: readonly ScenarioStep[]): string | null {
  const config = configOf(steps);
  const [first] = holdsLinesOf(steps);
  if (config.oneValue && first !== undefined)
    return `${first.where}: found “holds” with one-value=yes; expected “propose” lines that reach this state.`;
  const line = holdsLinesOf(steps).find(({ held }) => held.hasTerms !== hasTerms(config) || !protocolInfoOf(config).supportsTables);
  if (line === undefined) return null;
  const [found, expected] = line.held.hasTerms
    ? ['a term or a log', 'promised 3.n1, voted 1 3.n1 x=4, or protocol=raft in the cluster line']
    : ['a table of promises and votes', 'term 3, log 1 1 3'];
  return `${line.where}: found ${found}, which ${termsOf(config).title} does not support; expected ${expected}.`;
}

/** No disk has the votes before the checkpoint, so a quorum of nodes without the checkpoint could choose those slots again. */
function findUnsharedCheckpoint(steps: readonly ScenarioStep[]): string | null {
  const lines = holdsLinesOf(steps);
  const first = lines.find(({ held }) => held.checkpoint !== undefined);
  if (first === undefined) return null;
  const { checkpoint } = first.held;
  if (lines.filter(({ held }) => held.checkpoint === checkpoint).length === configOf(steps).nodes) return null;
  return `${first.where}: found “checkpoint ${checkpoint}” on only some nodes; expected the same checkpoint on every node.`;
}

function assemble(blocks: readonly ScenarioBlock[], { steps, notation }: ParserState): Scenario {
  const metadata = (name: MetadataFieldName): string[] => headTextsOf(steps, name);
  const engine = metadata('engine').map(Number)[0] ?? null;
  return {
    title: metadata('title').join(' '),
    engine,
    description: metadata('about').join(' '),
    group: metadata('group').join(' '),
    storyId: STORY_IDS.find((id) => metadata('story').includes(id)) ?? null,
    subject: RUN_SUBJECTS.find((name) => metadata('subject').includes(name)) ?? null,
    suggestions: metadata('try'),
    notation,
    config: configOf(steps, engine),
    blocks,
  };
}
