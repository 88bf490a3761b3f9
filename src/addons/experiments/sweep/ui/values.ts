// Formats and parses a sweep's values as a comma-separated list in the setting's display unit.
import { capitalize, errorResult, ok, type Result } from '../../../../base/index.ts';
import type { ConfigFieldName } from '../../../../core/sim/types.ts';
import { CONFIG_FIELDS } from '../../../../core/sim/config/fields.ts';
import type { SettingValue } from '../model/sweep.ts';
import { checkSweepValues, MAX_SWEEP_VALUES } from '../model/sweep-options.ts';
import { fieldChoiceLabel, formatFieldNumber } from '../../../../ui/panels/controls/field-values.ts';

/** The display unit of a setting, and the number of internal units in one display unit. */
export function displayUnitOf(field: ConfigFieldName): { readonly unit: string; readonly factor: number } {
  const spec = CONFIG_FIELDS[field];
  if (spec.type !== 'number') return { unit: '', factor: 1 };
  if (spec.unit === 'µs') return { unit: 'ms', factor: 1000 };
  return spec.unit === 'ppm' ? { unit: '%', factor: 10_000 } : { unit: spec.unit, factor: 1 };
}

/** Formats a value for display, with its unit: `12.5 ms`, `never`, `Each record`. */
export const formatSweepValue = (field: ConfigFieldName, value: SettingValue): string =>
  typeof value === 'number' ? formatFieldNumber(field, value) : fieldChoiceLabel(field, value);

/** Formats a value for the input field, without a unit: `12.5`, `each`. */
export const serializeSweepValue = (field: ConfigFieldName, value: SettingValue): string =>
  typeof value === 'number' ? String(Number((value / displayUnitOf(field).factor).toFixed(4))) : value;

export const serializeSweepValues = (field: ConfigFieldName, values: readonly SettingValue[]): string =>
  values.map((v) => serializeSweepValue(field, v)).join(', ');

export function parseSweepValues(field: ConfigFieldName, text: string): Result<readonly SettingValue[]> {
  const split = splitValues(field, text);
  if (!split.ok) return split;
  const tokens = split.value;
  if (tokens.length === 0) return errorResult(`Found nothing; expected ${describeExpected(field)}.`);
  if (tokens.length > MAX_SWEEP_VALUES) return errorResult(`Found ${tokens.length} values; expected at most ${MAX_SWEEP_VALUES}.`);
  const values: SettingValue[] = [];
  for (const token of tokens) {
    const value = parseValue(field, token);
    if (value === null || !checkSweepValues(field, [value]).ok)
      return errorResult(`Found “${token.slice(0, 40)}”; expected ${describeExpected(field)}, separated by commas.`);
    values.push(value);
  }
  return checkSweepValues(field, values);
}

/** A comma between two digits can separate values, decimals or thousands. It is accepted only where it has one meaning. */
function splitValues(field: ConfigFieldName, text: string): Result<readonly string[]> {
  const splitAt = (separators: RegExp): string[] => text.split(separators).filter((word) => word !== '');
  const words = splitAt(/[\s;]+|(?<!\d),|,(?!\d)/);
  if (CONFIG_FIELDS[field].type !== 'number') return ok(splitAt(/[\s,;]+/));
  const mayBeDecimal = (word: string): boolean => displayUnitOf(field).factor > 1 && /^\d+,\d+$/.test(word);
  const mayBeThousands = (word: string): boolean => /^[1-9]\d{0,2},\d{3}$/.test(word);
  const isOneWord = words.length === 1 && !text.includes(';');
  if (isOneWord && !mayBeDecimal(words[0]!) && !mayBeThousands(words[0]!)) return ok(words[0]!.split(','));
  const hasDecimalCommas = !isOneWord && !/\.|(?<!\d),|,(?!\d)/.test(text);
  const unclear = words.find((word) => word.includes(',') && !(hasDecimalCommas && mayBeDecimal(word) && !mayBeThousands(word)));
  if (unclear === undefined) return ok(words.map((word) => word.replace(',', '.')));
  const example = displayUnitOf(field).factor > 1 ? '1.5, 20, 1000' : '1, 20, 1000';
  return errorResult(`The comma in “${unclear.slice(0, 40)}” is ambiguous. Write the values as in “${example}”.`);
}

function parseValue(field: ConfigFieldName, token: string): SettingValue | null {
  if (CONFIG_FIELDS[field].type !== 'number') return token.toLowerCase();
  // A leading zero is most likely a group of thousands, as in `1 000`.
  if (!/^(0|[1-9]\d*)(\.\d+)?$/.test(token)) return null;
  // Round away floating-point error, since internal values are integers: 0.1 ms must be exactly 100 µs.
  const value = Math.round(Number(token) * displayUnitOf(field).factor * 1000) / 1000;
  return Number.isSafeInteger(value) ? value : null;
}

function describeExpected(field: ConfigFieldName): string {
  const spec = CONFIG_FIELDS[field];
  if (spec.type === 'choice') return `one or more of ${spec.choices.join(', ')}`;
  if (spec.type === 'flag') return 'on or off';
  if (spec.type === 'text') return spec.expected;
  const { unit, factor } = displayUnitOf(field);
  const [min, max] = [spec.min, spec.max].map((n) => n / factor);
  return `${unit === '' ? 'whole numbers' : 'numbers'} from ${min} to ${max}${unit === '' ? '' : ` ${unit}`}`;
}

/** Hint about valid input, shown below the values field. */
export const sweepValuesHint = (field: ConfigFieldName): string =>
  `${capitalize(describeExpected(field))}. Enter up to ${MAX_SWEEP_VALUES} values.`;
