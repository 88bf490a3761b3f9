// A box whose size does not depend on its text. Text that is too long gets smaller, and scrolls only if that is not enough.
import { useLayoutEffect, useRef, type ReactNode } from 'react';
import { observeSize } from './observe-size.ts';
import './fitted-text.css';

const FONT_SCALES = [1, 0.93, 0.86, 0.8, 0.74, 0.66];

function fitText(box: HTMLElement): void {
  box.removeAttribute('data-overflows');
  for (const scale of FONT_SCALES) {
    box.style.setProperty('--font-scale', String(scale));
    if (box.scrollHeight <= box.clientHeight) return box.removeAttribute('tabindex');
  }
  // The keyboard can scroll only what it can focus.
  box.tabIndex = 0;
  box.toggleAttribute('data-overflows', true);
  const { height, lineHeight } = getComputedStyle(box);
  box.style.setProperty('--partial-line', `${parseFloat(height) % parseFloat(lineHeight)}px`);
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
    const fit = (): void => fitText(box);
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
    <div ref={ref} className={`fitted-text ${className}`} data-dimmed={isDimmed || undefined}>
      {children}
    </div>
  );
}
