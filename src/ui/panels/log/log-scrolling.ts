// Scrolls the log, and asks the engine for the slots that come into view.
import { useEffect } from 'react';
import type { Slot } from '../../../base/index.ts';
import { MAX_BOARD_COLUMNS } from '../../../core/view/board/board-frame.ts';
import type { LogViewport } from '../../../core/view/project-log.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { coalesceCalls } from '../../state/page/throttle.ts';
import { useUiState } from '../../state/ui-state.ts';
import { clampFirstSlot, maxFirstSlot, type LogWindow } from './log-navigation.ts';

/** The engine sends this many more slots on each side, so that a short scroll needs no round trip. */
const MARGIN_SLOTS = 3;

/** Sets the first visible slot. With null, the log follows the step or its own end. */
export function scrollLogTo(first: Slot | null): void {
  if (useUiState.getState().logFirst !== first) useUiState.setState({ logFirst: first });
}

/** If `followsEnd` is set, a log that is scrolled to its end follows it again. */
export function scrollLogBy(window: LogWindow, slots: number, followsEnd: boolean): void {
  const first = clampFirstSlot(window, clampFirstSlot(window, useUiState.getState().logFirst ?? window.first) + slots);
  scrollLogTo(followsEnd && first === maxFirstSlot(window) ? null : first);
}

const sendViewport = coalesceCalls((viewport: LogViewport) => engine.request('view', viewport));

/** Keeps the scrolled slots in the engine's frames, also when the log shrinks or is truncated. */
export function useScrolledSlots(window: LogWindow): void {
  const firstSlot = useUiState(({ logFirst }) => (logFirst === null ? null : Math.max(1, clampFirstSlot(window, logFirst) - MARGIN_SLOTS)));
  const session = useRunState((s) => (s.engine === 'ready' ? s.run?.session : undefined));
  useEffect(() => {
    // After an error the log keeps its slots, and the request is repeated when the engine is ready again.
    if (session !== undefined) sendViewport({ firstSlot, slots: MAX_BOARD_COLUMNS + 2 * MARGIN_SLOTS }).catch(() => undefined);
  }, [firstSlot, session]);
}
