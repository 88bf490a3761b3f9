// The state of the single open menu, and triggers for dropdown and context menus. `MenuPopup` renders the items. It is in the second stage.
import type { LucideIcon } from 'lucide-react';
import { Slot } from 'radix-ui';
import { useRef, type KeyboardEvent, type MouseEvent, type PointerEvent, type ReactElement } from 'react';
import { create } from 'zustand';
import type { CommandId } from '../state/feature-registry.ts';
import type { Permissions } from '../state/engine/run-state.ts';

export interface MenuAction {
  readonly label: string;
  readonly sentence?: string | undefined;
  readonly icon?: LucideIcon | undefined;
  readonly keys?: CommandId | undefined;
  /** A menu shows only 'danger'. */
  readonly look?: 'primary' | 'danger' | undefined;
  readonly needs?: Permissions | undefined;
  readonly disabled?: boolean;
  /** Marks the selected item in a group of alternatives. */
  readonly checked?: boolean;
  readonly run: () => unknown;
}

/** A menu item that runs a command. The other fields override the command's values. */
export interface CommandMenuItem extends Partial<MenuAction> {
  readonly command: CommandId;
}

/** An item that is replaced by the less common items when it is chosen. The first of them must be an action, which takes the focus. */
interface MoreMenuItem {
  readonly more: readonly MenuItem[];
}

export type MenuItem = MenuAction | MoreMenuItem | CommandMenuItem | 'line' | { readonly heading: string };

interface MenuState {
  readonly items: readonly MenuItem[];
  readonly align: 'start' | 'center' | 'end';
  /** Where the menu opens, relative to its anchor. On the right, a long menu can use the window's whole height. */
  readonly side?: 'bottom' | 'right';
  /** Anchor rectangle in viewport pixels. Has zero size for a context menu. */
  readonly anchorRect: { readonly left: number; readonly top: number; readonly width: number; readonly height: number };
  /** Element that regains focus on close. Its label also names the menu for screen readers. */
  readonly opener: FocusableElement | null;
}

/** Includes SVG elements, because nodes in the cluster diagram are focusable. */
export type FocusableElement = HTMLElement | SVGElement;

/** `menu` stays set after `open` becomes false, so that its contents remain available while the popup closes. */
export const useMenu = create<{ readonly open: boolean; readonly menu: MenuState | null }>()(() => ({ open: false, menu: null }));

export const openMenu = (menu: MenuState): void => useMenu.setState({ open: true, menu });
export const closeMenu = (): void => useMenu.setState({ open: false });

interface MenuProps {
  /** A function is called when the menu opens. With null, the trigger is an ordinary button, and keeps the focus when that changes. */
  readonly items: readonly MenuItem[] | (() => readonly MenuItem[]) | null;
  /** The trigger button. Must accept a ref. */
  readonly children: ReactElement;
  readonly align?: MenuState['align'];
}

export function Menu({ items, children, align = 'start' }: MenuProps) {
  const ref = useRef<HTMLButtonElement>(null);
  const open = useMenu((m) => m.open && m.menu?.opener === ref.current);
  // Pressing the trigger of an open menu closes the menu, so the click that follows must not reopen it.
  const wasOpen = useRef(false);
  if (items === null) return <Slot.Root ref={ref}>{children}</Slot.Root>;
  const show = (): void => {
    const opener = ref.current!;
    const { left, top, width, height } = opener.getBoundingClientRect();
    openMenu({ items: typeof items === 'function' ? items() : items, align, opener, anchorRect: { left, top, width, height } });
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
    const opener = document.activeElement === document.body ? null : (document.activeElement as FocusableElement | null);
    const items = itemsOf(target);
    if (items.length === 0) return;
    openMenu({ items, align: 'start', opener, anchorRect: { left, top, width: 0, height: 0 } });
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
