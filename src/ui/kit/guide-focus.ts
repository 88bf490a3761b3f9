// Focus management for lessons and assignment sheets. Focus follows the lesson as it advances, but is taken from other elements only right
// after the user opened the lesson.

const focusRequest = { at: -Infinity };
/** A focus request expires after this long. Opening a run normally takes much less. */
const FOCUS_REQUEST_TIMEOUT_MS = 10_000;

/** Call when the user starts or resumes a lesson, or opens another lesson step. */
export function requestLessonFocus(): void {
  focusRequest.at = performance.now();
}

/**
 * Focuses the element if nothing has focus, focus is in the lesson, or `requestLessonFocus` was just called. That call never takes focus
 * from a text field or dialog.
 */
export function focusLessonIfAllowed(element: HTMLElement | null): void {
  if (element === null) return;
  const focused = document.activeElement;
  const free = focused === null || focused === document.body || focused.closest('[data-part="lesson"]') !== null;
  const requested =
    performance.now() - focusRequest.at < FOCUS_REQUEST_TIMEOUT_MS && focused?.closest('input, textarea, [role=dialog]') === null;
  if (free || requested) element.focus({ preventScroll: true });
  focusRequest.at = -Infinity;
}
