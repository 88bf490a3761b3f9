// Records which run a tab showed, its position, and which tabs have closed. Written synchronously as the page unloads, because the worker
// is about to be stopped.
import * as v from 'valibot';
import type { RunFrame, Shown, StartFrom } from '../../runtime/host/protocol.ts';

/** Path of the folder that serves this page. Stored runs are scoped to it. */
export const home = (): string => (typeof document === 'undefined' ? '/' : new URL('.', document.baseURI).pathname);

/** Maximum number of closed-tab tokens to remember. */
const MOST_LEFT = 20;

const Left = v.object({
  tokens: v.pipe(v.array(v.pipe(v.string(), v.maxLength(40))), v.maxLength(MOST_LEFT)),
  run: v.string(),
  shown: v.nullable(v.object({ session: v.string(), branch: v.number(), at: v.number() })),
});
type Left = v.InferOutput<typeof Left>;

const KEY = (): string => `synod ${home()} left`;

/** Reads the record from session storage (this tab) or local storage (all tabs). Storage may be blocked. */
function read(storage: () => Storage): Left {
  const nothing: Left = { tokens: [], run: '', shown: null };
  try {
    return parse(storage().getItem(KEY())) ?? nothing;
  } catch {
    return nothing;
  }
}

/** Returns null for a missing or invalid record. */
function parse(text: string | null): Left | null {
  try {
    const parsed = v.safeParse(Left, JSON.parse(text ?? ''));
    return parsed.success ? parsed.output : null;
  } catch {
    return null;
  }
}

function write(storage: () => Storage, left: Left): void {
  try {
    storage().setItem(KEY(), JSON.stringify(left));
  } catch {
    // Storage is blocked or full. The next start queries the other tabs and resumes from the stored position.
  }
}

const ours = (): Storage => sessionStorage;
const everybodys = (): Storage => localStorage;

/** True if this tab was reloaded after showing a run. */
export const cameBack = read(ours).run !== '';

/** Builds the engine's start options. `run` and `shown` describe what the page displayed before its engine stopped. */
export function startFrom(run: RunFrame | null, shown: Shown | null): StartFrom {
  const mine = read(ours);
  const all = read(everybodys);
  const left = [...new Set([...all.tokens, ...mine.tokens, ...(run === null ? [] : [run.token])])];
  if (run !== null) return { home: home(), wanted: run.id, left, shown };
  // A new tab resumes the most recently used run at its last position.
  const { run: wanted, shown: at } = mine.run === '' ? all : mine;
  return { home: home(), wanted: wanted === '' ? null : wanted, left, shown: at };
}

/** Records the open run, so that a reload or a new tab reopens it. */
export function rememberRun({ id }: RunFrame): void {
  for (const storage of [ours, everybodys]) {
    const known = read(storage);
    if (known.run !== id) write(storage, { ...known, run: id, shown: null });
  }
}

/** Records the playback position. If `released`, this tab's engine has stopped and any tab may take over the run. */
export function rememberShown({ id, token }: RunFrame, shown: Shown | null, gone: boolean): void {
  for (const storage of [ours, everybodys]) {
    const { tokens } = read(storage);
    write(storage, { tokens: gone ? [...tokens.filter((t) => t !== token), token].slice(-MOST_LEFT) : tokens, run: id, shown });
  }
}

/** Calls the listener with a run's ID when the tab that had it open closes, so that this tab can take over. */
export function onOtherLeft(told: (run: string) => void): void {
  window.addEventListener('storage', ({ key, oldValue, newValue }) => {
    if (key !== KEY()) return;
    const [before, now] = [parse(oldValue), parse(newValue)];
    if (now !== null && now.tokens.at(-1) !== before?.tokens.at(-1)) told(now.run);
  });
}
