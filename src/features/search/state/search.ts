// The search for a violation, as the page keeps it: what is asked, how far it is, what came out. It has a worker of its own, which is started for
// each search and ended with it; closing the drawer leaves it at work. Loaded with the drawer.
import { create } from 'zustand';
import type { ProtocolName } from '../../../core/sim/config.ts';
import { PROTOCOLS, switchesOf, type AnySwitch } from '../../../core/sim/switches.ts';
import type { FoundFrame, FromSearch, HistorySize, SearchProgress, SearchResult, ToSearch } from '../job/search-protocol.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { download, openBefore, openTraceFile, type Opened } from '../../../ui/state/files.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { SideJob } from '../../../ui/state/side-job.ts';
import { makeSearchWorker } from '../../../ui/state/side-workers.ts';

/** What is to be searched. */
export interface Ask {
  readonly protocol: ProtocolName;
  /** Null: every rule is on. */
  readonly switchName: AnySwitch | null;
  readonly first: number;
  readonly last: number;
}

export interface SearchState {
  readonly ask: Ask;
  readonly stage: 'idle' | 'seeds' | 'smaller' | 'done' | 'failed';
  /** What is being searched, or was. */
  readonly asked: Ask | null;
  readonly progress: SearchProgress | null;
  readonly found: FoundFrame | null;
  readonly smaller: { readonly attempts: number; readonly most: number; readonly size: HistorySize } | null;
  readonly result: SearchResult | null;
  /** Why it failed, a sentence. */
  readonly error: string;
  /** It has been told to stop, and has not yet. */
  readonly stopping: boolean;
}

const IDLE: Omit<SearchState, 'ask'> = {
  stage: 'idle',
  asked: null,
  progress: null,
  found: null,
  smaller: null,
  result: null,
  error: '',
  stopping: false,
};

export const FIRST_ASK: Ask = { protocol: 'multi-paxos', switchName: 'promise-before-sync', first: 1, last: 500 };
/** As the search's worker takes them. */
export const HIGHEST_SEED = 4_294_967_295;
export const MOST_SEEDS = 1_000_000;

export const useSearch = create<SearchState>()(() => ({ ask: FIRST_ASK, ...IDLE }));

export const isSearching = (s: Pick<SearchState, 'stage'>): boolean => s.stage === 'seeds' || s.stage === 'smaller';

/** Protocol and rule always fit: a rule of another protocol brings that protocol, and another protocol brings its first rule. */
export function changeAsk(change: Partial<Ask>): void {
  const ask = { ...useSearch.getState().ask, ...change };
  const fits = (protocol: ProtocolName): boolean => ask.switchName === null || switchesOf(protocol).includes(ask.switchName);
  if (!fits(ask.protocol)) {
    if (change.switchName === undefined) ask.switchName = switchesOf(ask.protocol)[0]!;
    else ask.protocol = PROTOCOLS.find(fits)!;
  }
  useSearch.setState({ ask });
}

// The search offers the protocol of the run that is open.
function followRun(protocol: ProtocolName | undefined, before?: ProtocolName): void {
  if (protocol !== undefined && protocol !== before && !isSearching(useSearch.getState())) changeAsk({ protocol });
}
followRun(useRunState.getState().frame?.config.protocol);
useRunState.subscribe((now, before) => followRun(now.frame?.config.protocol, before.frame?.config.protocol));

/** Seconds without a word: then the worker is taken for dead. */
const PATIENCE = 40;

const job = new SideJob<ToSearch, FromSearch>(hear, fail, PATIENCE);

/** Begins the search that is asked for; one that is under way ends. */
export function startSearch(make = makeSearchWorker): void {
  const { ask } = useSearch.getState();
  useSearch.setState({ ...IDLE, asked: ask, stage: 'seeds' });
  job.begin(make, { type: 'search', ...ask });
}

/** Enough: the result is what has been counted, or the smallest found so far. */
export function stopSearch(): void {
  if (!job.isRunning) return;
  useSearch.setState({ stopping: true });
  job.say({ type: 'stop' });
}

function hear(message: FromSearch): void {
  switch (message.type) {
    case 'progress':
      return useSearch.setState({ progress: message.progress });
    case 'found':
      return useSearch.setState({ stage: 'smaller', progress: message.progress, found: message.found, stopping: false });
    case 'smaller':
      return useSearch.setState({ smaller: message });
    case 'done':
      job.end();
      useSearch.setState({ stage: 'done', result: message.result, progress: message.result.progress, stopping: false });
      return tellWhoeverIsElsewhere(message.result);
    case 'refused':
      job.end();
      return fail(message.error);
  }
}

function fail(why: string): void {
  useSearch.setState({ stage: 'failed', error: `${why.replace(/\.$/, '')}.`, stopping: false });
}

function tellWhoeverIsElsewhere({ found, small }: SearchResult): void {
  if (useChoices.getState().drawer === 'search') return;
  showNotice({
    id: 'search',
    tone: 'info',
    title: found === null ? 'The search found nothing' : 'The search found something',
    text: (small ?? found)?.says ?? 'No check failed in the seeds that were run.',
    action: {
      label: 'Show it',
      run: () =>
        useChoices.setState((c) => {
          c.drawer = 'search';
        }),
    },
  });
}

/** Real time to watch before the violation comes, at the speed chosen. */
const WATCH_SECONDS = 3;
const MICROS_PER_SECOND = 1_000_000;

/** Opens what was found, and plays it from a little before the violation, or from the start. */
export async function playFound(from: 'before' | 'start'): Promise<Opened> {
  const play = useSearch.getState().result?.play ?? null;
  if (play === null) return { ok: false, error: 'Nothing was found.' };
  if (play.scenario === null) return openTraceFile({ name: play.title, text: play.trace ?? '' });
  const lead = WATCH_SECONDS * MICROS_PER_SECOND * useRunState.getState().speed;
  return openBefore(play.title, play.scenario, from === 'start' ? 0 : Math.max(0, Math.floor((play.at ?? 0) - lead)));
}

/** The scenario, or where there is none the trace, as a file. */
export function saveFound(): void {
  const { result } = useSearch.getState();
  const { play, found } = result ?? {};
  if (play === null || play === undefined || !found) return;
  const name = `seed-${found.seed}${found.invariant === '' ? '' : `-${found.invariant}`}`;
  if (play.scenario !== null) download(`${name}.scenario.txt`, play.scenario, 'text/plain');
  else download(`${name}.synod.json`, play.trace ?? '');
}

export async function copyFound(): Promise<void> {
  const text = useSearch.getState().result?.play?.scenario ?? '';
  try {
    await navigator.clipboard.writeText(text);
    showNotice({
      id: 'copied',
      tone: 'info',
      title: 'The scenario is copied',
      text: 'Pasted into a file, it is run by npm run synod -- run FILE.',
    });
  } catch {
    // No permission, or a page that was not served safely.
    showNotice({
      id: 'copied',
      tone: 'error',
      title: 'The scenario was not copied',
      text: 'The browser does not let the page write to the clipboard. Save it as a file instead.',
    });
  }
}
