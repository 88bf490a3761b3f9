// Commands that act on the page or on the whole run.
import { Download, FolderOpen, Keyboard, Link, Shapes } from 'lucide-react';
import { focusNextRegion } from '../../ui/kit/focus.ts';
import { openFilePicker } from '../../ui/kit/HiddenFileInput.tsx';
import { opensDrawer, type AppCommand } from '../../ui/state/controls/commands.ts';
import type { DrawerName } from '../../ui/state/feature-registry.ts';
import { shareRunAsFile } from '../../ui/state/runs/save-run.ts';
import { copyRunLink, openShareDialog } from '../../ui/state/sharing/share.ts';
import { afterTransitions } from '../../ui/state/playback/transitions.ts';
import { openDialogAfterTransitions } from '../../ui/state/runs/run-scope.ts';
import { cycleTheme, toggleDrawer } from '../../ui/state/ui-state.ts';

/** The drawers of Shift+1 to Shift+9. */
const NUMBERED_DRAWERS: readonly DrawerName[] = [
  'lessons',
  'worlds',
  'cluster',
  'network',
  'disks',
  'clients',
  'checks',
  'numbers',
  'notes',
];

export const PAGE_COMMANDS = {
  worlds: {
    label: 'Browse scenarios',
    tooltip: 'Failovers, partitions, disk failures and more.',
    menu: { name: 'Scenarios', order: 10 },
    shortcut: { key: 'W', group: 'Page', exitsEmbed: true },
    ...opensDrawer('worlds'),
  },
  drawer: {
    label: 'Open Learning path, Scenarios, Cluster, Network, Disks, Clients, Invariants, Metrics or Notes',
    shortcut: { key: 'Shift+1-9', group: 'Page', exitsEmbed: true },
    run: (digit = 1) => toggleDrawer(NUMBERED_DRAWERS[digit - 1]!),
  },
  share: {
    label: 'Share…',
    tooltip: 'A link, a web page, a file, slides or video.',
    keywords: 'embed iframe send publish',
    run: () => afterTransitions(() => Promise.resolve(openShareDialog())),
  },
  exportPage: {
    label: 'Save as a web page…',
    tooltip: 'One HTML file that works offline.',
    keywords: 'standalone share export',
    run: () => afterTransitions(() => Promise.resolve(openShareDialog({ action: 'page' }))),
  },
  save: {
    label: 'Save the run as a file',
    icon: Download,
    tooltip: 'A file that Synod replays exactly.',
    keywords: 'export download trace json',
    shortcut: { key: 'S', group: 'Page' },
    run: () => shareRunAsFile(),
  },
  link: {
    label: 'Copy a link to this run',
    icon: Link,
    tooltip: 'Opens at this step, or where the lecture starts.',
    shortcut: { key: 'Shift+L', group: 'Page' },
    run: copyRunLink,
  },
  open: {
    label: 'Open a file…',
    icon: FolderOpen,
    tooltip: 'A saved run, scenario, lesson or ShiViz log.',
    keywords: 'import load upload trace',
    menu: { name: 'Scenarios', order: 31 },
    shortcut: { key: 'O', group: 'Page' },
    run: openFilePicker,
  },
  theme: {
    label: 'Switch theme: system, light or dark',
    shortcut: { key: 'T', group: 'Page', inAudienceView: true },
    watchable: true,
    run: cycleTheme,
  },
  panels: { label: 'Focus the next panel', shortcut: { key: 'F6', group: 'Page' }, run: focusNextRegion },
  legend: { label: 'Legend', icon: Shapes, tooltip: 'What the colors and symbols mean.', run: () => openDialogAfterTransitions('legend') },
  keys: {
    label: 'Keyboard shortcuts',
    icon: Keyboard,
    shortcut: { key: '?', group: 'Page' },
    run: () => openDialogAfterTransitions('keys'),
  },
} satisfies Record<string, AppCommand>;
