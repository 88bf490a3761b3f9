// The kinds of command-line option, and the parser for a table of options. The tables are in commands.ts.
import { readMicros } from '../core/syntax/token-reader.ts';
import { parseArguments, parseChoiceOption, parseCountOption, parseTextOption, throwInvalidValue, type ParsedOption } from './arguments.ts';

export interface Option<Value> {
  /** Stands for the value in the help, such as `FILE`. Null if the option takes no value. */
  readonly placeholder: string | null;
  readonly description: string;
  readonly defaultValue: Value;
  /** `previous` is the default, or the result of the option's previous occurrence. @throws UsageError */
  parse(given: ParsedOption, previous: Value): Value;
}

/** Each key is an option's name in camel case: `logSlots` declares `--log-slots`. */
export type OptionTable = Readonly<Record<string, Option<unknown>>>;

export type OptionValues<Table extends OptionTable> = { readonly [Key in keyof Table]: Table[Key]['defaultValue'] } & {
  /** The keys of the options that the user gave, in command-line order. */
  readonly givenKeys: readonly string[];
  /** The positional arguments. */
  readonly files: readonly string[];
};

export const optionNameOf = (key: string): string => `--${key.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/** @throws UsageError */
export function parseOptions<Table extends OptionTable>(command: string, table: Table, args: readonly string[]): OptionValues<Table> {
  const keys = Object.keys(table);
  const { options, positionals } = parseArguments(args, {
    command,
    flags: keys.filter((key) => table[key]!.placeholder === null).map(optionNameOf),
    values: keys.filter((key) => table[key]!.placeholder !== null).map(optionNameOf),
    allowPositionals: true,
  });
  const values = Object.fromEntries(keys.map((key) => [key, table[key]!.defaultValue]));
  const givenKeys = new Set<string>();
  for (const given of options) {
    const key = keys.find((each) => optionNameOf(each) === given.name)!;
    values[key] = table[key]!.parse(given, values[key]);
    givenKeys.add(key);
  }
  return { ...values, givenKeys: [...givenKeys], files: positionals } as OptionValues<Table>;
}

export const flagOption = (description: string): Option<boolean> => ({
  placeholder: null,
  description,
  defaultValue: false,
  parse: () => true,
});

/** An option with a value, which is null by default. If the option is repeated, the last value applies. */
export function option<T>(placeholder: string, parse: (given: ParsedOption) => T, description: string): Option<T | null> {
  return { placeholder, description, defaultValue: null, parse };
}

/** An option whose values are collected in a list. */
export const repeatable = <T>(base: Option<T | null>): Option<readonly T[]> => ({
  ...base,
  description: `${base.description} (repeatable)`,
  defaultValue: [],
  parse: (given, previous) => [...previous, base.parse(given, null)!],
});

/** `value` is written as on the command line. */
export const withDefault = <T>(value: string, base: Option<T | null>): Option<T> => ({
  ...base,
  description: `${base.description} (default: ${value})`,
  defaultValue: base.parse({ name: 'The default', value }, null)!,
  parse: (given) => base.parse(given, null)!,
});

/** `noun` names the value in the error for a missing value. */
export const textOption = (placeholder: string, noun: string, description: string): Option<string | null> =>
  option(placeholder, (given) => parseTextOption(given, noun), description);

export const choiceOption = <const T extends string>(placeholder: string, choices: readonly T[], description: string): Option<T | null> =>
  option(placeholder, (given) => parseChoiceOption(given, choices), description);

export const countOption = (description: string, max: number): Option<number | null> =>
  option('N', (given) => parseCountOption(given, 1, max), `${description}, up to ${max}`);

export function integerOption(description: string, max = 999_999_999): Option<number | null> {
  const parse = (given: ParsedOption): number =>
    /^\d+$/.test(given.value ?? '') && Number(given.value) <= max
      ? Number(given.value)
      : throwInvalidValue(given, `a whole number up to ${max}`);
  return option('N', parse, description);
}

/** The value is in microseconds. */
export function durationOption(description: string, minMicros = 0): Option<number | null> {
  const parse = (given: ParsedOption): number => {
    const micros = readMicros(given.value ?? '');
    return micros !== null && micros >= minMicros ? micros : throwInvalidValue(given, 'a time like 500ms or 2.5s');
  };
  return option('T', parse, description);
}
