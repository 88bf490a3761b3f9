// The kept runs as one host sees them. A host that is to open a run beside another host begins with a blank one, which is kept nowhere; when it puts
// a run in the place of that, it takes over what the page shows.
import { openNothing } from '../storage/in-memory.ts';
import type { Library } from '../storage/library.ts';
import type { Opened, Store } from '../storage/store.ts';

export class Shelf {
  /** Told when a run comes in the place of the blank one, before it is shown. */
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

  /** Lets go of every store that is open. */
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

/** The same thing, of which some parts are others. */
function differing<T extends object>(thing: T, others: Partial<T>): T {
  return new Proxy(thing, {
    get: (_, key) => {
      if (key in others) return Reflect.get(others, key);
      const found: unknown = Reflect.get(thing, key);
      return typeof found === 'function' ? found.bind(thing) : found;
    },
  });
}
