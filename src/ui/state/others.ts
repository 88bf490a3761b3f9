// What other tabs of this page do: which runs are open in them, and what has become there of the run that is only looked at here.
import { create } from 'zustand';
import { engine } from './engine.ts';
import { useRunState } from './run-state.ts';
import { home, onOtherLeft } from './tab.ts';

interface Others {
  /** Runs that are changed in other tabs, by id. */
  readonly open: readonly string[];
  /** What happened last to a run that another tab had, or took: by id. */
  readonly last: { readonly run: string; readonly how: 'taken' | 'left' } | null;
}

export const useOthers = create<Others>()(() => ({ open: [], last: null }));

/** What tabs say to one another. */
type Word = { readonly who: true } | { readonly has: string };

const tabs: { channel: BroadcastChannel | null } = { channel: null };

/** A page that is left says nothing and hears nothing: browsers keep it as it was only if nobody speaks to it. */
export function watchOthers(): void {
  listen();
  window.addEventListener('pagehide', () => {
    tabs.channel?.close();
    tabs.channel = null;
  });
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) listen();
  });
  onOtherLeft((run) => useOthers.setState({ last: { run, how: 'left' } }));
}

function listen(): void {
  try {
    tabs.channel = new BroadcastChannel(`synod ${home()} tabs`);
  } catch {
    return; // missing, or refused by the browser's settings: no run is marked as open elsewhere
  }
  tabs.channel.onmessage = ({ data }: MessageEvent<Word>) => {
    const { run } = useRunState.getState();
    if ('has' in data) useOthers.setState(({ open }) => ({ open: [...open.filter((id) => id !== data.has), data.has] }));
    else if (run !== null && !run.readOnly) tabs.channel?.postMessage({ has: run.id } satisfies Word);
  };
}

/** Asks the other tabs what they have open. */
export function askOthers(): void {
  useOthers.setState({ open: [] });
  tabs.channel?.postMessage({ who: true } satisfies Word);
}

/** Another tab has gone on with the run of this one, which shows it from now on. */
export function wasTaken(): void {
  const { run } = useRunState.getState();
  if (run !== null) useOthers.setState({ last: { run: run.id, how: 'taken' } });
  void engine.restart({ look: true }).catch(() => undefined);
}

/** The run is changed here from now on, and only looked at in the tab that had it. */
export const goOnHere = (): Promise<void> => engine.restart({ take: true }).catch(() => undefined);
