// What the page needs to know about a file to find its stored copies.
import type { BranchPoint } from '../../../core/history/run-annotations.ts';
import type { WorldConfig } from '../../../core/sim/types.ts';

export interface FileIdentity {
  /** A submission is an assignment that has somebody's work or student ID. */
  readonly kind: 'run' | 'assignment' | 'submission';
  readonly title: string;
  readonly config: WorldConfig;
  /** A checksum that is the same for a file and its link. */
  readonly version: string;
  /** What `identify-work` replies for an unchanged copy. */
  readonly work: string;
  /** A checksum of an assignment's starting run, or ''. */
  readonly start: string;
  /** The last event of the file's current branch. */
  readonly end: BranchPoint;
  /** The file as a trace, or null if it is one. */
  readonly trace: string | null;
  /** The trace against which a later update finds the user's work. It is '' for an assignment, and for a run that is large or has private notes. */
  readonly base: string;
  /** Whether the file may be merged into a copy of another version. */
  readonly canUpdate: boolean;
}
