// Page header: the world's name, check status, storage status, and actions on the whole run.
import {
  CircleQuestionMark,
  Download,
  FileOutput,
  FolderOpen,
  GitCompareArrows,
  GitFork,
  Goal,
  Link,
  Menu as MenuIcon,
  Monitor,
  Moon,
  Presentation,
  Scale,
  Sun,
  SunMoon,
} from 'lucide-react';
import { copyRunLink, saveRunAsFile } from '../../ui/state/actions.ts';
import { cycleTheme, openDialog, toggleDrawer, useUiState } from '../../ui/state/ui-state.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { Button, IconButton } from '../../ui/kit/Button.tsx';
import { HeaderButton } from './HeaderButton.tsx';
import { Menu } from '../../ui/kit/Menu.tsx';
import { formatInteger } from '../../base/units.ts';
import { openFilePicker } from '../../ui/kit/HiddenFileInput.tsx';
import { ChecksChip, StorageChip } from './StatusChips.tsx';
import { Logo } from './Logo.tsx';
import { PanelsMenu } from './PanelsMenu.tsx';
import { WorldMenu } from './WorldMenu.tsx';
import type { LayoutMode } from '../../ui/kit/layout-mode.ts';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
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
      <ChecksChip short={phone} />
      {!small && <StorageChip />}
      {mode === 'tablet' && <PanelsMenu />}
      {small ? (
        <MoreMenu />
      ) : (
        <>
          <span className="shell-group">
            <HeaderButton
              icon={Scale}
              caption="Compare"
              label="Compare regions and protocols"
              tooltip="Where should the leader be? Paxos or Raft? Measured on the spot"
              onClick={() => openDialog('compare')}
            />
            <HeaderButton icon={Download} caption="Save" label="Save the run as a file" keys="save" onClick={() => void saveRunAsFile()} />
            <HeaderButton
              icon={FileOutput}
              caption="Export"
              label="Export"
              tooltip="Export pictures, a film, or texts for other tools"
              keys="export"
              onClick={() => openDialog('export')}
            />
            <HeaderButton icon={Link} caption="Link" label="Copy a link to this run" keys="link" onClick={() => void copyRunLink()} />
            <HeaderButton icon={FolderOpen} caption="Open" label="Open a saved run" keys="open" onClick={openFilePicker} />
            <PanelsMenu />
          </span>
          <NoticeBoundary loading={<Button icon={Presentation}>Present</Button>}>
            <PresentMenu />
          </NoticeBoundary>
          <HeaderButton
            icon={THEME_ICON[theme]}
            caption="Theme"
            label={`Theme: ${THEME_LABELS[theme]}`}
            keys="theme"
            onClick={cycleTheme}
          />
        </>
      )}
    </header>
  );
}

/** Overflow menu for header actions that do not fit on a phone or tablet. */
function MoreMenu() {
  const theme = useUiState((c) => c.theme);
  return (
    <Menu
      align="end"
      items={[
        { label: 'Save the run as a file', icon: Download, run: () => void saveRunAsFile() },
        { label: 'Export…', icon: FileOutput, run: () => openDialog('export') },
        { label: 'Copy a link to this run', icon: Link, run: () => void copyRunLink() },
        { label: 'Open a saved run', icon: FolderOpen, run: openFilePicker },
        'line',
        { label: 'Compare regions and protocols', icon: Scale, run: () => openDialog('compare') },
        { label: 'What if…', icon: GitCompareArrows, run: () => openDialog('what-if') },
        { label: 'Go on until…', icon: Goal, run: () => openDialog('until') },
        { label: 'All branches', icon: GitFork, run: () => openDialog('branches') },
        {
          label: 'Present to a class',
          icon: Presentation,
          run: () => void import('../../features/lecture/state/projector-window.ts').then((w) => w.startPresenting('one')),
        },
        { label: `Theme: ${THEME_LABELS[theme]}`, icon: Monitor, run: cycleTheme },
        { label: 'Help', icon: CircleQuestionMark, run: () => toggleDrawer('help') },
      ]}
    >
      <IconButton icon={MenuIcon} label="More" variant="quiet" />
    </Menu>
  );
}
