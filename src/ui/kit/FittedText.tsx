// A box whose size does not depend on its text. Text that is too long gets smaller, down to `--text-reading`, and then scrolls.
import { useLayoutEffect, useRef, type ReactNode } from 'react';
import { observeSize } from './observe-size.ts';
import './fitted-text.css';

const FONT_SCALES = [1, 0.93, 0.86, 0.8, 0.74, 0.66];

const fits = (box: HTMLElement): boolean => box.scrollHeight <= box.clientHeight;

function markContinuation(box: HTMLElement): void {
  box.toggleAttribute('data-continues', box.scrollTop + box.clientHeight < box.scrollHeight - 1);
}

function fitText(box: HTMLElement): void {
  for (const name of ['data-compact', 'data-continues']) box.removeAttribute(name);
  box.style.removeProperty('--partial-line');
  for (const scale of FONT_SCALES) {
    box.style.setProperty('--font-scale', String(scale));
    if (fits(box)) return box.removeAttribute('tabindex');
  }
  box.toggleAttribute('data-compact', true);
  if (fits(box)) return box.removeAttribute('tabindex');
  // The keyboard can scroll only what it can focus.
  box.tabIndex = 0;
  const { height, lineHeight } = getComputedStyle(box);
  box.style.setProperty('--partial-line', `${parseFloat(height) % parseFloat(lineHeight)}px`);
  markContinuation(box);
}

/** Repeats the last visible line, whose end was covered. */
function scrollToNextLines(box: HTMLElement): void {
  const lineHeight = parseFloat(getComputedStyle(box).lineHeight);
  box.scrollBy(0, Math.max(lineHeight, box.clientHeight - lineHeight));
}

interface FittedTextProps {
  readonly className?: string;
  readonly isDimmed?: boolean;
  readonly children: ReactNode;
}

export function FittedText({ className = '', isDimmed = false, children }: FittedTextProps) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = ref.current!;
    let text = box.textContent;
    const fit = (): void => {
      fitText(box);
      if (box.textContent !== text) box.scrollTop = 0;
      text = box.textContent;
    };
    // Lazy children and browser translation change the text without rendering this component.
    const changes = new MutationObserver(fit);
    changes.observe(box, { childList: true, characterData: true, subtree: true });
    const stopObserving = observeSize([box], fit);
    return () => {
      changes.disconnect();
      stopObserving();
    };
  }, []);
  return (
    <div
      ref={ref}
      className={`fitted-text ${className}`}
      data-dimmed={isDimmed || undefined}
      onScroll={(event) => markContinuation(event.currentTarget)}
    >
      {children}
      <span className="fitted-more" aria-hidden onClick={() => scrollToNextLines(ref.current!)} />
    </div>
  );
}
