import { focusWhenRendered } from '../../kit/focus.ts';
import { selectBoardView } from '../../state/page/board-view.ts';
import { usePseudocodeVisibility } from '../../state/playback/step-playback.ts';
import { setPanelOpen, showLogOrSpaceTimeView, showsCaptions, useUiState } from '../../state/ui-state.ts';

/** Switches to the records, and uncovers the card or panel that shows them. */
export function showRecords(): void {
  selectBoardView('records');
  if (showsCaptions(useUiState.getState())) return usePseudocodeVisibility.setState({ isShown: false });
  showLogOrSpaceTimeView('log');
  setPanelOpen('log', true);
}

/** For a button that the records replace. After a key press, the records take the focus. */
export function showRecordsOnClick({ detail }: Pick<MouseEvent, 'detail'>): void {
  showRecords();
  if (detail === 0) focusWhenRendered('records', 'button');
}
