// Decides which notation the page displays: the open run's, then the user's, then the course's.
import { create } from 'zustand';
import { DEFAULT_NOTATION, isDefaultNotation, notationOf, printNotation, setCurrentNotation, type Notation } from '../../base/index.ts';
import { notationForProtocol } from '../../core/sim/protocol-catalog.ts';
import { engine } from './engine-client.ts';
import { isOnFrozenEngine, useRunState } from './run-state.ts';
import { useUiState } from './ui-state.ts';
import { DEFAULT_PROTOCOL } from '../../core/sim/protocol-registry.ts';

interface NotationState {
  /** The default of a published course. */
  readonly course: Notation;
  /** True while a built-in lesson is open, whose text has the default notation. */
  readonly isSuspended: boolean;
  /** The combined choices of the run, the user and the course, as a complete line. */
  readonly chosen: string;
  /** Changes whenever the current notation does. That differs from `chosen` in Raft and in a built-in lesson. */
  readonly displayed: string;
}

const DEFAULT_LINE = printNotation(DEFAULT_NOTATION);

export const useNotation = create<NotationState>(() => ({ course: {}, isSuspended: false, chosen: DEFAULT_LINE, displayed: DEFAULT_LINE }));

export const setCourseNotation = (course: Notation): void => useNotation.setState({ course });

/** Makes a line the user's notation, and replaces that of the open run. An empty line returns to the course's default. */
export function chooseNotation(line: string): void {
  useUiState.setState({ notation: line });
  if (useRunState.getState().run?.notation !== undefined) storeInRun('');
}

/** A run that cannot be edited keeps its own notation. */
function storeInRun(notation: string): void {
  const canEdit = useRunState.getState().run?.readOnly === false && !isOnFrozenEngine() && useUiState.getState().lecture !== 'projector';
  if (canEdit) engine.request('notation', { notation }).catch(() => undefined);
}

/** Keeps the current notation up to date. The open run stores any notation but the default, so that its files and links have it. */
export function watchNotation(): void {
  let lastInputs = '';
  const update = (): void => {
    const { run, frame } = useRunState.getState();
    const { course, isSuspended } = useNotation.getState();
    const { notation: own } = useUiState.getState();
    const protocol = frame?.config.protocol ?? DEFAULT_PROTOCOL;
    const inputs = JSON.stringify([run?.session, run?.notation, own, course, isSuspended, protocol]);
    if (inputs === lastInputs) return;
    lastInputs = inputs;
    const notation = { ...DEFAULT_NOTATION, ...course, ...notationOf(own), ...notationOf(run?.notation) };
    const displayed = isSuspended ? DEFAULT_NOTATION : notationForProtocol(notation, protocol);
    const chosen = printNotation(notation);
    setCurrentNotation(displayed);
    useNotation.setState({
      chosen,
      displayed: isDefaultNotation(displayed) ? DEFAULT_LINE : `${chosen} ${notation.words === 'ballot' || protocol}`,
    });
    if (!isDefaultNotation(notation) && chosen !== run?.notation) storeInRun(chosen);
  };
  for (const store of [useRunState, useUiState, useNotation]) store.subscribe(update);
  update();
}
