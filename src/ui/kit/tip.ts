// State of the single visible tooltip. It opens after a delay and stays while the pointer is on the trigger or the tooltip. The popup
// (TooltipPopup.tsx) loads after the first frame.
import { create } from 'zustand';
import type { KeyName } from '../state/keys.ts';

export interface Tip {
  readonly text: string;
  readonly keys: KeyName | undefined;
  readonly side: 'top' | 'right' | 'bottom' | 'left';
  readonly from: Element;
}

export const useTip = create<{ readonly tip: Tip | null }>()(() => ({ tip: null }));

const DELAY_MILLIS = 450;
/** A tooltip opens without delay if another closed within this time. */
const NEXT_MILLIS = 250;
/** Close delay that lets the pointer move from the trigger to the tooltip. */
const LEAVE_MILLIS = 120;

const watch = { timer: 0, hiddenAt: Number.NEGATIVE_INFINITY };

export function showTip(tip: Tip): void {
  window.clearTimeout(watch.timer);
  useTip.setState({ tip });
}

export function hideTip(): void {
  window.clearTimeout(watch.timer);
  if (useTip.getState().tip === null) return;
  watch.hiddenAt = performance.now();
  useTip.setState({ tip: null });
}

export function pointAt(tip: Tip): void {
  window.clearTimeout(watch.timer);
  const soon = useTip.getState().tip !== null || performance.now() - watch.hiddenAt < NEXT_MILLIS;
  watch.timer = window.setTimeout(() => tip.from.isConnected && showTip(tip), soon ? 0 : DELAY_MILLIS);
}

export function pointAway(): void {
  window.clearTimeout(watch.timer);
  watch.timer = window.setTimeout(hideTip, LEAVE_MILLIS);
}

/** Cancels the pending close when the pointer enters the tooltip. */
export const keepTip = (): void => window.clearTimeout(watch.timer);
