// Tells a teacher who has opened their own file or link that this is not their original, and leads back to it.
import { Copy } from 'lucide-react';
import type { StoredRunSummary } from '../../runtime/host/protocol.ts';
import { useItem, useItems } from '../../ui/state/content/item-access.ts';
import { findOriginal, nameOwnCopy, type Original } from '../../ui/state/documents/originals.ts';
import { engine } from '../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { useLatestReply } from '../../ui/state/engine/use-reply.ts';
import { selectStoredLecture } from '../../ui/state/lecture/follow-stored-lecture.ts';
import { useOpenPart } from '../../ui/state/lecture/open-lecture.ts';
import { showPart } from '../../ui/state/lecture/show-part.ts';
import { usePermission } from '../../ui/state/page/permissions.ts';
import { openStoredRun } from '../../ui/state/runs/open-run.ts';
import { useOtherTabs } from '../../ui/state/runs/other-tabs.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { Banner } from './Banner.tsx';
import { findCopy } from '../../ui/state/documents/copies.ts';

export function StudentCopyBanner() {
  const [run, lesson, lecture] = [useRunState((s) => s.run?.id), useUiState((ui) => ui.lesson), useOpenPart()?.lecture.storedId];
  const keepsCopies = usePermission('keepsCopies');
  useItems('copy');
  // The lecture counts if its part has no original.
  const ids = (lesson === '' ? [run, lecture] : [lesson]).filter((id) => id !== undefined);
  return keepsCopies && ids.some((id) => findCopy(id)?.document?.stamp !== undefined) && <BannerOfCopies ids={ids} />;
}

function BannerOfCopies({ ids }: { readonly ids: readonly string[] }) {
  const changeCount = useOtherTabs((tabs) => tabs.runChangeCount);
  const { reply: runs } = useLatestReply(changeCount, () => engine.request('runs'));
  const lessonText = useItem('lesson', ids[0]!)?.text ?? '';
  const { reply: hasComments } = useLatestReply(lessonText, async () => lessonText !== '' && (await hasHiddenText(lessonText)));
  const original = runs && ids.map((id) => findOriginal(id, runs)).find((each) => each !== null);
  if (!runs || !original || hasComments === null) return null;
  const name = hasComments ? 'Copy' : nameOwnCopy(ids, runs);
  const action = { label: 'Open the original', run: () => void openOriginal(original, runs) };
  return (
    <Banner tone="warn" icon={Copy} title={`${name}.`} shortTitle={name} action={action}>
      {original.kind === 'assignment' ? 'To correct your assignment, press Edit.' : 'Changes here do not reach your original.'}
    </Banner>
  );
}

const hasHiddenText = async (lesson: string): Promise<boolean> =>
  (await import('../../addons/classroom/lessons/model/student-lesson.ts')).hasHiddenText(lesson);

async function openOriginal({ id, kind }: Original, runs: readonly StoredRunSummary[]): Promise<unknown> {
  if (kind === 'lesson') {
    const { findLessonById, resumeLesson } = await import('../../addons/classroom/lessons/state/player.ts');
    const lesson = findLessonById(id);
    if (lesson !== null) await resumeLesson(lesson);
    return useUiState.setState({ writing: id, drawer: 'writing' });
  }
  if (kind !== 'lecture') return openStoredRun(id, runs.find((run) => run.id === id)!.title);
  selectStoredLecture(id);
  return showPart(0);
}
