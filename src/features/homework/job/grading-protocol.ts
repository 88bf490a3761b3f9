// What the page and the worker that grades say to one another: an assignment and its hand-ins, told one by one until `done`. To end it, the page ends the
// worker. The page imports this file's types and nothing else of the worker.
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { ProtocolName } from '../../../core/sim/config.ts';
import type { Grade } from '../../../runtime/engines/engine.ts';

export interface ToGrading {
  /** The assignment’s own file. Null: what most of the hand-ins say. */
  readonly assignment: string | null;
  readonly handIns: readonly ClassFile[];
}

/** A run to grade, or a challenge, which is only a candidate for the assignment. */
export interface ClassFile {
  readonly id: number;
  readonly name: string;
  readonly text: string;
  /** Equal for the files of one student; '' if the student is unknown. */
  readonly student: string;
  readonly inArchive?: boolean;
}

/** What hand-ins are judged by. */
export interface JudgedBy {
  readonly title: string;
  readonly question: string;
  readonly goals: readonly string[];
  readonly by: Micros | null;
  /** A message for the user if the scenario only finishes on an earlier engine. */
  readonly notice?: string | null;
}

export interface GradedHandIn {
  readonly id: number;
  readonly grade: Grade;
  /** Absent where the file cannot be read. */
  readonly protocol?: ProtocolName;
  /** The written one. */
  readonly answer: string;
  /** What was done, in words: the first acts. */
  readonly did: readonly string[];
  /** Every act with its moment, as one text that tells two runs apart; '' where nothing was done. */
  readonly acts: string;
  /** The same of the first few; '' where there are no more. So many acts at the very same moments are no chance. */
  readonly firstActs: string;
  /** Its own copy of the assignment says something else. */
  readonly altered: boolean;
  /** Where the run ends. */
  readonly tip: EventNumber;
}

export type FromGrading =
  /** `assignmentIds` are files that belong to the assignment and are not graded. `sourceId` is the one that defined it, if any. */
  | {
      readonly type: 'assignment';
      readonly assignment: JudgedBy;
      readonly assignmentIds: readonly number[];
      readonly sourceId: number | null;
    }
  | { readonly type: 'graded'; readonly graded: GradedHandIn }
  /** Of the hand-in at hand, so many events. */
  | { readonly type: 'progress'; readonly done: EventNumber; readonly total: EventNumber }
  | { readonly type: 'done' }
  | { readonly type: 'refused'; readonly error: string };
