// One host's view of the stored runs. A host that opens a run alongside another host starts with an unstored blank run, and takes over the
// page when it replaces that run.
import { openNothing } from '../storage/in-memory.ts';
import type { Library } from '../storage/library.ts';
import type { Opened, Store } from '../storage/store.ts';

export class Shelf {
  /** Called when a run replaces the blank one, before it is displayed. */
  takesOver: () => Promise<void> = () => Promise.resolve();
  private readonly engine: number;
  private startsBlank: boolean;
  private blank: string | null = null;
  private readonly open = new Set<Store>();

  constructor(engine: number, startsBlank: boolean) {
    this.engine = engine;
    this.startsBlank = startsBlank;
  }

  libraryOf(library: Library): Library {
    return differing(library, {
      create: async (options) => {
        if (!this.startsBlank) return this.watched(await library.create({ ...options, engine: this.engine }));
        this.startsBlank = false;
        const opened = await openNothing().create(options);
        this.blank = opened.id;
        return opened;
      },
      open: async (wanted, options) => this.watched(await library.open(wanted, { ...options, engine: this.engine })),
      // Hosts of every engine list runs with `all`.
      all: () => library.reviewed(),
      note: (id, facts) => (id === this.blank ? this.takesOver() : library.note(id, facts)),
      tidy: (id) => (id === this.blank ? Promise.resolve() : library.tidy(id)),
    });
  }

  /** Closes all open stores. */
  async close(): Promise<void> {
    for (const store of this.open) await store.close();
  }

  private watched<T extends Opened>(opened: T): T {
    const { store } = opened;
    const own: Store = differing(store, {
      close: () => {
        this.open.delete(own);
        return store.close();
      },
    });
    this.open.add(own);
    return { ...opened, store: own };
  }
}

/** Returns a proxy of `target` with some members overridden. */
function differing<T extends object>(thing: T, others: Partial<T>): T {
  return new Proxy(thing, {
    get: (_, key) => {
      if (key in others) return Reflect.get(others, key);
      const found: unknown = Reflect.get(thing, key);
      return typeof found === 'function' ? found.bind(thing) : found;
    },
  });
}
