// Shows help text and a shortcut on hover or focus. Never put information only in a tooltip.
import type { FocusEvent, PointerEvent, ReactElement } from 'react';
import { Slot } from 'radix-ui';
import type { KeyName } from '../state/keys.ts';
import { hideTip, pointAt, pointAway, showTip, type Tip } from './tip.ts';

export interface TooltipProps {
  readonly text: string;
  readonly keys?: KeyName | undefined;
  readonly side?: Tip['side'];
  /** A single element. */
  readonly children: ReactElement;
}

export function Tooltip({ text, keys, side = 'top', children }: TooltipProps) {
  const tipAt = (from: Element): Tip => ({ text, keys, side, from });
  return (
    <Slot.Root
      onPointerEnter={(e: PointerEvent) => e.pointerType !== 'touch' && pointAt(tipAt(e.currentTarget))}
      onPointerLeave={pointAway}
      onPointerDown={hideTip}
      onClick={hideTip}
      onFocus={(e: FocusEvent) => e.currentTarget.matches(':focus-visible') && showTip(tipAt(e.currentTarget))}
      onBlur={hideTip}
    >
      {children}
    </Slot.Root>
  );
}
