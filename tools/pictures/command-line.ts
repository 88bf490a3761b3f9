// Parses the arguments of `npm run pictures`.
import { parseArguments, UsageError } from '../../src/cli/arguments.ts';
import { FORMS, type Form } from './forms.ts';

export interface Options {
  readonly out: string;
  /** State names or prefixes such as `dialog-`. Empty selects all states. */
  readonly only: readonly string[];
  readonly forms: readonly Form[];
  /** Directory of baseline screenshots, or ''. */
  readonly against: string;
}

export const USAGE = 'npm run pictures -- --out DIR [--only NAME,…] [--forms desk-light,…] [--against DIR]';

/** @throws UsageError */
export function readOptions(args: readonly string[]): Options {
  const { options } = parseArguments(args, { command: 'pictures', values: ['--out', '--only', '--forms', '--against'] });
  const given = new Map<string, string>();
  for (const { name, value } of options) {
    if (value === undefined || value.startsWith('--')) throw new UsageError(`${name} has no value.`);
    given.set(name, value);
  }
  const out = given.get('--out');
  if (out === undefined) throw new UsageError('There is no --out.');
  const forms = formsNamed(list(given.get('--forms')));
  return { out, only: list(given.get('--only')), forms, against: given.get('--against') ?? '' };
}

const list = (text = ''): readonly string[] => text.split(',').filter((part) => part !== '');

function formsNamed(names: readonly string[]): readonly Form[] {
  if (names.length === 0) return FORMS;
  const unknown = names.find((name) => !FORMS.some((f) => f.name.startsWith(name)));
  if (unknown !== undefined) throw new UsageError(`Found the form ${unknown}; expected some of ${FORMS.map((f) => f.name).join(', ')}.`);
  return FORMS.filter((f) => names.some((name) => f.name.startsWith(name)));
}

/** Returns the states that match `only`, or an error message if a name matches none. */
export function chosenOf(all: readonly string[], only: readonly string[]): readonly string[] | string {
  const unknown = only.find((name) => !all.some((state) => state.startsWith(name)));
  if (unknown !== undefined) return `No state is called ${unknown}, or begins so; there are ${all.join(', ')}.`;
  return only.length === 0
    ? all
    : all.filter((state) => only.some((name) => state === name || (name.endsWith('-') && state.startsWith(name))));
}
