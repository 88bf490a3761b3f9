// Moves the focus for shortcuts and lessons, and restores it to the opener or the enclosing region when the focused element disappears.
// Radix restores focus only to its own triggers, but dialogs also open from shortcuts and menus.
import type { DrawerName } from '../state/feature-registry.ts';
import { openDrawer } from '../state/ui-state.ts';
import { useMenu, type FocusableElement } from './Menu.tsx';

/** The focused element followed by its focusable ancestors, innermost first. */
export type FocusChain = readonly FocusableElement[];

/** For each dialog, the element that opened it and its focusable ancestors. Nested dialogs fall back to these to restore focus. */
const openedFrom = new WeakMap<Element, FocusChain>();

/** Regions that screen readers announce by name. */
const REGION_SELECTOR = 'section, aside, main, [data-part], [role=dialog], [role=group][aria-label]';

export function focusChainOf(from: Element | null): FocusChain {
  const chain: FocusableElement[] = [];
  for (let e = from; e !== null && e !== document.body; e = e.parentElement) {
    if (e === from || e.hasAttribute('tabindex') || e.matches(REGION_SELECTOR)) chain.push(e as FocusableElement);
    chain.push(...(openedFrom.get(e) ?? []));
  }
  return chain;
}

/** Chain of the element that last had focus. It outlives the element. */
let last: FocusChain = [];

/** Records where focus should return to. Call before `opened` takes focus. */
export function captureFocusChain(opened: Element): FocusChain {
  const focused = document.activeElement;
  // If focus is in a menu, which is closing, use the menu's trigger instead.
  const from = focused?.closest('[role=menu]') === null ? focused : (useMenu.getState().menu?.opener ?? null);
  // When one dialog replaces another, the focused element has already been removed.
  const chain = from === document.body && last[0]?.isConnected === false ? last : focusChainOf(from);
  openedFrom.set(opened, chain);
  return chain;
}

/** Focuses the innermost element that is still attached and enabled. */
export function restoreFocus(chain: FocusChain): void {
  for (const e of chain) {
    if (!e.isConnected || e.matches(':disabled')) continue;
    if (e.matches(REGION_SELECTOR) && !e.hasAttribute('tabindex')) e.setAttribute('tabindex', '-1');
    e.focus({ preventScroll: true });
    if (document.activeElement === e) return;
  }
}

/** Delay before restoring lost focus, so that components that manage focus themselves, such as dialogs, can act first. */
const RESTORE_DELAY_MS = 40;

/** Moves focus to the enclosing region when the focused element is removed or disabled. */
export function installFocusRecovery(): void {
  const isLost = (): boolean => {
    const [previous] = last;
    if (previous === undefined || (document.activeElement !== document.body && document.activeElement !== previous)) return false;
    return !previous.isConnected || previous.matches(':disabled');
  };
  document.addEventListener('focusin', ({ target }) => {
    last = focusChainOf(target as Element);
  });
  // A click elsewhere clears focus deliberately.
  document.addEventListener('pointerdown', () => (last = []), true);
  new MutationObserver(() => {
    if (isLost()) setTimeout(() => isLost() && restoreFocus(last), RESTORE_DELAY_MS);
  }).observe(document.body, { childList: true, subtree: true, attributes: true, attributeFilter: ['disabled'] });
}

/** How long to wait for a drawer to load. */
const FOCUS_TIMEOUT_MS = 10_000;
const FOCUSABLE = 'a[href], button:not(:disabled), input:not(:disabled, .unseen), textarea, select, [tabindex="0"]';

/** Calls `onFound` as soon as `find` returns an element. A click cancels the wait, and so does a key that `keepsWaiting` rejects. */
function waitForElement(
  find: () => HTMLElement | null,
  onFound: (element: HTMLElement) => void,
  keepsWaiting?: (event: KeyboardEvent) => boolean,
): void {
  const listeners = new AbortController();
  const check = (): void => {
    const element = find();
    if (element === null) return;
    stop();
    onFound(element);
  };
  const stop = (): void => {
    clearTimeout(timer);
    observer.disconnect();
    listeners.abort();
  };
  const timer = setTimeout(stop, FOCUS_TIMEOUT_MS);
  const observer = new MutationObserver(check);
  observer.observe(document.body, { childList: true, subtree: true });
  window.addEventListener('keydown', (event) => keepsWaiting?.(event) === true || stop(), { capture: true, signal: listeners.signal });
  window.addEventListener('pointerdown', stop, { capture: true, signal: listeners.signal });
  check();
}

/** Focuses the element with this `data-key-target` once it is rendered. A field gets the keys typed in the meantime, unless Esc cancels. */
export function focusWhenRendered(name: string, kind: 'field' | 'button'): void {
  let typed = '';
  let isSubmitted = false;
  const bufferKey = (event: KeyboardEvent): boolean => {
    if (event.key === 'Escape' || kind === 'button') return false;
    if (event.ctrlKey || event.metaKey || event.altKey) return true;
    if (event.key === 'Enter' && typed !== '') isSubmitted = true;
    else if (event.key === 'Backspace') typed = typed.slice(0, -1);
    else if (event.key.length === 1) typed += event.key;
    else return true;
    event.preventDefault();
    event.stopPropagation();
    return true;
  };
  const find = (): HTMLElement | null => document.querySelector(`[data-key-target="${name}"]`);
  waitForElement(find, (target) => focusAndType(target, typed, isSubmitted), bufferKey);
}

/** Excludes secondary buttons, such as a slider's reset button. */
const CONTROL_SELECTOR = '[role=slider], [role=switch], [role=combobox], [role=radio][aria-checked=true], input:not([aria-hidden])';

/** Opens a drawer and focuses the control with this `data-setting`. A collapsed section lists its settings in `data-settings`. */
export function revealSetting(drawer: DrawerName, name: string): void {
  const expandAndFind = (): HTMLElement | null => {
    document.querySelector(`#drawer details[data-settings~="${name}"]:not([open])`)?.setAttribute('open', '');
    return document.querySelector(`#drawer [data-setting="${name}"]`);
  };
  openDrawer(drawer);
  // A slider's thumb is hidden until it has been positioned, so it cannot take focus at once.
  waitForElement(expandAndFind, (setting) =>
    requestAnimationFrame(() => {
      const control = setting.querySelector<HTMLElement>(CONTROL_SELECTOR) ?? setting.querySelector<HTMLElement>('button:enabled');
      control?.scrollIntoView({ block: 'center' });
      control?.focus({ preventScroll: true });
    }),
  );
}

/** Opens a drawer and focuses the button whose `data-key-target` is the drawer's name. */
export function openDrawerAndFocus(drawer: DrawerName): void {
  openDrawer(drawer);
  focusWhenRendered(drawer, 'button');
}

function focusAndType(target: HTMLElement, text: string, isSubmitted: boolean): void {
  target.focus();
  if (!(target instanceof HTMLInputElement)) return;
  target.select();
  if (text === '') return;
  target.setRangeText(text, 0, target.value.length, 'end');
  target.dispatchEvent(new Event('input', { bubbles: true }));
  if (isSubmitted) target.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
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

const focusRequest = { at: -Infinity };
/** A focus request expires after this long. Opening a run normally takes much less. */
const FOCUS_REQUEST_TIMEOUT_MS = 10_000;

/** Call when the user starts or resumes a lesson, or opens another lesson step. */
export function requestLessonFocus(): void {
  focusRequest.at = performance.now();
}

/**
 * Focuses the element if nothing has focus, focus is in the lesson, or `requestLessonFocus` was just called. That call never takes focus
 * from a text field or dialog. An open menu always keeps the focus, because it closes when it loses it.
 */
export function focusLessonIfAllowed(element: HTMLElement | null): void {
  if (element === null) return;
  const focused = document.activeElement;
  const free = focused === null || focused === document.body || focused.closest('[data-part="lesson"]') !== null;
  const requested =
    performance.now() - focusRequest.at < FOCUS_REQUEST_TIMEOUT_MS && focused?.closest('input, textarea, [role=dialog]') === null;
  if ((free || requested) && !useMenu.getState().open) element.focus({ preventScroll: true });
  focusRequest.at = -Infinity;
}

/** A ref that scrolls its element into view when it appears, because a form above it can fill a small drawer or a phone. */
export const reveal = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });
