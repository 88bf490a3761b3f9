// Triggers for dropdown and context menus. `MenuPopup` renders the items.
import { useRef, type KeyboardEvent, type MouseEvent, type PointerEvent, type ReactElement } from 'react';
import { Slot } from 'radix-ui';
import { openMenu, useMenu, type FocusableElement, type MenuItem, type MenuState } from './menu.ts';

interface MenuProps {
  readonly items: readonly MenuItem[];
  /** The trigger button. Must accept a ref. */
  readonly children: ReactElement;
  readonly align?: MenuState['align'];
}

export function Menu({ items, children, align = 'start' }: MenuProps) {
  const ref = useRef<HTMLButtonElement>(null);
  const open = useMenu((m) => m.open && m.menu?.from === ref.current);
  // Pressing the trigger of an open menu closes the menu, so the click that follows must not reopen it.
  const wasOpen = useRef(false);
  const show = (): void => {
    const from = ref.current!;
    const { left, top, width, height } = from.getBoundingClientRect();
    openMenu({ items, align, from, at: { left, top, width, height } });
  };
  return (
    <Slot.Root
      ref={ref}
      aria-haspopup="menu"
      aria-expanded={open}
      onPointerDown={() => {
        wasOpen.current = open;
      }}
      onClick={() => {
        if (!wasOpen.current) show();
        wasOpen.current = false;
      }}
      onKeyDown={(e: KeyboardEvent) => {
        if (e.key !== 'ArrowDown') return;
        e.preventDefault();
        show();
      }}
    >
      {children}
    </Slot.Root>
  );
}

/** Long-press delay for touch. Needed because not all touch browsers fire `contextmenu`. */
const LONG_PRESS_MS = 700;

interface ContextMenuProps {
  /** Returns the menu items for the clicked element. An empty list shows no menu. */
  readonly itemsOf: (target: EventTarget | null) => readonly MenuItem[];
  readonly children: ReactElement;
}

export function ContextMenu({ itemsOf, children }: ContextMenuProps) {
  const timer = useRef(0);
  const cancelLongPress = (): void => window.clearTimeout(timer.current);
  const show = (target: EventTarget, left: number, top: number): void => {
    const from = document.activeElement === document.body ? null : (document.activeElement as FocusableElement | null);
    const items = itemsOf(target);
    if (items.length === 0) return;
    openMenu({ items, align: 'start', from, at: { left, top, width: 0, height: 0 } });
  };
  return (
    <Slot.Root
      onContextMenu={(e: MouseEvent) => {
        cancelLongPress();
        e.preventDefault();
        show(e.target, e.clientX, e.clientY);
      }}
      onPointerDown={(e: PointerEvent) => {
        cancelLongPress();
        const { target, clientX, clientY } = e;
        if (e.pointerType !== 'mouse') timer.current = window.setTimeout(() => show(target, clientX, clientY), LONG_PRESS_MS);
      }}
      onPointerMove={cancelLongPress}
      onPointerUp={cancelLongPress}
      onPointerCancel={cancelLongPress}
    >
      {children}
    </Slot.Root>
  );
}
