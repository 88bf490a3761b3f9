// One tab at a time changes a run. Who may is written in the run's own store, and every write checks it: so it holds on any server, and against a page
// that comes back from the browser's cache. This file only asks politely: whether the tab that has the run is still there, and to give it up.

/** What tabs say to one another. */
type Word =
  /** Is whoever holds this there? */
  | { readonly ask: string }
  | { readonly here: string }
  /** Give up what you hold. */
  | { readonly take: string }
  | { readonly given: string };

/** How long a tab that is there may take to answer: it may be busy. */
const ANSWER_MILLIS = 400;
/** It finishes a write first. */
const GIVE_MILLIS = 1_500;

export interface Tabs {
  /** Whether the tab that holds the token answers. */
  isThere(token: string): Promise<boolean>;
  /** Asks it to give the run up. Resolves when it has, or does not answer. */
  take(token: string): Promise<void>;
  /** Answers for a token from now on. `give`: another tab wants the run. */
  hold(token: string, give: () => Promise<void>): void;
}

export const newToken = (): string => [...crypto.getRandomValues(new Uint8Array(8))].map((b) => b.toString(16).padStart(2, '0')).join('');

/** A browser without such channels: every other tab is taken for gone, and finds out at its next write. */
export const NOBODY: Tabs = { isThere: () => Promise.resolve(false), take: () => Promise.resolve(), hold: () => undefined };

export function openTabs(name: string): Tabs {
  if (typeof BroadcastChannel === 'undefined') return NOBODY;
  let channel: BroadcastChannel;
  try {
    channel = new BroadcastChannel(name);
  } catch {
    return NOBODY; // refused by the browser's settings
  }
  let held: { readonly token: string; readonly give: () => Promise<void> } | null = null;
  const answered = (question: Word, answer: string, millis: number): Promise<boolean> =>
    new Promise((resolve) => {
      const end = (found: boolean): void => {
        channel.removeEventListener('message', hear);
        clearTimeout(timer);
        resolve(found);
      };
      const hear = ({ data }: MessageEvent<Word>): void => {
        if (('here' in data && data.here === answer) || ('given' in data && data.given === answer)) end(true);
      };
      const timer = setTimeout(() => end(false), millis);
      channel.addEventListener('message', hear);
      channel.postMessage(question);
    });
  channel.addEventListener('message', ({ data }: MessageEvent<Word>) => {
    if (held === null) return;
    const { token, give } = held;
    if ('ask' in data && data.ask === token) channel.postMessage({ here: token } satisfies Word);
    if (!('take' in data) || data.take !== token) return;
    held = null;
    void give().finally(() => channel.postMessage({ given: token } satisfies Word));
  });
  return {
    isThere: (token) => answered({ ask: token }, token, ANSWER_MILLIS),
    take: async (token) => void (await answered({ take: token }, token, GIVE_MILLIS)),
    hold: (token, give) => (held = { token, give }),
  };
}
