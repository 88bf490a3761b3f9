// Commands that act on the page or on the whole run.
import { Download, FolderOpen, Globe, Keyboard, Link } from 'lucide-react';
import { focusNextRegion } from '../../ui/kit/focus-target.ts';
import { openFilePicker } from '../../ui/kit/HiddenFileInput.tsx';
import { copyRunLink, saveRunAsFile } from '../../ui/state/actions.ts';
import type { AppCommand } from '../../ui/state/commands.ts';
import { cycleTheme, openDialog, toggleDrawer } from '../../ui/state/ui-state.ts';
import { listNavigationItems } from '../shell/drawer-groups.ts';

export const PAGE_COMMANDS = {
  worlds: { label: 'Worlds', icon: Globe, shortcut: { key: 'W', group: 'Page', exitsEmbed: true }, run: () => toggleDrawer('worlds') },
  drawer: {
    label: 'Open or close a drawer, from the top',
    shortcut: { key: 'Shift+1-9', group: 'Page', exitsEmbed: true },
    run: toggleRailDrawer,
  },
  save: { label: 'Save the run as a file', icon: Download, shortcut: { key: 'S', group: 'Page' }, run: saveRunAsFile },
  link: { label: 'Copy a link to this run', icon: Link, shortcut: { key: 'Shift+L', group: 'Page' }, run: () => copyRunLink() },
  open: { label: 'Open a saved run', icon: FolderOpen, shortcut: { key: 'O', group: 'Page' }, run: openFilePicker },
  theme: { label: 'Light, dark, or as the system', shortcut: { key: 'T', group: 'Page', inAudienceView: true }, run: cycleTheme },
  panels: { label: 'To the next part of the page', shortcut: { key: 'F6', group: 'Page' }, run: focusNextRegion },
  keys: {
    label: 'List of keys',
    icon: Keyboard,
    shortcut: { key: '?', group: 'Page', description: 'This list of keys' },
    run: () => openDialog('keys'),
  },
} satisfies Record<string, AppCommand>;

function toggleRailDrawer(position = 1): void {
  const item = listNavigationItems(false)[position - 1];
  if (item !== undefined) toggleDrawer(item.drawer);
}
