// Main area on larger screens: the guide (lesson, assignment or lecture notes), then the stage, then the log above the events. On a
// portrait tablet the stage is on top. The inspector sits next to the events if there is room, replaces them otherwise, and floats in a
// corner if they are closed, so selecting never shifts the layout. Panels can be resized, closed, and reopened from the right edge.
import { lazy, type ReactNode } from 'react';
import { Group, Panel, Separator } from 'react-resizable-panels';
import { select } from '../../ui/state/actions.ts';
import { showSheet, useGuide, type Guide } from '../../features/homework/state/assigned.ts';
import { leaveLesson, setPanelOpen, useChoices, type PanelName } from '../../ui/state/choices.ts';
import { NoticeBoundary, PanelBoundary } from '../../ui/kit/Boundaries.tsx';
import { PanelClose } from '../../ui/kit/Panel.tsx';
import { Stage } from '../../ui/panels/stage/Stage.tsx';
import { FirstStep } from '../../ui/panels/start/FirstStep.tsx';
import { Bookmarked, NowStrip } from '../../ui/panels/start/NowStrip.tsx';
import type { LayoutMode } from '../../ui/kit/layout-mode.ts';
import { PANEL_TITLES } from './PanelsMenu.tsx';
import { useLayout } from './use-layout.ts';
import './workspace.css';

// Loaded lazily, so that the shell and stage render first.
const LogPanel = lazy(async () => ({ default: (await import('../../ui/panels/log/LogPanel.tsx')).LogPanel }));
export const EventList = lazy(async () => ({ default: (await import('../../ui/panels/events/EventList.tsx')).EventList }));
export const Inspector = lazy(async () => ({ default: (await import('../../ui/panels/inspector/Inspector.tsx')).Inspector }));
const Desk = lazy(async () => ({ default: (await import('../../features/lecture/ui/Desk.tsx')).Desk }));
const FloatingInspector = lazy(async () => ({
  default: (await import('../../ui/panels/inspector/FloatingInspector.tsx')).FloatingInspector,
}));
const LessonPlayer = lazy(async () => ({ default: (await import('../../features/lessons/ui/LessonPlayer.tsx')).LessonPlayer }));
const TaskSheet = lazy(async () => ({ default: (await import('../../features/homework/ui/TaskSheet.tsx')).TaskSheet }));

interface OpenPanels {
  readonly log: boolean;
  readonly events: boolean;
  readonly inspector: boolean;
  /** Whether the inspector floats over a corner. */
  readonly floats: boolean;
}

function useOpenPanels(mode: LayoutMode, guided: boolean): OpenPanels {
  // The editor, the lesson and the stage leave no room for other panels.
  const writing = useChoices((c) => c.drawer === 'writing') && mode !== 'wide';
  const closed = useChoices((c) => c.closed);
  const selected = useChoices((c) => c.selection !== null && c.selection.kind !== 'event');
  const [events, inspector] = [!closed.includes('events'), !closed.includes('inspector')];
  const beside = mode === 'wide' && !guided && events && inspector;
  const instead = selected && inspector && events && !beside;
  if (writing) return { log: false, events: false, inspector: false, floats: false };
  return {
    log: !closed.includes('log'),
    events: events && !instead,
    inspector: beside || instead,
    floats: selected && inspector && !events,
  };
}

export function Workspace({ mode }: { readonly mode: LayoutMode }) {
  const guide = useGuide();
  const open = useOpenPanels(mode, guide !== null);
  return (
    <div className="workspace">
      {mode === 'tablet' ? <Stacked guide={guide} open={open} /> : <SideBySide guide={guide} open={open} />}
      {open.floats && (
        <NoticeBoundary>
          <FloatingInspector />
        </NoticeBoundary>
      )}
      <ClosedPanels />
    </div>
  );
}

interface PanelsProps {
  readonly guide: Guide;
  readonly open: OpenPanels;
}

const isSided = (open: OpenPanels): boolean => open.log || open.events || open.inspector;

function SideBySide({ guide, open }: PanelsProps) {
  const sided = isSided(open);
  const lesson = guide !== null;
  const { key, ...sizes } = useLayout('main', [lesson ? 'lesson' : '', 'stage', sided ? 'side' : ''].filter(Boolean));
  return (
    <Group key={key} {...sizes} orientation="horizontal" className="workspace-group">
      {lesson && (
        // The lesson is wider when there are no side panels.
        <Panel id="lesson" minSize="20%" defaultSize={sided ? '33%' : '44%'}>
          <GuidePanel guide={guide} />
        </Panel>
      )}
      {lesson && <Grip orientation="horizontal" label="Lesson and stage" />}
      <Panel id="stage" minSize="28%" defaultSize={!sided ? (lesson ? '56%' : '100%') : lesson ? '36%' : '57%'}>
        <StageColumn />
      </Panel>
      {sided && <Grip orientation="horizontal" label="Stage and panels" />}
      {sided && (
        <Panel id="side" minSize="22%" defaultSize={lesson ? '31%' : '43%'}>
          <Side open={open} orientation="vertical" />
        </Panel>
      )}
    </Group>
  );
}

/** Tablet layout: the stage on top, with the guide, log and events below it. */
function Stacked({ guide, open }: PanelsProps) {
  const below = guide !== null || isSided(open);
  const { key, ...sizes } = useLayout('stack', ['stage', below ? 'below' : ''].filter(Boolean));
  return (
    <Group key={key} {...sizes} orientation="vertical" className="workspace-group">
      <Panel id="stage" minSize="28%" defaultSize={below ? '52%' : '100%'}>
        <StageColumn />
      </Panel>
      {below && <Grip orientation="vertical" label="Stage and panels" />}
      {below && (
        <Panel id="below" minSize="22%">
          {guide === null ? <Side open={open} orientation="horizontal" /> : <ReadBeside guide={guide} open={open} />}
        </Panel>
      )}
    </Group>
  );
}

function ReadBeside({ guide, open }: PanelsProps) {
  const sided = isSided(open);
  const { key, ...sizes } = useLayout('read', ['lesson', sided ? 'side' : ''].filter(Boolean));
  return (
    <Group key={key} {...sizes} orientation="horizontal" className="workspace-group">
      <Panel id="lesson" minSize="30%" defaultSize={sided ? '50%' : '100%'}>
        <GuidePanel guide={guide} />
      </Panel>
      {sided && <Grip orientation="horizontal" label="Lesson and panels" />}
      {sided && (
        <Panel id="side" minSize="30%">
          <Side open={open} orientation="vertical" log="58%" />
        </Panel>
      )}
    </Group>
  );
}

/** Shows the current guide: a lesson, an assignment or the lecturer's notes. */
export function GuidePanel({ guide }: { readonly guide: Guide }) {
  return (
    <PanelBoundary key={guide} onClose={guide === 'lesson' ? leaveLesson : guide === 'assignment' ? () => showSheet(false) : undefined}>
      {guide === 'lecture' ? <Desk /> : guide === 'assignment' ? <TaskSheet /> : <LessonPlayer />}
    </PanelBoundary>
  );
}

/** The stage, with hints and a description of the current state below it. */
function StageColumn() {
  return (
    <div className="workspace-column" data-part="stage">
      <div className="workspace-stage">
        <PanelBoundary>
          <Stage />
        </PanelBoundary>
      </div>
      <NoticeBoundary>
        <FirstStep />
        <Bookmarked />
        <NowStrip />
      </NoticeBoundary>
    </div>
  );
}

interface SideProps {
  readonly open: OpenPanels;
  readonly orientation: 'horizontal' | 'vertical';
  /** Default size of the log when it shares the area with other panels. */
  readonly log?: string;
}

function Side({ open, orientation, log = '45%' }: SideProps) {
  const lower = open.events || open.inspector;
  const { key, ...sizes } = useLayout(`side-${orientation}`, [open.log ? 'log' : '', lower ? 'lower' : ''].filter(Boolean));
  return (
    <Group key={key} {...sizes} orientation={orientation} className="workspace-group">
      {open.log && (
        <Panel id="log" minSize="20%" defaultSize={lower ? log : '100%'}>
          <Closable name="log">
            <PanelBoundary loading={<PanelComing />}>
              <LogPanel />
            </PanelBoundary>
          </Closable>
        </Panel>
      )}
      {open.log && lower && <Grip orientation={orientation} label="Log and events" />}
      {lower && (
        <Panel id="lower" minSize="20%">
          <Lower open={open} />
        </Panel>
      )}
    </Group>
  );
}

function Lower({ open }: { readonly open: OpenPanels }) {
  const { key, ...sizes } = useLayout('lower', [open.events ? 'events' : '', open.inspector ? 'inspector' : ''].filter(Boolean));
  return (
    <Group key={key} {...sizes} orientation="horizontal" className="workspace-group">
      {open.events && (
        <Panel id="events" minSize="30%">
          <Closable name="events">
            <PanelBoundary loading={<PanelComing />}>
              <EventList />
            </PanelBoundary>
          </Closable>
        </Panel>
      )}
      {open.events && open.inspector && <Grip orientation="horizontal" label="Events and inspector" />}
      {open.inspector && (
        <Panel id="inspector" minSize="30%">
          {/* Closing clears the selection, so the inspector returns with the next one. Closing an empty inspector hides the panel. */}
          <Part name="inspector" onClose={closeInspector}>
            <PanelBoundary>
              <Inspector />
            </PanelBoundary>
          </Part>
        </Panel>
      )}
    </Group>
  );
}

function closeInspector(): void {
  if (useChoices.getState().selection === null) setPanelOpen('inspector', false);
  else select(null);
}

/** Placeholder for a panel whose code is still loading. */
export function PanelComing() {
  return <div className="kit-panel" aria-hidden />;
}

function Closable({ name, children }: { readonly name: PanelName; readonly children: ReactNode }) {
  return (
    <Part name={name} onClose={() => setPanelOpen(name, false)}>
      {children}
    </Part>
  );
}

function Part({ name, onClose, children }: { readonly name: string; readonly onClose: () => void; readonly children: ReactNode }) {
  return (
    <div className="workspace-part" data-part={name}>
      <PanelClose value={onClose}>{children}</PanelClose>
    </div>
  );
}

function Grip({ orientation, label }: { readonly orientation: 'horizontal' | 'vertical'; readonly label: string }) {
  return <Separator className="workspace-grip" data-across={orientation} aria-label={`Divide: ${label}`} />;
}

/** Buttons at the right edge that reopen closed panels. */
function ClosedPanels() {
  const closed = useChoices((c) => c.closed).filter((name) => name !== 'inspector');
  if (closed.length === 0) return null;
  return (
    <div className="workspace-closed" role="group" aria-label="Closed panels">
      {closed.map((name) => (
        <button key={name} type="button" onClick={() => setPanelOpen(name, true)} aria-label={`Show ${PANEL_TITLES[name]}`}>
          {PANEL_TITLES[name]}
        </button>
      ))}
    </div>
  );
}
