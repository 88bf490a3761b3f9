// State of the search for a violation. Each search runs in its own worker and continues when the drawer is closed. Loaded with the drawer.
import { create } from 'zustand';
import type { ProtocolName } from '../../../core/sim/config.ts';
import { PROTOCOLS, switchesOf, type AnySwitch } from '../../../core/sim/switches.ts';
import type { FoundFrame, FromSearch, HistorySize, SearchProgress, SearchResult, ToSearch } from '../job/search-protocol.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { download, openBefore, openTraceFile, type Opened } from '../../../ui/state/files.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { SideJob } from '../../../ui/state/side-job.ts';
import { makeSearchWorker } from '../../../ui/state/side-workers.ts';

/** Protocol, rule switch and seed range to search. */
export interface Ask {
  readonly protocol: ProtocolName;
  /** Rule to disable, or null to keep all rules enabled. */
  readonly switchName: AnySwitch | null;
  readonly first: number;
  readonly last: number;
}

export interface SearchState {
  readonly ask: Ask;
  readonly stage: 'idle' | 'seeds' | 'smaller' | 'done' | 'failed';
  /** Request of the current or most recent search. */
  readonly asked: Ask | null;
  readonly progress: SearchProgress | null;
  readonly found: FoundFrame | null;
  readonly smaller: { readonly attempts: number; readonly most: number; readonly size: HistorySize } | null;
  readonly result: SearchResult | null;
  /** Error message if the search failed. */
  readonly error: string;
  /** True from a stop request until the worker finishes. */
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
/** Seed limits enforced by the search worker. */
export const HIGHEST_SEED = 4_294_967_295;
export const MOST_SEEDS = 1_000_000;

export const useSearch = create<SearchState>()(() => ({ ask: FIRST_ASK, ...IDLE }));

export const isSearching = (s: Pick<SearchState, 'stage'>): boolean => s.stage === 'seeds' || s.stage === 'smaller';

/**
 * Updates the request and keeps it consistent: selecting a rule switches to its protocol, and selecting a protocol switches to its first
 * rule if needed.
 */
export function changeAsk(change: Partial<Ask>): void {
  const ask = { ...useSearch.getState().ask, ...change };
  const fits = (protocol: ProtocolName): boolean => ask.switchName === null || switchesOf(protocol).includes(ask.switchName);
  if (!fits(ask.protocol)) {
    if (change.switchName === undefined) ask.switchName = switchesOf(ask.protocol)[0]!;
    else ask.protocol = PROTOCOLS.find(fits)!;
  }
  useSearch.setState({ ask });
}

// The search defaults to the protocol of the open run.
function followRun(protocol: ProtocolName | undefined, before?: ProtocolName): void {
  if (protocol !== undefined && protocol !== before && !isSearching(useSearch.getState())) changeAsk({ protocol });
}
followRun(useRunState.getState().frame?.config.protocol);
useRunState.subscribe((now, before) => followRun(now.frame?.config.protocol, before.frame?.config.protocol));

/** The worker is considered dead after this many seconds without a message. */
const PATIENCE = 40;

const job = new SideJob<ToSearch, FromSearch>(hear, fail, PATIENCE);

/** Starts a search with the current request and cancels any search in progress. */
export function startSearch(make = makeSearchWorker): void {
  const { ask } = useSearch.getState();
  useSearch.setState({ ...IDLE, asked: ask, stage: 'seeds' });
  job.begin(make, { type: 'search', ...ask });
}

/** Stops the search early. The result has the counts so far, or the smallest counterexample so far. */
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

/** Real seconds of playback before the violation, at the selected speed. */
const WATCH_SECONDS = 3;
const MICROS_PER_SECOND = 1_000_000;

/** Opens the counterexample and plays it from shortly before the violation, or from the start. */
export async function playFound(from: 'before' | 'start'): Promise<Opened> {
  const play = useSearch.getState().result?.play ?? null;
  if (play === null) return { ok: false, error: 'Nothing was found.' };
  if (play.scenario === null) return openTraceFile({ name: play.title, text: play.trace ?? '' });
  const lead = WATCH_SECONDS * MICROS_PER_SECOND * useRunState.getState().speed;
  return openBefore(play.title, play.scenario, from === 'start' ? 0 : Math.max(0, Math.floor((play.at ?? 0) - lead)));
}

/** Downloads the counterexample as a scenario, or as a trace if it has no scenario. */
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
    // Permission was denied, or the page is not in a secure context.
    showNotice({
      id: 'copied',
      tone: 'error',
      title: 'The scenario was not copied',
      text: 'The browser does not let the page write to the clipboard. Save it as a file instead.',
    });
  }
}
