// Menus whose entries come from the `menu` field of the registered commands.
import { type ReactElement } from 'react';
import { Button } from '../../ui/kit/Button.tsx';
import type { CommandId } from '../../ui/state/feature-registry.ts';
import { Menu, type MenuItem } from '../../ui/kit/Menu.tsx';
import { getCommand, listMenuSections, resolveAppCommandText, TASK_MENUS, type MenuName } from '../../ui/state/controls/commands.ts';
import { useMode, useTerms } from '../../ui/state/engine/run-mode.ts';

export function CommandMenu({ name, children }: { readonly name: MenuName; readonly children: ReactElement }) {
  const texts = useTerms();
  useMode(); // The entries depend on the mode.
  const toItem = (command: CommandId): MenuItem => {
    const { tooltip } = getCommand(command);
    // Only some commands have an icon, so icons would misalign the labels.
    return { command, icon: undefined, sentence: tooltip && resolveAppCommandText(tooltip, texts) };
  };
  const items = listMenuSections(name).flatMap((section): MenuItem[] => ['line', ...section.map(toItem)]);
  return <Menu items={items.slice(1)}>{children}</Menu>;
}

const listUnderHeading = (heading: MenuName): MenuItem[] => [
  'line',
  { heading },
  ...listMenuSections(heading)
    .flat()
    .map((command) => ({ command, icon: undefined })),
];

/** A phone has one menu with everything, which leaves more room for the board. */
export function PhoneMenu() {
  useMode(); // The entries depend on the mode.
  const items: MenuItem[] = [
    { command: 'palette', label: 'Search', icon: undefined },
    { command: 'help' },
    { command: 'share', icon: undefined },
    ...([...TASK_MENUS, 'Protocol'] as const).flatMap(listUnderHeading),
  ];
  return (
    <Menu items={items} align="end">
      <Button aria-label="Menu">Menu</Button>
    </Menu>
  );
}

export function TaskMenu({ name }: { readonly name: (typeof TASK_MENUS)[number] }) {
  return (
    <CommandMenu name={name}>
      <Button variant="quiet" aria-label={name}>
        {name}
      </Button>
    </CommandMenu>
  );
}
