// Container for the student's next step in a lesson: the prediction, its feedback or the lesson summary. It sticks below the text if enough
// room remains; otherwise it scrolls with the text and the footer links to it.
import { useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react';
import { create } from 'zustand';
import { observeSize } from '../../../ui/kit/observe-size.ts';

/** Maximum height of the sticky container, as a fraction of the height of the lesson panel's scrollable body. */
const MAX_STICKY_FRACTION = 0.62;

/** Pixels of lesson text that may be hidden before the overflow hint appears. */
const TOLERANCE_PX = 4;

export const useNextStepOffscreen = create<{ readonly offscreen: boolean }>()(() => ({ offscreen: false }));

/** Scrolls to the end whenever `scrollKey` changes, to reveal new content. */
export function LessonNextStep({ scrollKey, children }: { readonly scrollKey: string; readonly children: ReactNode }) {
  const next = useRef<HTMLDivElement>(null);
  useStickyLayout(next);
  const before = useRef(scrollKey);
  useLayoutEffect(() => {
    if (before.current !== scrollKey) scrollToEnd(next.current!);
    before.current = scrollKey;
  }, [scrollKey]);
  return (
    <div ref={next} className="lesson-next">
      {children}
    </div>
  );
}

/** Scrolls to the container below the lesson text, aligning its top if it is taller than the visible area. */
export function scrollToNextStep(): void {
  const next = document.querySelector<HTMLElement>('.lesson-next');
  if (next === null) return;
  const { clientHeight, scrollHeight } = next.parentElement!;
  if (scrollHeight - next.offsetTop <= clientHeight) scrollToEnd(next);
  else next.scrollIntoView({ block: 'start' });
  next.querySelector('h3')?.focus({ preventScroll: true });
}

/** Scrolls the lesson panel all the way down, so that no text remains under the fade-out gradient. */
function scrollToEnd(next: HTMLElement): void {
  updateLayout(next);
  const body = next.parentElement!;
  body.scrollTo({ top: body.scrollHeight });
}

function updateLayout(next: HTMLElement): void {
  const { offsetHeight: height } = next;
  const body = next.parentElement!;
  const sticky = height <= body.clientHeight * MAX_STICKY_FRACTION;
  next.toggleAttribute('data-still', sticky);
  const text = next.previousElementSibling as HTMLElement | null;
  const textEnd = text === null ? 0 : text.offsetTop + text.offsetHeight;
  next.toggleAttribute('data-more', sticky && textEnd > body.scrollTop + body.clientHeight - height + TOLERANCE_PX);
  // Keep focused elements from being hidden behind the sticky container.
  body.style.scrollPaddingBottom = sticky ? `${height}px` : '';
  useNextStepOffscreen.setState({ offscreen: !sticky && next.offsetTop + height / 2 > body.scrollTop + body.clientHeight });
}

function useStickyLayout(ref: RefObject<HTMLDivElement | null>): void {
  useLayoutEffect(() => {
    const next = ref.current!;
    const body = next.parentElement!;
    const update = (): void => updateLayout(next);
    const stopObserving = observeSize([next, body], update);
    body.addEventListener('scroll', update, { passive: true });
    update();
    return () => {
      stopObserving();
      body.removeEventListener('scroll', update);
      body.style.scrollPaddingBottom = '';
      useNextStepOffscreen.setState({ offscreen: false });
    };
  }, [ref]);
}
