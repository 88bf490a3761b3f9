// Status text whose changes are announced to screen readers through the shared queue (state/announcements.ts).
import { useEffect, useId, useRef, type ComponentPropsWithoutRef, type RefObject } from 'react';
import { say, unsay } from '../state/speech.ts';

interface StatusProps extends ComponentPropsWithoutRef<'p'> {
  readonly ref?: RefObject<HTMLElement | null>;
  /** Use 'div' for more than a single paragraph. */
  readonly as?: 'p' | 'div';
  /** Throttles announcements, for text that reports progress. */
  readonly progress?: boolean;
  /** Announces only changes, not the initial text. */
  readonly later?: boolean;
}

const BETWEEN_PROGRESS_MILLIS = 10_000;

export function Status({ ref, as = 'p', progress = false, later = false, ...rest }: StatusProps) {
  const own = useRef<HTMLElement>(null);
  const element = ref ?? own;
  const said = useRef<string | null>(later ? null : '');
  const key = useId();
  useEffect(() => {
    const text = element.current!.textContent.trim();
    const before = said.current;
    said.current = text;
    if (before !== null && text !== before)
      say('status', () => wordsIn(element.current), { key, patience: progress ? BETWEEN_PROGRESS_MILLIS : 0 });
  });
  useEffect(() => () => unsay(key), [key]);
  const Tag = as as 'div';
  return <Tag ref={element as RefObject<HTMLDivElement | null>} role="status" aria-live="off" {...rest} />;
}

/** Uses `innerText`, because `textContent` has no whitespace between block elements. */
const wordsIn = (element: HTMLElement | null): string => element?.innerText.replace(/\s+/g, ' ') ?? '';
