// The markers, leaders and lecture steps that the timeline names. They end at the next open question, because later ones could answer it.
import { useMemo } from 'react';
import type { Micros } from '../../../base/index.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { positionOfStop } from '../../../core/view/board/sequence.ts';
import { bookmarksOnBranchPath } from '../../state/lecture/bookmark-queries.ts';
import { isAfterNextQuestion, useConcealment, visibleCaptionOf } from '../../state/lecture/concealment.ts';

export interface VisibleHistory extends Pick<RunViewModel, 'marks' | 'leaderSpans' | 'bookmarks'> {
  /** The time of the next open question, if there is one. */
  readonly endsAt: Micros | undefined;
}

export function useVisibleHistory(run: RunViewModel): VisibleHistory {
  const stops = bookmarksOnBranchPath(run);
  const concealment = useConcealment(stops);
  const bookmarks = stops
    .filter((stop) => !isAfterNextQuestion(concealment, positionOfStop(stop)))
    .map((stop) => ({ ...stop, title: visibleCaptionOf(concealment, { ...positionOfStop(stop), caption: stop.title }) }));
  const { next } = concealment;
  const history = useMemo(() => {
    if (next === undefined) return { marks: run.marks, leaderSpans: run.leaderSpans };
    return {
      // A marker at event N describes the state after N + 1 events. The marker of the question's own step must be hidden too.
      marks: run.marks.filter(({ event }) => event + 1 < next.event),
      leaderSpans: run.leaderSpans
        .filter(({ from }) => from <= next.at)
        .map((span) => (span.to !== null && span.to > next.at ? { ...span, to: null } : span)),
    };
  }, [run.marks, run.leaderSpans, next]);
  return { ...history, bookmarks, endsAt: next?.at };
}
