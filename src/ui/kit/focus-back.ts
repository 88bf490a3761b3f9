// Restores focus when the focused element disappears, to the opener or the enclosing region. Radix restores focus only to its own triggers,
// but these dialogs also open from shortcuts and menus.
import { useMenu, type Focusable } from './menu.ts';

/** The focused element followed by its focusable ancestors, innermost first. */
export type Place = readonly Focusable[];

/** Focus chain of each dialog's opener, so that nested dialogs can fall back to it. */
const openedFrom = new WeakMap<Element, Place>();

/** Regions that screen readers announce by name. */
const PARTS = 'section, aside, main, [data-part], [role=dialog], [role=group][aria-label]';

export function placeAround(from: Element | null): Place {
  const place: Focusable[] = [];
  for (let e = from; e !== null && e !== document.body; e = e.parentElement) {
    if (e === from || e.hasAttribute('tabindex') || e.matches(PARTS)) place.push(e as Focusable);
    place.push(...(openedFrom.get(e) ?? []));
  }
  return place;
}

/** Records where focus should return to. Call before `opened` takes focus. */
export function placeOfFocus(opened: Element): Place {
  const focused = document.activeElement;
  // If focus is in a menu, which is closing, use the menu's trigger instead.
  const place = placeAround(focused?.closest('[role=menu]') === null ? focused : (useMenu.getState().menu?.from ?? null));
  openedFrom.set(opened, place);
  return place;
}

/** Focuses the innermost element that is still attached and enabled. */
export function giveFocusBack(place: Place): void {
  for (const e of place) {
    if (!e.isConnected || e.matches(':disabled')) continue;
    if (e.matches(PARTS) && !e.hasAttribute('tabindex')) e.setAttribute('tabindex', '-1');
    e.focus({ preventScroll: true });
    if (document.activeElement === e) return;
  }
}

/** Grace period for components that manage focus themselves, such as dialogs. */
const PATIENCE_MILLIS = 40;

/** Moves focus to the enclosing region when the focused element is removed or disabled. */
export function keepFocus(): void {
  let last: Place = [];
  const isLost = (): boolean => {
    const [had] = last;
    if (had === undefined || (document.activeElement !== document.body && document.activeElement !== had)) return false;
    return !had.isConnected || had.matches(':disabled');
  };
  document.addEventListener('focusin', ({ target }) => {
    last = placeAround(target as Element);
  });
  // A click elsewhere clears focus deliberately.
  document.addEventListener('pointerdown', () => (last = []), true);
  new MutationObserver(() => {
    if (isLost()) setTimeout(() => isLost() && giveFocusBack(last), PATIENCE_MILLIS);
  }).observe(document.body, { childList: true, subtree: true, attributes: true, attributeFilter: ['disabled'] });
}
