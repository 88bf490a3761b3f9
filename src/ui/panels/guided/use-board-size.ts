// Tracks an element's size and font size in CSS pixels, which depend on the window, the panels and presenter mode.
import { useLayoutEffect, useState, type RefObject } from 'react';
import type { BoardArea } from '../../../core/view/board/board-scene.ts';
import { fontSizeOf, observeSize } from '../../kit/observe-size.ts';

const MIN_TOUCH_TEXT_PIXELS = 12;
/** Equals `--text-2xs` in presenter mode. */
const MIN_PRESENTER_TEXT_REM = 0.9;

function findTextLimit(element: HTMLElement): Pick<BoardArea, 'minFontSize'> {
  // In the audience view, the root font size is the smallest that the class can read.
  const root = document.documentElement;
  if (root.hasAttribute('data-hall')) return { minFontSize: fontSizeOf(root) };
  // The guided view has no limit, because it must fit the cluster, the log and the explanation on a phone's screen.
  if (element.closest('.guided') !== null) return {};
  if (root.hasAttribute('data-presenter')) return { minFontSize: fontSizeOf(root) * MIN_PRESENTER_TEXT_REM };
  return matchMedia('(pointer: coarse)').matches ? { minFontSize: MIN_TOUCH_TEXT_PIXELS } : {};
}

/** Returns null while the element has no area. */
export function useBoardSize(ref: RefObject<HTMLElement | null>): BoardArea | null {
  const [size, setSize] = useState<BoardArea | null>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const measure = (): void => {
      const { width, height } = element.getBoundingClientRect();
      const fontSize = fontSizeOf(element);
      const limit = findTextLimit(element);
      setSize((old) =>
        old?.width === width && old.height === height && old.fontSize === fontSize ? old : { width, height, fontSize, ...limit },
      );
    };
    measure();
    return observeSize([element], measure);
  }, [ref]);
  return size === null || size.width === 0 || size.height === 0 ? null : size;
}
