// Commands that change the selection or the visible panels.
import { nodeName } from '../../base/index.ts';
import { dismissLatestNotice, dismissNotice, findLatestError } from '../../ui/state/page/notices.ts';
import { sortByArrival } from '../../core/view/flight-motion.ts';
import type { MessageViewModel } from '../../core/view/frame.ts';
import { focusWhenRendered } from '../../ui/kit/focus.ts';
import { selectItem } from '../../ui/state/controls/actions.ts';
import { runCommand, type AppCommand } from '../../ui/state/controls/commands.ts';
import { showRecords } from '../../ui/panels/records/show-records.ts';
import { selectBoardView } from '../../ui/state/page/board-view.ts';
import { latestSimFrame } from '../../ui/state/engine/frame-source.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import {
  closeDrawer,
  setPanelOpen,
  selectPhoneTab,
  showLogOrSpaceTimeView,
  showAllPanels,
  toggleGuidedView,
  useUiState,
  type SelectedItem,
} from '../../ui/state/ui-state.ts';
import { closeWhy, useWhyQuestion } from '../../ui/state/controls/why-question.ts';
import { closeCaptionEditor, useCaptionEditor } from '../../ui/state/lecture/lecture-mode.ts';

export const VIEW_COMMANDS = {
  guidedView: {
    label: 'Switch between the guided view and all panels',
    run: toggleGuidedView,
  },
  allPanels: {
    label: 'All panels',
    tooltip: 'Adds the event list, the inspector and a timeline.',
    menu: { name: 'Tools', order: 30 },
    isChecked: () => useUiState.getState().view === 'panels',
    run: showAllPanels,
  },
  node: {
    label: 'Select a node',
    shortcut: { key: '1-9', group: 'View', description: () => `Select node ${nodeName(1)} to ${nodeName(9)}` },
    run: toggleNodeSelection,
  },
  nextFlight: {
    label: 'Select the next message in flight',
    shortcut: { key: '.', group: 'View', repeats: true },
    run: () => selectFlight(1),
  },
  previousFlight: {
    label: 'Select the previous message in flight',
    shortcut: { key: ',', group: 'View', repeats: true },
    run: () => selectFlight(-1),
  },
  diagram: {
    label: 'Switch between the log and the space–time diagram',
    shortcut: { key: 'Q', group: 'View', exitsEmbed: true },
    run: toggleDiagram,
  },
  records: {
    label: 'Show the records on disk',
    tooltip: 'Each node’s write-ahead log, in the order written.',
    keywords: 'WAL write-ahead log IndexedDB durable stored rows checksum',
    run: showRecords,
  },
  filter: { label: 'Filter the events', shortcut: { key: '/', group: 'View', exitsEmbed: true }, run: focusEventFilter },
  clear: { label: 'Close the drawer, or clear the selection', shortcut: { key: 'Escape', group: 'View' }, run: handleEscape },
} satisfies Record<string, AppCommand>;

function toggleDiagram(): void {
  const { closed, beside, view, boardView } = useUiState.getState();
  if (view === 'guided') return selectBoardView(boardView === 'space-time' ? 'both' : 'space-time');
  showLogOrSpaceTimeView(beside === 'log' || closed.includes('log') ? 'space-time' : 'log');
  setPanelOpen('log', true);
}

function focusEventFilter(): void {
  showAllPanels();
  setPanelOpen('events', true);
  selectPhoneTab('events');
  focusWhenRendered('filter', 'field');
}

function toggleNodeSelection(node = 1): void {
  const { frame } = useRunState.getState();
  if (frame?.nodes.some((n) => n.id === node) !== true) return;
  const selection = useUiState.getState().selection;
  selectItem(selection?.kind === 'node' && selection.node === node ? null : { kind: 'node', node });
}

function selectFlight(direction: 1 | -1): void {
  const next = findAdjacentMessageId(latestSimFrame()?.flights ?? [], useUiState.getState().selection, direction);
  if (next !== null) selectItem({ kind: 'flight', flight: next });
}

/**
 * Returns the ID of the next or previous in-flight message in arrival order, wrapping around. With no selection, returns the first or last.
 */
export function findAdjacentMessageId(
  flights: readonly MessageViewModel[],
  selection: SelectedItem | null,
  direction: 1 | -1,
): number | null {
  const order = sortByArrival(flights);
  if (order.length === 0) return null;
  const currentIndex = selection?.kind === 'flight' ? order.findIndex((f) => f.id === selection.flight) : -1;
  const next = currentIndex === -1 ? (direction === 1 ? 0 : -1) : currentIndex + direction;
  return order.at(next % order.length)!.id;
}

/** Handles Escape by dismissing one thing. What has the focus comes before an error, and any other notice comes last. */
function handleEscape(): void {
  const focused = document.activeElement ?? document.body;
  const { selection, selectedRecord, drawer, lecture } = useUiState.getState();
  const error = findLatestError();
  if (selectedRecord !== null && latestSimFrame()?.board?.view === 'records') useUiState.setState({ selectedRecord: null });
  else if (lecture === 'hall' && error === undefined) runCommand('endLecture');
  else if (focused instanceof HTMLElement && focused.matches('input, textarea')) leaveField(focused);
  else if (useCaptionEditor.getState().isOpen) closeCaptionEditor();
  else if (drawer !== null && focused.closest('#drawer') !== null) closeDrawer();
  else if (error !== undefined) dismissNotice(error.id);
  else if (useWhyQuestion.getState().open !== null) closeWhy();
  else if (selection !== null) selectItem(null);
  else if (drawer !== null) closeDrawer();
  else dismissLatestNotice();
}

/** Moves focus from a field to its enclosing region, which receives the next key. */
function leaveField(field: HTMLElement): void {
  field.blur();
  field.closest<HTMLElement>('[tabindex="0"]')?.focus();
}
