// Application shell: header, drawer, main area and timeline.
import { useEffect, useState } from 'react';
import { NoticeBoundary, PanelBoundary } from '../../ui/kit/Boundaries.tsx';
import { Drawer } from '../../ui/panels/drawer/Drawer.tsx';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { useNotation } from '../../ui/state/page/notation.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { isFrameRecorded, useRunState } from '../../ui/state/engine/run-state.ts';
import { useReplaceRunPrompt } from '../../ui/state/runs/unsaved-changes.ts';
import { Dialogs } from './Dialogs.tsx';
import { DropZone } from './DropZone.tsx';
import { AppHeader } from './AppHeader.tsx';
import { useLayoutMode, usePhoneLayout, type LayoutMode } from '../../ui/kit/layout-mode.ts';
import { HiddenFileInput } from '../../ui/kit/HiddenFileInput.tsx';
import '../features.ts';
import { useOpeningLink } from '../opening-link.ts';
import './shell.css';
import { StepBar } from '../../ui/panels/guided/StepBar.tsx';
import { GuidedMain } from './GuidedMain.tsx';
import { LiveRegion } from './LiveRegion.tsx';
import { Popups } from './Popups.tsx';
import { StatusRow } from './StatusBanners.tsx';
import { PageNotices } from './PageNotices.tsx';
import { WaitingStatus } from './WaitingStatus.tsx';
import { ActionBar } from '../../ui/panels/guided/ActionBar.tsx';
import { usePermission } from '../../ui/state/page/permissions.ts';

const LazyAudienceView = lazyComponent(async () => (await import('../../addons/classroom/lecture/ui/AudienceView.tsx')).AudienceView);
const LazyRecoveryPanel = lazyComponent(async () => (await import('./OpenRecoveryPanel.tsx')).OpenRecoveryPanel);
const Workspace = lazyComponent(async () => (await import('./Workspace.tsx')).Workspace);
const TransportBar = lazyComponent(async () => (await import('../../ui/panels/transport/TransportBar.tsx')).TransportBar);
const PhoneMain = lazyComponent(async () => (await import('./PhoneMain.tsx')).PhoneMain);
const Timeline = lazyComponent(async () => (await import('../../ui/panels/timeline/Timeline.tsx')).Timeline);
const LazyReplaceRunDialog = lazyComponent(async () => (await import('./ReplaceRunDialog.tsx')).ReplaceRunDialog);

export function Shell() {
  const embed = useUiState((c) => c.embed);
  const mode = useLayoutMode(embed);
  const shape = usePhoneLayout();
  // The projector window has no live region, because the presenter's window makes the announcements.
  const controlsRun = usePermission('controlsRun');
  const showsPrivateNotes = usePermission('showsPrivateNotes');
  const prefersGuided = useUiState((c) => c.view === 'guided');
  const isOpening = useOpeningLink((s) => s.isOpening);
  const title = useRunState((s) => (isOpening ? '' : (s.run?.title ?? '')));
  // The run stays mounted below this cover, so that its code loads meanwhile and it can take the focus.
  const cover = isOpening && <p className="shell-opening">Opening…</p>;
  // A new notation renders everything again. The views that memoize text or shapes are also keyed by it.
  const notation = useNotation((s) => s.displayed);
  // Only the audience view omits the private notes.
  if (!showsPrivateNotes)
    return (
      <>
        <PanelBoundary>
          <LazyAudienceView key={notation} />
        </PanelBoundary>
        {cover}
        <NoticeBoundary>{controlsRun && <LiveRegion />}</NoticeBoundary>
        <ReplaceRunPrompt />
        <Popups />
      </>
    );
  const phone = mode === 'phone' && !embed;
  const guided = embed || prefersGuided;
  return (
    <>
      <SkipLinks />
      <div
        className="shell"
        data-mode={mode}
        data-shape={phone ? shape : undefined}
        data-embed={embed || undefined}
        data-guided={guided || undefined}
        data-opening={isOpening || undefined}
      >
        {embed ? <EmbedStatus /> : <AppHeader isPhone={phone} />}
        <div className="shell-banners">
          <NoticeBoundary>
            <StatusRow place="row" />
          </NoticeBoundary>
        </div>
        <div className="shell-middle">
          {!phone && !embed && (
            <NoticeBoundary>
              <Drawer />
            </NoticeBoundary>
          )}
          <main id="main" className="shell-main" tabIndex={-1} aria-busy={isOpening}>
            {embed && <h1 className="unseen">{title === '' ? 'Synod' : title}</h1>}
            <PanelBoundary key={notation}>
              {guided ? <GuidedMain mode={mode} /> : phone ? <PhoneMain /> : <Workspace mode={mode} />}
            </PanelBoundary>
            <OpeningWatchdog />
            <WaitingStatus />
          </main>
        </div>
        {(!guided || mode === 'phone') && <PlaybackFooter key={notation} mode={mode} guided={guided} />}
        {cover}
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

/** An embed has no header, so its notices and late banners lie over the episodes. */
const EmbedStatus = () => (
  <div className="shell-status">
    <NoticeBoundary>
      <StatusRow place="header" />
    </NoticeBoundary>
    <PageNotices />
  </div>
);

function PlaybackFooter({ mode, guided }: { readonly mode: LayoutMode; readonly guided: boolean }) {
  // A lesson goes on with Next, in All panels too.
  const inLesson = useUiState((c) => c.lesson !== '');
  return (
    <footer id="time" className="shell-time" tabIndex={-1} data-part="time">
      {!guided && mode !== 'phone' && <ActionBar />}
      <NoticeBoundary loading={<div className="shell-track" />}>
        {guided || inLesson ? <StepBar /> : <TransportBar mode={mode} />}
      </NoticeBoundary>
      {!guided && (
        <NoticeBoundary loading={<div className="shell-track" />}>
          <Timeline />
        </NoticeBoundary>
      )}
    </footer>
  );
}

/** Show progress if opening a run takes longer than this. */
const SLOW_OPEN_MS = 3_000;

/** Offers recovery actions when opening a run is slow or fails. They would cover the recorded frame, which has no run to recover. */
function OpeningWatchdog() {
  const stopped = useRunState((s) => s.engine === 'stopped');
  const isOpening = useRunState((s) => (s.engine !== 'ready' || s.opening !== null) && !isFrameRecorded(s));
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

function SkipLinks() {
  return (
    <div className="shell-skips" data-watchable>
      <a href="#time" onClick={(e) => focusInstead(e, '.step-next:enabled', '.step-buttons button:enabled', '#time')}>
        Skip to the playback controls
      </a>
      <a href="#main" onClick={(e) => focusInstead(e, '#main')}>
        Skip to the cluster
      </a>
    </div>
  );
}

/** Focuses the first selector that matches. It does not navigate, because the URL fragment encodes the playhead position. */
function focusInstead(event: { preventDefault: () => void }, ...selectors: string[]): void {
  event.preventDefault();
  selectors
    .map((selector) => document.querySelector<HTMLElement>(selector))
    .find(Boolean)
    ?.focus();
}
