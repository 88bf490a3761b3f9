// What is to be done next at a stop: the prediction, its reply, the end of the lesson. It stands still under the text for as long as that leaves
// the text room to be read; otherwise it follows the text, and the foot of the lesson leads to it.
import { useLayoutEffect, useRef, type ReactNode, type RefObject } from 'react';
import { create } from 'zustand';

/** Of the height there is, at most so much stands still. */
const MOST_OF_BODY = 0.62;

/** So little of the text may lie under it without being missed. */
const TOLERANCE_PX = 4;

/** Whether it lies below what is seen. */
export const useBelow = create<{ readonly below: boolean }>()(() => ({ below: false }));

/** `follows`: what has just come into it is gone to when this changes. */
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

/** Scrolls to it: to its beginning where it is higher than what is seen. */
export function showNext(): void {
  const next = document.querySelector<HTMLElement>('.lesson-next');
  if (next === null) return;
  const { clientHeight, scrollHeight } = next.parentElement!;
  if (scrollHeight - next.offsetTop <= clientHeight) toEnd(next);
  else next.scrollIntoView({ block: 'start' });
  next.querySelector('h3')?.focus({ preventScroll: true });
}

/** As far as it goes: nothing of what ends there is left in what fades out. */
function toEnd(next: HTMLElement): void {
  stand(next);
  const body = next.parentElement!;
  body.scrollTo({ top: body.scrollHeight });
}

/** Whether it stands still, and whether it is in sight. */
function stand(next: HTMLElement): void {
  const { offsetHeight: height } = next;
  const body = next.parentElement!;
  const still = height <= body.clientHeight * MOST_OF_BODY;
  next.toggleAttribute('data-still', still);
  const text = next.previousElementSibling as HTMLElement | null;
  const textEnd = text === null ? 0 : text.offsetTop + text.offsetHeight;
  next.toggleAttribute('data-more', still && textEnd > body.scrollTop + body.clientHeight - height + TOLERANCE_PX);
  // What takes the focus above must not hide behind it.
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
