// Focus management for keyboard shortcuts.
import type { DrawerName } from '../state/feature-registry.ts';
import { openDrawer } from '../state/ui-state.ts';

/** How long to wait for a drawer to load. */
const FOCUS_TIMEOUT_MS = 10_000;
const FOCUSABLE = 'a[href], button:not(:disabled), input:not(:disabled, .unseen), textarea, select, [tabindex="0"]';

/**
 * Focuses the element with this `data-key-target` as soon as it is rendered. Text typed in the meantime is forwarded to a field. Esc or a
 * click cancels.
 */
export function focusWhenRendered(name: string, kind: 'field' | 'button'): void {
  const typed: string[] = [];
  const bufferKey = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' || kind === 'button') return stop();
    if (event.key.length > 1 || event.ctrlKey || event.metaKey || event.altKey) return;
    typed.push(event.key);
    event.preventDefault();
    event.stopPropagation();
  };
  const tryFocus = (): void => {
    const target = document.querySelector<HTMLElement>(`[data-key-target="${name}"]`);
    if (target === null) return;
    stop();
    focusAndType(target, typed.join(''));
  };
  const stop = (): void => {
    clearTimeout(timer);
    observer.disconnect();
    window.removeEventListener('keydown', bufferKey, true);
    window.removeEventListener('pointerdown', stop, true);
  };
  const timer = setTimeout(stop, FOCUS_TIMEOUT_MS);
  const observer = new MutationObserver(tryFocus);
  observer.observe(document.body, { childList: true, subtree: true });
  window.addEventListener('keydown', bufferKey, true);
  window.addEventListener('pointerdown', stop, true);
  tryFocus();
}

/** Opens a drawer and focuses the button whose `data-key-target` is the drawer's name. */
export function openDrawerAndFocus(drawer: DrawerName): void {
  openDrawer(drawer);
  focusWhenRendered(drawer, 'button');
}

function focusAndType(target: HTMLElement, text: string): void {
  target.focus();
  if (!(target instanceof HTMLInputElement)) return;
  target.select();
  if (text === '') return;
  target.setRangeText(text, 0, target.value.length, 'end');
  target.dispatchEvent(new Event('input', { bubbles: true }));
}

/** Moves focus to the next page region (an element with a `data-part` attribute), wrapping around. */
export function focusNextRegion(): void {
  const parts = [...document.querySelectorAll<HTMLElement>('[data-part]')].filter((p) => firstFocusableIn(p) !== undefined);
  const currentIndex = parts.findLastIndex((p) => p.contains(document.activeElement));
  const next = parts[(currentIndex + 1) % parts.length];
  if (next !== undefined) firstFocusableIn(next)?.focus();
}

/** Returns the first visible focusable element in a region. Some controls are visible only on phones. */
const firstFocusableIn = (part: HTMLElement): HTMLElement | undefined =>
  [...part.querySelectorAll<HTMLElement>(FOCUSABLE)].find((e) => e.getClientRects().length > 0);
