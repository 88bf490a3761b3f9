// Canvas of the space-time diagram, with its pointer and keyboard handling and its hover tooltip.
import { useEffect, useLayoutEffect, useRef, useState, type KeyboardEvent, type PointerEvent, type RefObject } from 'react';
import { Waypoints } from 'lucide-react';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { setHoveredCommand } from '../../state/controls/actions.ts';
import { requestRepaint } from '../../state/engine/frame-source.ts';
import { hitTestDiagram, type DiagramHitTestResult } from '../../../core/view/space-time/hit-test.ts';
import { diagramKeyAction, seekToDiagramItem, toggleDiagramSelection, usePanZoom } from './diagram-actions.ts';
import type { DiagramController } from './diagram-controller.ts';
import { useDiagramPainter } from './use-diagram.ts';
import { fontSizeOf, observeSize } from '../../kit/observe-size.ts';
import { useReducedMotion } from '../../kit/reduced-motion.ts';
import { nodeName, type EventNumber } from '../../../base/index.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { summarizeDiagramEvent, describeDiagramMessage } from '../../../core/view/space-time/describe-diagram.ts';
import { currentTerms } from '../../state/engine/run-mode.ts';

interface DiagramCanvasProps {
  readonly diagram: DiagramController;
  /** Error message shown when there is nothing to draw, or ''. */
  readonly error: string;
}

interface HoverState {
  readonly hit: DiagramHitTestResult;
  readonly x: number;
  readonly y: number;
  /** The side of the pointer with more space for the tooltip. `availableWidthPx` is the width of that space in px. */
  readonly side: 'left' | 'right';
  readonly availableWidthPx: number;
  readonly isAbove: boolean;
}

export function DiagramCanvas({ diagram, error }: DiagramCanvasProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const box = useRef<HTMLDivElement>(null);
  const surface = useRef<HTMLDivElement>(null);
  useSize(box, canvas, diagram);
  useDiagramPainter(canvas, box, diagram, useReducedMotion());
  usePanZoom(surface, diagram);
  const [hover, setHover] = useState<HoverState | null>(null);
  const pointer = usePointer(box, diagram, setHover);
  const onKeyDown = (e: KeyboardEvent): void => {
    if (e.ctrlKey || e.metaKey || e.altKey) return;
    const action = diagramKeyAction(diagram, e.key, e.shiftKey);
    if (action === undefined) return;
    e.preventDefault();
    action();
  };
  return (
    <div ref={box} className="space-time-box" onScroll={(e) => diagram.scrollTo(e.currentTarget.scrollTop)}>
      <div className="space-time-ground">
        <div
          ref={surface}
          className="space-time-surface"
          role="application"
          aria-roledescription="diagram"
          aria-label="Space–time diagram"
          aria-describedby="space-time-keys"
          tabIndex={0}
          data-own-keys=""
          data-key-target="space-time"
          onKeyDown={onKeyDown}
          {...pointer}
        >
          <canvas ref={canvas} className="space-time-canvas" aria-hidden />
          {hover !== null && <HoverTooltip hover={hover} />}
          {error !== '' && (
            <div className="space-time-over">
              <EmptyState icon={Waypoints} title="Could not load the diagram" text={error} />
            </div>
          )}
          <span id="space-time-keys" className="unseen">
            Left and Right move between events. Up and Down move between lanes. Shift+Left goes to the event’s cause. Enter moves the
            playhead to the event. Plus and minus zoom, and 0 resets the zoom. Page Up and Page Down scroll. A text description follows.
          </span>
        </div>
      </div>
    </div>
  );
}

function HoverTooltip({ hover }: { readonly hover: HoverState }) {
  const { hit, x, y, side, availableWidthPx, isAbove } = hover;
  const sentence = useEventDescription(diagramItemEventNumber(hit), '');
  if (hit.kind === 'node') return null;
  return (
    <div
      className="space-time-card"
      style={{ left: x, top: y, '--room': `${availableWidthPx}px` }}
      data-side={side}
      data-above={isAbove || undefined}
      aria-hidden
    >
      {describeDiagramItem(hit, sentence)}
    </div>
  );
}

interface PointerHandlers {
  readonly onPointerMove: (e: PointerEvent<Element>) => void;
  readonly onPointerLeave: () => void;
  readonly onClick: (e: {
    readonly clientX: number;
    readonly clientY: number;
    readonly shiftKey: boolean;
    readonly detail: number;
  }) => void;
}

/** Hovering highlights and shows a tooltip. A click selects; Shift+click or a double click seeks to the event. */
function usePointer(
  box: RefObject<HTMLDivElement | null>,
  diagram: DiagramController,
  setHover: (hover: HoverState | null) => void,
): PointerHandlers {
  const last = useRef<DiagramHitTestResult | null>(null);
  const at = (e: { clientX: number; clientY: number }): { x: number; y: number; hit: DiagramHitTestResult | null } => {
    const rect = box.current!.getBoundingClientRect();
    const [x, y] = [e.clientX - rect.left, e.clientY - rect.top];
    return { x, y, hit: diagram.scene === null ? null : hitTestDiagram(diagram.scene, x, y + diagram.scene.scrollTopPx) };
  };
  const point = (hit: DiagramHitTestResult | null, x: number, y: number): void => {
    if (isSameDiagramItem(hit, last.current)) return;
    last.current = hit;
    setHoveredCommand(diagramItemCommandId(hit));
    const { width = 0, height = 0 } = box.current?.getBoundingClientRect() ?? {};
    const side = x > width / 2 ? 'left' : 'right';
    setHover(hit === null ? null : { hit, x, y, side, availableWidthPx: side === 'left' ? x : width - x, isAbove: y > height / 2 });
    requestRepaint();
  };
  return {
    onPointerMove: (e: PointerEvent): void => {
      if (e.buttons !== 0) return point(null, 0, 0);
      const { x, y, hit } = at(e);
      point(hit, x, y);
      (e.currentTarget as HTMLElement).style.cursor = hit === null ? '' : 'pointer';
    },
    onPointerLeave: (): void => point(null, 0, 0),
    onClick: (e: { clientX: number; clientY: number; shiftKey: boolean; detail: number }): void => {
      const { hit } = at(e);
      if (e.shiftKey || e.detail === 2) seekToDiagramItem(hit);
      else if (e.detail < 2) toggleDiagramSelection(hit);
    },
  };
}

/** Keeps the canvas the size of its visible container, regardless of the scrollable height. */
function useSize(box: RefObject<HTMLDivElement | null>, canvas: RefObject<HTMLCanvasElement | null>, diagram: DiagramController): void {
  useLayoutEffect(() => {
    const [holder, element] = [box.current, canvas.current];
    if (holder === null || element === null) return undefined;
    const measure = (): void => {
      const { clientWidth: width, clientHeight: height } = holder;
      const ratio = window.devicePixelRatio;
      element.width = Math.round(width * ratio);
      element.height = Math.round(height * ratio);
      element.style.width = `${width}px`;
      element.style.height = `${height}px`;
      diagram.resize({ width, height, unit: fontSizeOf(holder) });
    };
    measure();
    return observeSize([holder], measure);
  }, [box, canvas, diagram]);
}

// Describes the hovered or selected diagram item. Messages are described locally; event descriptions are fetched from the engine.

/** Debounce delay, so that moving the pointer across events does not request a description for each of them. */
const DEBOUNCE_MS = 70;

/** Fetches an event's description, returning '' until it arrives. `key` identifies the run. */
export function useEventDescription(event: EventNumber | null, key: string): string {
  const requestKey = event === null ? '' : `${key} ${event}`;
  const [found, setFound] = useState({ of: '', text: '' });
  useEffect(() => {
    if (event === null) return undefined;
    let stale = false;
    const timer = setTimeout(() => {
      engine.request('events', { from: event, count: 1 }).then(
        ([e]) => !stale && e !== undefined && setFound({ of: `${key} ${event}`, text: e.text }),
        () => undefined, // On failure, keep the brief local description.
      );
    }, DEBOUNCE_MS);
    return () => {
      stale = true;
      clearTimeout(timer);
    };
  }, [event, key]);
  return found.of === requestKey ? found.text : '';
}

/** Describes a message, node or event. `sentence` is the engine's description of the event; if it is '', a summary is used. */
export function describeDiagramItem(hit: DiagramHitTestResult, sentence: string): string {
  if (hit.kind === 'flight') return describeDiagramMessage(hit.flight);
  if (hit.kind === 'node') return nodeName(hit.node);
  return sentence === '' ? summarizeDiagramEvent(hit.event, currentTerms()) : sentence;
}

/** The event number if the diagram item is an event, otherwise null. */
export const diagramItemEventNumber = (hit: DiagramHitTestResult | null): EventNumber | null =>
  hit?.kind === 'event' ? hit.event.event : null;

function isSameDiagramItem(a: DiagramHitTestResult | null, b: DiagramHitTestResult | null): boolean {
  if (a === null || b === null) return a === b;
  if (a.kind === 'flight') return b.kind === 'flight' && a.flight.id === b.flight.id;
  if (a.kind === 'event') return b.kind === 'event' && a.event.event === b.event.event;
  return b.kind === 'node' && a.node === b.node;
}

/** The item's command ID, such as `c1#7`, or ''. */
function diagramItemCommandId(hit: DiagramHitTestResult | null): string {
  if (hit?.kind === 'flight') return hit.flight.command;
  return hit?.kind === 'event' ? (hit.event.command ?? '') : '';
}
