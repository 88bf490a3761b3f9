// Handles browser storage errors: maps them to a reason and a message that says what to do, retries them, or logs them.

const MESSAGES = {
  quota: 'The browser’s storage for this site is full. Free some space, then try again.',
  blocked: 'Opening the stored run timed out. Another tab or window may be using it. Close the other Synod tabs, then try again.',
  newer: 'The run was stored by a newer version of Synod. Reload the page to get that version.',
  closed: 'The browser or another tab closed the connection to the stored run.',
  aborted: 'The browser canceled a write to the stored run.',
  unavailable: 'The browser does not let this page store anything. Either its settings block site data, or its storage is damaged.',
  'read-only': 'The run is open in another tab. Only that tab can change it.',
  taken: 'Another tab has taken over the run.',
  diverged: 'The browser has stored other work in the place of this run. Save the run as a file to keep both.',
  unknown: 'The stored run could not be written.',
};
type StorageFailureReason = keyof typeof MESSAGES;

const REASONS: Readonly<Record<string, StorageFailureReason>> = {
  QuotaExceededError: 'quota',
  VersionError: 'newer',
  InvalidStateError: 'closed',
  AbortError: 'aborted',
  TransactionInactiveError: 'aborted',
  SecurityError: 'unavailable',
  NotFoundError: 'closed',
};

/** A storage error with a user-facing message. */
export class StorageFailure extends Error {
  override readonly name = 'StorageFailure';
  readonly reason: StorageFailureReason;

  constructor(reason: StorageFailureReason, message = MESSAGES[reason]) {
    super(message);
    this.reason = reason;
  }
}

/** Converts any thrown value to a `StorageFailure`. Unrecognized errors keep their original message. */
export function toStorageFailure(thrown: unknown): StorageFailure {
  if (thrown instanceof StorageFailure) return thrown;
  const name = isNamed(thrown) ? thrown.name : '';
  const reason = REASONS[name] ?? 'unknown';
  if (reason !== 'unknown') return new StorageFailure(reason);
  const detail = isNamed(thrown) ? (thrown.message ?? '') : String(thrown);
  const message = `${MESSAGES.unknown.slice(0, -1)}: ${detail || name || 'the browser gave no reason'}.`;
  return new StorageFailure('unknown', message.replace('..', '.'));
}

const isNamed = (thrown: unknown): thrown is { readonly name: string; readonly message?: string } =>
  typeof thrown === 'object' && thrown !== null && typeof (thrown as { name?: unknown }).name === 'string';

/** For an operation that a run can do without. If it fails, logs `warning` with the reason and returns `fallback`. */
export async function tryOrWarn<T>(warning: string, operation: () => Promise<T> | T, fallback: T): Promise<T> {
  try {
    return await operation();
  } catch (thrown) {
    console.warn(`${warning}:`, thrown);
    return fallback;
  }
}

/** Repeats `operation` while it fails with an error named `errorName`. */
export async function retryOn<T>(errorName: string, maxAttempts: number, delayMs: number, operation: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await operation();
    } catch (thrown) {
      if (attempt >= maxAttempts || !isNamed(thrown) || thrown.name !== errorName) throw thrown;
      await new Promise((resolve) => setTimeout(resolve, delayMs));
    }
  }
}
