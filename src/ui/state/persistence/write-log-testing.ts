// For tests: records what a browser profile stores, in order. A prefix of the log is what a killed browser finds at its next start.
import { vi } from 'vitest';
import { resetBrowserProfile } from './storage-testing.ts';

type Call = (transaction: IDBTransaction) => void;

/** A committed transaction, a deleted database, or a change to localStorage. */
export interface LoggedWrite {
  readonly area: 'indexedDB' | 'localStorage';
  readonly repeat: () => Promise<unknown> | void;
}

let log: LoggedWrite[] = [];
let callsByTransaction = new WeakMap<IDBTransaction, Call[]>();

/** Replaces the profile with one that has had only these writes. Returns its log, which grows with each further write. */
export async function startProfile(writes: readonly LoggedWrite[] = []): Promise<readonly LoggedWrite[]> {
  [log, callsByTransaction] = [[], new WeakMap()];
  resetBrowserProfile();
  for (const { repeat } of writes) await repeat();
  log = [...writes];
  for (const method of ['setItem', 'removeItem'] as const) {
    const prototype = Object.getPrototypeOf(localStorage) as Storage;
    afterCall(prototype, method, (_, [key, value]) => log.push({ area: 'localStorage', repeat: () => localStorage[method](key, value!) }));
  }
  afterCall(IDBFactory.prototype, 'deleteDatabase', (_, [name]) =>
    log.push({ area: 'indexedDB', repeat: () => toPromise(indexedDB.deleteDatabase(name)) }),
  );
  afterCall(IDBDatabase.prototype, 'createObjectStore', (_, args, { transaction }) =>
    record(transaction, ({ db }) => db.createObjectStore(...args)),
  );
  for (const method of ['createIndex', 'put', 'add', 'delete', 'clear'] as const)
    afterCall(IDBObjectStore.prototype, method, ({ name, transaction }, args) =>
      record(transaction, (again) => Reflect.apply(IDBObjectStore.prototype[method], again.objectStore(name), args)),
    );
  return log;
}

type Method = (...args: never[]) => unknown;

function afterCall<Name extends string, Target extends Record<Name, Method>>(
  prototype: Target,
  name: Name,
  listener: (target: Target, args: Parameters<Target[Name]>, result: ReturnType<Target[Name]>) => unknown,
): void {
  const methods = prototype as Record<string, Method>;
  const original = methods[name]!;
  // The recorded calls would keep all earlier profiles in memory.
  if (vi.isMockFunction(original)) return void original.mockClear();
  vi.spyOn(methods, name).mockImplementation(function (this: Target, ...args) {
    const result = original.apply(this, args);
    listener(this, args as Parameters<Target[Name]>, result as ReturnType<Target[Name]>);
    return result;
  });
}

function record(transaction: IDBTransaction, call: Call): void {
  const [calls, ownLog] = [callsByTransaction.get(transaction) ?? [], log];
  callsByTransaction.set(transaction, calls);
  if (calls.push(call) > 1) return;
  const { db, mode } = transaction;
  const repeat = async (): Promise<void> => {
    const request = indexedDB.open(db.name, db.version);
    request.onupgradeneeded = () => calls.forEach((each) => each(request.transaction!));
    const connection = await toPromise(request);
    if (mode === 'readwrite') {
      const again = connection.transaction([...transaction.objectStoreNames], mode);
      for (const each of calls) each(again);
      await new Promise((resolve) => (again.oncomplete = resolve));
    }
    connection.close();
  };
  transaction.addEventListener('complete', () => ownLog.push({ area: 'indexedDB', repeat }));
}

const toPromise = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error!);
  });
