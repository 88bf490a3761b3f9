// Focus management for lessons and assignment sheets. Focus follows the lesson as it advances, but is taken from other elements only right
// after the user opened the lesson.

const asked = { at: -Infinity };
/** A focus request expires after this long. Opening a run normally takes much less. */
const PATIENCE_MILLIS = 10_000;

/** Call when the user starts or resumes a lesson, or opens another stop. */
export function askForFocus(): void {
  asked.at = performance.now();
}

/**
 * Focuses the element if nothing has focus, focus is already in the lesson, or a focus request is pending. A pending request never takes
 * focus from a text field or dialog.
 */
export function focusIfFree(element: HTMLElement | null): void {
  if (element === null) return;
  const focused = document.activeElement;
  const free = focused === null || focused === document.body || focused.closest('[data-part="lesson"]') !== null;
  const wanted = performance.now() - asked.at < PATIENCE_MILLIS && focused?.closest('input, textarea, [role=dialog]') === null;
  if (free || wanted) element.focus({ preventScroll: true });
  asked.at = -Infinity;
}
