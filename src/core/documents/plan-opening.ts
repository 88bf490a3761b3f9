// Decides which stored copy a file, a link or a course's item opens. docs/guide/runs.md has these rules as a table.
import type { DocumentVersion } from './copy.ts';
import { sameJson } from '../../base/index.ts';

export interface Received {
  readonly document: DocumentVersion;
  /** The ID of the course's item, if the course is the route. */
  readonly item?: string | undefined;
  /** Set if the user must see exactly this content, as for a submission. */
  readonly isExact?: boolean;
  /** Set if people edit such a file in a text editor. That changes no revision, and usually leaves only a title as evidence. */
  readonly isEditedByHand?: boolean;
  /** Set if the user has shared this version, and is now trying it out. */
  readonly isOwn?: boolean;
}

export interface CopySummary {
  readonly id: string;
  readonly document: DocumentVersion;
  readonly replaced: readonly string[];
  readonly item?: string | undefined;
  readonly hasWork: boolean;
}

/**
 * `later` is a copy with a later version than the one that was received: the continued copy itself, or another one if the user has kept both.
 * `ask` offers to update the copy or to keep both. The `others`, such as earlier attempts, get the same version and the same item in the course.
 */
export type OpeningPlan =
  | { readonly action: 'new' }
  | {
      readonly action: 'continue';
      readonly copy: CopySummary;
      readonly others: readonly CopySummary[];
      readonly later?: CopySummary | undefined;
    }
  | { readonly action: 'update'; readonly copy: CopySummary; readonly others: readonly CopySummary[] }
  | { readonly action: 'ask'; readonly copy: CopySummary; readonly others: readonly CopySummary[]; readonly isSameDocument: boolean };

/** How a copy can be related to what was received, the strongest evidence first. */
const RELATIONS = ['same-item', 'same-version', 'later-version', 'same-document', 'same-subject'] as const;

/** Returns null if the copy is of another document. */
export function relate(
  { document, item, isExact, isEditedByHand = false }: Received,
  copy: CopySummary,
): (typeof RELATIONS)[number] | null {
  const [theirs, ours] = [document.stamp, copy.document.stamp];
  // Work on an assignment carries the assignment's stamp, and so does the unstarted copy that a student passes on.
  const hasSameStamp = document.kind === 'assignment' && theirs !== undefined && sameJson(theirs, ours);
  const isSameVersion = hasSameStamp || copy.document.checksum === document.checksum;
  if (isExact) return isSameVersion && !copy.hasWork ? 'same-version' : null;
  if (copy.document.kind !== document.kind) return null;
  // Two items of a course may have the same content.
  if (item !== undefined && copy.item !== undefined) return copy.item === item ? 'same-item' : null;
  if (isSameVersion) return 'same-version';
  const areStamped = theirs !== undefined && ours !== undefined;
  // Revisions take precedence over the copy's history, because a teacher can return to an earlier content.
  const areOrdered = areStamped && theirs.id === ours.id && theirs.editor === ours.editor && !(isEditedByHand && sameJson(theirs, ours));
  if (areOrdered ? theirs.revision < ours.revision : copy.replaced.includes(document.checksum)) return 'later-version';
  // Only its course changes the copy of an item.
  if (copy.item !== undefined) return null;
  // The student copy and the teacher copy of one revision are no versions of each other.
  if (areOrdered && theirs.revision === ours.revision && item === undefined) return null;
  if (areStamped) return theirs.id === ours.id ? 'same-document' : null;
  // A title is weak evidence, so it is worth a question only if there is work to carry over, or if each edit would add a copy.
  return (copy.hasWork || isEditedByHand) && document.subject !== '' && document.subject === copy.document.subject ? 'same-subject' : null;
}

/** `copies` are ordered by their last use, so that the latest of several attempts continues. */
export function planOpening(received: Received, copies: readonly CopySummary[]): OpeningPlan {
  for (const relation of RELATIONS) {
    const copy = copies.find((each) => relate(received, each) === relation);
    if (copy === undefined) continue;
    const others = copies.filter((each) => each !== copy && each.item === copy.item && areSiblings(copy, each));
    switch (relation) {
      case 'same-item':
        return [copy, ...others].every(({ document }) => document.checksum === received.document.checksum)
          ? { action: 'continue', copy, others }
          : { action: 'update', copy, others };
      case 'same-version':
      case 'later-version':
        return { action: 'continue', copy, others, later: copies.find((each) => relate(received, each) === 'later-version') };
      case 'same-document':
        if (received.item !== undefined) return { action: 'update', copy, others };
        if (received.isOwn && ![copy, ...others].some(({ hasWork }) => hasWork)) return { action: 'update', copy, others };
        // A file or a link may come from a classmate, or from a teacher who has turned last week's lecture into this week's.
        return { action: 'ask', copy, others, isSameDocument: true };
      case 'same-subject':
        return { action: 'ask', copy, others, isSameDocument: false };
    }
  }
  return { action: 'new' };
}

/** Compares the course items of two copies if both come from a course, and otherwise their document versions. */
export const areSiblings = (a: Pick<CopySummary, 'item' | 'document'>, b: Pick<CopySummary, 'item' | 'document'>): boolean =>
  a.item !== undefined && b.item !== undefined
    ? a.item === b.item
    : a.document.checksum !== '' && a.document.checksum === b.document.checksum;
