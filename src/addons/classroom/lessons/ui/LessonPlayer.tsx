// Lesson panel next to the running cluster. The user may act on the cluster at any stop, and can undo those actions.
import { Eye, GraduationCap, OctagonAlert, ShieldCheck, X } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { isUnsafeConfig } from '../../../../core/sim/config/config.ts';
import { Button, IconButton } from '../../../../ui/kit/Button.tsx';
import { focusLessonIfAllowed } from '../../../../ui/kit/focus.ts';
import { TextList } from '../../../../ui/kit/Lists.tsx';
import { fontSizeOf, observeSize } from '../../../../ui/kit/observe-size.ts';
import { PanelDetourButton } from '../../../../ui/panels/DetourButton.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { useShownViolation } from '../../../../ui/state/engine/shown-violation.ts';
import { useItem } from '../../../../ui/state/content/item-access.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { setSequenceGuide, type Detour, type SequenceGuide, type StepTarget } from '../../../../ui/state/playback/sequence-guide.ts';
import { moveInSequence } from '../../../../ui/state/playback/step-playback.ts';
import {
  leaveLesson,
  openDialog,
  openDrawer,
  selectPhoneTab,
  setPanelOpen,
  showAllPanels,
  showLogOrSpaceTimeView,
  useUiState,
} from '../../../../ui/state/ui-state.ts';
import { openProtocolWhatIf } from '../../../experiments/what-if/state/side-by-side.ts';
import { taskWithinStopOf, findFinishingStop, type Lesson, type LessonHighlight } from '../model/lesson.ts';
import { buildLessonSequence } from '../state/lesson-sequence.ts';
import {
  answerLessonQuestion,
  findLessonById,
  isOnOwnRun,
  moveInLesson,
  openLessonStop,
  playInLesson,
  useLesson,
} from '../state/player.ts';
import {
  answerAtLessonStop,
  canFinishAt,
  EMPTY_LESSON_PROGRESS,
  findOpenTurn,
  findPredictionFeedback,
  formatLessonProgress,
  isAwaitingAnswer,
  isFinishPending,
} from '../state/progress.ts';
import { useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { chooseInitialHighlight, LessonHighlightStyle, toActiveHighlight } from './LessonHighlightStyle.tsx';
import { BlockMarkdown, InlineMarkdown } from './LessonProse.tsx';
import { loadBuiltInLessons } from '../state/load-built-in-lessons.ts';
import { LessonSummary } from './LessonSummary.tsx';
import { LessonTaskLine, LessonTurnLine, useIsTaskDone } from './LessonTask.tsx';
import { PaxosRolesTable } from './PaxosRolesTable.tsx';
import { OpenPrediction, PredictionFeedback, PredictionQuestion } from './PredictionQuestion.tsx';
import './lesson.css';
import { invariantNameOf } from '../../../../core/view/labels.ts';
import { useAsksInCaption } from './LessonCaption.tsx';

/** Matches a scenario setting that disables a protocol rule. */
const BROKEN_RULE_PATTERN = /\bbreak=|\bsync-policy=(early|background)/;

/** Tells the student that all protocol rules are enabled again, when the lesson's previous run had a rule disabled. */
function RulesReenabledNotice({ lesson, stop }: { readonly lesson: Lesson; readonly stop: number }) {
  const config = useRunState((s) => s.frame?.config);
  const before = [lesson.scenario, ...lesson.stops.slice(0, stop).flatMap((s) => s.scenario ?? [])];
  const startsNewRun = lesson.stops[stop]!.scenario !== undefined;
  if (config === undefined || !startsNewRun || !before.some((text) => BROKEN_RULE_PATTERN.test(text))) return null;
  if (isUnsafeConfig(config)) return null;
  return (
    <p className="lesson-rules">
      <ShieldCheck className="kit-icon" aria-hidden />
      This run has all protocol rules enabled.
    </p>
  );
}

/** Shows the invariant violation at the current stop, with the two facts that conflict. */
function LessonViolationNotice() {
  const violation = useShownViolation();
  const wentOn = useRunState((s) => s.frame?.wentOn === true);
  if (violation === null || wentOn) return null;
  const { invariant, says, facts } = violation;
  return (
    <section className="lesson-violation" aria-label={`Invariant ${invariant} is violated`}>
      <OctagonAlert className="kit-icon" aria-hidden />
      <div>
        <p>
          <b>{`The run stopped because ${invariantNameOf(invariant)} is violated.`}</b> <span>{says}</span>
        </p>
        <TextList as="ol" items={facts} />
      </div>
    </section>
  );
}

/** The summary at a lesson's end selects review questions from all built-in lessons. */
export const loadLessonPlayer = (): Promise<typeof LessonPlayer> => loadBuiltInLessons().then(() => LessonPlayer);

function LessonPlayer() {
  const id = useUiState((c) => c.lesson);
  // Re-render when the lesson text changes, because a user's lesson can be edited while it is shown.
  useUserLessons((own) => own.lessons.find((l) => l.id === id)?.text);
  const loaded = useUserLessons((own) => own.loaded);
  if (!loaded) return null;
  const lesson = findLessonById(id);
  if (lesson !== null) return <Player lesson={lesson} />;
  return (
    <section className="kit-panel lesson" aria-label="Lesson">
      <p className="lesson-body">
        This lesson was not found.{' '}
        <Button size="sm" onClick={leaveLesson}>
          Close
        </Button>
      </p>
    </section>
  );
}

function Player({ lesson }: { readonly lesson: Lesson }) {
  // Clamp the index, because editing the lesson may have removed the current stop.
  const stop = useLesson((l) => Math.min(l.stop, lesson.stops.length - 1));
  const phase = useLesson((l) => l.phase);
  const isTaskDone = useIsTaskDone(lesson, stop);
  const isOwnRun = useLessonGuide(lesson, isTaskDone);
  const asksForChange = taskWithinStopOf(lesson.stops[stop]!) !== null;
  return (
    <section className="kit-panel lesson" aria-labelledby="lesson-title" data-part="lesson" data-phase={phase} lang={lesson.language}>
      <header className="kit-panel-head">
        <GraduationCap className="kit-icon" aria-hidden />
        <p className="lesson-where">
          <b>{lesson.title}</b> <span>{formatLessonProgress(lesson, { stop })}</span>
        </p>
        <IconButton
          icon={X}
          label="Leave the lesson"
          tooltip="Leave the lesson. You can continue it from Learn > Learning path."
          variant="quiet"
          size="sm"
          onClick={leaveLesson}
        />
      </header>
      {/* Keyed by stop, to reset the scroll position. */}
      <div key={stop} className="lesson-body" tabIndex={-1}>
        {phase === 'opening' ? (
          <p className="lesson-note">Loading the lesson…</p>
        ) : (
          <StopContent lesson={lesson} stop={stop} isTaskDone={isTaskDone} />
        )}
      </div>
      {isOwnRun && (
        <footer className="kit-row lesson-foot">
          {!asksForChange && <Status className="lesson-note">You changed the run, so it may not match the text.</Status>}
          <PanelDetourButton />
        </footer>
      )}
      <LessonHighlightStyle />
    </section>
  );
}

function StopContent({ lesson, stop, isTaskDone }: { readonly lesson: Lesson; readonly stop: number; readonly isTaskDone: boolean }) {
  const progress = useItem('progress', lesson.id) ?? EMPTY_LESSON_PROGRESS;
  const { title, until, prose, highlights, question } = lesson.stops[stop]!;
  const task = taskWithinStopOf(lesson.stops[stop]!);
  const roles = highlights.find(({ panel }) => panel === 'roles');
  const isMoving = useLesson((l) => l.phase !== 'there');
  const pendingFeedback = findPredictionFeedback(lesson, progress, stop);
  const givenAnswer = answerAtLessonStop(lesson, progress, stop);
  const hasNewAnswer = useLesson((l) => l.hasNewAnswer);
  const ended =
    progress.done && !hasNewAnswer && stop === findFinishingStop(lesson, stop) && !isMoving && !isAwaitingAnswer(lesson, progress, stop);
  const turn = isMoving ? null : findOpenTurn(lesson, progress, stop);
  const heading = useRef<HTMLHeadingElement>(null);
  // Focus the heading at each new stop so that screen readers announce it.
  useEffect(() => focusLessonIfAllowed(heading.current), [stop]);
  const asksInCaption = useAsksInCaption();
  const questionInPanel = question !== null && (
    <PredictionQuestion
      question={question}
      chosen={givenAnswer?.option ?? null}
      disabled={isMoving}
      onChoose={(option) => answerLessonQuestion(lesson, option)}
    />
  );
  const replied = givenAnswer !== null && question?.answered === 'at-once';
  // The verdict on the previous prediction would look like the verdict on the one that the student has just made.
  const awaitsOutcome = givenAnswer !== null && !replied && (isMoving || hasNewAnswer);
  const prediction = asksInCaption ? replied && <PredictionFeedback {...givenAnswer} showAnswer={false} /> : questionInPanel;
  return (
    <>
      {awaitsOutcome && asksInCaption && <OpenPrediction {...givenAnswer} />}
      {pendingFeedback !== null && !awaitsOutcome && (
        <CollapsibleFeedback>
          <PredictionFeedback {...pendingFeedback} showAnswer />
        </CollapsibleFeedback>
      )}
      <h2 id="lesson-title" ref={heading} tabIndex={-1}>
        {title}
      </h2>
      <BlockMarkdown blocks={prose} className="lesson-prose" />
      <RulesReenabledNotice lesson={lesson} stop={stop} />
      {until?.startsWith('violation') === true && <LessonViolationNotice />}
      {roles && <PaxosRolesTable slot={roles.slots?.[0] ?? 1} />}
      <HighlightButtons highlights={highlights} />
      {task !== null && <LessonTaskLine task={task} isDone={isTaskDone} />}
      {ended && prediction}
      {(ended || question !== null || turn !== null) && (
        <LessonEnding scrollKey={`${ended ? 'ended' : ''} ${replied || turn !== null ? 'replied' : ''}`}>
          {ended ? <LessonSummary lesson={lesson} progress={progress} stop={stop} /> : prediction}
          {turn !== null && <LessonTurnLine lesson={lesson} turn={turn} />}
        </LessonEnding>
      )}
    </>
  );
}

/** Height of the panel's padding, the margins and the first line of text, as a multiple of the font size. */
const RESERVED_EM = 5.5;

/**
 * Collapses the feedback in a short panel, so that the start of the step's text stays visible. Must be a child of the lesson panel's body,
 * directly before the step's heading.
 */
function CollapsibleFeedback({ children }: { readonly children: ReactNode }): ReactNode {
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

/**
 * Puts the lesson in charge of Next and Back. Returns true if the student has changed the run. Next then follows that run instead, until
 * the student has done a task after which the lesson can be finished.
 */
function useLessonGuide(lesson: Lesson, isTaskDone: boolean): boolean {
  const state = useLesson();
  const progress = useItem('progress', lesson.id) ?? EMPTY_LESSON_PROGRESS;
  const isOwnRun = useRunState(() => isOnOwnRun(state));
  const isLecture = useUiState((c) => c.lecture !== 'off');
  const hasBoardStep = useRunState(({ frame }) => lesson.stops[state.stop]?.boardStep !== undefined && frame?.board?.step !== null);
  useLayoutEffect(() => {
    if (isLecture) return undefined;
    const isAsking = isAwaitingAnswer(lesson, progress, state.stop);
    const isLast = state.stop >= lesson.stops.length - 1;
    const label = isAsking ? { nextLabel: 'Question' } : canFinishAt(lesson, progress, state.stop) && { nextLabel: 'Finish' };
    const move = async (to: StepTarget): Promise<boolean> => {
      if (to !== 'next' || !isAsking) return moveInLesson(lesson, to);
      focusQuestion(isOwnRun);
      return false;
    };
    const detour: Detour = {
      from: 'lesson',
      tooltip: 'Replays the lesson up to this step. Your changed run stays in My runs.',
      goBack: () => openLessonStop(lesson, Math.min(state.stop, lesson.stops.length - 1)),
    };
    const ownRunControls: SequenceGuide =
      isTaskDone && isFinishPending(lesson, progress, state.stop, state.hasNewAnswer)
        ? { move: (to) => (to === 'next' ? move(to) : moveInSequence(to)), hasNext: true, ...label }
        : { move: moveInSequence, caption: 'You have changed the run. Press Next to see what follows.' };
    const guide: SequenceGuide = isOwnRun
      ? { ...ownRunControls, hidesStepsAhead: true, detour }
      : {
          move,
          play: async () => void (await (isAsking ? move('next') : playInLesson(lesson))),
          sequence: buildLessonSequence(lesson, progress, state),
          caption: isLast ? 'This is the last step of the lesson.' : 'Explore the board, or press Next when you are ready.',
          ...label,
          hasNext: isAsking || state.hasNewAnswer || !(isLast && progress.done),
          hasPrevious: state.stop > 0 || state.phase === 'running',
        };
    const removeGuide = setSequenceGuide(guide);
    const hasPlainBoard = !isOwnRun && state.phase !== 'running' && !hasBoardStep;
    useUiState.setState({ hasPlainBoard });
    return () => {
      removeGuide();
      useUiState.setState({ hasPlainBoard: false });
    };
  }, [lesson, progress, state, isOwnRun, isTaskDone, isLecture, hasBoardStep]);
  return isOwnRun;
}

/** Buttons that highlight the panels that a stop refers to, on hover, focus or click. */
function HighlightButtons({ highlights }: { readonly highlights: readonly LessonHighlight[] }) {
  const running = useLesson((l) => l.phase === 'running');
  const isGuided = useUiState((c) => c.view === 'guided');
  useEffect(() => {
    // Between two stops, each step highlights what it is about.
    setHighlight(running ? null : chooseInitialHighlight(highlights, isGuided));
    return () => setHighlight(null);
  }, [highlights, running, isGuided]);
  if (highlights.length === 0) return null;
  return (
    <ul className="kit-actions-tight" aria-label="Look at">
      {highlights.map((highlight) => (
        <li key={highlight.label}>
          <button
            type="button"
            className="lesson-highlight"
            onPointerEnter={() => setHighlight(highlight)}
            onFocus={() => setHighlight(highlight)}
            onClick={() => revealHighlight(highlight)}
          >
            <Eye className="kit-icon" aria-hidden />
            <span>
              <InlineMarkdown source={highlight.label} inButton />
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}

const setHighlight = (highlight: LessonHighlight | null): void =>
  useUiState.setState({ lessonHighlight: highlight && toActiveHighlight(highlight) });

/** Opens the panel, drawer or dialog that the lesson highlights. */
function revealHighlight(highlight: LessonHighlight): void {
  setHighlight(highlight);
  const { panel, view } = highlight;
  const isGuided = useUiState.getState().view === 'guided';
  if (isGuided && (view !== undefined || panel === 'log')) return;
  // The guided view has no event list and no timeline.
  if (panel === 'timeline' || panel === 'events') showAllPanels();
  if (panel === 'raft') openDialog('raft');
  if (panel === 'both') openProtocolWhatIf();
  if (panel === 'numbers' || panel === 'checks') openDrawer(panel);
  if (panel === 'timeline') document.getElementById('time')?.scrollIntoView({ block: 'nearest' });
  if (panel === 'log' || panel === 'events') setPanelOpen(panel, true);
  if (panel === 'log') showLogOrSpaceTimeView(view === 'space-time' ? 'space-time' : 'log');
  if (panel === 'events') selectPhoneTab('events');
}

/** The block below a stop's text: the question, its feedback or the summary. Scrolls to its last child whenever `scrollKey` changes. */
function LessonEnding({ scrollKey, children }: { readonly scrollKey: string; readonly children: ReactNode }): ReactNode {
  const ending = useRef<HTMLDivElement>(null);
  const before = useRef(scrollKey);
  useLayoutEffect(() => {
    const last = ending.current!.lastElementChild;
    if (before.current !== scrollKey && last instanceof HTMLElement) scrollBodyTo(last);
    before.current = scrollKey;
  }, [scrollKey]);
  return (
    <div ref={ending} className="lesson-next">
      {children}
    </div>
  );
}

function focusQuestion(isOwnRun: boolean): void {
  const isInCaption = useUiState.getState().view === 'guided' && !isOwnRun;
  selectPhoneTab(isInCaption ? 'log' : 'lesson');
  // A phone first has to show the part that has the question.
  requestAnimationFrame(() => {
    const part = document.querySelector<HTMLElement>(isInCaption ? '.question-caption' : '.lesson-next');
    if (part !== null && !isInCaption) scrollBodyTo(part);
    part?.querySelector('h3')?.focus({ preventScroll: true });
  });
}

/** Scrolls only the lesson panel. `scrollIntoView` would also scroll the page on small screens. */
function scrollBodyTo(element: HTMLElement): void {
  element.closest('.lesson-body')!.scrollTo({ top: element.offsetTop });
}
