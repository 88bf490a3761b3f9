import { useEffect, useRef, type RefObject } from 'react';

/** Scrolls to the row of the open submission and focuses it when the teacher returns to the dialog. The row needs `tabIndex={-1}`. */
export function useReturnPoint<Row extends HTMLElement>(isOpen: boolean): RefObject<Row | null> {
  const ref = useRef<Row>(null);
  useEffect(() => {
    if (!isOpen) return undefined;
    // The dialog takes the focus after this effect, and keeps it until the teacher uses one of its controls.
    const frame = requestAnimationFrame(() => {
      const row = ref.current;
      if (row === null || document.activeElement?.contains(row) !== true) return;
      row.scrollIntoView({ block: 'center' });
      row.focus({ preventScroll: true });
    });
    return () => cancelAnimationFrame(frame);
  }, [isOpen]);
  return ref;
}
