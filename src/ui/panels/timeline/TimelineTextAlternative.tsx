import { formatTime } from '../../../base/units.ts';
import { bookmarksOnBranchPath } from '../../state/bookmark-path.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { currentProtocolTexts } from '../../state/protocol-texts.ts';

/** Maximum number of leadership periods, and of timeline markers, listed for screen readers. */
const MAX_LISTED = 20;

export function TimelineTextAlternative({ run }: { readonly run: RunViewModel }) {
  return (
    <div className="unseen">
      <h2>Timeline description</h2>
      <p>{describeLeaderSpans(run, currentProtocolTexts())}</p>
      <p>{describeBookmarks(run)}</p>
      <ol>
        {run.marks.slice(-MAX_LISTED).map((m) => (
          <li key={`${m.event} ${m.kind} ${m.text}`}>
            {formatTime(m.at)} ms: {m.text}
          </li>
        ))}
      </ol>
    </div>
  );
}

const describeBookmarks = (run: RunViewModel): string =>
  bookmarksOnBranchPath(run)
    .map((b) => `Bookmark at ${formatTime(b.at)} ms: ${b.title}.`)
    .join(' ');

/** Describes the most recent leadership periods, one sentence each. */
export function describeLeaderSpans({ leaderSpans }: Pick<RunViewModel, 'leaderSpans'>, t: ProtocolUiStrings): string {
  if (leaderSpans.length === 0) return 'No leader has been elected yet.';
  const sentences = leaderSpans
    .slice(-MAX_LISTED)
    .map(
      (r) =>
        `n${r.node} led in ${t.nameBallot(r.ballot)} from ${formatTime(r.from)} ms ${r.to === null ? 'and still leads' : `to ${formatTime(r.to)} ms`}.`,
    );
  const omitted = leaderSpans.length - sentences.length;
  return `${omitted > 0 ? `${omitted} earlier leaders are not listed. ` : ''}${sentences.join(' ')}`;
}
