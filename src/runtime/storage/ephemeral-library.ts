// Non-persistent storage for the standalone page. Uses no browser storage and shows no storage notices.
import { StorageFailure } from './failure.ts';
import { RunStore } from './persistent-store.ts';
import { makeMemoryDatabase } from './memory-database.ts';
import { RunLibrary, makeMemoryRunList } from './library.ts';
import { makeRandomToken, NOOP_TAB_COORDINATOR } from '../tabs/tab-ownership.ts';
import { KeyframeStore } from './keyframe-store.ts';
import type { OpenedStore, OpenStoreOptions } from './open-store.ts';
import { NO_COMMITS } from './run-database.ts';

export const openInMemoryRunLibrary = (): RunLibrary =>
  new RunLibrary({
    list: makeMemoryRunList(),
    stores: () => Promise.resolve([]),
    open: (_id, options) => openInMemory(options),
    read: () => Promise.resolve(null),
    write: () => Promise.reject(new StorageFailure('unavailable')),
    isInUse: () => Promise.resolve(false),
    drop: () => Promise.resolve(),
    newId: makeRandomToken,
    now: () => 0,
  });

function openInMemory({ notice = () => undefined }: OpenStoreOptions): Promise<OpenedStore> {
  const store = new RunStore({
    database: makeMemoryDatabase(),
    why: 'A saved web page does not store runs. Save the run as a file to keep it.',
    token: 'alone',
    tabs: NOOP_TAB_COORDINATOR,
    lost: () => undefined,
    backup: null,
    marker: null,
    past: new KeyframeStore(null),
    reopen: () => Promise.resolve(makeMemoryDatabase()),
    notice,
    session: '00000000-0000000000000000',
    progress: NO_COMMITS,
  });
  return Promise.resolve({ store, found: { kind: 'nothing', notices: [] } });
}
