import { useEffect, useEffectEvent, type RefObject } from 'react';

/** Closes something that has opened over the page on Escape, and when the pointer or the focus goes elsewhere. */
export function useLightDismiss(ref: RefObject<HTMLElement | null>, isOpen: boolean, close: () => void): void {
  const onClose = useEffectEvent(close);
  useEffect(() => {
    if (!isOpen) return undefined;
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    const closeOnEscape = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      onClose();
    };
    const closeIfOutside = ({ target }: Event): void => {
      if (!(target instanceof Node && ref.current!.contains(target))) onClose();
    };
    window.addEventListener('keydown', closeOnEscape, options);
    for (const type of ['pointerdown', 'focusin']) window.addEventListener(type, closeIfOutside, options);
    return () => listeners.abort();
  }, [ref, isOpen]);
}
