// Page header: the world's name, check status, storage status, and actions on the whole run.
import { CircleQuestionMark, Menu as MenuIcon, Monitor, Moon, Presentation, Sun, SunMoon } from 'lucide-react';
import { toggleDrawer, useUiState } from '../../ui/state/ui-state.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { Button, IconButton } from '../../ui/kit/Button.tsx';
import { HeaderButton } from './HeaderButton.tsx';
import { Menu } from '../../ui/kit/Menu.tsx';
import { formatInteger } from '../../base/units.ts';
import { InvariantStatusChip, StorageChip } from './StatusChips.tsx';
import { Logo } from './Logo.tsx';
import { PanelsMenu } from './PanelsMenu.tsx';
import { WorldMenu } from './WorldMenu.tsx';
import type { LayoutMode } from '../../ui/kit/layout-mode.ts';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { MenuItem } from '../../ui/kit/menu.ts';
import './header.css';

const PresentMenu = lazyComponent(async () => (await import('../../features/lecture/ui/PresentMenu.tsx')).PresentMenu);

const THEME_ICON = { system: SunMoon, light: Sun, dark: Moon } as const;
const THEME_LABELS = { system: 'as the system', light: 'light', dark: 'dark' } as const;

export function AppHeader({ mode }: { readonly mode: LayoutMode }) {
  const theme = useUiState((c) => c.theme);
  const seed = useRunState((s) => s.frame?.config.seed);
  const phone = mode === 'phone';
  const small = phone || mode === 'tablet';
  return (
    <header className="shell-header" data-part="header">
      <span className="shell-logo">
        <Logo />
        <h1>Synod</h1>
      </span>
      <WorldMenu />
      {seed !== undefined && !phone && <span className="shell-seed">seed {formatInteger(seed).replaceAll(',', ' ')}</span>}
      <span className="shell-space" />
      <InvariantStatusChip short={phone} />
      {!small && <StorageChip />}
      {mode === 'tablet' && <PanelsMenu />}
      {small ? (
        <MoreMenu />
      ) : (
        <>
          <span className="shell-group">
            <HeaderButton command="compare" caption="Compare" />
            <HeaderButton command="save" caption="Save" />
            <HeaderButton command="export" caption="Export" />
            <HeaderButton command="link" caption="Link" />
            <HeaderButton command="open" caption="Open" />
            <PanelsMenu />
          </span>
          <NoticeBoundary loading={<Button icon={Presentation}>Present</Button>}>
            <PresentMenu />
          </NoticeBoundary>
          <HeaderButton icon={THEME_ICON[theme]} caption="Theme" label={`Theme: ${THEME_LABELS[theme]}`} command="theme" />
        </>
      )}
    </header>
  );
}

/** Overflow menu for header actions that do not fit on a phone or tablet. */
function MoreMenu() {
  const theme = useUiState((c) => c.theme);
  const items: readonly MenuItem[] = [
    { command: 'save' },
    { command: 'export', label: 'Export…' },
    { command: 'link' },
    { command: 'open' },
    'line',
    { command: 'compare' },
    { command: 'whatIf' },
    { command: 'until' },
    { command: 'branches' },
    { command: 'lectureOnOneScreen' },
    { command: 'theme', label: `Theme: ${THEME_LABELS[theme]}`, icon: Monitor },
    { label: 'Help', icon: CircleQuestionMark, run: () => toggleDrawer('help') },
  ];
  // Phones and tablets rarely have a keyboard, so the keys are not shown.
  return (
    <Menu align="end" items={items.map((item) => (item === 'line' ? item : { ...item, keys: undefined }))}>
      <IconButton icon={MenuIcon} label="More" variant="quiet" />
    </Menu>
  );
}
