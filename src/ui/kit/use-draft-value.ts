import { useEffect, useEffectEvent, useRef, useState } from 'react';

/** Longer than the time between two presses in a burst, and than the usual delay before a held key repeats. */
const BURST_GAP_MS = 600;

interface DraftValue<T> {
  /** The value to show until it has been applied, or null. */
  readonly draft: T | null;
  /** Applies the value unless another one follows shortly. */
  readonly commitSoon: (value: T) => void;
  /** Commits the pending draft immediately, if there is one. */
  readonly flush: () => void;
}

/** Shows a control's new value at once, and applies a burst of changes as one. */
export function useDraftValue<T>(apply: (value: T) => Promise<unknown>): DraftValue<T> {
  const [draft, setDraft] = useState<T | null>(null);
  const waiting = useRef<{ readonly value: T; readonly timer: number } | null>(null);
  const flush = (): void => {
    if (waiting.current === null) return;
    const { value, timer } = waiting.current;
    waiting.current = null;
    window.clearTimeout(timer);
    void apply(value).then(() => setDraft((shown) => (shown === value ? null : shown)));
  };
  const commitSoon = (value: T): void => {
    window.clearTimeout(waiting.current?.timer);
    waiting.current = { value, timer: window.setTimeout(flush, BURST_GAP_MS) };
    setDraft(value);
  };
  const flushOnUnmount = useEffectEvent(flush);
  useEffect(() => () => flushOnUnmount(), []);
  return { draft, commitSoon, flush };
}
