import { useCallback, useEffect, useRef } from 'react';

const DEBOUNCE_MS = 400;

/**
 * Saves `typed` with a debounce, and also on unmount and when the page is hidden. Returns a function that saves immediately. `save` must be
 * a no-op if nothing changed.
 */
export function useAutosave<T>(typed: T, save: (typed: T) => void): () => void {
  const latest = useRef({ typed, keep: save });
  useEffect(() => {
    latest.current = { typed, keep: save };
  });
  const saved = useRef(typed);
  const flush = useCallback(() => {
    // Saving a value twice could overwrite a newer value from another tab.
    if (saved.current === latest.current.typed) return;
    saved.current = latest.current.typed;
    latest.current.keep(saved.current);
  }, []);
  useEffect(() => {
    const timer = setTimeout(flush, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [typed, flush]);
  useEffect(() => {
    window.addEventListener('pagehide', flush);
    // Save when the page is hidden, because phones may then close it without firing another event.
    document.addEventListener('visibilitychange', flush);
    return () => {
      window.removeEventListener('pagehide', flush);
      document.removeEventListener('visibilitychange', flush);
      flush();
    };
  }, [flush]);
  return flush;
}
