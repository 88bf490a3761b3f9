// Shows help text and a shortcut on hover or focus. Never put information only in a tooltip.
import type { FocusEvent, PointerEvent, ReactElement } from 'react';
import { Slot } from 'radix-ui';
import { hideTooltip, scheduleTooltipOpen, scheduleTooltipClose, showTooltip, type TooltipState } from './tooltip-store.ts';
import type { CommandId } from '../state/feature-registry.ts';

export interface TooltipProps {
  readonly text: string;
  readonly keys?: CommandId | undefined;
  readonly side?: TooltipState['side'];
  readonly children: ReactElement;
}

export function Tooltip({ text, keys, side = 'top', children }: TooltipProps) {
  const tooltipFor = (from: Element): TooltipState => ({ text, keys, side, from });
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
