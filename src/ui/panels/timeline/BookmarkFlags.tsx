// Bookmarks on the timeline, each a line with a ribbon below. Hovering shows the title, and clicking seeks to it.
import { formatTime } from '../../../base/units.ts';
import { goToBookmark } from '../../state/go-to-bookmark.ts';
import type { BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import { Tooltip } from '../../kit/Tooltip.tsx';
import type { BookmarkFlagGroup } from './layout.ts';

export const BookmarkFlags = ({ groups }: { readonly groups: readonly BookmarkFlagGroup[] }) =>
  groups.map(({ x, bookmarks }) => <Flag key={bookmarks[0]!.event} left={x} bookmarks={bookmarks} />);

function Flag({ left, bookmarks }: { readonly left: number; readonly bookmarks: readonly BookmarkViewModel[] }) {
  const text = bookmarks.map((b) => `${formatTime(b.at)} ms · ${b.title}`).join('; ');
  return (
    <Tooltip text={text}>
      {/* Not in the tab order: J and Shift+J step through bookmarks, and the drawer lists them. */}
      <button
        type="button"
        className="bookmark-flag"
        tabIndex={-1}
        style={{ left }}
        aria-label={`Bookmark: ${text}`}
        onClick={() => void goToBookmark(bookmarks[0]!)}
      >
        <svg viewBox="0 0 10 12" aria-hidden>
          <path d="M1 0 H9 V12 L5 8.500 L1 12 Z" />
        </svg>
      </button>
    </Tooltip>
  );
}
