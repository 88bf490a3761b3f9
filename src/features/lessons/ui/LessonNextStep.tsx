// The block below a lesson step's text: the question, its feedback or the lesson summary. The footer links to it while it is out of view.
import { useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react';
import { create } from 'zustand';
import { observeSize } from '../../../ui/kit/observe-size.ts';

export const useNextStepOffscreen = create<{ readonly offscreen: boolean }>()(() => ({ offscreen: false }));

/** Scrolls to its last child whenever `scrollKey` changes, to reveal new content. */
export function LessonNextStep({ scrollKey, children }: { readonly scrollKey: string; readonly children: ReactNode }): ReactNode {
  const next = useRef<HTMLDivElement>(null);
  useOffscreenTracking(next);
  const before = useRef(scrollKey);
  useLayoutEffect(() => {
    if (before.current !== scrollKey) scrollBodyTo(next.current!.lastElementChild as HTMLElement);
    before.current = scrollKey;
  }, [scrollKey]);
  return (
    <div ref={next} className="lesson-next">
      {children}
    </div>
  );
}

export function scrollToNextStep(): void {
  const next = document.querySelector<HTMLElement>('.lesson-next');
  if (next === null) return;
  scrollBodyTo(next);
  next.querySelector('h3')?.focus({ preventScroll: true });
}

/** Scrolls only the lesson panel. `scrollIntoView` would also scroll the page on small screens. */
function scrollBodyTo(element: HTMLElement): void {
  element.closest('.lesson-body')!.scrollTo({ top: element.offsetTop });
}

/** The block counts as offscreen while its end is hidden and scrolling to its top would show more of it. */
function useOffscreenTracking(ref: RefObject<HTMLDivElement | null>): void {
  useLayoutEffect(() => {
    const next = ref.current!;
    const body = next.parentElement!;
    const update = (): void => {
      const isEndHidden = next.offsetTop + next.offsetHeight > body.scrollTop + body.clientHeight + 1;
      useNextStepOffscreen.setState({ offscreen: isEndHidden && next.offsetTop > body.scrollTop + 1 });
    };
    const stopObserving = observeSize([body, ...body.querySelectorAll<HTMLElement>(':scope > *')], update);
    body.addEventListener('scroll', update, { passive: true });
    update();
    return () => {
      stopObserving();
      body.removeEventListener('scroll', update);
      useNextStepOffscreen.setState({ offscreen: false });
    };
  }, [ref]);
}
