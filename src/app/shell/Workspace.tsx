// Main area on larger screens: the lesson, assignment or lecture notes, then the cluster diagram, then the log above the events. On a
// portrait tablet the diagram is on top. The inspector sits next to the events if there is room, replaces them otherwise, and floats in a
// corner if they are closed, so selecting never shifts the layout. Panels can be resized, closed, and reopened from the right edge.
import { useMemo, type ReactNode } from 'react';
import { Panel, Separator, Group, type Layout, type LayoutChangedMeta } from 'react-resizable-panels';
import { selectItem } from '../../ui/state/actions.ts';
import { setPanelOpen, useUiState, type PanelName } from '../../ui/state/ui-state.ts';
import { NoticeBoundary, PanelBoundary, PanelCloseContext } from '../../ui/kit/Panel.tsx';
import { ClusterPanel } from '../../ui/panels/cluster/ClusterPanel.tsx';
import { StatusStrip } from '../../ui/panels/start/StatusStrip.tsx';
import type { LayoutMode } from '../../ui/kit/layout-mode.ts';
import { lazyComponent, listFeatureHooks, useInstructionPanel, type InstructionPanelSpec } from '../../ui/state/feature-registry.ts';
import { TeachingPanel } from './TeachingPanel.tsx';
import './workspace.css';

// These panels load lazily, so that the app shell and cluster diagram render first.
const LogPanel = lazyComponent(async () => (await import('../../ui/panels/log/LogPanel.tsx')).LogPanel);
export const EventList = lazyComponent(async () => (await import('../../ui/panels/events/EventList.tsx')).EventList);
export const Inspector = lazyComponent(async () => (await import('../../ui/panels/inspector/Inspector.tsx')).Inspector);
const FloatingInspector = lazyComponent(async () => (await import('../../ui/panels/inspector/FloatingInspector.tsx')).FloatingInspector);

export const PANEL_TITLES: Readonly<Record<PanelName, string>> = { log: 'Log', events: 'Events', inspector: 'Selected' };

interface OpenPanels {
  readonly log: boolean;
  readonly events: boolean;
  readonly inspector: boolean;
  /** Whether the inspector is shown as a corner overlay instead of a docked panel. */
  readonly floats: boolean;
}

function useOpenPanels(mode: LayoutMode, guide: InstructionPanelSpec | null): OpenPanels {
  // Except on wide screens, the lesson editor, lesson panel and cluster diagram leave no room for other panels.
  const writing = useUiState((c) => c.drawer === 'writing') && mode !== 'wide';
  const closed = useUiState((c) => c.closed);
  const selected = useUiState((c) => c.selection !== null && c.selection.kind !== 'event');
  const [events, inspector] = [!closed.includes('events'), !closed.includes('inspector')];
  const nextToEvents = mode === 'wide' && guide === null && events && inspector;
  const replacesEvents = selected && inspector && events && !nextToEvents;
  if (writing) return { log: false, events: false, inspector: false, floats: false };
  return {
    log: !closed.includes('log'),
    events: events && !replacesEvents,
    inspector: nextToEvents || replacesEvents,
    floats: selected && inspector && !events,
  };
}

export function Workspace({ mode }: { readonly mode: LayoutMode }) {
  const guide = useInstructionPanel();
  const open = useOpenPanels(mode, guide);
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
  readonly guide: InstructionPanelSpec | null;
  readonly open: OpenPanels;
}

const hasSidePanels = (open: OpenPanels): boolean => open.log || open.events || open.inspector;

function SideBySide({ guide, open }: PanelsProps) {
  const showSide = hasSidePanels(open);
  const lesson = guide !== null;
  return (
    <PanelGroup name="main" panels={[lesson && 'lesson', 'stage', showSide && 'side']} orientation="horizontal">
      {lesson && (
        <Panel id="lesson" minSize="20%" defaultSize={showSide ? '33%' : '44%'}>
          <TeachingPanel guide={guide} />
        </Panel>
      )}
      {lesson && <ResizeHandle orientation="horizontal" label="Lesson and cluster" />}
      <Panel id="stage" minSize="28%" defaultSize={!showSide ? (lesson ? '56%' : '100%') : lesson ? '36%' : '57%'}>
        <ClusterColumn />
      </Panel>
      {showSide && <ResizeHandle orientation="horizontal" label="Cluster and panels" />}
      {showSide && (
        <Panel id="side" minSize="22%" defaultSize={lesson ? '31%' : '43%'}>
          <SidePanels open={open} orientation="vertical" />
        </Panel>
      )}
    </PanelGroup>
  );
}

/** Tablet layout: the cluster diagram on top, with the lesson panel, log and events below it. */
function Stacked({ guide, open }: PanelsProps) {
  const below = guide !== null || hasSidePanels(open);
  return (
    <PanelGroup name="stack" panels={['stage', below && 'below']} orientation="vertical">
      <Panel id="stage" minSize="28%" defaultSize={below ? '52%' : '100%'}>
        <ClusterColumn />
      </Panel>
      {below && <ResizeHandle orientation="vertical" label="Cluster and panels" />}
      {below && (
        <Panel id="below" minSize="22%">
          {guide === null ? <SidePanels open={open} orientation="horizontal" /> : <GuideWithPanels guide={guide} open={open} />}
        </Panel>
      )}
    </PanelGroup>
  );
}

function GuideWithPanels({ guide, open }: PanelsProps & { readonly guide: InstructionPanelSpec }) {
  const showSide = hasSidePanels(open);
  return (
    <PanelGroup name="read" panels={['lesson', showSide && 'side']} orientation="horizontal">
      <Panel id="lesson" minSize="30%" defaultSize={showSide ? '50%' : '100%'}>
        <TeachingPanel guide={guide} />
      </Panel>
      {showSide && <ResizeHandle orientation="horizontal" label="Lesson and panels" />}
      {showSide && (
        <Panel id="side" minSize="30%">
          <SidePanels open={open} orientation="vertical" log="58%" />
        </Panel>
      )}
    </PanelGroup>
  );
}

export function ClusterDiagramHints() {
  return (
    <NoticeBoundary>
      {listFeatureHooks('BoardHint').map((Hint, i) => (
        <Hint key={i} />
      ))}
      <StatusStrip />
    </NoticeBoundary>
  );
}

/** The cluster diagram, with hints and a description of the current state below it. */
function ClusterColumn() {
  return (
    <div className="workspace-column" data-part="stage">
      <div className="workspace-cluster">
        <PanelBoundary>
          <ClusterPanel />
        </PanelBoundary>
      </div>
      <ClusterDiagramHints />
    </div>
  );
}

interface SidePanelsProps {
  readonly open: OpenPanels;
  readonly orientation: 'horizontal' | 'vertical';
  /** Default size of the log when it shares the area with other panels. */
  readonly log?: string;
}

function SidePanels({ open, orientation, log = '45%' }: SidePanelsProps) {
  const lower = open.events || open.inspector;
  return (
    <PanelGroup name={`side-${orientation}`} panels={[open.log && 'log', lower && 'lower']} orientation={orientation}>
      {open.log && (
        <Panel id="log" minSize="20%" defaultSize={lower ? log : '100%'}>
          <Closable name="log">
            <LogPanel />
          </Closable>
        </Panel>
      )}
      {open.log && lower && <ResizeHandle orientation={orientation} label="Log and events" />}
      {lower && (
        <Panel id="lower" minSize="20%">
          <EventsAndInspector open={open} />
        </Panel>
      )}
    </PanelGroup>
  );
}

function EventsAndInspector({ open }: { readonly open: OpenPanels }) {
  return (
    <PanelGroup name="lower" panels={[open.events && 'events', open.inspector && 'inspector']} orientation="horizontal">
      {open.events && (
        <Panel id="events" minSize="30%">
          <Closable name="events">
            <EventList />
          </Closable>
        </Panel>
      )}
      {open.events && open.inspector && <ResizeHandle orientation="horizontal" label="Events and inspector" />}
      {open.inspector && (
        <Panel id="inspector" minSize="30%">
          <DockedInspector />
        </Panel>
      )}
    </PanelGroup>
  );
}

function DockedInspector() {
  return (
    <PanelSlot name="inspector" onClose={closeInspector}>
      <PanelBoundary>
        <Inspector />
      </PanelBoundary>
    </PanelSlot>
  );
}

/** Closing the inspector only clears the selection, so a new selection reopens it. With no selection, closing hides it. */
function closeInspector(): void {
  if (useUiState.getState().selection === null) setPanelOpen('inspector', false);
  else selectItem(null);
}

/** Placeholder for a panel whose code is still loading. */
export function PanelPlaceholder() {
  return <div className="kit-panel" aria-hidden />;
}

function Closable({ name, children }: { readonly name: PanelName; readonly children: ReactNode }) {
  return (
    <PanelSlot name={name} onClose={() => setPanelOpen(name, false)}>
      <PanelBoundary loading={<PanelPlaceholder />}>{children}</PanelBoundary>
    </PanelSlot>
  );
}

function PanelSlot({ name, onClose, children }: { readonly name: string; readonly onClose: () => void; readonly children: ReactNode }) {
  return (
    <div className="workspace-part" data-part={name}>
      <PanelCloseContext value={onClose}>{children}</PanelCloseContext>
    </div>
  );
}

function ResizeHandle({ orientation, label }: { readonly orientation: 'horizontal' | 'vertical'; readonly label: string }) {
  return <Separator className="workspace-grip" data-across={orientation} aria-label={`Resize: ${label}`} />;
}

/** Buttons at the right edge that reopen closed panels. */
function ClosedPanels() {
  const closed = useUiState((c) => c.closed).filter((name) => name !== 'inspector');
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

interface PanelGroupProps {
  readonly name: string;
  /** The ID of each open panel, or false for a closed panel. The group remounts when this list changes. */
  readonly panels: readonly (string | false)[];
  readonly orientation: 'horizontal' | 'vertical';
  readonly children: ReactNode;
}

/** A group of resizable panels. Its sizes are persisted separately for each combination of open panels. */
function PanelGroup({ name, panels, ...rest }: PanelGroupProps) {
  const key = `${name}:${panels.filter(Boolean).join('+')}`;
  const sizes = useMemo(() => {
    const stored = useUiState.getState().layout[key];
    const onLayoutChanged = (layout: Layout, meta: LayoutChangedMeta): void => {
      if (meta.isUserInteraction) useUiState.setState((c) => ({ layout: { ...c.layout, [key]: { ...(meta.requestedLayout ?? layout) } } }));
    };
    return { defaultLayout: stored === undefined ? undefined : { ...stored }, onLayoutChanged };
  }, [key]);
  return <Group key={key} {...sizes} {...rest} className="workspace-group" />;
}
