// Presenter's panel: the current bookmark with its notes and answer, and the next bookmark.
import { useEffect, useState } from 'react';
import { MonitorUp, Pencil, Presentation, SkipForward, X } from 'lucide-react';
import { composeSlide, explainAnswer } from '../../../../core/view/board/draw-slide.ts';
import { formatTime } from '../../../../base/units.ts';
import { CommandIconButton, CommandButton } from '../../../../ui/kit/CommandButton.tsx';
import { endLecture, findContinuation, findUpcomingBookmark, skipToNextBookmark, useLecture } from '../state/lecture.ts';
import { useProjector } from '../state/projector.ts';
import { startPresenting } from '../state/projector-window.ts';
import { useCurrentBookmark, type CurrentBookmark } from '../../../../ui/state/lecture/open-question.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import type { BookmarkViewModel } from '../../../../runtime/host/protocol.ts';
import { AnswerList } from '../../../../ui/kit/AnswerList.tsx';
import { Button, IconButton } from '../../../../ui/kit/Button.tsx';
import { PanelDetourButton } from '../../../../ui/panels/DetourButton.tsx';
import type { Continuation } from '../../../../ui/state/lecture/continuation.ts';
import { useOpenPart } from '../../../../ui/state/lecture/open-lecture.ts';
import { Status } from '../../../../ui/kit/Status.tsx';
import { StartProgress } from './StartProgress.tsx';
import { usePermission } from '../../../../ui/state/page/permissions.ts';
import './lecture.css';

export function PresenterView() {
  const run = useRunState((s) => s.run);
  const event = useRunState((s) => s.frame?.event);
  const lecture = useLecture();
  const isOpening = useRunState((s) => s.held !== undefined);
  const part = useOpenPart();
  const current = useCurrentBookmark();
  if (run === null || event === undefined) return null;
  const next = findUpcomingBookmark();
  return (
    <section className="kit-panel desk" aria-label="Lecture" data-part="lecture">
      <header className="desk-head">
        <Presentation className="kit-icon" aria-hidden />
        <b>{part?.lecture.title ?? 'Lecture'}</b>
        <ElapsedMinutes since={lecture.startedAt} />
        <IconButton icon={X} label="End the lecture" variant="quiet" size="sm" onClick={endLecture} />
      </header>
      <ProjectorStatus />
      {lecture.isStarting && <StartProgress />}
      <div className="desk-body" tabIndex={0} role="group" aria-label="Notes and next lecture step">
        {current === null ? (
          <section>
            <p className="kit-note">The class sees the board and its explanation. You can add your own caption, notes or question.</p>
            <CommandButton command="bookmark" icon={Pencil}>
              Edit this step
            </CommandButton>
          </section>
        ) : (
          <PresenterNotes {...current} />
        )}
        {isOpening ? <p className="kit-note">Opening the run. The class still sees this step.</p> : <PanelDetourButton />}
        {!isOpening && <Upcoming next={next} continuation={findContinuation(1)} hasParts={part !== null} />}
      </div>
    </section>
  );
}

/** Shows the projector window's status and what to do next. */
function ProjectorStatus() {
  const { state } = useProjector();
  if (state === 'open')
    return (
      <p className="kit-note desk-window">The projector window is open. Move it to the projector, and press F there for full screen.</p>
    );
  if (state === 'opening') return <p className="kit-note desk-window">Opening the projector window.</p>;
  return (
    <Status as="div" className="desk-window" data-tone="warn">
      <p>
        {state === 'blocked'
          ? 'The browser blocked the projector window. Allow pop-ups for this page, then try again.'
          : 'The projector window is closed. The lecture continues here.'}
      </p>
      <Button size="sm" icon={MonitorUp} onClick={() => startPresenting('two')}>
        Open the window
      </Button>
      <Button size="sm" icon={Presentation} onClick={() => startPresenting('one')}>
        Use this window
      </Button>
    </Status>
  );
}

function PresenterNotes({ bookmark, isOpen }: CurrentBookmark) {
  const mayEditRun = usePermission('mayEditRun');
  const step = useRunState(({ frame }) => frame?.board?.step ?? null);
  const slide = composeSlide(step, bookmark, true);
  const { sentence: title, question } = slide;
  const { text } = bookmark;
  return (
    <section aria-label="Now">
      <h2 className="desk-sentence">
        {title}
        {mayEditRun && <CommandIconButton command="bookmark" icon={Pencil} label="Edit this lecture step" variant="quiet" size="sm" />}
      </h2>
      {text !== '' && <p className="desk-text">{text}</p>}
      {question !== null && (
        <div className="kit-stack desk-question">
          <p>
            <b>{question.ask}</b>
          </p>
          <AnswerList labels="letters" answers={question.answers.map(({ text, right }) => ({ content: text, isRight: right }))} />
          <p>{explainAnswer(slide)}</p>
          <p className="kit-note">{isOpen ? 'The class sees the question without the answer.' : 'The class sees the answer.'}</p>
        </div>
      )}
    </section>
  );
}

interface UpcomingProps {
  readonly next: BookmarkViewModel | undefined;
  readonly continuation: Continuation | null;
  readonly hasParts: boolean;
}

/** The next bookmark, or else the next run. The next part is named throughout the part before it. */
function Upcoming({ next, continuation, hasParts }: UpcomingProps) {
  if (next === undefined && continuation === null) return null;
  return (
    <section className="desk-next" aria-label="Next">
      <h3 className="kit-note">
        {next === undefined ? `Next: ${continuation!.label}` : `Next lecture step, at ${formatTime(next.at)} ms`}
      </h3>
      <p>{(next ?? continuation!).title}</p>
      {next?.question !== undefined && <p className="kit-note">{next.question.ask}</p>}
      <Button size="sm" icon={SkipForward} onClick={() => void skipToNextBookmark()}>
        {next === undefined && hasParts ? 'Skip to the next part' : 'Skip to the next lecture step'}
      </Button>
      {next !== undefined && hasParts && continuation !== null && (
        <p className="kit-note">{`${continuation.label} follows: ${continuation.title}`}</p>
      )}
    </section>
  );
}

const MS_PER_MINUTE = 60_000;

function ElapsedMinutes({ since }: { readonly since: number }) {
  const [minutes, setMinutes] = useState(0);
  useEffect(() => {
    const count = (): void => setMinutes(Math.floor((Date.now() - since) / MS_PER_MINUTE));
    count();
    const timer = setInterval(count, 5_000);
    return () => clearInterval(timer);
  }, [since]);
  return <span className="desk-minutes">{minutes} min</span>;
}
