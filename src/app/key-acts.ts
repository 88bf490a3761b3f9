// Handlers for the keyboard shortcuts. A shortcut that needs a selection shows a notice if nothing is selected.
import * as actions from '../ui/state/actions.ts';
import type * as Bookmarks from '../ui/state/bookmarks.ts';
import type * as Lecture from '../features/lecture/state/lecture.ts';
import type * as Windows from '../features/lecture/state/projector-window.ts';
import {
  closeDrawer,
  DRAWERS,
  nextTheme,
  openDialog,
  setPanelOpen,
  showBeside,
  showOnPhone,
  toggleDrawer,
  togglePresenter,
  useChoices,
  type Selection,
} from '../ui/state/choices.ts';
import { latestFrame } from '../ui/state/frame-source.ts';
import { KEYS, type KeyName } from '../ui/state/keys.ts';
import { showNotice, useRunState } from '../ui/state/run-state.ts';
import { crashAtNextWrite } from '../ui/state/until.ts';
import { arrivalOrder } from '../core/view/flights.ts';
import type { FlightFrame, NodeFrame } from '../core/view/frame.ts';
import { chooseFile } from '../ui/kit/OpenFile.tsx';
import { nextSpeed } from '../ui/panels/transport/Speed.tsx';
import { focusTarget, nextPart } from './focus.ts';

const fire = (done: Promise<unknown>): void => void done;

/** These modules load on first use. */
const withBookmarks = (act: (of: typeof Bookmarks) => Promise<void>): void => fire(import('../ui/state/bookmarks.ts').then(act));
const withWindows = (act: (of: typeof Windows) => Promise<void> | void): void =>
  fire(import('../features/lecture/state/projector-window.ts').then(act));
const withLecture = (act: (of: typeof Lecture) => Promise<void> | void): void =>
  fire(import('../features/lecture/state/lecture.ts').then(act));

export const ACTS: Readonly<Record<Exclude<KeyName, 'node' | 'drawer'>, () => void>> = {
  play: () => fire(actions.togglePlay()),
  event: () => fire(actions.step('event', 1)),
  back: () => fire(actions.stepBack()),
  message: () => fire(actions.step('message', 1)),
  messageBack: () => fire(actions.step('message', -1)),
  commit: () => fire(actions.step('commit', 1)),
  commitBack: () => fire(actions.step('commit', -1)),
  phase: () => fire(actions.step('phase', 1)),
  hurry: () => fire(actions.hurry()),
  hurryBack: () => fire(actions.step('landmark', -1)),
  until: () => openDialog('until'),
  goOn: () => fire(actions.goOnAnyway()),
  start: () => fire(actions.seek(0)),
  tip: () => fire(actions.toTip()),
  slower: () => fire(actions.setSpeed(nextSpeed(useRunState.getState().speed, -1))),
  faster: () => fire(actions.setSpeed(nextSpeed(useRunState.getState().speed, 1))),
  branches: () => openDialog('branches'),
  bookmark: () => withBookmarks((b) => b.bookmarkHere()),
  bookmarkNext: () => withBookmarks((b) => b.walkBookmarks(1)),
  bookmarkBack: () => withBookmarks((b) => b.walkBookmarks(-1)),
  cueNext: () => walkCues(1),
  cueBack: () => walkCues(-1),
  undo: () => fire(actions.undo()),

  crashLeader,
  crash: () => withNode((n) => actions.crash(n.id)),
  crashWrite: () => withNode((n) => crashAtNextWrite(n.id)),
  restart: () => withNode((n) => actions.restart(n.id)),
  isolate: () => withNode((n) => actions.isolate(n.id)),
  sleep: () => withNode((n) => (n.status === 'paused' ? actions.resumeNode(n.id) : actions.pauseNode(n.id))),
  heal: () => fire(actions.heal()),
  drop: () => withFlight((f) => actions.dropFlight(f.id)),
  delay: () => withFlight((f) => actions.delayFlight(f.id)),
  duplicate: () => withFlight((f) => actions.duplicateFlight(f.id)),
  deliver: () => withFlight((f) => actions.deliverFlight(f.id)),
  hold: () => withFlight((f) => actions.holdFlight(f.id)),
  command: () => {
    useChoices.setState((c) => {
      c.drawer = 'clients';
    });
    focusTarget('command', 'field');
  },

  nextFlight: () => selectFlight(1),
  previousFlight: () => selectFlight(-1),
  filter: () => {
    setPanelOpen('events', true);
    showOnPhone('events');
    focusTarget('filter', 'field');
  },
  diagram: () => {
    const { closed, beside } = useChoices.getState();
    showBeside(beside === 'log' || closed.includes('log') ? 'space-time' : 'log');
    setPanelOpen('log', true);
  },
  clear,

  lessons: () => toggleDrawer('lessons'),
  practice: () => openDialog('practice'),
  worlds: () => toggleDrawer('worlds'),
  search: () => {
    toggleDrawer('search');
    if (useChoices.getState().drawer === 'search') focusTarget('search', 'button');
  },
  explore: () => {
    toggleDrawer('explore');
    if (useChoices.getState().drawer === 'explore') focusTarget('explore', 'button');
  },
  measure: () => openDialog('measure'),
  whatIf: () => openDialog('what-if'),
  raft: () => openDialog('raft'),
  save: () => fire(actions.save()),
  export: () => openDialog('export'),
  link: () => fire(actions.copyLink()),
  open: chooseFile,
  runs: () => toggleDrawer('runs'),
  present: () => (useChoices.getState().lecture === 'hall' ? withWindows((w) => w.toggleFullScreen()) : togglePresenter()),
  lecture: () => withWindows((w) => w.present('two')),
  theme: nextTheme,
  panels: nextPart,
  keys: () => openDialog('keys'),
};

/** Outside a lecture, even in presenter mode, the cue keys step through bookmarks. */
function walkCues(direction: 1 | -1): void {
  if (useChoices.getState().lecture === 'off') withBookmarks((b) => b.walkBookmarks(direction));
  else withLecture((l) => (direction === 1 ? l.goOn() : l.goBack()));
}

export function selectNode(node: number): void {
  const { frame } = useRunState.getState();
  if (frame?.nodes.some((n) => n.id === node) !== true) return;
  const selection = useChoices.getState().selection;
  actions.select(selection?.kind === 'node' && selection.node === node ? null : { kind: 'node', node });
}

export function openDrawerAt(place: number): void {
  const drawer = DRAWERS[place];
  if (drawer !== undefined) toggleDrawer(drawer);
}

function crashLeader(): void {
  const leader = latestFrame()?.leader ?? null;
  if (leader !== null) return fire(actions.crash(leader.node));
  say(
    'Nobody leads now',
    `There is no leader to crash. Select a node with the keys 1 to 9 and press ${KEYS.crash.print}, or wait for the election.`,
  );
}

function withNode(act: (node: NodeFrame) => Promise<void>): void {
  const { selection } = useChoices.getState();
  const node = selection?.kind === 'node' ? useRunState.getState().frame?.nodes.find((n) => n.id === selection.node) : undefined;
  if (node !== undefined) return fire(act(node));
  say('No node is selected', 'This key acts on the selected node. The keys 1 to 9 select one, and so does a press on it.');
}

function withFlight(act: (flight: FlightFrame) => Promise<void>): void {
  const { selection } = useChoices.getState();
  const flight = selection?.kind === 'flight' ? useRunState.getState().frame?.flights.find((f) => f.id === selection.flight) : undefined;
  if (flight !== undefined) return fire(act(flight));
  const { nextFlight, previousFlight } = KEYS;
  say(
    'No message under way is selected',
    `This key acts on the selected message. The keys ${nextFlight.print} and ${previousFlight.print} select one.`,
  );
}

function selectFlight(direction: 1 | -1): void {
  const next = flightAfter(latestFrame()?.flights ?? [], useChoices.getState().selection, direction);
  if (next !== null) actions.select({ kind: 'flight', flight: next });
}

/**
 * Returns the ID of the next or previous in-flight message in arrival order, wrapping around. With no selection, returns the first or last.
 */
export function flightAfter(flights: readonly FlightFrame[], selection: Selection | null, direction: 1 | -1): number | null {
  const order = arrivalOrder(flights);
  if (order.length === 0) return null;
  const here = selection?.kind === 'flight' ? order.findIndex((f) => f.id === selection.flight) : -1;
  const next = here === -1 ? (direction === 1 ? 0 : -1) : here + direction;
  return order.at(next % order.length)!.id;
}

/** Handles Escape by dismissing one thing: the audience view, a focused field, the selection or the drawer. */
function clear(): void {
  const focused = document.activeElement ?? document.body;
  const { selection, drawer, lecture } = useChoices.getState();
  if (lecture === 'hall') withLecture((l) => l.end());
  else if (focused instanceof HTMLElement && focused.matches('input, textarea')) leaveField(focused);
  else if (drawer !== null && focused.closest('#drawer') !== null) closeDrawer();
  else if (selection !== null) actions.select(null);
  else if (drawer !== null) closeDrawer();
}

/** Moves focus from a field to its enclosing region, which receives the next key. */
function leaveField(field: HTMLElement): void {
  field.blur();
  field.closest<HTMLElement>('[tabindex="0"]')?.focus();
}

const say = (title: string, text: string): void => showNotice({ id: 'key', tone: 'info', title, text });
