// The page's notices in one row of a fixed height. What does not fit is one press away, in a list that opens over the page.
import { useEffect, useLayoutEffect, useRef, useState, type MouseEvent, type RefObject } from 'react';
import { ChevronDown, ChevronUp } from 'lucide-react';
import type { PageNotice } from '../state/engine/run-state.ts';
import { dismissNotice, sortNotices } from '../state/page/notices.ts';
import { Button } from './Button.tsx';
import { fitNoticeBar } from './fit-notice-bar.ts';
import { listNoticeActions, NoticeCard } from './Notices.tsx';
import { observeSize } from './observe-size.ts';
import { useLightDismiss } from './use-light-dismiss.ts';
import './notice-bar.css';

/** Reading time, set generously for slow readers. */
const BASE_READ_MS = 5_000;
const READ_MS_PER_CHARACTER = 80;
const ACTION_TIME_FACTOR = 3;

export function NoticeBar({ notices }: { readonly notices: readonly PageNotice[] }) {
  return notices.length > 0 && <FilledNoticeBar notices={sortNotices(notices)} />;
}

function FilledNoticeBar({ notices }: { readonly notices: readonly PageNotice[] }) {
  const ref = useRef<HTMLElement>(null);
  const latest = notices[0]!;
  // A new notice closes the list, which would otherwise stay over the board.
  const [openedAt, setOpenedAt] = useState<readonly PageNotice[]>([]);
  const isOpen = openedAt.includes(latest);
  const close = (): void => setOpenedAt([]);
  const isHeld = useIsPointedAtOrFocused(ref, latest);
  useFit(ref, isOpen);
  useLightDismiss(ref, isOpen, close);
  const openFromText = ({ target }: MouseEvent): void => {
    if (ref.current!.dataset['fit'] === 'cut' && target instanceof Element && target.closest('.kit-notice-text')) setOpenedAt(notices);
  };
  const toggle = (
    <Button
      className="notice-more"
      variant="quiet"
      size="sm"
      aria-label={notices.length === 1 ? `More: ${latest.title}` : `All ${notices.length} notices`}
      aria-expanded={isOpen}
      onClick={() => setOpenedAt(isOpen ? [] : notices)}
    >
      <span>{notices.length === 1 ? 'More' : 'All'}</span>
      {notices.length > 1 && notices.length}
      {isOpen ? <ChevronUp className="kit-icon" aria-hidden /> : <ChevronDown className="kit-icon" aria-hidden />}
    </Button>
  );
  return (
    <section ref={ref} className="notice-bar" aria-label="Notices" data-open={isOpen || undefined}>
      <div className="kit-notices" data-watchable role="presentation" onClick={openFromText}>
        {notices.map((notice) => (
          <NoticeCard key={notice.id} notice={notice} onDismiss={() => dismissNotice(notice.id)}>
            {notice === latest && toggle}
            {(notice.tone ?? 'info') === 'info' && notice.progress === undefined && !isHeld && !isOpen && <Expiry notice={notice} />}
          </NoticeCard>
        ))}
      </div>
    </section>
  );
}

/** Dismisses the notice after the time needed to read it. */
function Expiry({ notice }: { readonly notice: PageNotice }) {
  const { id, text } = notice;
  const factor = listNoticeActions(notice).length === 0 ? 1 : ACTION_TIME_FACTOR;
  useEffect(() => {
    const timer = setTimeout(() => dismissNotice(id), (BASE_READ_MS + text.length * READ_MS_PER_CHARACTER) * factor);
    return () => clearTimeout(timer);
  }, [id, text, factor]);
  return null;
}

/** A removed element reports no end of the pointer or the focus, so the result holds only for the same `latest` notice. */
function useIsPointedAtOrFocused(ref: RefObject<HTMLElement | null>, latest: PageNotice): boolean {
  const [held, setHeld] = useState<PageNotice | null>(null);
  useEffect(() => {
    const listeners = new AbortController();
    const { signal } = listeners;
    for (const type of ['pointerenter', 'focusin']) ref.current!.addEventListener(type, () => setHeld(latest), { signal });
    for (const type of ['pointerleave', 'focusout']) ref.current!.addEventListener(type, () => setHeld(null), { signal });
    return () => listeners.abort();
  }, [ref, latest]);
  return held === latest;
}

function useFit(ref: RefObject<HTMLElement | null>, isOpen: boolean): void {
  useLayoutEffect(() => {
    if (isOpen) return undefined;
    const bar = ref.current!;
    fitNoticeBar(bar);
    // Fitting can resize the bar, which the callback of its own observer must not do.
    let frame = 0;
    const stopObserving = observeSize([bar], () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => fitNoticeBar(bar));
    });
    return () => {
      stopObserving();
      cancelAnimationFrame(frame);
    };
  });
}
