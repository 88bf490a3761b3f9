// Maximum leaders and markers listed for screen readers.
import { formatTime } from '../../../base/units.ts';
import { bookmarksOnWay } from '../../state/bookmarks-on-way.ts';
import { ballotName } from '../../../core/view/words.ts';
import type { RunFrame } from '../../../runtime/host/protocol.ts';

const LISTED = 20;

export function TextTwin({ run }: { readonly run: RunFrame }) {
  return (
    <div className="unseen">
      <h2>The run in words</h2>
      <p>{sayLeaderSpans(run)}</p>
      <p>{sayBookmarks(run)}</p>
      <ol>
        {run.marks.slice(-LISTED).map((m) => (
          <li key={`${m.event} ${m.kind} ${m.text}`}>
            {formatTime(m.at)} ms: {m.text}
          </li>
        ))}
      </ol>
    </div>
  );
}

const sayBookmarks = (run: RunFrame): string =>
  bookmarksOnWay(run)
    .map((b) => `Bookmark at ${formatTime(b.at)} ms: ${b.title}.`)
    .join(' ');

/** Describes the most recent leadership periods, one sentence each. */
export function sayLeaderSpans({ leaderSpans }: Pick<RunFrame, 'leaderSpans'>): string {
  if (leaderSpans.length === 0) return 'Nobody has led so far.';
  const said = leaderSpans
    .slice(-LISTED)
    .map(
      (r) =>
        `n${r.node} led in ${ballotName(r.ballot)} from ${formatTime(r.from)} ms ${r.to === null ? 'and still leads' : `to ${formatTime(r.to)} ms`}.`,
    );
  const left = leaderSpans.length - said.length;
  return `${left > 0 ? `${left} earlier leaders are left out. ` : ''}${said.join(' ')}`;
}
