// Shown when the student finishes a lesson, an exercise or an assignment. Records the result, and offers the next item of the path.
import { useEffect } from 'react';
import { ArrowRight } from 'lucide-react';
import { Button } from '../../../../ui/kit/Button.tsx';
import type { FinishedWork } from '../../../../ui/state/feature-registry.ts';
import { useItemSelector } from '../../../../ui/state/content/item-access.ts';
import { findUnfinishedItem, PATH_ITEMS, type PathItem } from '../model/learning-path.ts';
import { markPathItemDone, openPathItem } from '../state/path-progress.ts';
import { useOpenCourseItem } from '../state/open-item.ts';
import { assignmentProgressId } from '../state/course-origin.ts';
import './path.css';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { useLatestReply } from '../../../../ui/state/engine/use-reply.ts';
import { isAttemptAtBuiltIn } from '../state/built-in-attempt.ts';

const nameOf = (item: PathItem): string => (item.kind === 'Assignment' ? item.title : item.kind === 'Exercise' ? item.level.id : item.id);

export function PathItemEnd({ kind, name }: FinishedWork) {
  const named = PATH_ITEMS.find((each) => each.kind === kind && nameOf(each) === name);
  const run = useRunState((s) => s.run?.id ?? '');
  // A teacher's assignment may have the title of a built-in one.
  const { reply: attempt } = useLatestReply(`${run} ${named?.id}`, async () =>
    named?.kind === 'Assignment' && (await isAttemptAtBuiltIn(run, named.assignment)) ? run : null,
  );
  const item = kind !== 'Assignment' || attempt === run ? named : undefined;
  const next = useItemSelector('progress', (progress) => item && findUnfinishedItem(progress, item));
  useEffect(() => item && markPathItemDone(item), [item]);
  const courseItem = useOpenCourseItem(({ id }) => (kind === 'Assignment' ? id : null));
  useEffect(() => void (courseItem !== null && markPathItemDone({ id: assignmentProgressId(courseItem) })), [courseItem]);
  if (next === undefined) return null;
  return (
    <Button className="path-next" variant="primary" icon={ArrowRight} onClick={() => void openPathItem(next)}>
      Next: {next.title}
    </Button>
  );
}
