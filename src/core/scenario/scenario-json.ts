// The JSON form of a scenario (docs/reference/scenarios.md, In JSON), for programs that generate scenarios. The reader validates the JSON,
// converts it to scenario lines and parses those, so both forms share the same limits, errors and behavior.
import * as v from 'valibot';
import { ok, refuse, type Result } from '../../base/result.ts';
import { DEFAULT_CONFIG, type Config } from '../sim/config.ts';
import { legible } from '../trace/legible.ts';
import { check, configSchema, titleSchema } from '../trace/schema.ts';
import { findDuplicateKey } from './duplicate-key.ts';
import { isJson } from './engine-line.ts';
import { parseScenario, type Block, type Scenario } from './parse-scenario.ts';
import { printCluster } from './print-directive.ts';
import { directiveSteps, readStep } from './scenario-steps.ts';
import { attempt } from './words.ts';

export const SCENARIO_FORMAT = 'synod-scenario';
export const SCENARIO_VERSION = 1;

const MAX_CHARACTERS = 1_000_000;
const MAX_STEPS = 4_000;
const CONTROL = /[\p{Cc}\u2028\u2029]/u;

/** Schema for a single line of text. Control characters are rejected so that a value cannot start another line. */
const prose = (max: number) =>
  v.pipe(
    v.string(),
    v.maxLength(max),
    v.check((s) => !CONTROL.test(s), 'found a line’s end or another control character; expected one line'),
  );

const schema = v.strictObject({
  format: v.literal(SCENARIO_FORMAT),
  version: v.literal(SCENARIO_VERSION),
  engine: v.exactOptional(v.number()),
  title: v.exactOptional(v.pipe(titleSchema, prose(200))),
  about: v.exactOptional(prose(2_000)),
  group: v.exactOptional(prose(200)),
  try: v.exactOptional(v.pipe(v.array(prose(2_000)), v.maxLength(50))),
  cluster: v.exactOptional(configSchema),
  steps: v.pipe(v.array(v.unknown()), v.maxLength(MAX_STEPS)),
});
type ScenarioJson = v.InferOutput<typeof schema>;

/** Parses a scenario in either form. Text that begins with a brace is treated as JSON. */
export const readScenario = (text: string): Result<Scenario> => (isJson(text) ? readScenarioJson(text) : parseScenario(text));

/** On failure, the error message gives the step and the found and expected values. */
export function readScenarioJson(text: string): Result<Scenario> {
  if (text.length > MAX_CHARACTERS) return refuse(`The scenario has ${text.length} characters; expected at most ${MAX_CHARACTERS}.`);
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch (error) {
    const why = error instanceof Error ? legible(error.message).replaceAll('\n', ' ') : String(error);
    return refuse(`The scenario begins as JSON does, and is none: ${why}.`);
  }
  const duplicate = findDuplicateKey(text);
  if (duplicate !== null)
    return refuse(
      `Line ${duplicate.line}: found the field ${legible(JSON.stringify(duplicate.key.slice(0, 40)))} a second time; expected it once.`,
    );
  const read = check(schema, 'The scenario', parsed);
  return read.ok ? assemble(read.value) : read;
}

function assemble(json: ScenarioJson): Result<Scenario> {
  const lines: string[] = [];
  /** The location of each generated line, for error messages. */
  const places: string[] = [];
  const put = (line: string, place: string): void => {
    lines.push(line);
    places.push(place);
  };
  for (const name of ['title', 'engine', 'group', 'about'] as const)
    if (json[name] !== undefined) put(`${name} ${json[name]}`, `The ${name}`);
  json.try?.forEach((text, i) => put(`try ${text}`, `Try ${i + 1}`));
  const { nodes, nodeSyncMicros } = json.cluster ?? DEFAULT_CONFIG;
  if (nodeSyncMicros.slice(nodes).some((micros) => micros !== null))
    return refuse(`The cluster: found nodeSyncMicros for ${nodeSyncMicros.length} nodes; expected at most ${nodes}.`);
  if (json.cluster !== undefined) put(printCluster(json.cluster), 'The cluster');
  for (const [i, step] of json.steps.entries()) {
    const place = `Step ${i + 1}`;
    const line = attempt(place, () => readStep(step));
    if (!line.ok) return line;
    put(line.value, place);
  }
  const parsed = parseScenario(lines.join('\n'));
  const placed = (text: string): string => text.replace(/^Line (\d+)/, (_, n: string) => places[Number(n) - 1]!);
  if (!parsed.ok) return refuse(placed(parsed.error));
  const blocks = parsed.value.blocks.map((b): Block => ({ ...b, steps: b.steps.map((s) => ({ ...s, where: placed(s.where) })) }));
  return ok({ ...parsed.value, blocks });
}

/** Serializes a scenario as JSON, without the expected output of golden scenarios. */
export function writeScenarioJson(s: Scenario): string {
  const clustered = s.blocks.some((b) => b.steps.some((step) => step.directive.kind === 'cluster'));
  const { steps, ...head } = {
    format: SCENARIO_FORMAT,
    version: SCENARIO_VERSION,
    ...(s.engine === null ? {} : { engine: s.engine }),
    ...(s.title === '' ? {} : { title: s.title }),
    ...(s.group === '' ? {} : { group: s.group }),
    ...(s.about === '' ? {} : { about: s.about }),
    ...(s.tries.length === 0 ? {} : { try: s.tries }),
    ...(clustered ? { cluster: differing(s.config) } : {}),
    steps: s.blocks.flatMap(directiveSteps),
  };
  const listed = steps.map((step) => `    ${JSON.stringify(step)}`).join(',\n');
  return `${JSON.stringify(head, null, 2).slice(0, -2)},\n  "steps": [${listed === '' ? '' : `\n${listed}\n  `}]\n}\n`;
}

const differing = (config: Config): object => ({
  nodes: config.nodes,
  ...Object.fromEntries(
    Object.entries(config).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(DEFAULT_CONFIG[name as keyof Config])),
  ),
});

/** Serializes a scenario as text: the metadata, the cluster, then one line per step. */
export function writeScenarioText(s: Scenario): Result<string> {
  const read = readScenarioJson(writeScenarioJson(s));
  return read.ok ? ok(`${read.value.blocks.flatMap((b) => b.source).join('\n')}\n`) : read;
}
