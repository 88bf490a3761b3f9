// State of the single visible tooltip. It opens after a delay and stays while the pointer is on the trigger or the tooltip. The popup
// (TooltipPopup.tsx) loads after startup.
import { create } from 'zustand';
import type { CommandId } from '../state/feature-registry.ts';

export interface TooltipState {
  readonly text: string;
  readonly keys: CommandId | undefined;
  readonly side: 'top' | 'right' | 'bottom' | 'left';
  readonly from: Element;
}

export const useTooltipStore = create<{ readonly tip: TooltipState | null }>()(() => ({ tip: null }));

const OPEN_DELAY_MS = 450;
/** A tooltip opens without delay if another closed within this time. */
const SKIP_DELAY_WINDOW_MS = 250;
/** Close delay that lets the pointer move from the trigger to the tooltip. */
const CLOSE_DELAY_MS = 120;

const timing = { timer: 0, hiddenAt: Number.NEGATIVE_INFINITY };

export function showTooltip(tip: TooltipState): void {
  window.clearTimeout(timing.timer);
  useTooltipStore.setState({ tip });
}

export function hideTooltip(): void {
  window.clearTimeout(timing.timer);
  if (useTooltipStore.getState().tip === null) return;
  timing.hiddenAt = performance.now();
  useTooltipStore.setState({ tip: null });
}

export function scheduleTooltipOpen(tip: TooltipState): void {
  window.clearTimeout(timing.timer);
  const skipDelay = useTooltipStore.getState().tip !== null || performance.now() - timing.hiddenAt < SKIP_DELAY_WINDOW_MS;
  timing.timer = window.setTimeout(() => tip.from.isConnected && showTooltip(tip), skipDelay ? 0 : OPEN_DELAY_MS);
}

export function scheduleTooltipClose(): void {
  window.clearTimeout(timing.timer);
  timing.timer = window.setTimeout(hideTooltip, CLOSE_DELAY_MS);
}

/** Cancels the pending close when the pointer enters the tooltip. */
export const cancelTooltipClose = (): void => window.clearTimeout(timing.timer);
