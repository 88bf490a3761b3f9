// Menu that shows and hides the panels next to the cluster diagram.
import { LayoutPanelLeft } from 'lucide-react';
import { PANELS, setPanelOpen, useUiState, type PanelName } from '../../ui/state/ui-state.ts';
import { Menu } from '../../ui/kit/Menu.tsx';
import type { MenuItem } from '../../ui/kit/menu.ts';
import { HeaderButton } from './HeaderButton.tsx';

export const PANEL_TITLES: Readonly<Record<PanelName, string>> = { log: 'Log', events: 'Events', inspector: 'Selected' };

export function PanelsMenu() {
  const closed = useUiState((c) => c.closed);
  const hints = useUiState((c) => c.hints);
  const items: MenuItem[] = PANELS.map((name) => ({
    label: `${closed.includes(name) ? 'Show' : 'Hide'} ${PANEL_TITLES[name]}`,
    ...(name === 'inspector' ? { sentence: 'It appears when something is selected.' } : {}),
    run: () => setPanelOpen(name, closed.includes(name)),
  }));
  items.push(
    'line',
    { label: hints ? 'Hide what to try' : 'Show what to try', run: () => useUiState.setState((c) => ({ hints: !c.hints })) },
    { label: 'Sizes as at first', run: () => useUiState.setState({ layout: {}, closed: [] }) },
  );
  return (
    <Menu items={items} align="end">
      <HeaderButton icon={LayoutPanelLeft} caption="Panels" label="Panels" />
    </Menu>
  );
}
