// Tracks an element's width, its font size and the root font size, in pixels.
import { useEffect, useState, type RefObject } from 'react';
import { fontSizeOf, observeSize } from './observe-size.ts';

export interface ElementMetrics {
  readonly width: number;
  readonly rem: number;
  readonly em: number;
}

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
