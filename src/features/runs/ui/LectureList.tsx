// The stored lectures in My runs.
import type { ReactNode } from 'react';
import { pluralize } from '../../../base/index.ts';
import { openDrawerAndFocus } from '../../../ui/kit/focus.ts';
import { ListCard } from '../../../ui/kit/Lists.tsx';
import { selectStoredLecture } from '../../../ui/state/lecture/follow-stored-lecture.ts';
import { useOpenPart } from '../../../ui/state/lecture/open-lecture.ts';
import { showPart } from '../../../ui/state/lecture/show-part.ts';
import { formatLectureTitle, type StoredLecture } from '../../../ui/state/lecture/stored-lectures.ts';
import { describeCopy, formatRelativeDay } from './describe-stored-run.ts';
import { useStoredRuns } from '../state/stored-runs.ts';
import { findCopy } from '../../../ui/state/documents/copies.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';

async function openLecture({ id, parts }: StoredLecture): Promise<void> {
  selectStoredLecture(id);
  if (parts.length > 0) await showPart(0);
  openDrawerAndFocus('notes');
}

interface LectureListProps {
  readonly lectures: readonly StoredLecture[];
  readonly runs: readonly StoredRunSummary[];
}

export function LectureList({ lectures, runs }: LectureListProps): ReactNode {
  const openId = useOpenPart()?.lecture.storedId;
  const now = useStoredRuns(({ fetchedAt }) => fetchedAt);
  return (
    <ul className="kit-stack" aria-label="My lectures">
      {lectures.map((lecture) => (
        <ListCard
          key={lecture.id}
          title={formatLectureTitle(lecture)}
          description={`${describeCopy(lecture.id, runs) || 'Lecture'} with ${pluralize(lecture.parts.length, 'part')} · ${findCopy(lecture.id)?.purpose === 'received' ? 'received' : 'created'} ${formatRelativeDay(lecture.created, now)}`}
          status={lecture.id === openId && <span className="kit-current-badge">open</span>}
          isCurrent={lecture.id === openId}
          onOpen={() => void openLecture(lecture)}
        />
      ))}
    </ul>
  );
}
