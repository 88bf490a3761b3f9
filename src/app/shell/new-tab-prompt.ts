// Offers a tab of its own if the page is in a frame that would lose the user's work.
import { create } from 'zustand';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { selectStorageStatus } from '../../ui/state/persistence/storage-status.ts';
import { useUiState } from '../../ui/state/ui-state.ts';

interface NewTabPrompt {
  readonly isOpen: boolean;
  /** The fragment of the last link that the frame has opened, without its `#`. Null if a reload has replaced it. */
  readonly linkFragment: string | null;
}

export const useNewTabPrompt = create<NewTabPrompt>()(() => ({ isOpen: false, linkFragment: null }));

export const openNewTabPrompt = (): void => useNewTabPrompt.setState({ isOpen: true });
export const closeNewTabPrompt = (): void => useNewTabPrompt.setState({ isOpen: false });

/** Call once a run is open, and before the router replaces the link with the address of a stored run, which no other tab could open. */
export async function restrictTemporaryFrame(): Promise<void> {
  if (selectStorageStatus(useRunState.getState()) !== 'temporary') return;
  // A history entry with a state already has such an address.
  const linkFragment = history.state === null ? location.hash.slice(1) : null;
  useNewTabPrompt.setState({ isOpen: !useUiState.getState().embed, linkFragment });
  window.addEventListener('hashchange', ({ newURL }) => useNewTabPrompt.setState({ linkFragment: new URL(newURL).hash.slice(1) }));
  (await import('./watch-only.ts')).allowOnlyWatching();
}
