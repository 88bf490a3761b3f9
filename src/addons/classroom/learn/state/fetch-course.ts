// Downloads the course that a path of this server publishes.
import * as v from 'valibot';
import { appBasePath } from '../../../../ui/state/runs/tab-state.ts';
import { COURSE_FILE, CourseSchema, type Course } from '../model/course.ts';

/** Returns null if the path has no course. Some servers answer with the page instead of an error. */
export async function fetchCourse(path: string, options: RequestInit): Promise<Course | null> {
  const url = new URL(COURSE_FILE, document.baseURI);
  url.pathname = path + COURSE_FILE;
  const response = await fetch(url, options);
  if (response.status === 404 || (response.ok && response.headers.get('content-type')?.startsWith('text/html') === true)) return null;
  return v.parse(CourseSchema, await response.json());
}

/** After this time, the browser's cached copy is used. */
const SERVER_TIMEOUT_MS = 10_000;

/** Downloads this page's course. Calls `onCachedCopy` if the result is the copy from an earlier visit. */
export function fetchOwnCourse(onCachedCopy?: () => void): Promise<Course | null> {
  return fetchCourse(appBasePath(), { cache: 'no-cache', signal: AbortSignal.timeout(SERVER_TIMEOUT_MS) }).catch(async () => {
    const course = await fetchCourse(appBasePath(), { cache: 'force-cache' });
    onCachedCopy?.();
    return course;
  });
}
