// Focus management for keyboard shortcuts.

/** How long to wait for a drawer to load. */
const PATIENCE_MILLIS = 10_000;
const FOCUSABLE = 'a[href], button:not(:disabled), input:not(:disabled, .unseen), textarea, select, [tabindex="0"]';

/**
 * Focuses the element with this `data-key-target` as soon as it is rendered. Text typed in the meantime is forwarded to a field. Esc or a
 * click cancels.
 */
export function focusTarget(name: string, kind: 'field' | 'button'): void {
  const typed: string[] = [];
  const keep = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' || kind === 'button') return stop();
    if (event.key.length > 1 || event.ctrlKey || event.metaKey || event.altKey) return;
    typed.push(event.key);
    event.preventDefault();
    event.stopPropagation();
  };
  const look = (): void => {
    const target = document.querySelector<HTMLElement>(`[data-key-target="${name}"]`);
    if (target === null) return;
    stop();
    enter(target, typed.join(''));
  };
  const stop = (): void => {
    clearTimeout(timer);
    observer.disconnect();
    window.removeEventListener('keydown', keep, true);
    window.removeEventListener('pointerdown', stop, true);
  };
  const timer = setTimeout(stop, PATIENCE_MILLIS);
  const observer = new MutationObserver(look);
  observer.observe(document.body, { childList: true, subtree: true });
  window.addEventListener('keydown', keep, true);
  window.addEventListener('pointerdown', stop, true);
  look();
}

function enter(target: HTMLElement, text: string): void {
  target.focus();
  if (!(target instanceof HTMLInputElement)) return;
  target.select();
  if (text === '') return;
  target.setRangeText(text, 0, target.value.length, 'end');
  target.dispatchEvent(new Event('input', { bubbles: true }));
}

/** Moves focus to the next page region (`data-part`), wrapping around. */
export function nextPart(): void {
  const parts = [...document.querySelectorAll<HTMLElement>('[data-part]')].filter((p) => firstIn(p) !== undefined);
  const here = parts.findLastIndex((p) => p.contains(document.activeElement));
  const next = parts[(here + 1) % parts.length];
  if (next !== undefined) firstIn(next)?.focus();
}

/** Returns the first visible focusable element in a region. Some controls are visible only on phones. */
const firstIn = (part: HTMLElement): HTMLElement | undefined =>
  [...part.querySelectorAll<HTMLElement>(FOCUSABLE)].find((e) => e.getClientRects().length > 0);
