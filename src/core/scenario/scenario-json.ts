// The JSON form of a scenario (docs/reference/scenarios.md), for programs that generate scenarios. The reader validates the JSON,
// converts it to scenario lines and parses those, so both forms share the same limits, errors and behavior.
import * as v from 'valibot';
import { errorResult, MAX_JSON_SCENARIO_CHARACTERS, ok, printNotation, type Result } from '../../base/index.ts';
import { toStoredConfig, type StoredConfig } from '../sim/config/config.ts';
import type { SimulationInput } from '../sim/types.ts';
import { ParseError, throwUnexpectedToken, TokenReader, tryParse } from '../syntax/token-reader.ts';
import { parseHoldsLine, printHoldsLine } from '../table/holds-line.ts';
import { parseJsonFile } from '../trace/parse-json-file.ts';
import { MAX_JSON_DEPTH } from '../trace/read-lines.ts';
import { sanitizeForTerminal } from '../trace/sanitize-terminal.ts';
import { partialConfigSchema, simInputSchema, titleSchema, validateWithSchema } from '../trace/schema.ts';
import { integerSchema, microsSchema, nodeIdSchema } from '../trace/value-schemas.ts';
import { consumeCondition } from './condition-syntax.ts';
import { MAX_INPUT_REPEATS, type ScenarioDirective } from './directive.ts';
import { findDuplicateKey } from './duplicate-key.ts';
import { looksLikeJsonObject } from './engine-line.ts';
import { parseMessagePattern, printMessagePattern } from './message-pattern.ts';
import { scenarioDefaultsOf } from './options.ts';
import { parseScenario, type Scenario, type ScenarioBlock } from './parse-scenario.ts';
import { printClusterDirective, printDirective } from './print-directive.ts';
import { SHOW_DIRECTIVE_TARGETS } from './show.ts';
import { printRuleCode } from './code-lines.ts';
import { RUN_SUBJECTS, STORY_IDS } from '../sim/story-id.ts';

const SCENARIO_FORMAT = 'synod-scenario';
const SCENARIO_VERSION = 1;

const MAX_STEPS = 4_000;
const CONTROL_CHARACTER = /[\p{Cc}\u2028\u2029]/u;

/** Schema for a single line of text. Control characters are rejected so that a value cannot start another line. */
const singleLineSchema = (max: number): v.GenericSchema<string> =>
  v.pipe(
    v.string(),
    v.maxLength(max),
    v.check((s) => !CONTROL_CHARACTER.test(s), 'found a line break or another control character; expected one line'),
  );

const schema = v.strictObject({
  format: v.literal(SCENARIO_FORMAT),
  version: v.literal(SCENARIO_VERSION),
  engine: v.exactOptional(v.number()),
  title: v.exactOptional(v.pipe(titleSchema, singleLineSchema(200))),
  about: v.exactOptional(singleLineSchema(2_000)),
  group: v.exactOptional(singleLineSchema(200)),
  story: v.exactOptional(v.picklist(STORY_IDS)),
  subject: v.exactOptional(v.picklist(RUN_SUBJECTS)),
  notation: v.exactOptional(singleLineSchema(400)),
  try: v.exactOptional(v.pipe(v.array(singleLineSchema(2_000)), v.maxLength(50))),
  cluster: v.exactOptional(partialConfigSchema),
  steps: v.pipe(v.array(v.unknown()), v.maxLength(MAX_STEPS)),
});
type ScenarioJson = v.InferOutput<typeof schema>;

/** Parses a scenario in either form. Text that begins with a brace is treated as JSON. */
export const readScenario = (text: string, parseText = parseScenario): Result<Scenario> =>
  looksLikeJsonObject(text) ? readScenarioJson(text, parseText) : parseText(text);

/** On failure, the error message gives the step and the found and expected values. */
export function readScenarioJson(text: string, parseText = parseScenario): Result<Scenario> {
  if (text.length > MAX_JSON_SCENARIO_CHARACTERS)
    return errorResult(`The scenario has ${text.length} characters; expected at most ${MAX_JSON_SCENARIO_CHARACTERS}.`);
  const parsed = parseJsonFile(text, 'The scenario', { depth: MAX_JSON_DEPTH });
  if (!parsed.ok) return parsed;
  const duplicate = findDuplicateKey(text);
  if (duplicate !== null)
    return errorResult(
      `Line ${duplicate.line}: found the field ${sanitizeForTerminal(JSON.stringify(duplicate.key.slice(0, 40)))} a second time; expected it once.`,
    );
  const read = validateWithSchema(schema, 'The scenario', parsed.value);
  return read.ok ? assemble(read.value, parseText) : read;
}

function assemble(json: ScenarioJson, parseText: typeof parseScenario): Result<Scenario> {
  const lines: string[] = [];
  /** The position in the JSON source of each generated scenario line, for error messages. */
  const locations: string[] = [];
  const addLine = (line: string, location: string): void => {
    lines.push(line);
    locations.push(location);
  };
  for (const name of ['title', 'engine', 'story', 'subject', 'group', 'about', 'notation'] as const)
    if (json[name] !== undefined) addLine(`${name} ${json[name]}`, `The ${name}`);
  json.try?.forEach((text, i) => addLine(`try ${text}`, `Try ${i + 1}`));
  const config = { ...scenarioDefaultsOf(json.engine ?? null), ...json.cluster };
  const { nodes, nodeSyncMicros } = config;
  if (nodeSyncMicros.slice(nodes).some((micros) => micros !== null))
    return errorResult(`The cluster: found nodeSyncMicros for ${nodeSyncMicros.length} nodes; expected at most ${nodes}.`);
  if (json.cluster !== undefined) addLine(printClusterDirective(config), 'The cluster');
  for (const line of printRuleCode(config.rules)) addLine(line, 'The cluster');
  for (const [i, step] of json.steps.entries()) {
    const location = `Step ${i + 1}`;
    const line = tryParse(location, () => jsonStepToLine(step));
    if (!line.ok) return line;
    addLine(line.value, location);
  }
  const parsed = parseText(lines.join('\n'));
  const toJsonLocation = (text: string): string => text.replace(/^Line (\d+)/, (_, n: string) => locations[Number(n) - 1]!);
  if (!parsed.ok) return errorResult(toJsonLocation(parsed.error));
  const blocks = parsed.value.blocks.map((b): ScenarioBlock => ({
    ...b,
    steps: b.steps.map((s) => ({ ...s, where: toJsonLocation(s.where) })),
  }));
  return ok({ ...parsed.value, blocks });
}

/** Serializes a scenario as JSON, without the expected output of golden scenarios. */
export function writeScenarioJson(s: Scenario): string {
  const hasCluster = s.config.rules !== undefined || s.blocks.some((b) => b.steps.some((step) => step.directive.kind === 'cluster'));
  const { steps, ...head } = {
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    ...(s.engine === null ? {} : { engine: s.engine }),
    ...(s.title === '' ? {} : { title: s.title }),
    ...(s.storyId === null ? {} : { story: s.storyId }),
    ...(s.subject === null ? {} : { subject: s.subject }),
    ...(s.group === '' ? {} : { group: s.group }),
    ...(s.description === '' ? {} : { about: s.description }),
    ...(printNotation(s.notation) === '' ? {} : { notation: printNotation(s.notation) }),
    ...(s.suggestions.length === 0 ? {} : { try: s.suggestions }),
    ...(hasCluster ? { cluster: nonDefaultFields(toStoredConfig(s.config), scenarioDefaultsOf(s.engine)) } : {}),
    steps: s.blocks.flatMap(blockToJsonSteps),
  };
  const listed = steps.map((step) => `    ${JSON.stringify(step)}`).join(',\n');
  return `${JSON.stringify(head, null, 2).slice(0, -2)},\n  "steps": [${listed === '' ? '' : `\n${listed}\n  `}]\n}\n`;
}

const nonDefaultFields = (config: StoredConfig, defaults: StoredConfig): object => ({
  nodes: config.nodes,
  ...Object.fromEntries(
    Object.entries(config).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(defaults[name as keyof StoredConfig])),
  ),
});

/** Serializes a scenario as text: the metadata, the cluster, then one line per step. */
export function writeScenarioText(s: Scenario): Result<string> {
  const read = readScenarioJson(writeScenarioJson(s));
  return read.ok ? ok(`${read.value.blocks.flatMap((b) => b.source).join('\n')}\n`) : read;
}

const boundedLineSchema = (maxLength: number): v.GenericSchema<string> =>
  v.pipe(v.string(), v.maxLength(maxLength), v.regex(/^[^\r\n\u2028\u2029]*$/, 'found a line break; expected one line'));
const lineSchema = boundedLineSchema(1_000);

/** The JSON steps by verb, except `comment`. Conditions and message patterns use their text syntax, and inputs use the trace format. */
const STEP_READERS = {
  input: step({ input: simInputSchema, times: v.exactOptional(integerSchema(1, MAX_INPUT_REPEATS)) }, ({ input, ...times }) => ({
    kind: 'input',
    input: checkPrintable(input),
    ...times,
  })),
  holds: step({ holds: boundedLineSchema(200_000) }, (s) => ({ kind: 'holds', held: parseCompletely(s.holds, parseHoldsLine) })),
  message: step(
    {
      message: v.picklist(['drop', 'delay', 'duplicate', 'hold', 'deliver']),
      of: lineSchema,
      which: v.exactOptional(v.union([v.picklist(['oldest', 'all', 'next']), integerSchema(1, 9_999)])),
      byMicros: v.exactOptional(microsSchema),
    },
    ({ message, of, which = 'oldest', byMicros }) => ({
      kind: 'message',
      act: message,
      which,
      pattern: parseCompletely(of, parseMessagePattern),
      byMicros:
        (message === 'delay') === (byMicros !== undefined)
          ? (byMicros ?? 0)
          : throwUnexpectedToken(message, 'byMicros if and only if the action is a delay'),
    }),
  ),
  crashAfterWrite: step({ crashAfterWrite: nodeIdSchema }, (s) => ({ kind: 'crash-after-write', node: s.crashAfterWrite })),
  openHere: step({ openHere: v.literal(true) }, () => ({ kind: 'open-here' })),
  runMicros: step({ runMicros: microsSchema }, (s) => ({ kind: 'run', micros: s.runMicros })),
  step: step({ step: integerSchema(1, 100_000) }, (s) => ({ kind: 'step', events: s.step })),
  runUntil: step({ runUntil: lineSchema, withinMicros: v.exactOptional(microsSchema) }, (s) => ({
    kind: 'run-until',
    condition: parseCompletely(s.runUntil, consumeCondition),
    text: s.runUntil,
    within: s.withinMicros ?? null,
  })),
  expect: step({ expect: lineSchema }, (s) => ({ kind: 'expect', condition: parseCompletely(s.expect, consumeCondition), text: s.expect })),
  show: step({ show: v.picklist(SHOW_DIRECTIVE_TARGETS), nodes: v.exactOptional(v.pipe(v.array(nodeIdSchema), v.maxLength(15))) }, (s) => ({
    kind: 'show',
    show: s.show,
    nodes: s.nodes ?? [],
  })),
  trace: step({ trace: v.picklist(['none', 'protocol', 'all']) }, (s) => ({ kind: 'trace', level: s.trace })),
} as const;

type StepReader = (value: unknown) => ScenarioDirective;

function step<E extends v.ObjectEntries>(
  entries: E,
  make: (s: v.InferOutput<v.StrictObjectSchema<E, undefined>>) => ScenarioDirective,
): StepReader {
  const schema = v.strictObject(entries);
  return (value) => {
    const checked = validateWithSchema(schema, 'x', value);
    if (!checked.ok) throw new ParseError(checked.error.replace(/^x(, at |: )/, '').replace(/\.$/, ''));
    return make(checked.value);
  };
}

const parseCompletely = <T>(text: string, take: (w: TokenReader) => T): T => {
  const list = new TokenReader(text);
  const taken = take(list);
  list.end();
  return taken;
};

/** Rejects an input whose scenario line would parse as a different input, such as a command with the value `4 to n2`. */
function checkPrintable(input: SimulationInput): SimulationInput {
  if ('flight' in input)
    throwUnexpectedToken(`the input “${input.kind}”, which names a message by number`, 'a “message” step that describes the message');
  for (const field of Object.values(input.kind === 'command' ? input.operation : input))
    if (typeof field === 'string' && !/^\S+$/.test(field))
      throwUnexpectedToken(JSON.stringify(field).slice(1, -1), 'one word, without spaces');
  if (input.kind === 'command' && input.operation.op !== 'get' && (input.mode ?? 'log') !== 'log')
    throwUnexpectedToken(input.mode, 'a read mode only with the operation “get”');
  return input;
}

const VERBS = [...Object.keys(STEP_READERS), 'comment'];

/**
 * Converts a JSON step to a scenario line.
 * @throws ParseError
 */
function jsonStepToLine(value: unknown): string {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return throwUnexpectedToken(Array.isArray(value) ? 'a list' : JSON.stringify(value), 'an object with one verb');
  const [verb, ...otherVerbs] = Object.keys(value).filter((k) => VERBS.includes(k));
  if (verb === undefined || otherVerbs.length > 0)
    return throwUnexpectedToken(Object.keys(value).slice(0, 5).join(', '), `one of ${VERBS.join(', ')}`);
  if (verb !== 'comment') return printDirective(STEP_READERS[verb as keyof typeof STEP_READERS](value));
  const comment = 'comment' in value ? value.comment : null;
  if (Object.keys(value).length > 1 || !v.is(lineSchema, comment))
    return throwUnexpectedToken(verb, 'a one-line comment with no other fields');
  return `# ${comment}`.trimEnd();
}

/** Converts a block of scenario lines to JSON steps, keeping comments. Skips metadata and `cluster`, which are top-level JSON fields. */
function blockToJsonSteps({ source, steps }: ScenarioBlock): object[] {
  let next = 0;
  return source.flatMap((line): object[] => {
    const text = line.trim();
    if (text.startsWith('#')) return [{ comment: text.slice(1).trim() }];
    const { directive } = steps[next++]!;
    return directive.kind === 'head' || directive.kind === 'cluster' ? [] : [directiveToJsonStep(directive)];
  });
}

function directiveToJsonStep(d: Exclude<ScenarioDirective, { kind: 'head' | 'cluster' }>): object {
  switch (d.kind) {
    case 'input':
      return { input: d.input, ...(d.times === undefined ? {} : { times: d.times }) };
    case 'holds':
      return { holds: printHoldsLine(d.held).replace('holds ', '') };
    case 'message': {
      const which = d.which === 'oldest' ? {} : { which: d.which };
      return { message: d.act, ...which, of: printMessagePattern(d.pattern), ...(d.act === 'delay' ? { byMicros: d.byMicros } : {}) };
    }
    case 'crash-after-write':
      return { crashAfterWrite: d.node };
    case 'open-here':
      return { openHere: true };
    case 'run':
      return { runMicros: d.micros };
    case 'step':
      return { step: d.events };
    case 'run-until':
      return { runUntil: d.text, ...(d.within === null ? {} : { withinMicros: d.within }) };
    case 'expect':
      return { expect: d.text };
    case 'show':
      return { show: d.show, ...(d.nodes.length === 0 ? {} : { nodes: d.nodes }) };
    case 'trace':
      return { trace: d.level };
  }
}
