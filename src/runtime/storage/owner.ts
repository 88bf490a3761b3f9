// Messaging between tabs about run ownership: checks whether the owner is alive and asks it to release the run. The lock itself is a token
// in the run's store that every write checks, so it works on any server and against pages restored from the back/forward cache.

/** A message between tabs. Each field holds an ownership token. */
type Word =
  /** Liveness probe and its reply. */
  | { readonly ask: string }
  | { readonly here: string }
  /** Request to release the run, and its acknowledgment. */
  | { readonly take: string }
  | { readonly given: string };

/** Time allowed for a live but busy tab to answer a probe. */
const ANSWER_MILLIS = 400;
/** Time allowed for the owner to finish its current write and release the run. */
const GIVE_MILLIS = 1_500;

export interface Tabs {
  /** Whether the tab that holds the token responds. */
  isThere(token: string): Promise<boolean>;
  /** Asks the owner to release the run. Resolves when it does, or on timeout. */
  take(token: string): Promise<void>;
  /** Starts answering probes for `token`. Calls `release` when another tab requests the run. */
  hold(token: string, give: () => Promise<void>): void;
}

export const newToken = (): string => [...crypto.getRandomValues(new Uint8Array(8))].map((b) => b.toString(16).padStart(2, '0')).join('');

/** Fallback without BroadcastChannel. Other tabs are assumed closed; a live owner finds out at its next write. */
export const NOBODY: Tabs = { isThere: () => Promise.resolve(false), take: () => Promise.resolve(), hold: () => undefined };

export function openTabs(name: string): Tabs {
  if (typeof BroadcastChannel === 'undefined') return NOBODY;
  let channel: BroadcastChannel;
  try {
    channel = new BroadcastChannel(name);
  } catch {
    return NOBODY; // Blocked by the browser's settings.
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
