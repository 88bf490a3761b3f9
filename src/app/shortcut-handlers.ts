// Handlers for the keyboard shortcuts. A shortcut that needs a selection shows a notice if nothing is selected.
import * as actions from '../ui/state/actions.ts';
import type * as Bookmarks from '../ui/state/bookmarks.ts';
import type * as Lecture from '../features/lecture/state/lecture.ts';
import type * as Windows from '../features/lecture/state/projector-window.ts';
import {
  closeDrawer,
  cycleTheme,
  openDialog,
  setPanelOpen,
  showSideView,
  showOnPhone,
  toggleDrawer,
  togglePresenter,
  useUiState,
  type SelectedItem,
} from '../ui/state/ui-state.ts';
import { latestFrame } from '../ui/state/frame-source.ts';
import { SHORTCUTS, type ShortcutName } from '../ui/state/shortcuts.ts';
import { showNotice, useRunState } from '../ui/state/run-state.ts';
import { crashAtNextWrite } from '../ui/state/run-until.ts';
import { sortByArrival } from '../core/view/flight-layout.ts';
import type { FlightFrame, NodeFrame } from '../core/view/frame.ts';
import { openFilePicker } from '../ui/kit/HiddenFileInput.tsx';
import { nextSpeed } from '../ui/panels/transport/SpeedControls.tsx';
import { focusWhenRendered, focusNextRegion } from './focus.ts';
import { listRailItems } from './shell/drawer-groups.ts';

const fireAndForget = (done: Promise<unknown>): void => void done;

/** These modules load on first use. */
const withBookmarks = (action: (of: typeof Bookmarks) => Promise<void>): void =>
  fireAndForget(import('../ui/state/bookmarks.ts').then(action));
const withWindows = (action: (of: typeof Windows) => Promise<void> | void): void =>
  fireAndForget(import('../features/lecture/state/projector-window.ts').then(action));
const withLecture = (action: (of: typeof Lecture) => Promise<void> | void): void =>
  fireAndForget(import('../features/lecture/state/lecture.ts').then(action));

export const SHORTCUT_HANDLERS: Readonly<Record<Exclude<ShortcutName, 'node' | 'drawer'>, () => void>> = {
  play: () => fireAndForget(actions.togglePlay()),
  event: () => fireAndForget(actions.step('event', 1)),
  back: () => fireAndForget(actions.stepBack()),
  message: () => fireAndForget(actions.step('message', 1)),
  messageBack: () => fireAndForget(actions.step('message', -1)),
  commit: () => fireAndForget(actions.step('commit', 1)),
  commitBack: () => fireAndForget(actions.step('commit', -1)),
  phase: () => fireAndForget(actions.step('phase', 1)),
  hurry: () => fireAndForget(actions.stepToNextLandmark()),
  hurryBack: () => fireAndForget(actions.step('landmark', -1)),
  until: () => openDialog('until'),
  goOn: () => fireAndForget(actions.continuePastViolation()),
  start: () => fireAndForget(actions.seek(0)),
  tip: () => fireAndForget(actions.seekToTip()),
  slower: () => fireAndForget(actions.setSpeed(nextSpeed(useRunState.getState().speed, -1))),
  faster: () => fireAndForget(actions.setSpeed(nextSpeed(useRunState.getState().speed, 1))),
  branches: () => openDialog('branches'),
  bookmark: () => withBookmarks((b) => b.bookmarkCurrentEvent()),
  bookmarkNext: () => withBookmarks((b) => b.goToAdjacentBookmark(1)),
  bookmarkBack: () => withBookmarks((b) => b.goToAdjacentBookmark(-1)),
  cueNext: () => stepThroughCues(1),
  cueBack: () => stepThroughCues(-1),
  undo: () => fireAndForget(actions.undo()),

  crashLeader,
  crash: () => withSelectedNode((n) => actions.crashNode(n.id)),
  crashWrite: () => withSelectedNode((n) => crashAtNextWrite(n.id)),
  restart: () => withSelectedNode((n) => actions.restartNode(n.id)),
  isolate: () => withSelectedNode((n) => actions.isolateNode(n.id)),
  sleep: () => withSelectedNode((n) => (n.status === 'paused' ? actions.resumeNode(n.id) : actions.pauseNode(n.id))),
  heal: () => fireAndForget(actions.healNetwork()),
  drop: () => withSelectedFlight((f) => actions.dropFlight(f.id)),
  delay: () => withSelectedFlight((f) => actions.delayFlight(f.id)),
  duplicate: () => withSelectedFlight((f) => actions.duplicateFlight(f.id)),
  deliver: () => withSelectedFlight((f) => actions.deliverFlight(f.id)),
  hold: () => withSelectedFlight((f) => actions.holdFlight(f.id)),
  command: () => {
    useUiState.setState((c) => {
      c.drawer = 'clients';
    });
    focusWhenRendered('command', 'field');
  },

  nextFlight: () => selectFlight(1),
  previousFlight: () => selectFlight(-1),
  filter: () => {
    setPanelOpen('events', true);
    showOnPhone('events');
    focusWhenRendered('filter', 'field');
  },
  diagram: () => {
    const { closed, beside } = useUiState.getState();
    showSideView(beside === 'log' || closed.includes('log') ? 'space-time' : 'log');
    setPanelOpen('log', true);
  },
  clear: handleEscape,

  lessons: () => toggleDrawer('lessons'),
  practice: () => openDialog('practice'),
  worlds: () => toggleDrawer('worlds'),
  search: () => {
    toggleDrawer('search');
    if (useUiState.getState().drawer === 'search') focusWhenRendered('search', 'button');
  },
  explore: () => {
    toggleDrawer('explore');
    if (useUiState.getState().drawer === 'explore') focusWhenRendered('explore', 'button');
  },
  measure: () => openDialog('measure'),
  whatIf: () => openDialog('what-if'),
  raft: () => openDialog('raft'),
  save: () => fireAndForget(actions.saveRunAsFile()),
  export: () => openDialog('export'),
  link: () => fireAndForget(actions.copyRunLink()),
  open: openFilePicker,
  runs: () => toggleDrawer('runs'),
  present: () => (useUiState.getState().lecture === 'hall' ? withWindows((w) => w.toggleFullScreen()) : togglePresenter()),
  lecture: () => withWindows((w) => w.startPresenting('two')),
  theme: cycleTheme,
  panels: focusNextRegion,
  keys: () => openDialog('keys'),
};

/** Outside a lecture, even in presenter mode, the cue keys step through bookmarks. */
function stepThroughCues(direction: 1 | -1): void {
  if (useUiState.getState().lecture === 'off') withBookmarks((b) => b.goToAdjacentBookmark(direction));
  else withLecture((l) => (direction === 1 ? l.advanceLecture() : l.stepLectureBack()));
}

export function toggleNodeSelection(node: number): void {
  const { frame } = useRunState.getState();
  if (frame?.nodes.some((n) => n.id === node) !== true) return;
  const selection = useUiState.getState().selection;
  actions.selectItem(selection?.kind === 'node' && selection.node === node ? null : { kind: 'node', node });
}

export function toggleDrawerAt(index: number): void {
  const drawer = listRailItems(false)[index]?.drawer;
  if (drawer !== undefined) toggleDrawer(drawer);
}

function crashLeader(): void {
  const leader = latestFrame()?.leader ?? null;
  if (leader !== null) return fireAndForget(actions.crashNode(leader.node));
  showShortcutHint(
    'Nobody leads now',
    `There is no leader to crash. Select a node with the keys 1 to 9 and press ${SHORTCUTS.crash.label}, or wait for the election.`,
  );
}

function withSelectedNode(action: (node: NodeFrame) => Promise<void>): void {
  const { selection } = useUiState.getState();
  const node = selection?.kind === 'node' ? useRunState.getState().frame?.nodes.find((n) => n.id === selection.node) : undefined;
  if (node !== undefined) return fireAndForget(action(node));
  showShortcutHint('No node is selected', 'This key acts on the selected node. The keys 1 to 9 select one, and so does a press on it.');
}

function withSelectedFlight(action: (flight: FlightFrame) => Promise<void>): void {
  const { selection } = useUiState.getState();
  const flight = selection?.kind === 'flight' ? useRunState.getState().frame?.flights.find((f) => f.id === selection.flight) : undefined;
  if (flight !== undefined) return fireAndForget(action(flight));
  const { nextFlight, previousFlight } = SHORTCUTS;
  showShortcutHint(
    'No message under way is selected',
    `This key acts on the selected message. The keys ${nextFlight.label} and ${previousFlight.label} select one.`,
  );
}

function selectFlight(direction: 1 | -1): void {
  const next = findAdjacentFlight(latestFrame()?.flights ?? [], useUiState.getState().selection, direction);
  if (next !== null) actions.selectItem({ kind: 'flight', flight: next });
}

/**
 * Returns the ID of the next or previous in-flight message in arrival order, wrapping around. With no selection, returns the first or last.
 */
export function findAdjacentFlight(flights: readonly FlightFrame[], selection: SelectedItem | null, direction: 1 | -1): number | null {
  const order = sortByArrival(flights);
  if (order.length === 0) return null;
  const currentIndex = selection?.kind === 'flight' ? order.findIndex((f) => f.id === selection.flight) : -1;
  const next = currentIndex === -1 ? (direction === 1 ? 0 : -1) : currentIndex + direction;
  return order.at(next % order.length)!.id;
}

/** Handles Escape by dismissing one thing: the audience view, a focused field, the selection or the drawer. */
function handleEscape(): void {
  const focused = document.activeElement ?? document.body;
  const { selection, drawer, lecture } = useUiState.getState();
  if (lecture === 'hall') withLecture((l) => l.endLecture());
  else if (focused instanceof HTMLElement && focused.matches('input, textarea')) leaveField(focused);
  else if (drawer !== null && focused.closest('#drawer') !== null) closeDrawer();
  else if (selection !== null) actions.selectItem(null);
  else if (drawer !== null) closeDrawer();
}

/** Moves focus from a field to its enclosing region, which receives the next key. */
function leaveField(field: HTMLElement): void {
  field.blur();
  field.closest<HTMLElement>('[tabindex="0"]')?.focus();
}

const showShortcutHint = (title: string, text: string): void => showNotice({ id: 'key', tone: 'info', title, text });
