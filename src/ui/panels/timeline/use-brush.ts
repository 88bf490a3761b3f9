// Lets the user drag a range along the time axis with d3-brush, and zooms to it on release.
import { useEffect, useRef, type RefObject } from 'react';
import { brushX } from 'd3-brush';
import { select } from 'd3-selection';

/** A drag shorter than this counts as a click. */
const MIN_DRAG_PX = 6;

/** Calls `to(left, right)` with the selected range in pixels. d3 owns the element's children. */
export function useTimelineBrush(
  ref: RefObject<SVGGElement | null>,
  width: number,
  height: number,
  to: (left: number, right: number) => void,
): void {
  const zoomTo = useRef(to);
  useEffect(() => {
    zoomTo.current = to;
  }, [to]);
  useEffect(() => {
    const group = ref.current;
    if (group === null || width === 0 || height === 0) return undefined;
    const brush = brushX<unknown>()
      .extent([
        [0, 0],
        [width, height],
      ])
      .on('end', (event: { selection: [number, number] | null; sourceEvent: unknown }) => {
        if (event.selection === null) return;
        const [left, right] = event.selection;
        target.call(brush.clear);
        if (right - left >= MIN_DRAG_PX) zoomTo.current(left, right);
      });
    const target = select<SVGGElement, unknown>(group);
    target.call(brush);
    return () => {
      target.on('.brush', null);
      group.replaceChildren();
    };
  }, [ref, width, height]);
}
