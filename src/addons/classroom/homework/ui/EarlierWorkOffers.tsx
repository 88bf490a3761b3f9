// Offers the marks and gradebook decisions that may belong to the assignment being graded. None of them applies until the teacher accepts it.
import { useState } from 'react';
import { formatWordList, pluralize, truncateText } from '../../../../base/index.ts';
import { NoticeList } from '../../../../ui/kit/Notices.tsx';
import { useContentItems } from '../../../../ui/state/content/published-items.ts';
import type { PageNotice } from '../../../../ui/state/engine/run-state.ts';
import type { Gradebook } from '../gradebook/read-gradebook.ts';
import type { GradingCriteria } from '../job/grading.ts';
import { copyItems } from '../state/copy-items.ts';
import { findEarlierDecisions, type EarlierDecisions } from '../state/gradebook-decisions.ts';
import { useGrading } from '../state/grading.ts';
import { findEarlierMarks, hasPointsOrComment, recordSheet, sheetIdOf, withStoredAnswerPoints, type EarlierMarks } from '../state/marks.ts';
import type { GradeRow } from './grade-rows.ts';

interface Offer extends Pick<PageNotice, 'id' | 'title' | 'text'> {
  readonly label: string;
  /** Returns a function that undoes the copy. */
  readonly copy: () => () => Promise<void>;
  readonly confirmation: Pick<PageNotice, 'title' | 'text'>;
}

function OfferList({ offers }: { readonly offers: readonly Offer[] }) {
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const [copied, setCopied] = useState<PageNotice | null>(null);
  const accept = (offer: Offer): void => {
    const undoCopy = offer.copy();
    const undo = (): void => {
      void undoCopy();
      setDismissed((ids) => ids.filter((id) => id !== offer.id));
    };
    setCopied({ ...offer.confirmation, id: 'copied', tone: 'info', action: { label: 'Undo', run: undo } });
  };
  const dismiss = (id: string): void => {
    if (id === copied?.id) setCopied(null);
    else setDismissed([...dismissed, id]);
  };
  const open = offers
    .filter(({ id }) => !dismissed.includes(id))
    .map((offer): PageNotice => ({ ...offer, tone: 'warning', action: { label: offer.label, run: () => accept(offer) } }));
  const notices = copied === null ? open : [copied, ...open];
  return notices.length === 0 ? null : <NoticeList notices={notices} onDismiss={dismiss} />;
}

interface OfferProps {
  readonly assignment: GradingCriteria;
  readonly rows: readonly GradeRow[];
}

export function EarlierMarksOffer({ assignment, rows }: OfferProps) {
  const { items } = useContentItems();
  const { answerPoints = 0 } = withStoredAnswerPoints(assignment, items);
  const ownSheetId = sheetIdOf(assignment, items);
  const offers = findEarlierMarks(rows, items).map((earlier): Offer => {
    const answers = pluralize(earlier.marks.filter(([, mark]) => hasPointsOrComment(mark)).length, 'answer');
    return {
      id: earlier.sheetId,
      title: `Earlier marks found for ${answers}`,
      text: earlier.sheetId === ownSheetId ? AMBIGUOUS_MARKS : describeEarlierMarks(earlier, answerPoints),
      label: 'Use these marks',
      copy: () => {
        recordSheet();
        return copyItems(earlier.marks);
      },
      confirmation: { title: `Marks copied for ${answers}`, text: 'They are under Written answers. The earlier marks are kept.' },
    };
  });
  return <OfferList offers={offers} />;
}

const AMBIGUOUS_MARKS =
  'You marked the same answer under a name or ID that may belong to several students. Use the mark if it applies to each of these answers.';

const MAX_QUOTED_CHARACTERS = 200;

function describeEarlierMarks({ sheet: { assignment, points } }: EarlierMarks, newMax: number): string {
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

export function EarlierDecisionsOffer({ assignment, rows, gradebook }: OfferProps & { readonly gradebook: Gradebook }) {
  const { items } = useContentItems();
  const grading = { ...useGrading(), assignment, gradebook };
  const offers = findEarlierDecisions(grading, rows, items).map((earlier): Offer => ({
    id: earlier.id,
    title: 'Earlier gradebook choices found',
    text: describeEarlierDecisions(earlier),
    label: 'Use these choices',
    copy: () => copyItems([earlier.entry]),
    confirmation: { title: 'Gradebook choices copied', text: 'The earlier choices are kept.' },
  }));
  return <OfferList offers={offers} />;
}

function describeEarlierDecisions({ column, maxGrade, matchedCount, isSameTask }: EarlierDecisions): string {
  const choices = [
    column === null ? '' : `chose the column “${column.header}”`,
    maxGrade === null ? '' : `set the grade for full points to ${maxGrade}`,
    matchedCount === 0 ? '' : `matched ${pluralize(matchedCount, 'submission')}`,
  ];
  const made = formatWordList(choices.filter(Boolean));
  return isSameTask
    ? `You ${made} in a gradebook that lacked some of these students. Use these choices if this is the same class.`
    : `You ${made} when you graded these files against another assignment file. Use these choices if this is a corrected version of it.`;
}
