// Zooms and pans the timeline with d3-zoom. The wheel zooms around the pointer, Shift+wheel pans, and two fingers do both. Single-pointer
// drags are left to the playhead.
import { useEffect, useMemo, useRef, useState, type RefObject } from 'react';
import { select } from 'd3-selection';
import { zoom as makeZoom, zoomIdentity, type ZoomBehavior, type ZoomTransform } from 'd3-zoom';

const MAX_ZOOM = 4000;
export const TIMELINE_ZOOM_STEP = 2;
/** Position of the playhead after the view scrolls to reveal it, as a fraction of the width. */
const REVEAL_POSITION = 0.15;

export interface TimelineZoom {
  readonly transform: ZoomTransform;
  readonly zoomed: boolean;
  readonly reset: () => void;
  /** Zooms by a factor around an x coordinate, which defaults to the middle. */
  readonly by: (factor: number, centerX?: number) => void;
  /** Zooms to a pixel range of the current view. */
  readonly to: (left: number, right: number) => void;
  /** Scrolls the x coordinate into view. */
  readonly reveal: (x: number) => void;
}

export function useTimelineZoom(ref: RefObject<HTMLDivElement | null>, width: number): TimelineZoom {
  const [transform, setTransform] = useState<ZoomTransform>(zoomIdentity);
  const behavior = useRef<ZoomBehavior<HTMLDivElement, unknown> | null>(null);
  const lastWidth = useRef(0);
  useEffect(() => {
    const element = ref.current;
    if (element === null || width === 0) return undefined;
    const zoom = makeZoom<HTMLDivElement, unknown>()
      .scaleExtent([1, MAX_ZOOM])
      .extent([
        [0, 0],
        [width, 1],
      ])
      .translateExtent([
        [0, 0],
        [width, 1],
      ])
      .filter((event: Event) => (event instanceof WheelEvent ? !event.shiftKey && event.deltaX === 0 : isTwoFingers(event)))
      .on('zoom', (event: { transform: ZoomTransform }) => setTransform(event.transform));
    const target = select(element);
    target.call(zoom).on('dblclick.zoom', null);
    // Keep the same time range visible after a resize.
    const { k, x } = element.__zoom;
    if (k > 1) zoom.transform(target, zoomIdentity.translate((x * width) / lastWidth.current, 0).scale(k));
    lastWidth.current = width;
    const pan = (event: WheelEvent): void => {
      if (!event.shiftKey && event.deltaX === 0) return;
      event.preventDefault();
      zoom.translateBy(target, -(event.deltaX !== 0 ? event.deltaX : event.deltaY) / element.__zoom.k, 0);
    };
    element.addEventListener('wheel', pan, { passive: false });
    behavior.current = zoom;
    return () => {
      target.on('.zoom', null);
      element.removeEventListener('wheel', pan);
      behavior.current = null;
    };
  }, [ref, width]);
  const actions = useMemo((): Omit<TimelineZoom, 'transform' | 'zoomed'> => {
    const apply = (action: (zoom: ZoomBehavior<HTMLDivElement, unknown>, element: HTMLDivElement) => void): void => {
      if (behavior.current !== null && ref.current !== null) action(behavior.current, ref.current);
    };
    return {
      reset: () => apply((zoom, element) => zoom.transform(select(element), zoomIdentity)),
      by: (factor, x) => apply((zoom, element) => zoom.scaleBy(select(element), factor, x === undefined ? undefined : [x, 0])),
      to: (left, right) =>
        apply((zoom, element) => {
          const { k } = element.__zoom;
          const factor = Math.min(MAX_ZOOM / k, width / (right - left));
          const [from] = element.__zoom.invert([left, 0]);
          zoom.transform(select(element), zoomIdentity.scale(k * factor).translate(-from, 0));
        }),
      reveal: (x) => apply((zoom, element) => zoom.translateBy(select(element), (width * REVEAL_POSITION - x) / element.__zoom.k, 0)),
    };
  }, [ref, width]);
  return useMemo(() => ({ transform, zoomed: transform.k > 1.001, ...actions }), [transform, actions]);
}

const isTwoFingers = (event: Event): boolean => 'touches' in event && (event as TouchEvent).touches.length > 1;

declare global {
  interface HTMLDivElement {
    /** Current transform, stored on the element by d3-zoom. */
    __zoom: ZoomTransform;
  }
}
