// Shows help text and a shortcut on hover or focus. Never put information only in a tooltip. The single tooltip opens after a delay, and
// stays while the pointer is on the trigger or the tooltip. Its popup (TooltipPopup.tsx) is in the second stage.
import { Slot } from 'radix-ui';
import type { FocusEvent, PointerEvent, ReactElement } from 'react';
import { create } from 'zustand';
import type { CommandId } from '../state/feature-registry.ts';

export interface TooltipState {
  readonly text: string;
  readonly keys: CommandId | undefined;
  readonly side: 'top' | 'right' | 'bottom' | 'left';
  readonly anchor: Element;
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

function scheduleTooltipOpen(tip: TooltipState): void {
  window.clearTimeout(timing.timer);
  const skipDelay = useTooltipStore.getState().tip !== null || performance.now() - timing.hiddenAt < SKIP_DELAY_WINDOW_MS;
  timing.timer = window.setTimeout(() => tip.anchor.isConnected && showTooltip(tip), skipDelay ? 0 : OPEN_DELAY_MS);
}

export function scheduleTooltipClose(): void {
  window.clearTimeout(timing.timer);
  timing.timer = window.setTimeout(hideTooltip, CLOSE_DELAY_MS);
}

/** Cancels the pending close when the pointer enters the tooltip. */
export const cancelTooltipClose = (): void => window.clearTimeout(timing.timer);

export interface TooltipProps {
  readonly text: string;
  readonly keys?: CommandId | undefined;
  readonly side?: TooltipState['side'];
  readonly children: ReactElement;
}

export function Tooltip({ text, keys, side = 'top', children }: TooltipProps) {
  const tooltipFor = (anchor: Element): TooltipState => ({ text, keys, side, anchor });
  return (
    <Slot.Root
      onPointerEnter={(e: PointerEvent) => e.pointerType !== 'touch' && scheduleTooltipOpen(tooltipFor(e.currentTarget))}
      onPointerLeave={scheduleTooltipClose}
      onPointerDown={hideTooltip}
      onClick={hideTooltip}
      onFocus={(e: FocusEvent) => e.currentTarget.matches(':focus-visible') && showTooltip(tooltipFor(e.currentTarget))}
      onBlur={hideTooltip}
    >
      {children}
    </Slot.Root>
  );
}
