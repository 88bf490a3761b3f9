// Values of a client history, in the representation of `edn-data`. JSON values are converted to the same representation.
import { toEDNString, type EDNMap, type EDNSet, type EDNVal } from 'edn-data';

export type HistoryValue = EDNVal;

const MAX_SHOWN_LENGTH = 80;
/** Starts the encoding of every value that is not a plain string. */
const ESCAPE = '\0';

const isObject = (value: HistoryValue | undefined): value is Extract<HistoryValue, object> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isMap = (value: HistoryValue): value is EDNMap => isObject(value) && 'map' in value;
const isSet = (value: HistoryValue): value is EDNSet => isObject(value) && 'set' in value;

/** Returns the name of a keyword, or a string itself, because JSON writes keywords as strings. */
export function nameOf(value: HistoryValue | undefined): string | null {
  if (typeof value === 'string') return value.replace(/^:/, '');
  return isObject(value) && 'key' in value ? value.key : null;
}

/** Returns the elements of a vector or a list. */
export function elementsOf(value: HistoryValue | undefined): readonly HistoryValue[] | null {
  if (Array.isArray(value)) return value;
  return isObject(value) && 'list' in value ? value.list : null;
}

/** Returns the fields of a map by name. */
export const fieldsOf = (value: HistoryValue): ReadonlyMap<string | null, HistoryValue> =>
  new Map(isMap(value) ? value.map.map(([name, field]) => [nameOf(name), field]) : []);

export function fromJson(json: unknown): HistoryValue {
  if (Array.isArray(json)) return json.map(fromJson);
  if (typeof json !== 'object' || json === null) return json as HistoryValue;
  return { map: Object.entries(json).map(([name, field]) => [name, fromJson(field)]) };
}

/** Prints EDN that is the same for equal values: maps and sets are sorted, and lists are printed as vectors. */
function printCanonical(value: HistoryValue): string {
  if (typeof value === 'bigint' || typeof value === 'number') return String(value);
  const elements = elementsOf(value);
  if (elements !== null) return `[${elements.map(printCanonical).join(' ')}]`;
  if (isMap(value))
    return `{${value.map
      .map((pair) => pair.map(printCanonical).join(' '))
      .sort()
      .join(', ')}}`;
  if (isSet(value)) return `#{${value.set.map(printCanonical).sort().join(' ')}}`;
  if (!isObject(value)) return toEDNString(value);
  // `toEDNString` refuses names that Clojure reads and writes, such as the keyword `:2`.
  if ('key' in value) return `:${value.key}`;
  if ('sym' in value) return value.sym;
  return 'tag' in value ? `#${value.tag} ${printCanonical(value.val)}` : toEDNString(value);
}

/** Encodes a value as a string, such that only equal values have equal encodings. A plain string stays as it is, so it can be appended. */
export const encodeValue = (value: HistoryValue): string =>
  typeof value === 'string' && !value.startsWith(ESCAPE) ? value : ESCAPE + printCanonical(value);

/** Formats the result of `encodeValue` for a message. */
export const formatEncodedValue = (encoded: string): string =>
  shorten(encoded.startsWith(ESCAPE) ? encoded.slice(1) : JSON.stringify(encoded));

export const formatValue = (value: HistoryValue): string => formatEncodedValue(encodeValue(value));

/** Keeps both ends of a long text, because values that are built by appending differ at the end. */
export const shorten = (text: string): string =>
  text.length <= MAX_SHOWN_LENGTH ? text : `${text.slice(0, MAX_SHOWN_LENGTH / 2)}…${text.slice(-MAX_SHOWN_LENGTH / 2)}`;
