// Decides which stored copy a file, a link or a course's item opens. docs/guide/runs.md has these rules as a table.
import type { DocumentVersion } from './copy.ts';

export interface Received {
  readonly document: DocumentVersion;
  /** The ID of the course's item, if the course is the route. */
  readonly item?: string | undefined;
  /** Set if the user must see exactly this content, as for a submission. */
  readonly isExact?: boolean;
}

export interface CopySummary {
  readonly id: string;
  readonly document: DocumentVersion;
  readonly replaced: readonly string[];
  readonly item?: string | undefined;
  readonly hasWork: boolean;
}

/** With `isOutdated`, the copy has a later version than the one that was received. `ask` offers to update the copy or to keep both. */
export type OpeningPlan =
  | { readonly action: 'new' }
  | { readonly action: 'continue'; readonly copy: CopySummary; readonly isOutdated: boolean }
  | { readonly action: 'update' | 'ask'; readonly copy: CopySummary };

/** How a copy can be related to what was received, the strongest evidence first. */
const RELATIONS = ['same-item', 'same-version', 'later-version', 'same-document', 'same-subject'] as const;

/** Returns null if the copy is of another document. */
export function relate({ document, item, isExact }: Received, copy: CopySummary): (typeof RELATIONS)[number] | null {
  const [theirs, ours] = [document.stamp, copy.document.stamp];
  const isSameVersion = copy.document.checksum === document.checksum;
  if (isExact) return isSameVersion && !copy.hasWork ? 'same-version' : null;
  if (copy.document.kind !== document.kind) return null;
  // Two items of a course may have the same content.
  if (item !== undefined && copy.item !== undefined) return copy.item === item ? 'same-item' : null;
  if (isSameVersion) return 'same-version';
  const areStamped = theirs !== undefined && ours !== undefined;
  // Revisions take precedence over the copy's history, because a teacher can return to an earlier content.
  const areOrdered = areStamped && theirs.id === ours.id && theirs.editor === ours.editor;
  if (areOrdered ? theirs.revision < ours.revision : copy.replaced.includes(document.checksum)) return 'later-version';
  // Only its course changes the copy of an item.
  if (copy.item !== undefined) return null;
  if (areStamped) return theirs.id === ours.id ? 'same-document' : null;
  // A title is weak evidence, so it is worth a question only if there is work to carry over.
  return copy.hasWork && document.subject !== '' && document.subject === copy.document.subject ? 'same-subject' : null;
}

/** `copies` are ordered by their last use, so that the latest of several attempts continues. */
export function planOpening(received: Received, copies: readonly CopySummary[]): OpeningPlan {
  for (const relation of RELATIONS) {
    const copy = copies.find((each) => relate(received, each) === relation);
    if (copy === undefined) continue;
    switch (relation) {
      case 'same-item':
        return copy.document.checksum === received.document.checksum
          ? { action: 'continue', copy, isOutdated: false }
          : { action: 'update', copy };
      case 'same-version':
        return { action: 'continue', copy, isOutdated: false };
      case 'later-version':
        return { action: 'continue', copy, isOutdated: true };
      case 'same-document':
        // A file or a link may come from a classmate, or from a teacher who has turned last week's lecture into this week's.
        return { action: received.item === undefined ? 'ask' : 'update', copy };
      case 'same-subject':
        return { action: 'ask', copy };
    }
  }
  return { action: 'new' };
}
