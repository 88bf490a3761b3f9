// Tracks which runs are open in other tabs, and ownership changes of a run that is read-only in this tab.
import { create } from 'zustand';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import { onOtherTabClosed, currentSite } from './tab-state.ts';

interface OtherTabsState {
  /** The runs that other tabs show. Only one tab has a run open for writing. */
  readonly openRuns: readonly OpenRun[];
  /** Latest ownership change: another tab took over the run with this ID, was closed, or deleted the run. */
  readonly lastOwnershipChange: { readonly run: string; readonly how: 'taken' | 'left' | 'deleted' } | null;
  /** Increases whenever this tab or another one calls `announceRunChange`. */
  readonly runChangeCount: number;
}

type OpenRun = Pick<RunViewModel, 'id' | 'readOnly'>;

export const useOtherTabs = create<OtherTabsState>()(() => ({ openRuns: [], lastOwnershipChange: null, runChangeCount: 0 }));

const countRunChange = (): void => useOtherTabs.setState(({ runChangeCount }) => ({ runChangeCount: runChangeCount + 1 }));

/** Broadcast between tabs: `who` asks which runs are open, `has` replies with a run ID, and `changed` invalidates earlier replies. */
type TabMessage = { readonly who: true } | { readonly has: string; readonly readOnly?: boolean } | { readonly changed: true };

const tabs: { channel: BroadcastChannel | null } = { channel: null };

/**
 * Starts tracking other tabs. The channel closes on `pagehide`, because an incoming message would evict the page from the back/forward
 * cache.
 */
export function watchOtherTabs(): void {
  listen();
  window.addEventListener('pagehide', () => {
    announceRunChange();
    tabs.channel?.close();
    tabs.channel = null;
  });
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) listen();
  });
  onOtherTabClosed((run) => {
    if (useOtherTabs.getState().lastOwnershipChange?.how !== 'deleted')
      useOtherTabs.setState({ lastOwnershipChange: { run, how: 'left' } });
  });
  useRunState.subscribe(({ run }, before) => {
    if (run?.id === before.run?.id && run?.readOnly === before.run?.readOnly) return;
    announceRunChange();
    if (run?.id !== useOtherTabs.getState().lastOwnershipChange?.run) useOtherTabs.setState({ lastOwnershipChange: null });
  });
}

function listen(): void {
  try {
    tabs.channel = new BroadcastChannel(`synod ${currentSite()} tabs`);
  } catch {
    return; // BroadcastChannel is missing or blocked, so no run is marked as open elsewhere.
  }
  tabs.channel.onmessage = ({ data }: MessageEvent<TabMessage>) => {
    const { run } = useRunState.getState();
    if ('has' in data) {
      useOtherTabs.setState(({ openRuns }) => ({ openRuns: [...openRuns, { id: data.has, readOnly: data.readOnly === true }] }));
    } else if ('changed' in data) {
      countRunChange();
      queryOtherTabs();
      void checkDeletion();
    } else if (run !== null) tabs.channel?.postMessage({ has: run.id, readOnly: run.readOnly } satisfies TabMessage);
  };
}

export function queryOtherTabs(): void {
  useOtherTabs.setState({ openRuns: [] });
  tabs.channel?.postMessage({ who: true } satisfies TabMessage);
}

/** Tells all tabs that this tab has opened, left, added, updated or deleted a run. */
export function announceRunChange(): void {
  countRunChange();
  tabs.channel?.postMessage({ changed: true } satisfies TabMessage);
}

/** Resolves to whether this tab shows a read-only run that is no longer stored, and records the result. */
async function checkDeletion(): Promise<boolean> {
  const { run } = useRunState.getState();
  if (run?.readOnly !== true) return false;
  const stored = await engine.request('runs').catch(() => null);
  const isDeleted = stored?.every(({ id }) => id !== run.id) === true;
  if (isDeleted) useOtherTabs.setState({ lastOwnershipChange: { run: run.id, how: 'deleted' } });
  else if (useOtherTabs.getState().lastOwnershipChange?.how === 'deleted') useOtherTabs.setState({ lastOwnershipChange: null });
  return isDeleted;
}

/** Switches to read-only after another tab has taken over this tab's run. */
export function handleRunTakenOver(): void {
  const { run } = useRunState.getState();
  if (run !== null) useOtherTabs.setState({ lastOwnershipChange: { run: run.id, how: 'taken' } });
  void engine.restart({ look: true }).catch(() => undefined);
}

/** Takes write ownership of the run. The previous owner's tab becomes read-only. A deleted run stays open, because this is its last copy. */
export async function takeOverRun(): Promise<void> {
  if (!(await checkDeletion())) await engine.restart({ take: true }).catch(() => undefined);
}
