// Maps browser storage errors to a reason and a user-facing message that says what to do.
import { StorageFailure, type StorageFailureReason } from './run-database.ts';

const MESSAGES: Readonly<Record<StorageFailureReason, string>> = {
  quota: 'The browser’s storage for this site is full; free some space, then try again. What was stored before is safe.',
  blocked:
    'The browser did not give out the stored run in time. Another tab or window may hold it: close the other tabs of this page, then try again.',
  newer: 'The run was stored by a newer version of Synod. Load the page again to get that version.',
  closed:
    'The connection to the stored run was closed by the browser or by another tab; opening it again helps. What was stored before is safe.',
  aborted: 'The browser cancelled a write to the stored run; nothing of that write is stored, and what was stored before is safe.',
  unavailable: 'The browser does not let this page store anything: its settings block the data of this site, or its own files are damaged.',
  'read-only': 'The run is open in another tab, which is the only one that may change it.',
  taken: 'Another tab has gone on with the run.',
  unknown: 'The stored run could not be written.',
};

const REASONS: Readonly<Record<string, StorageFailureReason>> = {
  QuotaExceededError: 'quota',
  VersionError: 'newer',
  InvalidStateError: 'closed',
  AbortError: 'aborted',
  TransactionInactiveError: 'aborted',
  SecurityError: 'unavailable',
  NotFoundError: 'closed',
};

export const makeStorageFailure = (reason: StorageFailureReason): StorageFailure => new StorageFailure(reason, MESSAGES[reason]);

/** Converts any thrown value to a `StorageFailure`. Unrecognized errors keep their original message. */
export function toStorageFailure(thrown: unknown): StorageFailure {
  if (thrown instanceof StorageFailure) return thrown;
  const name = isNamed(thrown) ? thrown.name : '';
  const reason = REASONS[name] ?? 'unknown';
  if (reason !== 'unknown') return makeStorageFailure(reason);
  const detail = isNamed(thrown) ? (thrown.message ?? '') : String(thrown);
  const message = `${MESSAGES.unknown.slice(0, -1)}: ${detail || name || 'the browser does not say why'}.`;
  return new StorageFailure('unknown', message.replace('..', '.'));
}

const isNamed = (thrown: unknown): thrown is { readonly name: string; readonly message?: string } =>
  typeof thrown === 'object' && thrown !== null && typeof (thrown as { name?: unknown }).name === 'string';
