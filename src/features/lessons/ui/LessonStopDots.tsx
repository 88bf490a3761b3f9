// Progress dots for a lesson's steps. Steps that the student has reached are clickable.
import type { Lesson } from '../model/lesson.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { Tooltip } from '../../../ui/kit/Tooltip.tsx';
import { openLessonStop, useLesson } from '../state/player.ts';

export function LessonStopDots({ lesson }: { readonly lesson: Lesson }) {
  const reached = useUiState((c) => c.lessons[lesson.id]?.stop ?? 0);
  const stop = useLesson((l) => l.stop);
  const busy = useLesson((l) => l.phase === 'opening' || l.phase === 'running');
  return (
    <ol className="lesson-dots" aria-label="Stops">
      {lesson.stops.map(({ id, title, scenario }, i) => (
        <li key={id} data-run={scenario === undefined ? undefined : true}>
          <Tooltip text={i <= reached ? `${i + 1}. ${title}` : `Stop ${i + 1}: not reached yet`}>
            <button
              type="button"
              className="lesson-dot"
              aria-label={`Stop ${i + 1}${i <= reached ? `: ${title}` : ', not reached yet'}`}
              aria-current={i === stop ? 'step' : undefined}
              data-reached={i <= reached || undefined}
              aria-disabled={i > reached || busy}
              onClick={() => i <= reached && !busy && i !== stop && void openLessonStop(lesson, i)}
            />
          </Tooltip>
        </li>
      ))}
    </ol>
  );
}
