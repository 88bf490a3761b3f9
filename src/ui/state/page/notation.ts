// Decides which notation the page displays: the open run's, then the user's, then the course's.
import { create } from 'zustand';
import {
  DEFAULT_NOTATION,
  isDefaultNotation,
  notationOf,
  printNotation,
  setCurrentNotation,
  currentNotation,
  type Notation,
} from '../../../base/index.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import { useUiState } from '../ui-state.ts';
import { getPermissions } from './permissions.ts';

interface NotationState {
  /** The default of a published course. */
  readonly course: Notation;
  /** True while a built-in lesson is open, whose text has the default notation. */
  readonly isSuspended: boolean;
  /** The notation line of the run that the open dialog describes, if that is not the open run. */
  readonly otherRun: string | null;
  /** The combined choices of the run, the user and the course, as a complete line. */
  readonly chosen: string;
  /** The current notation, which differs from `chosen` in a built-in lesson and for `otherRun`. */
  readonly displayed: string;
}

const DEFAULT_LINE = printNotation(DEFAULT_NOTATION);

export const useNotation = create<NotationState>(() => ({
  course: {},
  isSuspended: false,
  otherRun: null,
  chosen: DEFAULT_LINE,
  displayed: DEFAULT_LINE,
}));

export const setCourseNotation = (course: Notation): void => useNotation.setState({ course });

/** The notation in which a run opens, given its own line. */
export const notationOfRun = (line?: string): Notation => ({
  ...DEFAULT_NOTATION,
  ...useNotation.getState().course,
  ...notationOf(useUiState.getState().notation),
  ...notationOf(line),
});

/** Makes a line the user's notation, and replaces that of the open run. An empty line returns to the course's default. */
export function chooseNotation(line: string): void {
  // Ballot labels belong to the open run, and would mislabel the ballots of other runs.
  const { labels, ...own } = notationOf(line);
  useUiState.setState({ notation: printNotation(own) });
  if (useRunState.getState().run?.notation !== undefined) storeInRun(labels === undefined ? '' : printNotation({ labels }));
}

/** A run that cannot be edited keeps its own notation. */
function storeInRun(notation: string): void {
  if (getPermissions().mayEditRun) engine.request('notation', { notation }).catch(() => undefined);
}

/** The engine worker chooses the words of steps and events, so it needs the current notation from its start. */
export function sendNotationToWorker(): void {
  if (!getPermissions().controlsRun) return;
  const notation = printNotation({ ...DEFAULT_NOTATION, ...currentNotation() });
  engine.request('display-notation', { notation }).catch(() => undefined);
}

/** Calls `listener` after each change of the current notation, so that a feature can renew the sentences that it keeps. */
export function onNotationChange(listener: () => void): void {
  useNotation.subscribe((now, before) => now.displayed !== before.displayed && listener());
}

/** Keeps the current notation up to date. The open run stores any notation but the default, so that its files and links have it. */
export function watchNotation(): void {
  let lastInputs = '';
  const update = (): void => {
    const { run, engine: status } = useRunState.getState();
    const { course, isSuspended, otherRun } = useNotation.getState();
    const { notation: own } = useUiState.getState();
    const inputs = JSON.stringify([run?.session, run?.notation, own, course, isSuspended, otherRun, status]);
    if (inputs === lastInputs) return;
    lastInputs = inputs;
    const notation = notationOfRun(run?.notation);
    const displayed = otherRun !== null ? notationOfRun(otherRun) : isSuspended ? DEFAULT_NOTATION : notation;
    const chosen = printNotation(notation);
    setCurrentNotation(displayed);
    // The worker comes first, so that the queries of the views that render again are answered in the new notation.
    if (status === 'ready') sendNotationToWorker();
    useNotation.setState({ chosen, displayed: printNotation(displayed) });
    if (!isDefaultNotation(notation) && chosen !== run?.notation) storeInRun(chosen);
  };
  for (const store of [useRunState, useUiState, useNotation]) store.subscribe(update);
  update();
}
