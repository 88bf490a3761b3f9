// What the page needs to know about a file to find its stored copies.
import type { CopyStart, DocumentVersion } from '../../../core/documents/copy.ts';
import type { BranchPoint } from '../../../core/history/run-annotations.ts';

export interface FileIdentity {
  readonly document: DocumentVersion;
  readonly start: CopyStart;
  /** The last event of the file's current branch. */
  readonly end: BranchPoint;
  /** The file as a trace, or null if it is one. */
  readonly trace: string | null;
}
