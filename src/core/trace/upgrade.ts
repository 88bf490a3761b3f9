// Older trace files read as those of today: one step from each version to the next, line by line, in order. A step knows the syntax of its own
// version and refuses what only a later one has; whether the rest is right is for the reader of today's lines.
import { ok, refuse, type Result } from '../../base/result.ts';
import type { Config } from '../sim/config.ts';
import { FIELDS } from '../sim/fields.ts';
import type { JsonObject } from './read-lines.ts';

/** `number`: of the line, from 1. The first line is the header. */
type Step = (line: JsonObject, number: number) => Result<JsonObject>;

/** From version 1 on; the first leads to version 2. */
const STEPS: readonly Step[] = [toVersion2, toVersion3, toVersion4];

/** The line as today's version has it. Requires 1 ≤ version ≤ FILE_VERSION. */
export function upgraded(version: number, line: JsonObject, number: number): Result<JsonObject> {
  let now = line;
  for (const step of STEPS.slice(version - 1)) {
    const next = step(now, number);
    if (!next.ok) return next;
    now = next.value;
  }
  return ok(now);
}

// Version 2 has an author, notes, bookmarks, and the seed beside the configuration.
function toVersion2(line: JsonObject, number: number): Result<JsonObject> {
  if (number > 1)
    return line['type'] === 'bookmark'
      ? refuse(`Line ${number}: found type “bookmark”; expected disk, row, branch, input, digest or end, the lines of version 1.`)
      : ok(line);
  for (const field of ['author', 'notes', 'seed'])
    if (Object.hasOwn(line, field)) return refuse(`Line 1: found a field “${field}”; expected none of that name in version 1.`);
  const { config } = line;
  if (!isObject(config) || !Object.hasOwn(config, 'seed')) return ok({ ...line, version: 2, author: '', notes: '', seed: 0 });
  const { seed, ...rest } = config;
  return ok({ ...line, version: 2, author: '', notes: '', seed, config: rest });
}

// Version 3 knows messages that wait to be delivered.
function toVersion3(line: JsonObject, number: number): Result<JsonObject> {
  if (number === 1)
    return isObject(line['config']) && Object.hasOwn(line['config'], 'byHand')
      ? refuse('Line 1: found a field “byHand” of the configuration; expected none of that name in version 2.')
      : ok({ ...line, version: 3 });
  const { input } = line;
  const kind = isObject(input) ? input['kind'] : null;
  return kind === 'hold' || kind === 'deliver'
    ? refuse(`Line ${number}: found an input “${kind}”; expected one that version 2 knows.`)
    : ok(line);
}

// Version 4 has more settings, transfers of leadership, changes of members that are given up, and bookmarks with a question.
const BEFORE_4: JsonObject = Object.fromEntries(
  Object.entries(FIELDS).flatMap(([name, { added, initial }]) => (added?.version === 4 ? [[name, added.before ?? initial]] : [])),
);

/** A frame of engine 3 lacks the newer settings. For calculations they get the values that describe that engine. */
export const withAllSettings = (config: Config): Config => ({ ...BEFORE_4, ...config });

function toVersion4(line: JsonObject, number: number): Result<JsonObject> {
  const { config, input } = line;
  if (number > 1) {
    if (line['type'] === 'bookmark' && Object.hasOwn(line, 'question'))
      return refuse(`Line ${number}: found a field “question”; expected none of that name in version 3.`);
    if (!isObject(input)) return ok(line);
    const field = input['kind'] === 'set' ? String(input['field']) : '';
    if (Object.hasOwn(BEFORE_4, field)) return refuse(`Line ${number}: found the field “${field}”; expected one that version 3 knows.`);
    return input['kind'] === 'cancel-reconfigure' || input['kind'] === 'transfer'
      ? refuse(`Line ${number}: found an input “${input['kind']}”; expected one that version 3 knows.`)
      : ok(line);
  }
  if (!isObject(config)) return ok({ ...line, version: 4 });
  const early = Object.keys(BEFORE_4).find((name) => Object.hasOwn(config, name));
  return early === undefined
    ? ok({ ...line, version: 4, config: { ...config, ...BEFORE_4 } })
    : refuse(`Line 1: found a field “${early}” of the configuration; expected none of that name in version 3.`);
}

const isObject = (found: unknown): found is JsonObject => typeof found === 'object' && found !== null && !Array.isArray(found);
