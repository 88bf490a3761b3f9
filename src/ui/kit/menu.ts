// State of the single open menu. The popup (MenuPopup.tsx) loads after the initial render or on first use.
import type { LucideIcon } from 'lucide-react';
import { create } from 'zustand';
import type { CommandId } from '../state/feature-registry.ts';

export interface MenuAction {
  readonly label: string;
  readonly sentence?: string | undefined;
  readonly icon?: LucideIcon | undefined;
  readonly keys?: CommandId | undefined;
  readonly danger?: boolean;
  readonly disabled?: boolean;
  /** Marks the selected item in a group of alternatives. */
  readonly checked?: boolean;
  readonly run: () => void;
}

/** A menu item that runs a command. The other fields override the command's values. */
export interface CommandMenuItem extends Partial<MenuAction> {
  readonly command: CommandId;
}

export type MenuItem = MenuAction | CommandMenuItem | 'line' | { readonly heading: string };

export interface MenuState {
  readonly items: readonly MenuItem[];
  readonly align: 'start' | 'center' | 'end';
  /** Anchor rectangle in viewport pixels. Has zero size for a context menu. */
  readonly at: { readonly left: number; readonly top: number; readonly width: number; readonly height: number };
  /** Element that regains focus on close. Its label also names the menu for screen readers. */
  readonly from: FocusableElement | null;
}

/** Includes SVG elements, because nodes in the cluster diagram are focusable. */
export type FocusableElement = HTMLElement | SVGElement;

/** `menu` stays set after `open` becomes false, so that its contents remain available while the popup closes. */
export const useMenu = create<{ readonly open: boolean; readonly menu: MenuState | null }>()(() => ({ open: false, menu: null }));

export const openMenu = (menu: MenuState): void => useMenu.setState({ open: true, menu });
export const closeMenu = (): void => useMenu.setState({ open: false });
