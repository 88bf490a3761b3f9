// What this tab knows when it starts its engine: which run it showed, up to where, and which tabs are gone. Written as the page is left, at once, so
// that nothing needs to be asked of a worker that the browser is about to stop.
import * as v from 'valibot';
import type { RunFrame, Shown, StartFrom } from '../../runtime/host/protocol.ts';

/** The path of the folder that this page is served from: runs belong to it. */
export const home = (): string => (typeof document === 'undefined' ? '/' : new URL('.', document.baseURI).pathname);

/** Tabs that were left, the newest last: more are not remembered. */
const MOST_LEFT = 20;

const Left = v.object({
  tokens: v.pipe(v.array(v.pipe(v.string(), v.maxLength(40))), v.maxLength(MOST_LEFT)),
  run: v.string(),
  shown: v.nullable(v.object({ session: v.string(), branch: v.number(), at: v.number() })),
});
type Left = v.InferOutput<typeof Left>;

const KEY = (): string => `synod ${home()} left`;

/** Of this tab, and of all tabs. Storage may be refused, or full. */
function read(storage: () => Storage): Left {
  const nothing: Left = { tokens: [], run: '', shown: null };
  try {
    return parse(storage().getItem(KEY())) ?? nothing;
  } catch {
    return nothing;
  }
}

/** Null: nothing is known. */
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
    // The next start asks the other tabs instead, and begins at the stored moment.
  }
}

const ours = (): Storage => sessionStorage;
const everybodys = (): Storage => localStorage;

/** The tab was loaded again: it showed a run before. */
export const cameBack = read(ours).run !== '';

/** How the engine is to start. `run`, `shown`: what this page showed last; its engine has ended. */
export function startFrom(run: RunFrame | null, shown: Shown | null): StartFrom {
  const mine = read(ours);
  const all = read(everybodys);
  const left = [...new Set([...all.tokens, ...mine.tokens, ...(run === null ? [] : [run.token])])];
  if (run !== null) return { home: home(), wanted: run.id, left, shown };
  // A new tab opens the run used last, and goes on where that was left.
  const { run: wanted, shown: at } = mine.run === '' ? all : mine;
  return { home: home(), wanted: wanted === '' ? null : wanted, left, shown: at };
}

/** The run that this tab shows: it comes back to it when it is loaded again, and so does a new tab. */
export function rememberRun({ id }: RunFrame): void {
  for (const storage of [ours, everybodys]) {
    const known = read(storage);
    if (known.run !== id) write(storage, { ...known, run: id, shown: null });
  }
}

/** Where the run stands that this tab shows. `gone`: its engine has ended, and any tab may go on with the run. */
export function rememberShown({ id, token }: RunFrame, shown: Shown | null, gone: boolean): void {
  for (const storage of [ours, everybodys]) {
    const { tokens } = read(storage);
    write(storage, { tokens: gone ? [...tokens.filter((t) => t !== token), token].slice(-MOST_LEFT) : tokens, run: id, shown });
  }
}

/** Tells when another tab of this page was left, and which run it had: that may be gone on with here. */
export function onOtherLeft(told: (run: string) => void): void {
  window.addEventListener('storage', ({ key, oldValue, newValue }) => {
    if (key !== KEY()) return;
    const [before, now] = [parse(oldValue), parse(newValue)];
    if (now !== null && now.tokens.at(-1) !== before?.tokens.at(-1)) told(now.run);
  });
}
