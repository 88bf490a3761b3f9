// Application shell: header, drawer, main area and timeline.
import { useEffect, useState } from 'react';
import { useUiState } from '../../ui/state/ui-state.ts';
import { useReplaceRunPrompt } from '../../ui/state/confirm-replace.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { NoticeBoundary, PanelBoundary } from '../../ui/kit/Boundaries.tsx';
import { useMenu } from '../../ui/kit/menu.ts';
import { Stage } from '../../ui/panels/stage/Stage.tsx';
import { TransportBar } from '../../ui/panels/transport/TransportBar.tsx';
import { Dialogs } from './Dialogs.tsx';
import { DropZone } from './DropZone.tsx';
import { AppHeader } from './AppHeader.tsx';
import { useLayoutMode, usePhoneLayout, type LayoutMode } from '../../ui/kit/layout-mode.ts';
import { NoticeArea } from './NoticeArea.tsx';
import { HiddenFileInput } from '../../ui/kit/HiddenFileInput.tsx';
import { TaskMenus } from './CommandMenu.tsx';
import { Workspace } from './Workspace.tsx';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import '../features.ts';
import './shell.css';

const LiveRegion = lazyComponent(async () => (await import('./LiveRegion.tsx')).LiveRegion);
const LazyAudienceView = lazyComponent(async () => (await import('../../features/lecture/ui/AudienceView.tsx')).AudienceView);
const LazyStatusBanners = lazyComponent(async () => (await import('./StatusBanners.tsx')).StatusBanners);
const Drawer = lazyComponent(async () => (await import('./Drawer.tsx')).Drawer);
const LazyRecoveryPanel = lazyComponent(async () => (await import('./OpenRecoveryPanel.tsx')).OpenRecoveryPanel);
const PhoneMain = lazyComponent(async () => (await import('./PhoneMain.tsx')).PhoneMain);
const Timeline = lazyComponent(async () => (await import('../../ui/panels/timeline/Timeline.tsx')).Timeline);
const MenuPopup = lazyComponent(async () => (await import('../../ui/kit/MenuPopup.tsx')).MenuPopup);
const TooltipPopup = lazyComponent(async () => (await import('../../ui/kit/TooltipPopup.tsx')).TooltipPopup);
const LazyReplaceRunDialog = lazyComponent(async () => (await import('./ReplaceRunDialog.tsx')).ReplaceRunDialog);

export function Shell() {
  const embed = useUiState((c) => c.embed);
  const mode = useLayoutMode(embed);
  const shape = usePhoneLayout();
  // The projector window has no live region, because the presenter's window makes the announcements.
  const ownWindow = useUiState((c) => c.lecture !== 'projector');
  const isAudienceView = useUiState((c) => c.lecture === 'hall' || c.lecture === 'projector');
  if (isAudienceView)
    return (
      <>
        <PanelBoundary>
          <LazyAudienceView />
        </PanelBoundary>
        <NoticeBoundary>{ownWindow && <LiveRegion />}</NoticeBoundary>
        <ReplaceRunPrompt />
        <Popups />
      </>
    );
  const phone = mode === 'phone' && !embed;
  const landscapePhone = phone && shape === 'lying';
  const hasBottomMenus = !embed && !landscapePhone && (phone || mode === 'tablet');
  return (
    <>
      <SkipLinks />
      <div className="shell" data-mode={mode} data-shape={phone ? shape : undefined} data-embed={embed || undefined}>
        {!embed && <AppHeader mode={mode} />}
        {landscapePhone ? (
          <TaskMenus bar />
        ) : (
          <NoticeBoundary>
            <LazyStatusBanners />
          </NoticeBoundary>
        )}
        {embed ? <EmbedMainArea /> : <MainArea mode={mode} />}
        <footer id="time" className="shell-time" tabIndex={-1} data-part="time">
          <NoticeBoundary>
            <TransportBar mode={mode} embed={embed} />
          </NoticeBoundary>
          <NoticeBoundary loading={<div className="shell-track" />}>
            <Timeline />
          </NoticeBoundary>
        </footer>
        {hasBottomMenus && <TaskMenus bar />}
      </div>
      <NoticeBoundary>
        <LiveRegion />
      </NoticeBoundary>
      <HiddenFileInput />
      <DropZone />
      <Dialogs />
      <ReplaceRunPrompt />
      <Popups />
    </>
  );
}

function MainArea({ mode }: { readonly mode: LayoutMode }) {
  const phone = mode === 'phone';
  return (
    <div className="shell-middle">
      {!phone && (
        <NoticeBoundary>
          <Drawer />
        </NoticeBoundary>
      )}
      <main id="main" className="shell-main" tabIndex={-1}>
        <PanelBoundary>{phone ? <PhoneMain /> : <Workspace mode={mode} />}</PanelBoundary>
        <NoticeArea />
        <OpeningWatchdog />
      </main>
    </div>
  );
}

/** Main area when the app is embedded in a slide: only the cluster diagram. */
function EmbedMainArea() {
  const title = useRunState((s) => s.run?.title ?? '');
  return (
    <div className="shell-middle">
      <main id="main" className="shell-main" tabIndex={-1}>
        <h1 className="unseen">{title === '' ? 'Synod' : title}</h1>
        <PanelBoundary>
          <Stage />
        </PanelBoundary>
        <NoticeArea />
        <OpeningWatchdog />
      </main>
    </div>
  );
}

/** Show progress if opening a run takes longer than this. */
const SLOW_OPEN_MS = 3_000;

/** Offers recovery actions when opening a run is slow or fails. */
function OpeningWatchdog() {
  const stopped = useRunState((s) => s.engine === 'stopped');
  const isOpening = useRunState((s) => s.engine !== 'ready' || s.opening !== null);
  const [slow, setSlow] = useState(false);
  useEffect(() => {
    if (!isOpening) return;
    const timer = setTimeout(() => setSlow(true), SLOW_OPEN_MS);
    return () => {
      clearTimeout(timer);
      setSlow(false);
    };
  }, [isOpening]);
  return <NoticeBoundary>{(stopped || (isOpening && slow)) && <LazyRecoveryPanel />}</NoticeBoundary>;
}

/** This prompt is also rendered in a lecture's audience view, because a lesson may switch to another run. */
function ReplaceRunPrompt() {
  const pending = useReplaceRunPrompt((a) => a.question !== null);
  return <NoticeBoundary>{pending && <LazyReplaceRunDialog />}</NoticeBoundary>;
}

/** Loads the menu and tooltip code once the simulation is first displayed, or when the first menu opens. */
function Popups() {
  const menuOpen = useMenu((m) => m.open);
  const started = useRunState((s) => s.frame !== null);
  if (!started && !menuOpen) return null;
  return (
    <NoticeBoundary>
      <MenuPopup />
      <TooltipPopup />
    </NoticeBoundary>
  );
}

function SkipLinks() {
  return (
    <div className="shell-skips">
      <a href="#main" onClick={(e) => focusInstead(e, 'main')}>
        Skip to the cluster
      </a>
      <a href="#time" onClick={(e) => focusInstead(e, 'time')}>
        Skip to the playback controls
      </a>
    </div>
  );
}

/** Moves focus without navigating, because the URL fragment encodes the playhead position. */
function focusInstead(event: { preventDefault: () => void }, id: string): void {
  event.preventDefault();
  document.getElementById(id)?.focus();
}
