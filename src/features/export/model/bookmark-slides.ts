// Decides which slides the bookmarks become, in a presentation and in a student copy.
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import type { BoardFrame } from '../../../core/view/board/board-frame.ts';
import { makeLectureFreezeFrames, type LectureFreezeFrame } from './video-timing.ts';

export type SlidesAudience = 'presenter' | 'students';

interface BookmarkSlides {
  readonly bookmark: Bookmark;
  readonly stills: readonly LectureFreezeFrame[];
}

/**
 * A student copy has no answer slides. It also omits the bookmark after each question, which usually shows the outcome, unless that bookmark
 * has its own question.
 */
export function listBookmarkSlides(bookmarks: readonly Bookmark[], audience: SlidesAudience): BookmarkSlides[] {
  return bookmarks.flatMap((bookmark, i) => {
    const stills = makeLectureFreezeFrames(bookmark);
    if (audience === 'presenter') return [{ bookmark, stills }];
    const showsOutcome = bookmark.question === undefined && bookmarks[i - 1]?.question !== undefined;
    return showsOutcome ? [] : [{ bookmark, stills: stills.filter(({ shown }) => !shown.revealed) }];
  });
}

/**
 * Whether the board's step is an election after which the leader proposes the reported votes again. The leader proposes in the same event,
 * so the event's plain state already shows the proposals, and a question slide must show this step instead.
 */
export const precedesProposals = ({ step }: BoardFrame): boolean => step?.takeover?.reports.some(({ votes }) => votes.length > 0) === true;
