// The page's only ARIA live region. Screen readers announce what ui/state/page/announcements.ts adds, and recent announcements can be reread
// here.
import { useEffect } from 'react';
import { useUiState } from '../../ui/state/ui-state.ts';
import { isFrameRecorded, useRunState } from '../../ui/state/engine/run-state.ts';
import { queueAnnouncement, markSpeechInterrupted, useAnnouncements } from '../../ui/state/page/announcements.ts';
import { useOpeningLink } from '../opening-link.ts';
import { announceRunChange, announceSelection } from './announcements.ts';

export function LiveRegion() {
  const announcements = useAnnouncements((s) => s.said);
  useEffect(listen, []);
  // Orca would speak a label of the live region itself before every announcement.
  return (
    <section className="unseen" aria-label="Recent announcements">
      <div role="log" aria-live="polite" data-testid="spoken">
        {announcements.map(({ id, text }) => (
          <p key={id}>{text}</p>
        ))}
      </div>
    </section>
  );
}

/** Screen readers already announce the selection of these elements when they have focus. */
const SELF_ANNOUNCING_SELECTOR = '[data-card], [data-flight], [data-client], [role=grid], .event';

function listen(): () => void {
  // The states on the way to a link's run are not announced. The recorded frame is announced once the engine has sent it too.
  const initial = useRunState.getState();
  let announced = isFrameRecorded(initial) ? { ...initial, frame: null } : initial;
  const announceRun = (): void => {
    if (useOpeningLink.getState().isOpening || isFrameRecorded(useRunState.getState())) return;
    const before = announced;
    announced = useRunState.getState();
    announceRunChange(announced, before);
  };
  const unsubscribers = [
    useOpeningLink.subscribe(announceRun),
    useRunState.subscribe((now, before) => {
      announceRun();
      for (const { id, title, text } of now.notices)
        if (!before.notices.some((n) => n.id === id && n.title === title && n.text === text))
          queueAnnouncement('notice', `${title}. ${text}`, { key: `notice ${id}` });
    }),
    useUiState.subscribe((now, before) => {
      if (
        now.selection !== null &&
        now.selection !== before.selection &&
        (document.activeElement?.closest(SELF_ANNOUNCING_SELECTOR) ?? null) === null
      )
        announceSelection(now.selection);
    }),
  ];
  window.addEventListener('keydown', markSpeechInterrupted, true);
  return () => {
    for (const unsubscribe of unsubscribers) unsubscribe();
    window.removeEventListener('keydown', markSpeechInterrupted, true);
  };
}
