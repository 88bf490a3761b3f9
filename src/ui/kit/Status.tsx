// A sentence that changes by itself, or comes by itself: what an act came to, how far something is. It is said in its turn, with all else (ui/state/speech.ts).
import { useEffect, useId, useRef, type ComponentPropsWithoutRef, type RefObject } from 'react';
import { say, unsay } from '../state/speech.ts';

interface StatusProps extends ComponentPropsWithoutRef<'p'> {
  readonly ref?: RefObject<HTMLElement | null>;
  /** A div where it holds more than a paragraph. */
  readonly as?: 'p' | 'div';
  /** How far something is: said only so often. */
  readonly progress?: boolean;
  /** What stands there when it comes is part of the text around it, and only what changes is said. */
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

/** What stands in lines of its own has no spaces between them. */
const wordsIn = (element: HTMLElement | null): string => element?.innerText.replace(/\s+/g, ' ') ?? '';
