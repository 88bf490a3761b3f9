// Header menu that shows the current world's name and offers to restart it, change it or open another.
import { ChevronDown, Dices, NotebookPen, RotateCcw, SlidersHorizontal } from 'lucide-react';
import { openNewCluster } from '../../ui/state/actions.ts';
import { openDrawer } from '../../ui/state/ui-state.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { Menu } from '../../ui/kit/Menu.tsx';

const SEED_RANGE = 100_000;

export function WorldMenu() {
  const title = useRunState((s) => s.run?.title ?? '');
  const config = useRunState((s) => s.frame?.config);
  return (
    <Menu
      items={[
        {
          label: 'Ready worlds',
          sentence: 'Each begins where something is about to happen.',
          command: 'worlds',
          run: () => openDrawer('worlds'),
        },
        {
          label: 'Change this world',
          sentence: 'Nodes, network, disks, clients.',
          icon: SlidersHorizontal,
          run: () => openDrawer('cluster'),
        },
        'line',
        {
          label: 'The same settings from the start',
          sentence: 'A new, empty cluster; the same seed gives the same run.',
          icon: RotateCcw,
          disabled: config === undefined,
          run: () => config !== undefined && void openNewCluster(title, config),
        },
        {
          label: 'The same settings, another seed',
          sentence: 'Every random choice falls anew.',
          icon: Dices,
          disabled: config === undefined,
          run: () => config !== undefined && void openNewCluster(title, { ...config, seed: (config.seed * 31 + 17) % SEED_RANGE }),
        },
        { label: 'About this run', sentence: 'Title, author, notes, bookmarks.', icon: NotebookPen, run: () => openDrawer('notes') },
        'line',
        {
          command: 'runs',
          sentence: 'All that this browser keeps. Opening one never replaces another.',
          run: () => openDrawer('runs'),
        },
        { command: 'open' },
      ]}
    >
      <button type="button" className="shell-world" aria-label={`World: ${title}`}>
        <span className="shell-world-title">{title === '' ? 'Starting' : title}</span>
        <ChevronDown className="kit-icon" aria-hidden />
      </button>
    </Menu>
  );
}
