// Any change to the trace file syntax needs a new file version. Otherwise older readers would report new files as malformed instead of
// newer. `testdata/form-N.txt` lists the syntax of version N.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { CONFIG_FIELDS } from '../sim/config/fields.ts';
import { allRuleSwitches } from '../sim/config/switches.ts';
import { branchSchema, traceJournalEntrySchema, diskRowSchema } from './schema.ts';
import {
  traceBookmarkLineSchema,
  traceDigestLineSchema,
  traceDiskLineSchema,
  traceEndLineSchema,
  traceHeaderLineSchema,
} from './trace-reader.ts';
import { TRACE_FILE_VERSION } from './version.ts';

/** The parts of a valibot schema that this test inspects. */
interface SchemaNode {
  readonly type: string;
  readonly entries?: Readonly<Record<string, SchemaNode>>;
  readonly options?: readonly (SchemaNode | string)[];
  readonly key?: string;
  readonly getter?: () => SchemaNode;
  readonly wrapped?: SchemaNode;
  readonly item?: SchemaNode;
  readonly items?: readonly SchemaNode[];
  readonly literal?: unknown;
  readonly pipe?: readonly { readonly type: string; readonly requirement?: unknown }[];
}

/** Lists every path in a schema with its allowed values. */
function schemaPaths(form: SchemaNode, path: string): string[] {
  if (form.getter !== undefined) return schemaPaths(form.getter(), path);
  const { type, entries, options, key, wrapped, item, items, literal, pipe = [] } = form;
  const bounds = pipe.flatMap(({ type: name, requirement }) =>
    requirement === undefined || typeof requirement === 'function' ? [] : [`${path}: ${name} ${String(requirement)}`],
  );
  if (entries !== undefined) return Object.entries(entries).flatMap(([name, field]) => schemaPaths(field, `${path}.${name}`));
  if (wrapped !== undefined) return [`${path}: ${type}`, ...schemaPaths(wrapped, path)];
  if (item !== undefined) return [...bounds, ...schemaPaths(item, `${path}[]`)];
  if (items !== undefined) return items.flatMap((each, i) => schemaPaths(each, `${path}[${i}]`));
  if (key !== undefined) return (options as readonly SchemaNode[]).flatMap((option) => variantPaths(option, key, path));
  if (options !== undefined)
    return options.flatMap((option) => (typeof option === 'object' ? schemaPaths(option, path) : [`${path} = ${option}`]));
  return [type === 'literal' ? `${path} = ${String(literal)}` : `${path}: ${type}`, ...bounds];
}

/** Lists the paths of one option of a union discriminated by `key`. */
function variantPaths({ entries }: SchemaNode, key: string, path: string): string[] {
  const { [key]: kind, ...rest } = entries!;
  return (kind!.options ?? [kind!.literal]).flatMap((name) => [
    `${path} = ${String(name)}`,
    ...schemaPaths({ type: '', entries: rest }, `${path}(${String(name)})`),
  ]);
}

function currentSyntax(): string[] {
  const lines = {
    header: traceHeaderLineSchema,
    disk: traceDiskLineSchema,
    row: diskRowSchema,
    branch: branchSchema,
    bookmark: traceBookmarkLineSchema,
    input: traceJournalEntrySchema,
    digest: traceDigestLineSchema,
    end: traceEndLineSchema,
  };
  const fields = Object.entries(CONFIG_FIELDS).map(([name, f]) => {
    const values = f.type === 'number' ? `${f.min} to ${f.max}` : f.type === 'choice' ? f.choices.join(', ') : 'true, false';
    return `config.${name}: ${values}`;
  });
  const paths = Object.entries(lines).flatMap(([name, form]) => schemaPaths(form as unknown as SchemaNode, name));
  return [
    ...new Set([
      ...paths,
      ...fields,
      'config.rules: api 1, source, focus, isExercise',
      ...allRuleSwitches().map((name) => `config.switches = ${name}`),
    ]),
  ].sort();
}

it(`the trace schema matches file version ${TRACE_FILE_VERSION}`, () => {
  const file = new URL(`testdata/form-${TRACE_FILE_VERSION}.txt`, import.meta.url);
  if (process.env['REWRITE'] !== undefined && !existsSync(file)) writeFileSync(file, `${currentSyntax().join('\n')}\n`);
  const help = `Older readers would call such a file malformed, not newer. Raise TRACE_FILE_VERSION (src/core/trace/version.ts), then REWRITE=1 npx vitest run src/core/trace/file-version.test.ts.`;
  expect(currentSyntax(), help).toEqual(existsSync(file) ? readFileSync(file, 'utf8').trimEnd().split('\n') : []);
});
