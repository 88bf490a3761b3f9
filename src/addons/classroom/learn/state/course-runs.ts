// Opens a student's copy of a published run or assignment.
import { editItem } from '../../../../ui/state/content/item-access.ts';
import type { NewCopy } from '../../../../ui/state/documents/copies.ts';
import { openReceivedRun } from '../../../../ui/state/documents/run-opener.ts';
import type { CompletedUpdate } from '../../../../ui/state/documents/update-run.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { getPermissions } from '../../../../ui/state/page/permissions.ts';
import { showOpenedEvent } from '../../../../ui/state/playback/play-from-start.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import type { OpenRunResult } from '../../../../ui/state/runs/open-run.ts';
import { versionOf, type CourseItem } from '../model/course.ts';
import { progressIdOf, useEmbeddedItems } from './course-origin.ts';

/** Opens the published version, at `event` or else where the student left it. */
export async function openCourseRun(item: CourseItem, event: number | null = null): Promise<OpenRunResult> {
  const file = { name: item.title, text: item.text };
  const openNewRun = async (copy?: NewCopy): Promise<OpenRunResult> => {
    const opened = await openTraceFile(file, { startsLecture: item.kind === 'Run', copy });
    if (opened.ok && item.kind === 'Run') await showOpenedEvent(event);
    return opened;
  };
  // An assignment continues even in a frame, which has no other way to keep the student's work.
  if (getPermissions().keepsCopies || item.kind === 'Assignment') {
    const route = { id: item.id, checksum: versionOf(item) };
    const onUpdated = (update: CompletedUpdate): void => reopenChangedGoals(item, update);
    return openReceivedRun({ ...file, route, event: item.kind === 'Run' ? event : null, openNewRun, onUpdated });
  }
  const opened = await openNewRun();
  if (opened.ok) useEmbeddedItems.setState({ [useRunState.getState().run!.id]: item.id });
  return opened;
}

/** The assignment's panel marks it as done again if the new goals are reached. */
function reopenChangedGoals(item: CourseItem, { outcome, changes }: CompletedUpdate): void {
  if (outcome === 'restarted' || changes.includes('goals') || changes.includes('deadline'))
    editItem('progress', progressIdOf(item), () => null);
}
