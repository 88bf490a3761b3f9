// Asks the tab that owns a run or a restore whether it is alive, or to release the run. A run's lock itself is a token in the run's store
// that every write checks, so it works on any server and against pages restored from the back/forward cache.

/** A message between tabs. Each field holds the token that identifies a tab as the owner of a run. */
type TabMessage =
  /** `ask` checks whether the tab that owns the run is still open; `here` is its reply. */
  | { readonly ask: string }
  | { readonly here: string }
  /** `take` asks the owning tab to release the run; `given` is its acknowledgment. */
  | { readonly take: string }
  | { readonly given: string };

/** Time allowed for a live but busy tab to answer a probe. */
const PROBE_TIMEOUT_MS = 400;
/** Time allowed for the owner to finish its current write and release the run. */
const RELEASE_TIMEOUT_MS = 1_500;

export interface TabCoordinator {
  /** Whether the tab that holds the token responds. */
  isThere(token: string): Promise<boolean>;
  /** Asks the owner to release the run. Resolves when it does, or on timeout. */
  take(token: string): Promise<void>;
  /** Starts answering other tabs' liveness checks for `token`. Calls `release` when another tab requests the run. */
  hold(token: string, release: () => Promise<void>): void;
  /** Stops answering other tabs. */
  release(): void;
}

export const makeRandomToken = (): string =>
  [...crypto.getRandomValues(new Uint8Array(8))].map((b) => b.toString(16).padStart(2, '0')).join('');

/** Fallback without BroadcastChannel. Other tabs are assumed closed; a live owner finds out at its next write. */
export const NOOP_TAB_COORDINATOR: TabCoordinator = {
  isThere: () => Promise.resolve(false),
  take: () => Promise.resolve(),
  hold: () => undefined,
  release: () => undefined,
};

export function openTabCoordinator(name: string): TabCoordinator {
  if (typeof BroadcastChannel === 'undefined') return NOOP_TAB_COORDINATOR;
  let channel: BroadcastChannel;
  try {
    channel = new BroadcastChannel(name);
  } catch {
    return NOOP_TAB_COORDINATOR; // Browser settings can block BroadcastChannel.
  }
  let held: { readonly token: string; readonly give: () => Promise<void> } | null = null;
  const sendAndWait = (message: TabMessage, expectedToken: string, timeoutMs: number): Promise<boolean> =>
    new Promise((resolve) => {
      const end = (found: boolean): void => {
        channel.removeEventListener('message', onReply);
        clearTimeout(timer);
        resolve(found);
      };
      const onReply = ({ data }: MessageEvent<TabMessage>): void => {
        if (('here' in data && data.here === expectedToken) || ('given' in data && data.given === expectedToken)) end(true);
      };
      const timer = setTimeout(() => end(false), timeoutMs);
      channel.addEventListener('message', onReply);
      channel.postMessage(message);
    });
  channel.addEventListener('message', ({ data }: MessageEvent<TabMessage>) => {
    if (held === null) return;
    const { token, give: release } = held;
    if ('ask' in data && data.ask === token) channel.postMessage({ here: token } satisfies TabMessage);
    if (!('take' in data) || data.take !== token) return;
    held = null;
    void release().finally(() => channel.postMessage({ given: token } satisfies TabMessage));
  });
  return {
    isThere: (token) => sendAndWait({ ask: token }, token, PROBE_TIMEOUT_MS),
    take: async (token) => void (await sendAndWait({ take: token }, token, RELEASE_TIMEOUT_MS)),
    hold: (token, release) => (held = { token, give: release }),
    release: () => (held = null),
  };
}
