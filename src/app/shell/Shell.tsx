// Application shell: header, rail, drawer, main area and timeline.
import { lazy, useEffect, useState } from 'react';
import { useChoices } from '../../ui/state/choices.ts';
import { useAsking } from '../../ui/state/replacing.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { NoticeBoundary, PanelBoundary } from '../../ui/kit/Boundaries.tsx';
import { useMenu } from '../../ui/kit/menu.ts';
import { Stage } from '../../ui/panels/stage/Stage.tsx';
import { Transport } from '../../ui/panels/transport/Transport.tsx';
import { Dialogs } from './Dialogs.tsx';
import { DropZone } from './DropZone.tsx';
import { Header } from './Header.tsx';
import { useLayoutMode, usePhoneShape, type LayoutMode } from '../../ui/kit/layout-mode.ts';
import { NoticeArea } from './NoticeArea.tsx';
import { OpenFile } from '../../ui/kit/OpenFile.tsx';
import { PhoneRail, Rail } from './Rail.tsx';
import { Workspace } from './Workspace.tsx';
import './shell.css';

const LiveRegion = lazy(async () => ({ default: (await import('./LiveRegion.tsx')).LiveRegion }));
const Hall = lazy(async () => ({ default: (await import('../../features/lecture/ui/Hall.tsx')).Hall }));
const Bands = lazy(async () => ({ default: (await import('./Bands.tsx')).Bands }));
const Drawer = lazy(async () => ({ default: (await import('./Drawer.tsx')).Drawer }));
const WaysOut = lazy(async () => ({ default: (await import('./WaysOut.tsx')).WaysOut }));
const PhoneMain = lazy(async () => ({ default: (await import('./PhoneMain.tsx')).PhoneMain }));
const Timeline = lazy(async () => ({ default: (await import('../../ui/panels/timeline/Timeline.tsx')).Timeline }));
const MenuPopup = lazy(async () => ({ default: (await import('../../ui/kit/MenuPopup.tsx')).MenuPopup }));
const TooltipPopup = lazy(async () => ({ default: (await import('../../ui/kit/TooltipPopup.tsx')).TooltipPopup }));
const ReplaceDialog = lazy(async () => ({ default: (await import('./ReplaceDialog.tsx')).ReplaceDialog }));

export function Shell() {
  const embed = useChoices((c) => c.embed);
  const mode = useLayoutMode(embed);
  const shape = usePhoneShape();
  // The projector window has no live region, because the presenter's window makes the announcements.
  const ownWindow = useChoices((c) => c.lecture !== 'projector');
  const hall = useChoices((c) => c.lecture === 'hall' || c.lecture === 'projector');
  if (hall)
    return (
      <>
        <PanelBoundary>
          <Hall />
        </PanelBoundary>
        <NoticeBoundary>{ownWindow && <LiveRegion />}</NoticeBoundary>
        <AskToReplace />
        <Popups />
      </>
    );
  const phone = mode === 'phone' && !embed;
  return (
    <>
      <SkipLinks />
      <div className="shell" data-mode={mode} data-shape={phone ? shape : undefined} data-embed={embed || undefined}>
        {!embed && <Header mode={mode} />}
        {phone && shape === 'lying' ? (
          <PhoneRail />
        ) : (
          <NoticeBoundary>
            <Bands />
          </NoticeBoundary>
        )}
        {embed ? <EmbedMiddle /> : <Middle mode={mode} />}
        <footer id="time" className="shell-time" tabIndex={-1} data-part="time">
          <NoticeBoundary>
            <Transport mode={mode} embed={embed} />
          </NoticeBoundary>
          <NoticeBoundary loading={<div className="shell-track" />}>
            <Timeline />
          </NoticeBoundary>
        </footer>
        {phone && shape !== 'lying' && <PhoneRail />}
      </div>
      <NoticeBoundary>
        <LiveRegion />
      </NoticeBoundary>
      <OpenFile />
      <DropZone />
      <Dialogs />
      <AskToReplace />
      <Popups />
    </>
  );
}

function Middle({ mode }: { readonly mode: LayoutMode }) {
  const phone = mode === 'phone';
  return (
    <div className="shell-middle">
      {!phone && <Rail />}
      {!phone && (
        <NoticeBoundary>
          <Drawer />
        </NoticeBoundary>
      )}
      <main id="main" className="shell-main" tabIndex={-1}>
        <PanelBoundary>{phone ? <PhoneMain /> : <Workspace mode={mode} />}</PanelBoundary>
        <NoticeArea />
        <Opening />
      </main>
    </div>
  );
}

/** Main area when embedded in a slide: only the stage. */
function EmbedMiddle() {
  const title = useRunState((s) => s.run?.title ?? '');
  return (
    <div className="shell-middle">
      <main id="main" className="shell-main" tabIndex={-1}>
        <h1 className="unseen">{title === '' ? 'Synod' : title}</h1>
        <PanelBoundary>
          <Stage />
        </PanelBoundary>
        <NoticeArea />
        <Opening />
      </main>
    </div>
  );
}

/** Show progress if opening a run takes longer than this. */
const LONG_MILLIS = 3_000;

/** Offers recovery actions when opening a run is slow or fails. */
function Opening() {
  const stopped = useRunState((s) => s.engine === 'stopped');
  const opens = useRunState((s) => s.engine !== 'ready' || s.opening !== null);
  const [long, setLong] = useState(false);
  useEffect(() => {
    if (!opens) return;
    const timer = setTimeout(() => setLong(true), LONG_MILLIS);
    return () => {
      clearTimeout(timer);
      setLong(false);
    };
  }, [opens]);
  return <NoticeBoundary>{(stopped || (opens && long)) && <WaysOut />}</NoticeBoundary>;
}

/** Also rendered in the audience view, because a lesson may switch to another run. */
function AskToReplace() {
  const asked = useAsking((a) => a.question !== null);
  return <NoticeBoundary>{asked && <ReplaceDialog />}</NoticeBoundary>;
}

/** Loads the menu and tooltip code after the first frame, or when the first menu opens. */
function Popups() {
  const wanted = useMenu((m) => m.open);
  const started = useRunState((s) => s.frame !== null);
  if (!started && !wanted) return null;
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
        Skip to time
      </a>
    </div>
  );
}

/** Moves focus without navigating, because the URL fragment encodes the playhead position. */
function focusInstead(event: { preventDefault: () => void }, id: string): void {
  event.preventDefault();
  document.getElementById(id)?.focus();
}
