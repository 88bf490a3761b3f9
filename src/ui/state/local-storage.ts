// JSON values in localStorage, which may be missing, blocked or full. A standalone page never uses localStorage.
import { standalonePageData } from './standalone.ts';

function tryStorage<T>(access: () => T, fallback: T): T {
  try {
    return standalonePageData === null ? access() : fallback;
  } catch {
    return fallback;
  }
}

/** Returns null if the value is missing or unreadable. */
export const readLocalJson = (key: string): unknown => tryStorage<unknown>(() => JSON.parse(localStorage.getItem(key) ?? 'null'), null);

/** Returns whether the value was written. */
export const writeLocalJson = (key: string, value: unknown): boolean =>
  tryStorage(() => {
    localStorage.setItem(key, JSON.stringify(value));
    return true;
  }, false);

export const removeLocalItem = (key: string): void => tryStorage(() => localStorage.removeItem(key), undefined);

export const localItemLength = (key: string): number => tryStorage(() => localStorage.getItem(key)?.length ?? 0, 0);

export const listLocalKeys = (prefix: string): readonly string[] =>
  tryStorage(() => Object.keys(localStorage).filter((key) => key.startsWith(prefix)), []);

export const toRecordOrEmpty = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};

export const readPersistedStoreState = (key: string): Readonly<Record<string, unknown>> =>
  toRecordOrEmpty(toRecordOrEmpty(readLocalJson(key))['state']);
