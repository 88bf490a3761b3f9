// Pans and zooms the diagram with d3-zoom. The wheel zooms around the pointer, Shift+wheel and dragging pan, and two fingers do both. Over
// the lane labels, the wheel scrolls the lanes vertically.
import { useEffect, type RefObject } from 'react';
import { select } from 'd3-selection';
import { zoom as makeZoom, zoomIdentity, type D3ZoomEvent } from 'd3-zoom';
import { useUiState } from '../../state/ui-state.ts';
import { MAX_DIAGRAM_SCALE, MIN_DIAGRAM_SCALE } from '../../../core/view/space-time/layout.ts';
import type { DiagramController } from './diagram-controller.ts';

/** Maximum pointer movement, in px, that counts as a click instead of a drag. */
const CLICK_PX = 5;

type Target = HTMLDivElement;

export function usePanZoom(ref: RefObject<Target | null>, diagram: DiagramController): void {
  useEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const gutter = (): number => diagram.scene?.layout.gutter ?? 0;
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
    diagram.onMoved = ({ scale, x }) => {
      element.__zoom = zoomIdentity.translate(x + gutter(), 0).scale(scale);
    };
    if (diagram.view !== null) diagram.onMoved(diagram.view);
    const pan = (event: WheelEvent): void => {
      if (!isPanGesture(event)) return;
      event.preventDefault();
      diagram.pan((event.deltaX !== 0 ? event.deltaX : event.deltaY) / Math.max(1, element.clientWidth - gutter()));
    };
    element.addEventListener('wheel', pan, { passive: false });
    return () => {
      target.on('.zoom', null);
      element.removeEventListener('wheel', pan);
      diagram.onMoved = () => undefined;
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
export function saveDiagramScale(scale: number | null): void {
  useUiState.setState({ diagramScale: scale });
}
