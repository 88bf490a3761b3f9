import { useCallback, useEffect, useRef } from 'react';

const AFTER_LAST_KEY_MILLIS = 400;

/**
 * Saves `typed` with a debounce, and also on unmount and when the page is hidden. Returns a function that saves immediately. `save` must be
 * a no-op if nothing changed.
 */
export function useTyped<T>(typed: T, keep: (typed: T) => void): () => void {
  const latest = useRef({ typed, keep });
  useEffect(() => {
    latest.current = { typed, keep };
  });
  const saved = useRef(typed);
  const now = useCallback(() => {
    // Saving a value twice could overwrite a newer value from another tab.
    if (saved.current === latest.current.typed) return;
    saved.current = latest.current.typed;
    latest.current.keep(saved.current);
  }, []);
  useEffect(() => {
    const timer = setTimeout(now, AFTER_LAST_KEY_MILLIS);
    return () => clearTimeout(timer);
  }, [typed, now]);
  useEffect(() => {
    window.addEventListener('pagehide', now);
    // Phones may close a hidden page without another event.
    document.addEventListener('visibilitychange', now);
    return () => {
      window.removeEventListener('pagehide', now);
      document.removeEventListener('visibilitychange', now);
      now();
    };
  }, [now]);
  return now;
}
