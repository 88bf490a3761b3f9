// Click and keyboard actions of the space-time diagram: select, seek, step between events, pan and zoom. The selection is shared by all
// views.
import { useEffect, type RefObject } from 'react';
import { select } from 'd3-selection';
import { zoom as makeZoom, zoomIdentity, type D3ZoomEvent } from 'd3-zoom';
import {
  findEventOnAdjacentLane,
  findAdjacentEvent,
  navigableEvents,
  type DiagramHitTestResult,
} from '../../../core/view/space-time/hit-test.ts';
import { MAX_DIAGRAM_SCALE, MIN_DIAGRAM_SCALE, visibleTimeRange } from '../../../core/view/space-time/layout.ts';
import type { DiagramEvent, DiagramMessage } from '../../../core/view/space-time/model.ts';
import { seekToEvent, selectWithoutTabSwitch } from '../../state/controls/actions.ts';
import { listFeatureHooks } from '../../state/feature-registry.ts';
import { latestSimFrame, virtualNow } from '../../state/engine/frame-source.ts';
import { useUiState } from '../../state/ui-state.ts';
import type { DiagramController } from './diagram-controller.ts';

export const DIAGRAM_ZOOM_STEP = 1.6;
const PAGE_PAN_FRACTION = 0.8;

/** Selects the item, or deselects it if it is already selected and `keepSelected` is false. */
export function toggleDiagramSelection(hit: DiagramHitTestResult | null, keepSelected = false): void {
  const { selection: s } = useUiState.getState();
  if (hit === null) return selectWithoutTabSwitch(null);
  if (hit.kind === 'node') {
    const deselect = s?.kind === 'node' && s.node === hit.node && !keepSelected;
    return selectWithoutTabSwitch(deselect ? null : { kind: 'node', node: hit.node });
  }
  if (hit.kind === 'event') {
    const deselect = s?.kind === 'event' && s.event === hit.event.event && !keepSelected;
    return selectWithoutTabSwitch(deselect ? null : { kind: 'event', event: hit.event.event });
  }
  const { id, sentBy } = hit.flight;
  const deselect = s?.kind === 'flight' && s.flight === id && !keepSelected;
  selectWithoutTabSwitch(deselect ? null : { kind: 'flight', flight: id, ...(sentBy === null ? {} : { sentBy }) });
}

/** Seeks to just after the event, or to just after the message was sent. */
export function seekToDiagramItem(hit: DiagramHitTestResult | null): void {
  if (hit === null || hit.kind === 'node') return;
  toggleDiagramSelection(hit, true);
  const event = hit.kind === 'event' ? hit.event.event : hit.flight.sentBy;
  if (event !== null) void seekToEvent(event + 1);
}

/** The current selection as a diagram item, or null if the diagram does not contain it. */
export function findSelectedDiagramItem(diagram: DiagramController): DiagramHitTestResult | null {
  const { selection } = useUiState.getState();
  const scene = diagram.scene;
  if (selection === null || scene === null) return null;
  if (selection.kind === 'event') {
    const event = scene.data.events.find((e) => e.event === selection.event);
    return event === undefined ? null : { kind: 'event', event };
  }
  if (selection.kind !== 'flight') return null;
  const flight = scene.data.flights.find((f) => f.id === selection.flight);
  return flight === undefined ? null : { kind: 'flight', flight };
}

/** Returns the diagram's action for a key, or undefined for an unhandled key. */
export function diagramKeyAction(diagram: DiagramController, key: string, shift: boolean): (() => void) | undefined {
  const actions: Readonly<Record<string, () => void>> = {
    ArrowRight: () => stepInTime(diagram, 1),
    ArrowLeft: () => (shift ? selectCause(diagram) : stepInTime(diagram, -1)),
    ArrowUp: () => stepAcrossLanes(diagram, -1),
    ArrowDown: () => stepAcrossLanes(diagram, 1),
    PageDown: () => diagram.pan(PAGE_PAN_FRACTION),
    PageUp: () => diagram.pan(-PAGE_PAN_FRACTION),
    Enter: () => seekToDiagramItem(findSelectedDiagramItem(diagram)),
    '+': () => zoomDiagram(diagram, DIAGRAM_ZOOM_STEP),
    '-': () => zoomDiagram(diagram, 1 / DIAGRAM_ZOOM_STEP),
    '0': () => resetDiagramView(diagram),
  };
  return actions[key === '=' ? '+' : key];
}

export function zoomDiagram(diagram: DiagramController, factor: number): void {
  diagram.zoom(factor, virtualNow());
  saveDiagramScale(diagram.view?.scale ?? null);
}

export function resetDiagramView(diagram: DiagramController): void {
  const frame = latestSimFrame();
  saveDiagramScale(null);
  if (frame !== null) diagram.reset(frame);
}

/** Opens the export dialog for the visible time range. */
export function exportDiagram({ scene }: DiagramController): void {
  void listFeatureHooks('exportDiagram')[0]?.(scene === null ? null : visibleTimeRange(scene.layout, scene.view));
}

const navigationStops = ({ scene }: DiagramController): readonly DiagramEvent[] =>
  scene === null ? [] : navigableEvents(scene.data, scene.showsHeartbeats);

function stepInTime(diagram: DiagramController, by: 1 | -1): void {
  const { selection } = useUiState.getState();
  const hit = findSelectedDiagramItem(diagram);
  const event = hit?.kind === 'flight' ? endOf(hit.flight, by) : selection?.kind === 'event' ? selection.event : null;
  // If the selected event is outside the loaded range, search for the adjacent event from the playhead.
  const { first = 0, end = 0 } = diagram.scene?.data ?? {};
  const known = event !== null && event >= first && event < end;
  const from = !known ? null : hit?.kind === 'flight' ? event - by : event;
  selectAndReveal(diagram, findAdjacentEvent(navigationStops(diagram), from, virtualNow(), by));
}

/** Stepping forward from a message goes to its delivery or loss; stepping back goes to the event that sent it. */
const endOf = (f: DiagramMessage, by: 1 | -1): number | null => (by === 1 ? f.endedBy : f.sentBy);

function stepAcrossLanes(diagram: DiagramController, by: 1 | -1): void {
  const hit = findSelectedDiagramItem(diagram);
  const scene = diagram.scene;
  if (scene === null) return;
  if (hit?.kind !== 'event') return stepInTime(diagram, by);
  selectAndReveal(diagram, findEventOnAdjacentLane(navigationStops(diagram), scene.layout, hit.event, by));
}

function selectCause(diagram: DiagramController): void {
  const hit = findSelectedDiagramItem(diagram);
  const cause = hit?.kind === 'flight' ? hit.flight.sentBy : hit?.kind === 'event' ? (hit.event.because[0] ?? null) : null;
  if (cause === null) return;
  const found = diagram.scene?.data.events.find((e) => e.event === cause);
  if (found === undefined) selectWithoutTabSwitch({ kind: 'event', event: cause });
  else selectAndReveal(diagram, found);
}

function selectAndReveal(diagram: DiagramController, event: DiagramEvent | null): void {
  if (event === null) return;
  selectWithoutTabSwitch({ kind: 'event', event: event.event });
  diagram.reveal(event.at);
}

// Pans and zooms the diagram with d3-zoom. The wheel zooms around the pointer, Shift+wheel and dragging pan, and two fingers do both. Over
// the lane labels, the wheel scrolls the lanes vertically.

/** Maximum pointer movement, in px, that counts as a click instead of a drag. */
const CLICK_PX = 5;

type Target = HTMLDivElement;

export function usePanZoom(ref: RefObject<Target | null>, diagram: DiagramController): void {
  useEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const gutter = (): number => diagram.scene?.layout.gutterWidth ?? 0;
    const zoom = makeZoom<Target, unknown>()
      .scaleExtent([MIN_DIAGRAM_SCALE, MAX_DIAGRAM_SCALE])
      .clickDistance(CLICK_PX)
      .filter((event: MouseEvent | TouchEvent) => shouldHandleZoom(event, element, gutter()))
      .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<Target, unknown>) => {
        if (diagram.view === null || sourceEvent === null) return;
        const moved = transform.k === diagram.view.scale;
        if (moved) diagram.follow(false);
        diagram.setView({ scale: transform.k, x: transform.x - gutter() });
        if (!moved) saveDiagramScale(transform.k);
      });
    const target = select(element);
    target.call(zoom).on('dblclick.zoom', null).style('touch-action', 'pan-y');
    // Keep d3-zoom's transform in sync when the playhead, keys or buttons move the view.
    const stopWatching = diagram.watchView(({ scale, x }) => {
      element.__zoom = zoomIdentity.translate(x + gutter(), 0).scale(scale);
    });
    const pan = (event: WheelEvent): void => {
      if (!isPanGesture(event)) return;
      event.preventDefault();
      diagram.pan((event.deltaX !== 0 ? event.deltaX : event.deltaY) / Math.max(1, element.clientWidth - gutter()));
    };
    element.addEventListener('wheel', pan, { passive: false });
    return () => {
      target.on('.zoom', null);
      element.removeEventListener('wheel', pan);
      stopWatching();
    };
  }, [ref, diagram]);
}

const isPanGesture = (event: WheelEvent): boolean => !event.ctrlKey && (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY));

function shouldHandleZoom(event: MouseEvent | TouchEvent, element: Target, gutter: number): boolean {
  const x = 'clientX' in event ? event.clientX - element.getBoundingClientRect().left : Infinity;
  if (x < gutter) return false;
  return event instanceof WheelEvent ? !isPanGesture(event) : !('button' in event) || event.button === 0;
}

/** Persists the zoom level for the next time the diagram opens. */
function saveDiagramScale(scale: number | null): void {
  useUiState.setState({ diagramScale: scale });
}
