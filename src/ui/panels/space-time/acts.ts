// Click and keyboard actions of the space-time diagram: select, seek, step between events, pan and zoom. The selection is shared by all
// views.
import { seek, selectHere } from '../../state/actions.ts';
import { openDialog, useChoices } from '../../state/choices.ts';
import { changeExport } from '../../../features/export/state/exporting.ts';
import { latestFrame, virtualNow } from '../../state/frame-source.ts';
import { spanOf } from '../../../core/view/space-time/layout.ts';
import type { PastEvent, PastFlight } from '../../../core/view/space-time/model.ts';
import { stepAcross, stepAlong, stops, type Hit } from '../../../core/view/space-time/pick.ts';
import type { Diagram } from './diagram.ts';
import { keepScale } from './use-pan-zoom.ts';

export const ZOOM_STEP = 1.6;
const PAGE = 0.8;

/** Selects the item, or deselects it if it is already selected and `keepSelected` is false. */
export function press(hit: Hit | null, keep = false): void {
  const { selection: s } = useChoices.getState();
  if (hit === null) return selectHere(null);
  if (hit.kind === 'node') {
    const again = s?.kind === 'node' && s.node === hit.node && !keep;
    return selectHere(again ? null : { kind: 'node', node: hit.node });
  }
  if (hit.kind === 'event') {
    const again = s?.kind === 'event' && s.event === hit.event.event && !keep;
    return selectHere(again ? null : { kind: 'event', event: hit.event.event });
  }
  const { id, sentBy } = hit.flight;
  const again = s?.kind === 'flight' && s.flight === id && !keep;
  selectHere(again ? null : { kind: 'flight', flight: id, ...(sentBy === null ? {} : { sentBy }) });
}

/** Seeks to just after the event, or to just after the message was sent. */
export function show(hit: Hit | null): void {
  if (hit === null || hit.kind === 'node') return;
  press(hit, true);
  const event = hit.kind === 'event' ? hit.event.event : hit.flight.sentBy;
  if (event !== null) void seek(event + 1);
}

/** The current selection as a diagram item, or null if the diagram does not contain it. */
export function selectedHit(diagram: Diagram): Hit | null {
  const { selection } = useChoices.getState();
  const scene = diagram.scene;
  if (selection === null || scene === null) return null;
  if (selection.kind === 'event') {
    const event = scene.stretch.events.find((e) => e.event === selection.event);
    return event === undefined ? null : { kind: 'event', event };
  }
  if (selection.kind !== 'flight') return null;
  const flight = scene.stretch.flights.find((f) => f.id === selection.flight);
  return flight === undefined ? null : { kind: 'flight', flight };
}

/** Returns the diagram's action for a key, or undefined for an unhandled key. */
export function keyAct(diagram: Diagram, key: string, shift: boolean): (() => void) | undefined {
  switch (key) {
    case 'ArrowRight':
      return () => along(diagram, 1);
    case 'ArrowLeft':
      return shift ? () => toCause(diagram) : () => along(diagram, -1);
    case 'ArrowUp':
      return () => across(diagram, -1);
    case 'ArrowDown':
      return () => across(diagram, 1);
    case 'PageDown':
      return () => diagram.pan(PAGE);
    case 'PageUp':
      return () => diagram.pan(-PAGE);
    case 'Enter':
      return () => show(selectedHit(diagram));
    case '+':
    case '=':
      return () => zoomBy(diagram, ZOOM_STEP);
    case '-':
      return () => zoomBy(diagram, 1 / ZOOM_STEP);
    case '0':
      return () => asAtFirst(diagram);
    default:
      return undefined;
  }
}

export function zoomBy(diagram: Diagram, factor: number): void {
  diagram.zoom(factor, virtualNow());
  keepScale(diagram.view?.scale ?? null);
}

export function asAtFirst(diagram: Diagram): void {
  const frame = latestFrame();
  keepScale(null);
  if (frame !== null) diagram.reset(frame);
}

/** Opens the export dialog for the visible time range. */
export function exportDiagram({ scene }: Diagram): void {
  changeExport({ format: 'diagram', span: scene === null ? null : spanOf(scene.layout, scene.view) });
  openDialog('export');
}

const stopsOf = (diagram: Diagram): readonly PastEvent[] => {
  const scene = diagram.scene;
  return scene === null ? [] : stops(scene.stretch, scene.heartbeats);
};

function along(diagram: Diagram, by: 1 | -1): void {
  const { selection } = useChoices.getState();
  const hit = selectedHit(diagram);
  const event = hit?.kind === 'flight' ? endOf(hit.flight, by) : selection?.kind === 'event' ? selection.event : null;
  // If the selection is outside the loaded range, start from the playhead.
  const { first = 0, end = 0 } = diagram.scene?.stretch ?? {};
  const known = event !== null && event >= first && event < end;
  const from = !known ? null : hit?.kind === 'flight' ? event - by : event;
  go(diagram, stepAlong(stopsOf(diagram), from, virtualNow(), by));
}

/** Stepping forward from a message goes to the event that ended it; stepping back goes to the event that sent it. */
const endOf = (f: PastFlight, by: 1 | -1): number | null => (by === 1 ? f.endedBy : f.sentBy);

function across(diagram: Diagram, by: 1 | -1): void {
  const hit = selectedHit(diagram);
  const scene = diagram.scene;
  if (scene === null) return;
  if (hit?.kind !== 'event') return along(diagram, by);
  go(diagram, stepAcross(stopsOf(diagram), scene.layout, hit.event, by));
}

/** Selects the cause of the selected item. */
function toCause(diagram: Diagram): void {
  const hit = selectedHit(diagram);
  const cause = hit?.kind === 'flight' ? hit.flight.sentBy : hit?.kind === 'event' ? (hit.event.because[0] ?? null) : null;
  if (cause === null) return;
  const found = diagram.scene?.stretch.events.find((e) => e.event === cause);
  if (found === undefined) selectHere({ kind: 'event', event: cause });
  else go(diagram, found);
}

function go(diagram: Diagram, event: PastEvent | null): void {
  if (event === null) return;
  selectHere({ kind: 'event', event: event.event });
  diagram.reveal(event.at);
}
