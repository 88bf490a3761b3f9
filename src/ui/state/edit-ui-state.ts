// Changes nested parts of the UI state. It is separate from the store, so that the first load does not include immer.
import { produce, type Draft } from 'immer';
import { useUiState, type UiState } from './ui-state.ts';

/** `edit` changes a draft of the state. If it changes nothing, no subscriber is notified. */
export function editUiState(edit: (draft: Draft<UiState>) => void): void {
  useUiState.setState((state) => produce(state, edit));
}
