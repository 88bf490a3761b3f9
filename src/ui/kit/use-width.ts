// Tracks an element's width, its font size and the root font size, in pixels.
import { useEffect, useState, type RefObject } from 'react';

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
    const observer = new ResizeObserver(() =>
      setMeasured({ width: element.clientWidth, rem: fontSize(document.documentElement), em: fontSize(element) }),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref]);
  return measured;
}

const fontSize = (element: HTMLElement): number => parseFloat(getComputedStyle(element).fontSize);
