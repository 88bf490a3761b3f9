// Bookmarks on the time track: a line across it and a ribbon below. Pointing at one says its title; pressing it goes there.
import { formatTime } from '../../../base/units.ts';
import { goToBookmark } from '../../state/bookmarks.ts';
import type { BookmarkFrame } from '../../../runtime/host/protocol.ts';
import { Tooltip } from '../../kit/Tooltip.tsx';
import type { FlagGroup } from './layout.ts';

export const BookmarkFlags = ({ groups }: { readonly groups: readonly FlagGroup[] }) =>
  groups.map(({ x, bookmarks }) => <Flag key={bookmarks[0]!.event} left={x} bookmarks={bookmarks} />);

function Flag({ left, bookmarks }: { readonly left: number; readonly bookmarks: readonly BookmarkFrame[] }) {
  const text = bookmarks.map((b) => `${formatTime(b.at)} ms · ${b.title}`).join('; ');
  return (
    <Tooltip text={text}>
      {/* Out of the tab order: J and ⇧ J walk them, and the drawer lists them. */}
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
