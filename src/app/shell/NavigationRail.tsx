// Navigation rail with one button per drawer: on the left, or at the bottom on phones.
import {
  Activity,
  ChartNoAxesColumn,
  CircleQuestionMark,
  FolderClock,
  Globe,
  GraduationCap,
  HardDrive,
  NotebookPen,
  ShieldCheck,
  SlidersHorizontal,
  Users,
  Waypoints,
  type LucideIcon,
} from 'lucide-react';
import { toggleDrawer, useUiState, type DrawerName } from '../../ui/state/ui-state.ts';
import type { ShortcutName } from '../../ui/state/shortcuts.ts';
import { Tooltip } from '../../ui/kit/Tooltip.tsx';
import './rail.css';

interface RailItem {
  readonly drawer: DrawerName;
  readonly label: string;
  readonly icon: LucideIcon;
  readonly says: string;
  readonly keys?: ShortcutName;
  /** Starts a group. The groups are starting points, settings, results, and the run itself. */
  readonly startsGroup?: true;
}

const ITEMS: readonly RailItem[] = [
  { drawer: 'lessons', label: 'Lessons', icon: GraduationCap, says: 'Lessons on a running cluster, and assignments', keys: 'lessons' },
  { drawer: 'worlds', label: 'Worlds', icon: Globe, says: 'Ready situations to begin from', keys: 'worlds' },
  { drawer: 'cluster', label: 'Cluster', icon: Waypoints, says: 'Nodes, elections, window', startsGroup: true },
  { drawer: 'network', label: 'Network', icon: Activity, says: 'Delay, loss, partitions, regions' },
  { drawer: 'disks', label: 'Disks', icon: HardDrive, says: 'Sync latency, group commit, power failure' },
  { drawer: 'clients', label: 'Clients', icon: Users, says: 'Load, and commands of your own', keys: 'command' },
  {
    drawer: 'checks',
    label: 'Checks',
    icon: ShieldCheck,
    says: 'What is checked at every event, what breaks it, and what can still happen',
    keys: 'search',
    startsGroup: true,
  },
  { drawer: 'numbers', label: 'Numbers', icon: ChartNoAxesColumn, says: 'Costs and speeds measured here, beside a model' },
  { drawer: 'notes', label: 'This run', icon: NotebookPen, says: 'Title, author, notes, bookmarks', startsGroup: true },
  { drawer: 'runs', label: 'My runs', icon: FolderClock, says: 'All runs that this browser keeps for you', keys: 'runs' },
  { drawer: 'help', label: 'Help', icon: CircleQuestionMark, says: 'Signs, words and keys', keys: 'keys' },
];

/** Drawers that share one button on phones and appear as tabs. */
export const CONTROL_DRAWERS: readonly DrawerName[] = ['cluster', 'network', 'disks', 'clients'];

/** Lesson and assignment drawers, which share one rail button and appear as tabs. */
export const LESSON_DRAWERS: readonly DrawerName[] = ['lessons', 'homework'];
/** Checking drawers, which share one rail button and appear as tabs. */
export const CHECK_DRAWERS: readonly DrawerName[] = ['checks', 'search', 'explore'];
/** Run drawers, which share one rail button on phones only. */
export const RUN_DRAWERS: readonly DrawerName[] = ['notes', 'runs'];

/** Returns the open drawer if it belongs to this button, otherwise null. */
function findOpenDrawer(
  { drawer }: RailItem,
  open: DrawerName | null,
  tabs: readonly (readonly DrawerName[])[] = [LESSON_DRAWERS, CHECK_DRAWERS],
): DrawerName | null {
  const behind = tabs.find(([first]) => first === drawer) ?? [drawer];
  return open !== null && behind.includes(open) ? open : null;
}

export function NavigationRail() {
  const open = useUiState((c) => c.drawer);
  return (
    <nav className="rail" aria-label="Drawers" data-part="rail">
      {ITEMS.map((item) => {
        const behind = findOpenDrawer(item, open);
        return <RailButton key={item.drawer} item={item} open={behind !== null} onPress={() => toggleDrawer(behind ?? item.drawer)} />;
      })}
    </nav>
  );
}

export function PhoneNavigationBar() {
  const open = useUiState((c) => c.drawer);
  const tabs = [LESSON_DRAWERS, CHECK_DRAWERS, CONTROL_DRAWERS, RUN_DRAWERS];
  const shown = ITEMS.filter((i) => !CONTROL_DRAWERS.includes(i.drawer) && i.drawer !== 'runs').map((i) =>
    i.drawer === 'notes' ? { ...i, label: 'Runs', says: 'This run, and all that this browser keeps' } : i,
  );
  const controls: RailItem = { drawer: 'cluster', label: 'Controls', icon: SlidersHorizontal, says: 'Cluster, network, disks, clients' };
  return (
    <nav className="rail rail-foot" aria-label="Drawers" data-part="rail">
      {[...shown.slice(0, 2), controls, ...shown.slice(2)].map((item) => {
        const behind = findOpenDrawer(item, open, tabs);
        return <RailButton key={item.label} item={item} open={behind !== null} onPress={() => toggleDrawer(behind ?? item.drawer)} />;
      })}
    </nav>
  );
}

function RailButton({ item, open, onPress }: { readonly item: RailItem; readonly open: boolean; readonly onPress: () => void }) {
  const { label, icon: Icon, says: tooltip, keys, startsGroup: first } = item;
  return (
    <Tooltip text={tooltip} keys={keys} side="right">
      <button
        type="button"
        className="rail-button"
        data-first={first}
        aria-expanded={open}
        aria-controls="drawer"
        aria-label={label}
        onClick={onPress}
      >
        <Icon className="rail-icon" aria-hidden />
        <span className="rail-label">{label}</span>
      </button>
    </Tooltip>
  );
}
