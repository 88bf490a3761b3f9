// A dropdown menu for use inside a dialog. The page's shared popup is outside the dialog, so a click on it would close the dialog.
import type { ReactElement } from 'react';
import { DropdownMenu } from 'radix-ui';
import type { MenuAction } from './Menu.tsx';
import './choose.css';

interface DialogMenuProps {
  readonly items: readonly Pick<MenuAction, 'label' | 'sentence' | 'run'>[];
  /** The trigger button. */
  readonly children: ReactElement;
}

export function DialogMenu({ items, children }: DialogMenuProps) {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>{children}</DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className="kit-popup" align="start" sideOffset={4} collisionPadding={8} loop>
          {items.map(({ label, sentence, run }) => (
            <DropdownMenu.Item key={label} className="kit-item" onSelect={run}>
              <span className="kit-item-text">
                {label}
                {sentence !== undefined && <span className="kit-item-note">{sentence}</span>}
              </span>
            </DropdownMenu.Item>
          ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}
