// Formats the page's title and URL fragment, such as `#world=the-leader-dies&run=3f9a61c07b&event=1204`. At the latest event the fragment
// includes `&now`, so a reload resumes instead of seeking. page-history.ts writes the fragment, and router.ts reads it.
import {
  titleToUrlSlug,
  formatInteger,
  formatTime,
  formatFragment,
  jsonChecksum,
  parseEventNumber,
  type FragmentParams,
} from '../base/index.ts';
import { announcedCourse } from '../addons/classroom/learn/state/announced-course.ts';
import { assignedBookmark } from '../ui/state/lecture/bookmark-queries.ts';
import { getOpenPart } from '../ui/state/lecture/open-lecture.ts';
import { useRunState, type RunState } from '../ui/state/engine/run-state.ts';
import { isUserLessonId } from '../ui/state/content/user-lessons.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { useDialogFragments, useUrlParams } from '../ui/state/sharing/url-params.ts';
import { useEditorNavigation } from '../addons/build-paxos/state/editor-navigation.ts';
import { useOpenCourseItem } from '../addons/classroom/learn/state/open-item.ts';
import { findDisplayedPosition } from '../core/view/board/sequence.ts';
import { toStepParams } from '../ui/state/sharing/step-address.ts';
import { getPermissions } from '../ui/state/page/permissions.ts';

/** Page title in the audience view, where the run's title could reveal the outcome. */
export const AUDIENCE_PAGE_TITLE = 'Synod, for the class';

export const OPENING_PAGE_TITLE = 'Opening… · Synod';

const PRODUCT_TITLE = 'Synod: a Multi-Paxos and Raft simulator';

/** Example: `The leader dies · 412.386 ms, event 1,204 · Synod: a Multi-Paxos and Raft simulator`. Playback omits the position. */
export function formatPageTitle({ frame, run, playing }: Pick<RunState, 'frame' | 'run' | 'playing'>): string {
  if (run === null || frame === null) return PRODUCT_TITLE;
  if (playing) return `${run.title} · ${PRODUCT_TITLE}`;
  return `${run.title} · ${formatTime(frame.at)} ms, event ${formatInteger(frame.event)} · ${PRODUCT_TITLE}`;
}

/** The `run` parameter of a stored run. Unlike the title, it never changes, and no other run has it. */
export const runAddressKeyOf = (id: string): string => jsonChecksum(id).slice(-10);

/** Returns the index of the lecture's part that an address names. */
export function findAddressedPart(params: FragmentParams): number | undefined {
  const part = parseEventNumber(params.get('part'));
  return part === null || part === 0 ? undefined : part - 1;
}

/** The URL parameters that keep embed mode and the audience view across a reload. */
function getViewModeParams(): Readonly<Record<'embed' | 'present', boolean>> {
  const { embed, lecture } = useUiState.getState();
  return { embed, present: lecture === 'hall' };
}

/** Returns the fragment that names the open run and the playhead, or null if no run is open. */
export function formatPageHash(partIndex = getOpenPart()?.index): string | null {
  const { run, frame, live } = useRunState.getState();
  if (run === null || frame === null) return null;
  const world = titleToUrlSlug(run.title) || null;
  // A built-in assignment may have the title of a built-in scenario.
  const assignment = assignedBookmark(run) !== undefined;
  const position = { event: frame.event, ...toStepParams(findDisplayedPosition(frame)), now: live };
  const key = getPermissions().mayReopenRun ? runAddressKeyOf(run.id) : null;
  // A run that is not stored has no key, but its lecture can open it again.
  const part = key === null && partIndex !== undefined ? partIndex + 1 : null;
  return `#${formatFragment({ world, run: key, part, assignment, ...position, ...getViewModeParams(), ...useUrlParams.getState() })}`;
}

/** Returns the fragment of the open exercise, editor, course item or built-in lesson, or null. It replaces the run's fragment in the address bar. */
export function formatPageAddress(): string | null {
  const { dialog, lesson, lessonAt, embed, lecture } = useUiState.getState();
  const dialogFragment = useDialogFragments.getState()[dialog ?? ''] ?? null;
  if (dialogFragment !== null) return `#${dialogFragment}`;
  const build = useEditorNavigation.getState().address;
  if (build !== undefined && lecture === 'off') return `#${formatFragment({ build })}`;
  const course = useOpenCourseItem.getState().id;
  if (course !== null && (lecture === 'off' || lesson === '')) return `#${formatFragment({ course, ...getViewModeParams() })}`;
  if (lesson === '' || isUserLessonId(lesson) || lecture !== 'off') return null;
  return `#${formatFragment({ lesson, step: (lessonAt?.stop ?? 0) + 1, embed })}`;
}

export function updatePageTitle(): void {
  const { dialog, lecture } = useUiState.getState();
  if (dialog === 'course' && announcedCourse !== null) document.title = `${announcedCourse.title} · Synod`;
  else document.title = lecture === 'hall' ? AUDIENCE_PAGE_TITLE : formatPageTitle(useRunState.getState());
}
