// Keeps the open lecture equal to a stored one. Opening one of its runs, also by a reload, opens the lecture. Loaded on demand.
import { create } from 'zustand';
import { formatRunTitle } from '../../../core/history/run-annotations.ts';
import { sameJson } from '../../../base/index.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import { readLocalJson, STORAGE_AREAS, writeLocalJson } from '../persistence/local-storage.ts';
import { openStoredRun } from '../runs/open-run.ts';
import { getOpenPart, useOpenLecture, type OpenLecture } from './open-lecture.ts';
import { watchOpenPart } from './store-lecture-end.ts';
import { findStoredLecture, formatLectureTitle, listLecturesWithRun, listStoredLectures, type StoredLecture } from './stored-lectures.ts';
import { requestOrShowError } from '../controls/actions.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { getPermissions } from '../page/permissions.ts';
import { useContentItems } from '../content/published-items.ts';

/** Each tab resumes its own lecture, and a new tab the latest. */
const SELECTED_KEY = 'synod.lecture';

/** The titles of the stored runs by ID. A missing run has the title null, and a run that has not been looked up has no entry. */
export const usePartTitles = create<Readonly<Record<string, string | null>>>()(() => ({}));

/** Makes a stored lecture the open one, without opening a run. */
export function selectStoredLecture(id: string): void {
  const stored = findStoredLecture(id);
  if (stored === undefined) return;
  followStoredLectures();
  for (const area of STORAGE_AREAS) writeLocalJson(SELECTED_KEY, id, area);
  showStoredLecture(stored);
}

/** Writes nothing, because another tab would react to the write, and might have selected another lecture. */
function showStoredLecture(stored: StoredLecture): void {
  const lecture = toOpenLecture(stored);
  const describe = (open: OpenLecture | null): unknown => open && [open.storedId, open.title, open.parts];
  if (!sameJson(describe(lecture), describe(useOpenLecture.getState().lecture))) useOpenLecture.setState({ lecture });
  if (stored.parts.some((run) => !(run in usePartTitles.getState()))) void refreshPartTitles();
}

function toOpenLecture({ id, title, parts: runs }: StoredLecture): OpenLecture {
  const titles = usePartTitles.getState();
  const parts = runs.map((run) => ({ run, title: titles[run] === null ? 'Missing run' : formatRunTitle(titles[run] ?? '…') }));
  return {
    storedId: id,
    title: formatLectureTitle({ title }),
    parts,
    openRun: (index) => openStoredRun(runs[index]!, parts[index]!.title),
    async readTrace(index, isForLink) {
      const { text } = await engine.request('shared-run', { run: runs[index]!, isForLink });
      return (await import('../documents/stamps.ts')).stampRun(runs[index]!, text);
    },
  };
}

/** Another tab may have renamed, deleted or restored a run. */
export async function refreshPartTitles(): Promise<void> {
  if (useRunState.getState().run === null) return;
  const runs = await engine.request('runs').catch(() => null);
  if (runs !== null) setPartTitles(runs);
}

export function setPartTitles(runs: readonly StoredRunSummary[]): void {
  const parts = listStoredLectures().flatMap((lecture) => lecture.parts);
  usePartTitles.setState(Object.fromEntries(parts.map((run) => [run, runs.find(({ id }) => id === run)?.title ?? null])));
}

export async function renamePart(run: string, title: string): Promise<void> {
  await requestOrShowError('The part was not renamed', () => engine.request('rename-run', { run, title }));
  await refreshPartTitles();
}

let isFollowing = false;

export function followStoredLectures(): void {
  if (isFollowing) return;
  isFollowing = true;
  watchOpenPart();
  useContentItems.subscribe(updateOpenLecture);
  usePartTitles.subscribe(updateOpenLecture);
  useRunState.subscribe(({ run }, before) => {
    if (run === null || (run.id === before.run?.id && run.title === before.run.title)) return;
    if (run.id !== before.run?.id) selectLectureOfOpenRun();
    usePartTitles.setState({ [run.id]: run.title });
  });
  window.addEventListener('focus', () => void refreshPartTitles());
  selectLectureOfOpenRun();
}

function updateOpenLecture(): void {
  const id = useOpenLecture.getState().lecture?.storedId;
  const stored = findStoredLecture(id);
  if (stored !== undefined) return showStoredLecture(stored);
  if (id !== undefined) useOpenLecture.setState({ lecture: null });
  selectLectureOfOpenRun();
}

/** A run that is no part leaves the selection as it is, because the teacher may be about to add it. */
function selectLectureOfOpenRun(): void {
  if (getOpenPart() !== null || !getPermissions().keepsCopies) return;
  const selected = STORAGE_AREAS.map((area) => readLocalJson(SELECTED_KEY, area)).find((id) => id !== null);
  const withRun = listLecturesWithRun(useRunState.getState().run?.id);
  const candidates = withRun.length > 0 || useOpenLecture.getState().lecture !== null ? withRun : listStoredLectures();
  const lecture = candidates.find(({ id }) => id === selected) ?? candidates[0];
  if (lecture !== undefined) selectStoredLecture(lecture.id);
}
