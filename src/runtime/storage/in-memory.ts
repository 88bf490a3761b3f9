// Non-persistent storage for the standalone page. Uses no browser storage and shows no storage notices.
import { failure } from './failure.ts';
import { KeptStore } from './kept-store.ts';
import { makeMemoryDurable } from './memory.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { Library, makeMemoryList } from './library.ts';
import { newToken, NOBODY } from './owner.ts';
import { Past } from './past.ts';
import type { Opened, OpenOptions } from './store.ts';

/** Returns a run library that persists nothing. */
export const openNothing = (): Library =>
  new Library({
    list: makeMemoryList(),
    stores: () => Promise.resolve([]),
    open: (_id, options) => openInMemory(options),
    engineOf: () => Promise.resolve(null),
    read: () => Promise.resolve(null),
    write: () => Promise.reject(failure('unavailable')),
    isInUse: () => Promise.resolve(false),
    acceptsId: () => false,
    drop: () => Promise.resolve(),
    newId: newToken,
    now: () => 0,
  });

function openInMemory({ notice = () => undefined, engine = ENGINE_VERSION }: OpenOptions): Promise<Opened> {
  const store = new KeptStore({
    durable: makeMemoryDurable(),
    why: 'A stand-alone page keeps nothing; save the run as a file to keep it.',
    engine,
    token: 'alone',
    tabs: NOBODY,
    lost: () => undefined,
    second: null,
    secondWords: 'There is no second copy: a stand-alone page keeps nothing.',
    marker: null,
    past: new Past(null),
    reopen: () => Promise.resolve(makeMemoryDurable()),
    notice,
    session: '00000000-0000000000000000',
    progress: { commits: 0, changes: 0 },
  });
  return Promise.resolve({ store, found: { kind: 'nothing', notices: [] } });
}
