// Relates a student's lessons, runs and progress to the items of this site's course.
import { create } from 'zustand';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { useUserLessons, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { versionOf, type Course, type CourseItem } from '../model/course.ts';
import { useOpenCourseItem } from './open-item.ts';
import { findCopy } from '../../../../ui/state/documents/copies.ts';
import { useContentItems } from '../../../../ui/state/content/published-items.ts';

/** The published item of which a lesson or a run is a copy. */
interface CourseOrigin {
  /** The site's URL path or its course's ID, as `currentSite` returns it. */
  readonly site: string;
  readonly item: string;
  /** A checksum of the published text, or '' if that text is unknown. */
  readonly version: string;
}

export const originOf = ({ id, text }: CourseItem): CourseOrigin => ({ site: currentSite(), item: id, version: versionOf({ text }) });

/** `id` is that of a stored lesson or run, on any site. */
export function findCourseOrigin(id: string | undefined): CourseOrigin | undefined {
  const copy = findCopy(id);
  return copy?.item && { site: copy.site, item: copy.item.id, version: copy.item.checksum };
}

function findOriginOnSite(id: string | undefined): CourseOrigin | null {
  const origin = findCourseOrigin(id);
  return origin?.site === currentSite() ? origin : null;
}

/** A restored backup can add a second copy. */
export const listStoredLessons = ({ id }: CourseItem): readonly UserLesson[] =>
  useUserLessons.getState().lessons.filter((lesson) => findOriginOnSite(lesson.id)?.item === id);

/** Returns the student's copy of a lesson of the course, in any version. */
export const findStoredLesson = (item: CourseItem): UserLesson | undefined => listStoredLessons(item)[0];

/** Whether this course or another site's course lists the lesson. A withdrawn lesson stays with the student. */
export const belongsToCourse = (lesson: UserLesson, course: Course | null): boolean =>
  (findCourseOrigin(lesson.id)?.site ?? currentSite()) !== currentSite() ||
  (course?.items.some((item) => item.kind === 'Lesson' && findStoredLesson(item)?.id === lesson.id) ?? false);

export const assignmentProgressId = (item: string, site = currentSite()): string => `course:${site}${item}`;

/** The key of an item's stored progress. A lesson shares it with the student's copy. */
export const progressIdOf = (item: CourseItem): string =>
  item.kind === 'Lesson' ? (findStoredLesson(item)?.id ?? '') : assignmentProgressId(item.id);

/** Item IDs by run, for embedded runs. Each frame has its own copy, which must not take the place of the student's. */
export const useEmbeddedItems = create<Readonly<Record<string, string>>>()(() => ({}));

export function findOpenOrigin(): CourseOrigin | null {
  const { lesson } = useUiState.getState();
  return findOriginOnSite(lesson === '' ? useRunState.getState().run?.id : lesson);
}

function updateOpenItem(): void {
  const id = findOpenOrigin()?.item ?? useEmbeddedItems.getState()[useRunState.getState().run?.id ?? ''] ?? null;
  if (id !== useOpenCourseItem.getState().id) useOpenCourseItem.setState({ id });
}

useUiState.subscribe((now, before) => now.lesson !== before.lesson && updateOpenItem());
useRunState.subscribe((now, before) => now.run?.id !== before.run?.id && updateOpenItem());
for (const store of [useContentItems, useEmbeddedItems]) store.subscribe(updateOpenItem);
updateOpenItem();
