// Restores focus when the focused element disappears, to the opener or the enclosing region. Radix restores focus only to its own triggers,
// but these dialogs also open from shortcuts and menus.
import { useMenu, type FocusableElement } from './menu.ts';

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
  const from = focused?.closest('[role=menu]') === null ? focused : (useMenu.getState().menu?.from ?? null);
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
