// A double click, a double tap or a held key causes one fault. At a high speed, its second press could otherwise hit the next leader.
import { engine } from '../engine/engine-client.ts';
import { isUserAction } from '../engine/user-actions.ts';

/** The usual interval of a double click in desktop systems. */
const DOUBLE_PRESS_MS = 500;

/** `requests` counts the user's requests to the engine since the press, including that of the press itself. */
let lastPress: { readonly action: string; readonly atMs: number; requests: number } | null = null;

engine.requestListeners.add((type) => {
  if (lastPress !== null && isUserAction(type)) lastPress.requests++;
});

/** Records a press, and returns whether it quickly repeats the previous one with no other action in between. */
export function isDoublePress(action: string): boolean {
  const atMs = performance.now();
  const isRepeat = lastPress?.action === action && atMs - lastPress.atMs < DOUBLE_PRESS_MS && lastPress.requests <= 1;
  lastPress = { action, atMs, requests: isRepeat ? 1 : 0 };
  return isRepeat;
}
