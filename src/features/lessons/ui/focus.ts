// Who has the focus while a lesson goes on: the lesson takes it along. From others it takes it only where the person has just asked for the lesson. The
// sheet of an assignment does the same.

const asked = { at: -Infinity };
/** A run is soon opened. What has not come by then takes the focus from nobody. */
const PATIENCE_MILLIS = 10_000;

/** A lesson was begun, gone back to, or another of its stops was opened. */
export function askForFocus(): void {
  asked.at = performance.now();
}

/** Gives it the focus where that is on nothing, in the lesson already, or on what was pressed for the lesson; never where somebody types. */
export function focusIfFree(element: HTMLElement | null): void {
  if (element === null) return;
  const focused = document.activeElement;
  const free = focused === null || focused === document.body || focused.closest('[data-part="lesson"]') !== null;
  const wanted = performance.now() - asked.at < PATIENCE_MILLIS && focused?.closest('input, textarea, [role=dialog]') === null;
  if (free || wanted) element.focus({ preventScroll: true });
  asked.at = -Infinity;
}
