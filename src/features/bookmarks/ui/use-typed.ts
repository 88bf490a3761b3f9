// Words that are kept as they are typed: a little after the last key, when the field is left, and when it goes from the page.
import { useCallback, useEffect, useRef } from 'react';

const AFTER_LAST_KEY_MILLIS = 400;

/** Call with every change of what was typed; returns what keeps it at once. `keep` must do nothing where nothing differs. */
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
