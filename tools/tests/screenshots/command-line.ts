// Parses the arguments of `npm run pictures`.
import { parseArguments, UsageError } from '../../../src/cli/arguments.ts';
import { SCREENSHOT_VARIANTS, type ScreenshotVariant } from './variants.ts';

export interface ScreenshotOptions {
  /** Whether to regenerate the pictures of the documentation instead. `only` then names pictures. */
  readonly docs: boolean;
  readonly out: string;
  /** State names or prefixes such as `dialog-`. Empty selects all states. */
  readonly only: readonly string[];
  readonly forms: readonly ScreenshotVariant[];
  /** Directory of baseline screenshots, or ''. */
  readonly against: string;
}

export const SCREENSHOT_USAGE = 'npm run pictures -- (--out DIR | --docs) [--only NAME,…] [--forms desk-light,…] [--against DIR]';

/** @throws UsageError */
export function parseScreenshotOptions(args: readonly string[]): ScreenshotOptions {
  const { options } = parseArguments(args, { command: 'pictures', flags: ['--docs'], values: ['--out', '--only', '--forms', '--against'] });
  const given = new Map<string, string>();
  const docs = options.some(({ name }) => name === '--docs');
  for (const { name, value } of options.filter((option) => option.name !== '--docs')) {
    if (value === undefined || value.startsWith('--')) throw new UsageError(`${name} has no value.`);
    given.set(name, value);
  }
  const out = given.get('--out') ?? (docs ? 'docs/images' : undefined);
  if (out === undefined) throw new UsageError('There is no --out.');
  const forms = selectVariants(splitList(given.get('--forms')));
  return { docs, out, only: splitList(given.get('--only')), forms, against: given.get('--against') ?? '' };
}

/** A list without items becomes one item that matches nothing, so that it is reported instead of selecting everything. */
const splitList = (text: string | undefined): readonly string[] => {
  if (text === undefined) return [];
  const items = text.split(',').filter((item) => item !== '');
  return items.length > 0 ? items : [JSON.stringify(text)];
};

function selectVariants(names: readonly string[]): readonly ScreenshotVariant[] {
  if (names.length === 0) return SCREENSHOT_VARIANTS;
  const unknown = names.find((name) => !SCREENSHOT_VARIANTS.some((f) => f.name.startsWith(name)));
  if (unknown !== undefined)
    throw new UsageError(`Found the form ${unknown}; expected some of ${SCREENSHOT_VARIANTS.map((f) => f.name).join(', ')}.`);
  return SCREENSHOT_VARIANTS.filter((f) => names.some((name) => f.name.startsWith(name)));
}

/** A filter is a whole name, a picture's name without its extension, or a prefix that ends with a dash. */
const matchesFilter = (name: string, filter: string): boolean =>
  name === filter || name.startsWith(`${filter}.`) || (filter.endsWith('-') && name.startsWith(filter));

/** Returns the states or pictures that match `only`, or an error message if one filter matches none. */
export function selectScreenshotStates(all: readonly string[], only: readonly string[]): readonly string[] | string {
  const unknown = only.find((filter) => !all.some((name) => matchesFilter(name, filter)));
  if (unknown !== undefined)
    return `--only ${unknown} matches nothing; expected a prefix that ends with a dash, or one of ${all.join(', ')}.`;
  return only.length === 0 ? all : all.filter((name) => only.some((filter) => matchesFilter(name, filter)));
}
