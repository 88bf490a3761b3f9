// Finds what the user shares, and names it: the given item, or else the lesson, lecture, assignment or run on screen.
import { useEffect, useState, type ReactNode } from 'react';
import { pluralize } from '../../base/index.ts';
import { describeLectureCounts, type SharedExtent } from '../../core/view/board/shared-steps.ts';
import { EXPORT_ENTRIES } from '../../features/export/ui/export-formats.ts';
import { Segmented, Select } from '../../ui/kit/ChoiceControls.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { OtherBranchWarning } from '../../ui/panels/LectureSummary.tsx';
import { LectureOrPartField, LectureTitleField } from '../../ui/panels/share/LectureFields.tsx';
import { RunBranchField, RunTitleField } from '../../ui/panels/share/RunFields.tsx';
import { ShareFact } from '../../ui/panels/share/ShareFields.tsx';
import { engine } from '../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { useLatestReply } from '../../ui/state/engine/use-reply.ts';
import { assignedBookmark } from '../../ui/state/lecture/bookmark-queries.ts';
import { useOpenPart, type OpenPart } from '../../ui/state/lecture/open-lecture.ts';
import { pausePlayback } from '../../ui/state/playback/playback.ts';
import { closeShareDialog, useShareChoices, type ShareRequest } from '../../ui/state/sharing/share.ts';
import { makeSharedLecture } from '../../ui/state/sharing/shared-lecture.ts';
import { findStartingPoint, listStartingPoints, shareScopeOf, toSharedRun, type StartingPoint } from '../../ui/state/sharing/shared-run.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { useSettledText } from './use-settled-text.ts';
import { ShareForm, type ShareSubject } from './ShareForm.tsx';
import { findCopy } from '../../ui/state/documents/copies.ts';
import type { Copy } from '../../core/documents/copy.ts';

export function ShareDialog({ request }: { readonly request: ShareRequest }) {
  const hasRun = useRunState(({ run }) => run !== null);
  if (request.item !== undefined) return <ShareForm request={request} subject={{ key: '', item: request.item }} />;
  if (!hasRun) return <Dialog title="Share" text="The cluster is still starting. Try again in a moment." onClose={closeShareDialog} />;
  return <OpenSubjectDialog request={request} />;
}

function OpenSubjectDialog({ request }: { readonly request: ShareRequest }) {
  // The displayed step must not change while the user chooses a starting point.
  useEffect(() => void (useRunState.getState().playing && pausePlayback()), []);
  const isRunAlone = useShareChoices((s) => s.isRunAlone);
  const run = useRunSubject();
  const lesson = useLessonSubject();
  const part = useOpenPart();
  const lecture = useLectureSubject(part);
  if (lesson === 'loading') return null;
  if (lesson === null && part !== null)
    return (
      <ShareForm request={request} subject={isRunAlone ? { ...run, name: 'part' } : lecture}>
        <LectureOrPartField part={part} />
      </ShareForm>
    );
  if (lesson === null) return <ShareForm request={request} subject={run} />;
  return (
    <ShareForm request={request} subject={isRunAlone ? run : lesson}>
      <Segmented
        bare
        label="What to share"
        value={isRunAlone ? 'run' : 'whole'}
        options={{ whole: 'Lesson', run: 'This run' }}
        sentence={isRunAlone ? 'Leaves out the lesson’s text and questions.' : undefined}
        onChange={(chosen) => useShareChoices.setState({ isRunAlone: chosen === 'run' })}
      />
    </ShareForm>
  );
}

function useLessonSubject(): ShareSubject | 'loading' | null {
  const id = useUiState((ui) => ui.lesson);
  const { reply, error } = useLatestReply(id, async () => ({
    lesson: id === '' ? null : (await import('../../addons/classroom/lessons/state/shared-lesson.ts')).findSharedLesson(id),
  }));
  if (id === '' || error !== '') return null;
  if (reply === null) return 'loading';
  if (reply.lesson === null) return null;
  const fields = (
    <>
      <ShareFact label="Title">{reply.lesson.title}</ShareFact>
      <ShareFact label="Starting point">The lesson’s first step</ShareFact>
    </>
  );
  return { key: `lesson ${id}`, item: reply.lesson.item, fields };
}

function useLectureSubject(part: OpenPart | null): ShareSubject {
  const title = part?.lecture.title ?? '';
  const [item] = useState(makeSharedLecture);
  const { reply: content } = useLatestReply(String(part !== null), async () => part && item.describeContent());
  const fields = (
    <>
      <LectureTitleField title={title} />
      <ShareFact label="Starting point">The first step of part 1</ShareFact>
      <ShareFact label="Content">{content ?? 'Reading the parts.'}</ShareFact>
      <UpdateFact id={part?.lecture.storedId} />
    </>
  );
  const exports = EXPORT_ENTRIES.filter(({ formats }) => formats[0]!.id === 'slides');
  return { key: `lecture ${useSettledText(title)}`, item, fields, exports };
}

function useRunSubject(): ShareSubject {
  const choices = useShareChoices();
  const run = useRunState((s) => s.run)!;
  const pausedAt = useRunState(({ playing, frame }) => (playing ? null : frame?.event));
  const key = JSON.stringify([choices.isDisplayedBranch, pausedAt]);
  const { reply: extent } = useLatestReply(key, () => engine.request('shared-extent', { scope: shareScopeOf(choices) }));
  const title = useSettledText(run.title);
  const assignment = assignedBookmark(run);
  const subject = { key: `run ${key} ${choices.start} ${title}`, item: toSharedRun(choices), exports: EXPORT_ENTRIES };
  if (assignment !== undefined) return { ...subject, fields: <ShareFact label="Title">{assignment.title}</ShareFact> };
  // Without a selected step, nothing tells an abandoned attempt from a branch that the user wants to share.
  const otherBranches = run.bookmarks.length === 0 ? run.branches.length - 1 : 0;
  const fields = (
    <>
      <RunTitleField />
      <RunBranchField isAlwaysShown />
      {extent !== null && <StartField extent={extent} />}
      {extent !== null && extent.stepCount !== null && (
        <ShareFact label="Content">
          {describeLectureCounts(extent)}
          {otherBranches > 0 && ` Includes ${pluralize(otherBranches, 'other branch', 'other branches')}.`}
        </ShareFact>
      )}
      <UpdateFact id={run.id}>For a separate run, duplicate this one in My runs.</UpdateFact>
      <OtherBranchWarning />
    </>
  );
  return { ...subject, fields };
}

/** Appears if somebody may already have a version. Building the dialog's link stamps the run, so the record is read only once. */
function UpdateFact({ id, children }: { readonly id: string | undefined; readonly children?: ReactNode }): ReactNode {
  const [{ shared, document }] = useState((): Partial<Copy> => findCopy(id) ?? {});
  if ((shared ?? document)?.stamp === undefined) return null;
  return <ShareFact label="Updates">Anyone with an earlier version is offered this one. {children}</ShareFact>;
}

const START_LABELS: Readonly<Record<StartingPoint['kind'], string>> = {
  lecture: 'The lecture’s first step',
  displayed: 'The displayed step',
  opening: 'Where it first opened',
  first: 'The first step',
};

function StartField({ extent }: { readonly extent: SharedExtent }) {
  const choices = useShareChoices();
  const points = listStartingPoints(choices, extent);
  const { kind } = findStartingPoint(choices, extent);
  if (points.length === 1) return <ShareFact label="Starting point">{START_LABELS[kind]}</ShareFact>;
  return (
    <div className="share-select">
      <Select
        label="Starting point"
        value={kind}
        options={points.map((point) => ({ value: point.kind, label: START_LABELS[point.kind] }))}
        onChange={(start) => useShareChoices.setState({ start })}
      />
    </div>
  );
}
