// Offers the marks that these answers got before the assignment was changed. Only the teacher can tell a correction from a new assignment.
import { useState } from 'react';
import { pluralize, truncateText } from '../../../base/format.ts';
import { NoticeList } from '../../../ui/kit/Notices.tsx';
import { useContentItems } from '../../lessons/state/content.ts';
import type { GradingCriteria } from '../job/grading-types.ts';
import { assignmentKeyOf, copyEarlierMarks, findEarlierMarks, hasPointsOrComment, readMark, type EarlierMarks } from '../state/marks.ts';
import type { GradeRow } from './grade-rows.ts';

export function EarlierMarksOffer({ assignment, rows }: { readonly assignment: GradingCriteria; readonly rows: readonly GradeRow[] }) {
  const { items } = useContentItems();
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const ownMax = readMark(items, assignmentKeyOf(assignment, items)).points;
  const markKeys = rows.map(({ markKey }) => markKey);
  const offers = findEarlierMarks(markKeys, items)
    .map((earlier) => ({
      id: earlier.id,
      tone: 'warning' as const,
      title: `Earlier marks found for ${pluralize(earlier.marks.filter(([, mark]) => hasPointsOrComment(mark)).length, 'answer')}`,
      text: describeSource(earlier, ownMax ?? earlier.source.points ?? assignment.answerPoints ?? 0),
      action: { label: 'Use these marks', run: () => void copyEarlierMarks(assignment, earlier) },
    }))
    .filter(({ id }) => !dismissed.includes(id));
  return offers.length === 0 ? null : <NoticeList notices={offers} onDismiss={(id) => setDismissed([...dismissed, id])} />;
}

const MAX_QUOTED_CHARACTERS = 200;

function describeSource({ source: { assignment, points } }: EarlierMarks, newMax: number): string {
  const { title, question = '', answerPoints } = assignment ?? {};
  const oldMax = points ?? answerPoints;
  return [
    `You marked the same answers of the same students in ${title === undefined ? 'an assignment whose title was not recorded' : `“${title}”`}.`,
    question === '' ? '' : `Its question was “${truncateText(question, MAX_QUOTED_CHARACTERS)}”.`,
    oldMax === newMax
      ? `The marks are out of ${newMax}.`
      : `The marks were out of ${oldMax ?? 'an unknown maximum'}. They will count out of ${newMax}, without scaling.`,
    'Use them if this is a corrected version of that assignment.',
  ]
    .filter(Boolean)
    .join(' ');
}
