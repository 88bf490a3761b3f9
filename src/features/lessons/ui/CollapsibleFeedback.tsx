// Holds the feedback above a lesson step's text. In a short panel the feedback is collapsed, so that the start of the text stays visible.
import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { fontSizeOf, observeSize } from '../../../ui/kit/observe-size.ts';
import { Button } from '../../../ui/kit/Button.tsx';

/** Height of the panel's padding, the margins and the first line of text, as a multiple of the font size. */
const RESERVED_EM = 5.5;

/** Must be a child of the lesson panel's body, directly before the step's heading. */
export function CollapsibleFeedback({ children }: { readonly children: ReactNode }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const [maxHeight, setMaxHeight] = useState<number | null>(null);
  const [expanded, setExpanded] = useState(false);
  useLayoutEffect(() => {
    const body = box.current!.parentElement!;
    const heading = box.current!.nextElementSibling as HTMLElement;
    const feedback = box.current!.firstElementChild as HTMLElement;
    const update = (): void => {
      const available = body.clientHeight - heading.offsetHeight - RESERVED_EM * fontSizeOf(body);
      setMaxHeight(feedback.offsetHeight > available ? Math.max(0, available) : null);
    };
    update();
    return observeSize([body, feedback], update);
  }, []);
  const collapsed = maxHeight !== null && !expanded;
  return (
    <div ref={box} className="lesson-feedback" data-collapsed={collapsed || undefined} style={collapsed ? { maxHeight } : undefined}>
      {children}
      {maxHeight !== null && (
        <Button size="sm" aria-expanded={expanded} onClick={() => setExpanded(!expanded)}>
          {expanded ? 'Show less' : 'Show more'}
        </Button>
      )}
    </div>
  );
}
