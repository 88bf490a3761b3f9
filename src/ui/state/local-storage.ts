// JSON values in localStorage, which may be missing, blocked or full. A standalone page never uses localStorage.
import { alone } from './alone.ts';

function guarded<T>(access: () => T, fallback: T): T {
  try {
    return alone === null ? access() : fallback;
  } catch {
    return fallback;
  }
}

/** Returns null if the value is missing or unreadable. */
export const readLocal = (key: string): unknown => guarded<unknown>(() => JSON.parse(localStorage.getItem(key) ?? 'null'), null);

/** Returns whether the value was written. */
export const writeLocal = (key: string, value: unknown): boolean =>
  guarded(() => {
    localStorage.setItem(key, JSON.stringify(value));
    return true;
  }, false);

export const removeLocal = (key: string): void => guarded(() => localStorage.removeItem(key), undefined);

export const localLength = (key: string): number => guarded(() => localStorage.getItem(key)?.length ?? 0, 0);

export const localKeys = (prefix: string): readonly string[] =>
  guarded(() => Object.keys(localStorage).filter((key) => key.startsWith(prefix)), []);

export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};

/** Returns the `state` fields of a stored `{ state, version }` value. */
export const readLocalState = (key: string): Readonly<Record<string, unknown>> => fieldsOf(fieldsOf(readLocal(key))['state']);
