// The page's only ARIA live region. Screen readers announce what ui/state/speech.ts adds, and recent announcements can be reread here.
import { useEffect } from 'react';
import { useChoices } from '../../ui/state/choices.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { say, silenced, useSpeech } from '../../ui/state/speech.ts';
import { hearRun, hearSelection } from './news.ts';

export function LiveRegion() {
  const said = useSpeech((s) => s.said);
  useEffect(listen, []);
  return (
    <div className="unseen" role="log" aria-live="polite" aria-label="What was said last" data-testid="spoken">
      {said.map(({ id, text }) => (
        <p key={id}>{text}</p>
      ))}
    </div>
  );
}

/** Screen readers already announce the selection of these elements when they have focus. */
const OWN_WORDS = '[data-card], [data-flight], [data-client], [role=grid], .event';

function listen(): () => void {
  const stops = [
    useRunState.subscribe((now, before) => {
      hearRun(now, before);
      for (const { id, title, text } of now.notices)
        if (!before.notices.some((n) => n.id === id && n.title === title && n.text === text))
          say('notice', `${title}. ${text}`, { key: `notice ${id}` });
    }),
    useChoices.subscribe((now, before) => {
      if (now.selection !== null && now.selection !== before.selection && (document.activeElement?.closest(OWN_WORDS) ?? null) === null)
        hearSelection(now.selection);
    }),
  ];
  window.addEventListener('keydown', silenced, true);
  return () => {
    for (const stop of stops) stop();
    window.removeEventListener('keydown', silenced, true);
  };
}
