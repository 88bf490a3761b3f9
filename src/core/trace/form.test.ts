// Any change to the trace file syntax needs a new file version. Otherwise older readers would report new files as malformed instead of
// newer. `testdata/form-N.txt` lists the syntax of version N.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { FIELDS } from '../sim/fields.ts';
import { ALL_SWITCHES } from '../sim/switches.ts';
import { branchSchema, tracedEntrySchema, rowSchema } from './schema.ts';
import { bookmarkLine, digestLine, diskLine, endLine, headerForm } from './trace-lines.ts';
import { FILE_VERSION } from './version.ts';

/** The parts of a valibot schema that this test inspects. */
interface Form {
  readonly type: string;
  readonly entries?: Readonly<Record<string, Form>>;
  readonly options?: readonly (Form | string)[];
  readonly key?: string;
  readonly wrapped?: Form;
  readonly item?: Form;
  readonly items?: readonly Form[];
  readonly literal?: unknown;
  readonly pipe?: readonly { readonly type: string; readonly requirement?: unknown }[];
}

/** Lists every path in a schema with its allowed values. */
function placesOf(form: Form, place: string): string[] {
  const { type, entries, options, key, wrapped, item, items, literal, pipe = [] } = form;
  const bounds = pipe.flatMap(({ type: name, requirement }) =>
    requirement === undefined || typeof requirement === 'function' ? [] : [`${place}: ${name} ${String(requirement)}`],
  );
  if (entries !== undefined) return Object.entries(entries).flatMap(([name, field]) => placesOf(field, `${place}.${name}`));
  if (wrapped !== undefined) return [`${place}: ${type}`, ...placesOf(wrapped, place)];
  if (item !== undefined) return [...bounds, ...placesOf(item, `${place}[]`)];
  if (items !== undefined) return items.flatMap((each, i) => placesOf(each, `${place}[${i}]`));
  if (key !== undefined) return (options as readonly Form[]).flatMap((option) => kindsOf(option, key, place));
  if (options !== undefined)
    return options.flatMap((option) => (typeof option === 'object' ? placesOf(option, place) : [`${place} = ${option}`]));
  return [type === 'literal' ? `${place} = ${String(literal)}` : `${place}: ${type}`, ...bounds];
}

/** Lists the paths of one option of a union discriminated by `key`. */
function kindsOf({ entries }: Form, key: string, place: string): string[] {
  const { [key]: kind, ...rest } = entries!;
  return (kind!.options ?? [kind!.literal]).flatMap((name) => [
    `${place} = ${String(name)}`,
    ...placesOf({ type: '', entries: rest }, `${place}(${String(name)})`),
  ]);
}

function today(): string[] {
  const lines = {
    header: headerForm,
    disk: diskLine,
    row: rowSchema,
    branch: branchSchema,
    bookmark: bookmarkLine,
    input: tracedEntrySchema,
    digest: digestLine,
    end: endLine,
  };
  const fields = Object.entries(FIELDS).map(([name, f]) => {
    const values = f.type === 'number' ? `${f.min} to ${f.max}` : f.type === 'choice' ? f.choices.join(', ') : 'true, false';
    return `config.${name}: ${values}`;
  });
  const places = Object.entries(lines).flatMap(([name, form]) => placesOf(form as unknown as Form, name));
  return [...new Set([...places, ...fields, ...ALL_SWITCHES.map((name) => `config.switches = ${name}`)])].sort();
}

it(`the trace schema matches file version ${FILE_VERSION}`, () => {
  const file = new URL(`testdata/form-${FILE_VERSION}.txt`, import.meta.url);
  if (process.env['REWRITE'] !== undefined && !existsSync(file)) writeFileSync(file, `${today().join('\n')}\n`);
  const help = `Older readers would call such a file malformed, not newer. Raise FILE_VERSION (src/core/trace/version.ts), add a step to upgrade.ts, then REWRITE=1 npx vitest run src/core/trace/form.test.ts.`;
  expect(today(), help).toEqual(existsSync(file) ? readFileSync(file, 'utf8').trimEnd().split('\n') : []);
});
