import { useEffect, useState, type RefObject } from 'react';

/**
 * Calls `measure` before the next paint, and again when an element is resized or presenter mode changes the font sizes. Returns a function
 * that stops observing.
 */
export function observeSize(elements: readonly Element[], measure: () => void): () => void {
  const sizes = new ResizeObserver(measure);
  for (const element of elements) sizes.observe(element);
  const presenterMode = new MutationObserver(measure);
  presenterMode.observe(document.documentElement, { attributeFilter: ['data-presenter'] });
  return () => {
    sizes.disconnect();
    presenterMode.disconnect();
  };
}

export const fontSizeOf = (element: Element): number => parseFloat(getComputedStyle(element).fontSize);

export interface ElementMetrics {
  readonly width: number;
  readonly rem: number;
  readonly em: number;
}

/** Tracks an element's width, its font size and the root font size, in pixels. */
export function useElementMetrics(ref: RefObject<HTMLElement | null>): ElementMetrics {
  const [measured, setMeasured] = useState<ElementMetrics>({ width: 0, rem: 16, em: 16 });
  useEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    return observeSize([element], () =>
      setMeasured({ width: element.clientWidth, rem: fontSizeOf(document.documentElement), em: fontSizeOf(element) }),
    );
  }, [ref]);
  return measured;
}
