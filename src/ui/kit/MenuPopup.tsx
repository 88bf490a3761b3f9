// Shared popup for all menus. Stays mounted once loaded, so that it handles the first key press.
import { useEffect, useRef } from 'react';
import { Ellipsis } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { findLockReason } from '../state/controls/locks.ts';
import { focusChainOf, restoreFocus, type FocusChain } from './focus.ts';
import { KeyHint } from './KeyHint.tsx';
import { closeMenu, useMenu, type CommandMenuItem, type FocusableElement, type MenuAction, type MenuItem } from './Menu.tsx';
import { findShortcut, getCommand, runCommand, isCommandOffered } from '../state/controls/commands.ts';
import { useRunState, type RunState } from '../state/engine/run-state.ts';
import './choose.css';

export function MenuPopup() {
  const { open, menu } = useMenu();
  const closedFromOutside = useRef(false);
  const returnFocus = useRef<FocusChain>([]);
  useEffect(() => {
    if (!open) return undefined;
    returnFocus.current = focusChainOf(useMenu.getState().menu?.opener ?? null);
    // Close on resize, because the popup is anchored to the trigger's old position.
    window.addEventListener('resize', closeMenu);
    return () => window.removeEventListener('resize', closeMenu);
  }, [open]);
  const { items = [], align = 'start', side = 'bottom', anchorRect, opener = null } = menu ?? {};
  return (
    <DropdownMenu.Root modal={false} open={open} onOpenChange={(isOpen) => !isOpen && closeMenu()}>
      <DropdownMenu.Trigger asChild>
        <span className="kit-menu-anchor" style={anchorRect} aria-hidden tabIndex={-1} />
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          key={anchorRect === undefined ? '' : `${anchorRect.left} ${anchorRect.top}`}
          className="kit-popup"
          align={align}
          side={side}
          sideOffset={4}
          collisionPadding={8}
          loop
          aria-labelledby={undefined}
          aria-label={menuLabel(items, opener)}
          onInteractOutside={() => {
            closedFromOutside.current = true;
          }}
          onCloseAutoFocus={(e) => {
            e.preventDefault();
            // A drawer that the chosen item opened keeps the focus.
            if (!closedFromOutside.current && document.querySelector('#drawer:focus-within') === null) restoreFocus(returnFocus.current);
            closedFromOutside.current = false;
          }}
        >
          <Items items={items} />
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

/** Returns the menu's accessible name: the trigger's label, or else the menu's heading. */
function menuLabel(items: readonly MenuItem[], from: FocusableElement | null): string {
  const heading = items.find((i) => typeof i === 'object' && 'heading' in i);
  const button = from?.getAttribute('aria-haspopup') === 'menu' ? from.getAttribute('aria-label') : null;
  return button ?? (heading as { readonly heading: string } | undefined)?.heading ?? 'Menu';
}

function toMenuAction({ command, ...overrides }: CommandMenuItem, state: RunState): MenuAction {
  const { label, icon, needs, isEnabled, isChecked } = getCommand(command);
  return {
    label,
    icon,
    keys: command,
    needs,
    disabled: isEnabled?.(state) === false,
    checked: isChecked?.(state) === true,
    run: () => runCommand(command),
    ...overrides,
  };
}

function Items({ items }: { readonly items: readonly MenuItem[] }) {
  const state = useRunState();
  const statedLocks = new Set<string | undefined>();
  return items.map((item, i) => {
    if (item === 'line') return <DropdownMenu.Separator key={i} className="kit-menu-line" />;
    if ('heading' in item)
      return (
        <DropdownMenu.Label key={i} className="kit-menu-heading">
          {item.heading}
        </DropdownMenu.Label>
      );
    if ('more' in item) {
      const expand = (event: Event): void => {
        event.preventDefault();
        useMenu.setState(({ menu }) => ({ menu: menu && { ...menu, items: items.toSpliced(i, 1, ...item.more) } }));
      };
      return (
        <DropdownMenu.Item key={i} className="kit-item" onSelect={expand}>
          <Ellipsis className="kit-icon" aria-hidden />
          <span className="kit-item-text">More</span>
        </DropdownMenu.Item>
      );
    }
    if ('command' in item && !isCommandOffered(item.command, state)) return null;
    const { label, sentence, icon: Icon, keys, look, needs, disabled, checked, run } = 'command' in item ? toMenuAction(item, state) : item;
    const lock = findLockReason(state, needs);
    // Each lock is explained once, so that the allowed actions stay in view.
    const note = lock === undefined ? sentence : statedLocks.has(lock) ? undefined : lock;
    statedLocks.add(lock);
    return (
      <DropdownMenu.Item
        key={i}
        className="kit-item"
        data-command={keys}
        data-danger={look === 'danger' || undefined}
        data-checked={checked === true || undefined}
        disabled={disabled === true || lock !== undefined}
        title={lock}
        onSelect={run}
      >
        {Icon !== undefined && <Icon className="kit-icon" aria-hidden />}
        <span className="kit-item-text">
          {label}
          {checked === true && <span className="unseen"> (selected)</span>}
          {note !== undefined && <span className="kit-item-note">{note}</span>}
        </span>
        {keys !== undefined && findShortcut(keys)?.causesFault !== true && <KeyHint shortcut={keys} />}
      </DropdownMenu.Item>
    );
  });
}
