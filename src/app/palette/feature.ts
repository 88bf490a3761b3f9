// The command palette: one search over commands, settings, scenarios, lessons and help.
import { Search } from 'lucide-react';
import { focusWhenRendered } from '../../ui/kit/focus.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { openDialog } from '../../ui/state/ui-state.ts';

export const paletteManifest: Feature<{ dialogs: 'palette'; commands: 'palette' }> = {
  dialogs: { palette: lazyComponent(async () => (await import('./CommandPalette.tsx')).loadCommandPalette()) },
  commands: {
    palette: {
      label: 'Search',
      icon: Search,
      tooltip: 'Search commands, settings, scenarios, lessons and help',
      shortcut: { key: 'Control+K', group: 'Page', description: 'Open the command palette', exitsEmbed: true, inTextFields: true },
      run: () => {
        openDialog('palette');
        focusWhenRendered('palette', 'field');
      },
    },
  },
};
