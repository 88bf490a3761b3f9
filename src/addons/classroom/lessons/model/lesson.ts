// The parsed form of a lesson (docs/reference/lessons.md). A lesson divides one or more runs into steps, called stops. Each has the actions
// and condition that lead to it, text, panels to highlight, and an optional question and task. Conditions and scenario lines use the
// scenario language (src/core/scenario).
import type { ClientId, NodeId, Slot } from '../../../../base/index.ts';
import type { InFlightMessageAction, SimulationInput } from '../../../../core/sim/types.ts';
import { escapeMarkdownBlockStart } from '../../../../core/markdown/escape-markdown.ts';
import type { BoardView } from '../../../../core/history/run-annotations.ts';
import type { Conclusion } from '../../../../core/history/question-conclusions.ts';
import type { PositionInEvent } from '../../../../core/history/step-position.ts';

/** An input that a lesson can apply: any input that does not target a specific in-flight message. */
export type LessonAction = Exclude<SimulationInput, InFlightMessageAction>;

export interface Lesson {
  /** The ID used in URLs, such as `leader-dies`. */
  readonly id: string;
  /** Plain text, not Markdown. */
  readonly title: string;
  /** The Markdown blocks under the title, which say what the lesson teaches. */
  readonly intro: readonly string[];
  /** The lesson's introduction as one line of plain text. */
  readonly about: string;
  /** The engine version that runs the lesson's scenarios, if the lesson names one. */
  readonly engine?: number;
  /** The course questions from `questions.ts`, such as `Q3`, that the lesson answers. Other tags are ignored. */
  readonly teaches: readonly string[];
  /** The scenario text that leads to the first lesson stop, without a title. */
  readonly scenario: string;
  /** Playback speed in virtual seconds per real second. */
  readonly speed: number;
  readonly stops: readonly LessonStop[];
  /** IDs of the prerequisite lessons. */
  readonly buildsOn?: readonly string[];
  /** Review questions that can be answered without the simulation. They are asked at the end of later lessons. */
  readonly reviewQuestions?: readonly LessonQuestion[];
  /** The language code of the text, such as `de`, if it is not English. */
  readonly language?: string;
  /** True if the board omits ballots and terms, because the course has not introduced them yet. */
  readonly hidesBallots?: boolean;
  /** True if Next goes from stop to stop, without the run's steps in between. */
  readonly skipsSteps?: boolean;
}

export interface LessonStop {
  /** The ID used in URLs and test names, such as `chosen-unknown`. */
  readonly id: string;
  readonly title: string;
  /**
   * Transition from the previous lesson stop: apply `actions` immediately, then play until the condition `until` holds (if not null). Both are
   * empty for a step that starts a run.
   */
  readonly actions: readonly LessonAction[];
  readonly until: string | null;
  /**
   * Starts a new run with this scenario; later lesson stops continue from it, so a lesson can show a situation with and without a rule. If
   * `break=…` disables a rule, the run halts at the violation (`until: 'violation I9'`) until a `go-on` action.
   */
  readonly scenario?: string;
  /** Scenario lines that lead here from the previous lesson stop, for transitions that `actions` and `until` cannot express. */
  readonly script?: string;
  /** Overrides the lesson's playback speed for the transition to this lesson stop. */
  readonly speed?: number;
  /** This text and answer feedback are block Markdown. Questions, options, tasks and labels are inline Markdown (markup.ts). */
  readonly prose: readonly string[];
  readonly highlights: readonly LessonHighlight[];
  readonly question: LessonQuestion | null;
  /** What the board hides until the question is answered, if the step or the lesson has a `Hide` field. */
  readonly hide?: readonly Conclusion[];
  /** Which of the event's steps the board draws, with the stop's title as its caption. By default, it draws the state and all messages. */
  readonly boardStep?: PositionInEvent;
  readonly task: LessonTask | null;
  /** True if the student can finish the lesson here, because the later stops are optional. */
  readonly endsRequiredPart?: boolean;
  /** Absent if the step has no worksheet field and no text between its question and the options. */
  readonly worksheet?: LessonWorksheetSettings;
}

/** The values of a step's `Worksheet` field. */
export const WORKSHEET_MODES = ['no figure', 'omit'] as const;

/** Controls how a step's question appears in handouts for students. */
interface LessonWorksheetSettings {
  /** The `Worksheet text` field: Markdown that describes the question's situation without answering another question. */
  readonly text?: string;
  /** The blocks of the step's text that are between the question and its options. */
  readonly details: readonly string[];
  readonly mode?: (typeof WORKSHEET_MODES)[number];
}

export const LESSON_PANELS = [
  'stage',
  'log',
  'events',
  'clients',
  'disks',
  'timeline',
  'checks',
  'numbers',
  'bands',
  'raft',
  'both',
  'roles',
] as const;

/** Maps a view of the guided board to the panel that shows the same content in the full layout. */
export const PANEL_BY_BOARD_VIEW = { cluster: 'stage', records: 'log', log: 'log', 'space-time': 'log', chart: 'numbers' } as const;

/** A UI panel and the items to highlight in it. The `roles` panel is a table in the lesson of who proposes, votes and learns in a slot. */
export interface LessonHighlight {
  readonly panel: (typeof LESSON_PANELS)[number];
  readonly nodes?: readonly NodeId[];
  readonly slots?: readonly Slot[];
  readonly clients?: readonly ClientId[];
  /** Restricts the board to this view. Without it, the board shows the cluster and the log. */
  readonly view?: Exclude<BoardView, 'both'>;
  /** A short caption for the highlighted items. */
  readonly label: string;
}

export interface LessonQuestion {
  readonly ask: string;
  /**
   * When answer feedback is shown. `as-it-happens`: above the next lesson stop's text, after playback. `at-once`: as soon as the student
   * answers.
   */
  readonly answered: 'as-it-happens' | 'at-once';
  /** In the written order, by which answers are stored. option-order.ts has the displayed order. */
  readonly options: readonly LessonAnswerOption[];
  /** True if the step or the lesson has the field `Option order: as written`. */
  readonly keepsOrder?: boolean;
}

export interface LessonAnswerOption {
  readonly text: string;
  readonly right: boolean;
  /**
   * Feedback that explains why the option is right or wrong. The right option's feedback begins with "Right." and is also shown, without
   * that word, after a wrong answer. A wrong option's feedback may therefore be empty.
   */
  readonly feedback: string;
}

/** An optional goal that the student reaches by acting on the cluster. */
export interface LessonTask {
  readonly ask: string;
  /** The task is complete once this condition holds. Only a turn can have a condition on an event. */
  readonly goal: string;
  /** Null for a turn: a task that follows the stop's question, and whose goal moves the lesson on to the next stop. */
  readonly done: string | null;
}

export const turnOf = ({ task }: LessonStop): LessonTask | null => (task?.done === null ? task : null);

/** Returns the task that the student completes without leaving the stop. Null if there is none, or its goal leads to the next stop. */
export const taskWithinStopOf = ({ task }: LessonStop): LessonTask | null => (task?.done === null ? null : task);

/** Returns the first stop from `stop` on at which the student can finish the lesson. */
export function findFinishingStop({ stops }: Lesson, stop = 0): number {
  const end = stops.findIndex(({ endsRequiredPart }, i) => i >= stop && endsRequiredPart === true);
  return end === -1 ? stops.length - 1 : end;
}

export const withoutOptionalStops = (lesson: Lesson): Lesson => ({
  ...lesson,
  stops: lesson.stops.slice(0, findFinishingStop(lesson) + 1),
});

/** Matches the one-word verdict that starts answer feedback, such as "Right.", optionally in bold or italics. */
const VERDICT = /^([*_]{0,3})\p{L}+(?:[.!]\1|\1[.!]) */u;

/** Extracts a question's right option and its feedback, without the leading "Right.". */
export function rightAnswerOf({ options }: LessonQuestion): { readonly text: string; readonly reason: string } {
  const { text, feedback } = options.find((o) => o.right)!;
  return {
    text,
    reason: VERDICT.test(feedback) ? escapeMarkdownBlockStart(feedback.replace(VERDICT, '')).replace(/^\\?\n+/, '') : feedback,
  };
}
