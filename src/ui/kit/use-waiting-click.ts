import { useState, type ComponentProps, type MouseEventHandler } from 'react';
import { isFrameRecorded, useRunState } from '../state/engine/run-state.ts';
import { useWaitingActions } from '../state/playback/transitions.ts';

type WaitingClickProps = Pick<ComponentProps<'button'>, 'onClick' | 'aria-busy'>;

/** Marks a button as busy while the action of its click waits for the engine to load. */
export function useWaitingClick(onClick: MouseEventHandler<HTMLButtonElement> | undefined): WaitingClickProps {
  const [hasQueuedAction, setQueuedAction] = useState(false);
  const isWaiting = useRunState((s) => hasQueuedAction && isFrameRecorded(s));
  return {
    ...(isWaiting && { 'aria-busy': true }),
    onClick: (event) => {
      const before = useWaitingActions.getState().count;
      onClick?.(event);
      if (useWaitingActions.getState().count > before && isFrameRecorded(useRunState.getState())) setQueuedAction(true);
    },
  };
}
