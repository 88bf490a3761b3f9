// A map whose keys are small records, which it compares by value.
import { formatBallot, type Ballot, type CommandId } from '../../consensus/index.ts';
import type { Electorate } from '../claims/parts.ts';

type KeyField = string | number | boolean | null | Ballot | CommandId | readonly Electorate[];
type RecordKey = { readonly kind: string } & Readonly<Record<string, KeyField>>;

function encodeField(field: KeyField): string {
  if (typeof field !== 'object' || field === null) return String(field);
  if ('session' in field) return `${field.session}#${field.sequence}`;
  return 'round' in field ? formatBallot(field) : JSON.stringify(field);
}

function encodeKey(key: RecordKey): string {
  let code = '';
  for (const name of Object.keys(key).sort()) if (name !== 'kind') code += `${encodeField(key[name]!)} `;
  return code;
}

export class RecordMap<Key extends RecordKey, Value> {
  /** Grouped by kind, so that a lookup of an unused kind does not encode its key. */
  private readonly groups = new Map<Key['kind'], Map<string, { readonly key: Key; readonly value: Value }>>();

  /** Stores the value, and returns the one that it replaces. */
  swap(key: Key, value: Value): Value | undefined {
    if (!this.groups.has(key.kind)) this.groups.set(key.kind, new Map());
    const group = this.groups.get(key.kind)!;
    const code = encodeKey(key);
    const previous = group.get(code);
    group.set(code, { key, value });
    return previous?.value;
  }

  /** Removes the key, and returns its value. */
  take(key: Key): Value | undefined {
    const group = this.groups.get(key.kind);
    if (group === undefined || group.size === 0) return undefined;
    const code = encodeKey(key);
    const entry = group.get(code);
    group.delete(code);
    return entry?.value;
  }

  deleteWhere(matches: (key: Key) => boolean): void {
    for (const group of this.groups.values()) for (const [code, { key }] of group) if (matches(key)) group.delete(code);
  }

  clear(): void {
    this.groups.clear();
  }
}
