// Menus whose entries come from the `menu` field of the registered commands.
import { type ReactElement } from 'react';
import { Button } from '../../ui/kit/Button.tsx';
import type { CommandId } from '../../ui/state/feature-registry.ts';
import { Menu, type MenuItem } from '../../ui/kit/Menu.tsx';
import {
  getCommand,
  listMenuSections,
  resolveAppCommandText,
  TASK_MENU_GROUPS,
  TASK_MENUS,
  type MenuName,
} from '../../ui/state/controls/commands.ts';
import { useMode, useTerms } from '../../ui/state/engine/run-mode.ts';
import { secondStageComponent } from '../../ui/panels/load-second-stage.ts';

const OpenRunSummary = secondStageComponent((stage) => stage.OpenRunSummary);
const SHARED_STEPS_NOTE: MenuItem = { note: <OpenRunSummary /> };

export function CommandMenu({ groups, children }: { readonly groups: readonly MenuName[]; readonly children: ReactElement }) {
  const texts = useTerms();
  useMode(); // The entries depend on the mode.
  const toItem = (command: CommandId): MenuItem => {
    const { tooltip } = getCommand(command);
    // Only some commands have an icon, so icons would misalign the labels.
    return { command, icon: undefined, sentence: tooltip && resolveAppCommandText(tooltip, texts) };
  };
  const items =
    groups.length > 1
      ? listUnderHeadings(groups, toItem)
      : listMenuSections(groups[0]!).flatMap((section): MenuItem[] => ['line', ...section.map(toItem)]);
  return <Menu items={[...items.slice(1), ...(groups.includes('Share') ? [SHARED_STEPS_NOTE] : [])]}>{children}</Menu>;
}

const listUnderHeadings = (groups: readonly MenuName[], toItem: (command: CommandId) => MenuItem): MenuItem[] =>
  groups.flatMap((heading): MenuItem[] => ['line', { heading }, ...listMenuSections(heading).flat().map(toItem)]);

/** A phone has one menu with everything, which leaves more room for the board. */
export function PhoneMenu() {
  useMode(); // The entries depend on the mode.
  const items: MenuItem[] = [
    { command: 'palette', label: 'Search', icon: undefined },
    { command: 'help' },
    ...listUnderHeadings([...TASK_MENU_GROUPS, 'Protocol', 'Share'], (command) => ({ command, icon: undefined })),
    SHARED_STEPS_NOTE,
  ];
  return (
    <Menu items={items} align="end">
      <Button aria-label="Menu">Menu</Button>
    </Menu>
  );
}

export function TaskMenu({ name }: { readonly name: keyof typeof TASK_MENUS }) {
  return (
    <CommandMenu groups={TASK_MENUS[name]}>
      <Button variant="quiet" aria-label={name}>
        {name}
      </Button>
    </CommandMenu>
  );
}
