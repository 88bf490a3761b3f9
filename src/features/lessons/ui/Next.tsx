// Container for a stop's next step: the prediction, its feedback or the lesson summary. It sticks below the text if enough room remains;
// otherwise it scrolls with the text and the footer links to it.
import { useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react';
import { create } from 'zustand';

/** Maximum fraction of the body's height that the sticky container may take. */
const MOST_OF_BODY = 0.62;

/** Text may be covered by this much before the overflow hint appears. */
const TOLERANCE_PX = 4;

/** Whether the next step is below the visible area. */
export const useBelow = create<{ readonly below: boolean }>()(() => ({ below: false }));

/** Scrolls to the end whenever `scrollKey` changes, to reveal new content. */
export function Next({ follows, children }: { readonly follows: string; readonly children: ReactNode }) {
  const next = useRef<HTMLDivElement>(null);
  useStandingStill(next);
  const before = useRef(follows);
  useLayoutEffect(() => {
    if (before.current !== follows) toEnd(next.current!);
    before.current = follows;
  }, [follows]);
  return (
    <div ref={next} className="lesson-next">
      {children}
    </div>
  );
}

/** Scrolls to the next step, aligning its top if it is taller than the viewport. */
export function showNext(): void {
  const next = document.querySelector<HTMLElement>('.lesson-next');
  if (next === null) return;
  const { clientHeight, scrollHeight } = next.parentElement!;
  if (scrollHeight - next.offsetTop <= clientHeight) toEnd(next);
  else next.scrollIntoView({ block: 'start' });
  next.querySelector('h3')?.focus({ preventScroll: true });
}

/** Scrolls fully to the end, so that no text stays in the fade-out area. */
function toEnd(next: HTMLElement): void {
  stand(next);
  const body = next.parentElement!;
  body.scrollTo({ top: body.scrollHeight });
}

/** Updates whether the container is sticky and whether it is offscreen. */
function stand(next: HTMLElement): void {
  const { offsetHeight: height } = next;
  const body = next.parentElement!;
  const still = height <= body.clientHeight * MOST_OF_BODY;
  next.toggleAttribute('data-still', still);
  const text = next.previousElementSibling as HTMLElement | null;
  const textEnd = text === null ? 0 : text.offsetTop + text.offsetHeight;
  next.toggleAttribute('data-more', still && textEnd > body.scrollTop + body.clientHeight - height + TOLERANCE_PX);
  // Keep focused elements from being hidden behind the sticky container.
  body.style.scrollPaddingBottom = still ? `${height}px` : '';
  useBelow.setState({ below: !still && next.offsetTop + height / 2 > body.scrollTop + body.clientHeight });
}

function useStandingStill(ref: RefObject<HTMLDivElement | null>): void {
  useLayoutEffect(() => {
    const next = ref.current!;
    const body = next.parentElement!;
    const look = (): void => stand(next);
    const sizes = new ResizeObserver(look);
    sizes.observe(next);
    sizes.observe(body);
    body.addEventListener('scroll', look, { passive: true });
    look();
    return () => {
      sizes.disconnect();
      body.removeEventListener('scroll', look);
      body.style.scrollPaddingBottom = '';
      useBelow.setState({ below: false });
    };
  }, [ref]);
}
