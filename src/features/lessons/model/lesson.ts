// What a lesson is, once its text (docs/reference/lessons.md) is read. A run in parts: each stop says what is done and what is waited for before it, what to read
// and look at there, what to predict, and what the student may be asked to bring about. Conditions and scenario lines are texts of the scenario
// language (src/core/scenario). Within a lesson another run may begin.
import type { ClientId, NodeId, Slot } from '../../../base/units.ts';
import type { FlightInput, Input } from '../../../core/sim/inputs.ts';

/** An input that a lesson may make by itself: all but those that name a single message under way. */
export type LessonAct = Exclude<Input, FlightInput>;

export interface Lesson {
  /** In addresses: `leader-dies`. */
  readonly id: string;
  /** Plain text, like the title of a stop. */
  readonly title: string;
  /** The Markdown blocks under the title, which say what the lesson teaches. */
  readonly intro: readonly string[];
  /** The intro as one line of plain text. */
  readonly about: string;
  /** The engine version that runs the lesson's scenarios, if the lesson names one. */
  readonly engine?: number;
  /** What it teaches: points of Multi-Paxos (`P6`) and the questions of `questions.ts` (`Q3`). */
  readonly teaches: readonly string[];
  /** Up to the first stop: a scenario’s text, without its title. */
  readonly scenario: string;
  /** Virtual seconds per second at which the lesson plays. */
  readonly pace: number;
  readonly stops: readonly LessonStop[];
  /** The ids of the lessons that it builds on. */
  readonly buildsOn?: readonly string[];
  /** Questions about it that can be asked without its cluster, at the end of later lessons. */
  readonly recall?: readonly Question[];
  /** Of its text, as `de`, where that is not English. */
  readonly language?: string;
}

export interface LessonStop {
  /** In addresses and in test names: `chosen-unknown`. */
  readonly id: string;
  readonly title: string;
  /**
   * From the stop before it to here: what the lesson does at once, then the condition that it plays until (null: nothing runs). Where
   * a scenario ends, the lesson’s at its first stop or a stop’s own, there is neither.
   */
  readonly acts: readonly LessonAct[];
  readonly until: string | null;
  /**
   * A run of its own begins here: this text leads to the stop as the lesson’s does to its first, and later stops go on from it. So one story
   * is told twice, with a rule turned off (`break=…`: the run stops where a check finds the violation, `until: 'violation I9'`; the act
   * `go-on` goes on past it), and by the rules.
   */
  readonly scenario?: string;
  /** Lines of a scenario that lead here from the stop before, where they are more than acts and one condition. Then there is neither. */
  readonly script?: string;
  /** The way here plays at this pace, where the lesson’s does not fit: a flight of messages slowly, a long wait fast. */
  readonly pace?: number;
  /** Markdown blocks. Replies are block Markdown too; questions, options, tasks and labels are inline Markdown (markup.ts). */
  readonly prose: readonly string[];
  readonly look: readonly Look[];
  readonly question: Question | null;
  readonly task: Task | null;
}

/** Where to look: a panel, and in it what is lit. `roles`: a table in the lesson, of who proposes, votes and learns in a slot. */
export interface Look {
  readonly panel:
    | 'stage'
    | 'log'
    | 'events'
    | 'clients'
    | 'disks'
    | 'timeline'
    | 'checks'
    | 'numbers'
    | 'bands'
    | 'raft'
    | 'both'
    | 'roles';
  readonly nodes?: readonly NodeId[];
  readonly slots?: readonly Slot[];
  readonly clients?: readonly ClientId[];
  /** A few words beside it: "the row In fact". */
  readonly label: string;
}

export interface Question {
  readonly ask: string;
  /**
   * `as-it-happens`: the student chooses, the lesson plays on to the next stop, and there the reply is shown above the prose.
   * `at-once`: the reply is shown when it is chosen.
   */
  readonly answered: 'as-it-happens' | 'at-once';
  /** In any order: they are shown shuffled (order.ts). So no text may refer to the place of another. */
  readonly options: readonly Option[];
}

export interface Option {
  readonly text: string;
  readonly right: boolean;
  /**
   * Why it is right or wrong: whole sentences. That of the right one begins “Right.”, and is also shown after a wrong answer, without that word. So
   * a wrong one may have none: ''.
   */
  readonly reply: string;
}

/** Something for the student to bring about by acting. Not needed to go on. */
export interface Task {
  readonly ask: string;
  /** A state (not a moment) of the condition language: done once it holds. */
  readonly goal: string;
  readonly done: string;
}
