// Opens the content that a URL fragment names: at page load, when the address changes, and for a pasted link. The router itself opens the
// run: `trace` contains a whole run, `run` identifies a stored run, `world` is the title of a stored or built-in run, and `event` is the
// position. Every other parameter belongs to a feature's route. The router also restores a history entry for Back and Forward.
import { titleToUrlSlug, formatInteger, parseEventNumber, parseFragment, type FragmentParams } from '../base/index.ts';
import { closeCoursePage } from '../addons/classroom/learn/state/course-page.ts';
import { hasStartedFreshRun } from '../features/runs/state/recovery.ts';
import type { StoredRunSummary } from '../runtime/host/protocol.ts';
import { seekToEvent } from '../ui/state/controls/actions.ts';
import { isPhoneLayout } from '../ui/kit/layout-mode.ts';
import { engine } from '../ui/state/engine/engine-client.ts';
import { showNotice } from '../ui/state/page/notices.ts';
import { openTraceFile } from '../ui/state/runs/open-file.ts';
import { openStoredRun, openBuiltInScenario } from '../ui/state/runs/open-run.ts';
import { keepDialogDuring } from '../ui/state/runs/run-scope.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { isProjectorPage, standalonePageData } from '../ui/state/sharing/standalone.ts';
import { WEBKIT_EVICTION_WARNING } from '../ui/state/persistence/storage-persistence.ts';
import { isWebKit } from '../ui/state/persistence/storage-status.ts';
import { wasTabReloaded } from '../ui/state/runs/tab-state.ts';
import { leaveLesson, setEmbedMode, useUiState } from '../ui/state/ui-state.ts';
import './features.ts';
import { isSameRunOrLesson, parseHistoryEntry, type HistoryEntry } from './history-entry.ts';
import { hideRunDuring } from './opening-link.ts';
import { currentPlace, startPageHistory, wasWrittenByThisPage } from './page-history.ts';
import { findAddressedPart, runAddressKeyOf } from './url-sync.ts';
import { assignedBookmark } from '../ui/state/lecture/bookmark-queries.ts';
import { useOpenLecture } from '../ui/state/lecture/open-lecture.ts';
import { findDrawer, listFeatureHooks, featureRegistry } from '../ui/state/feature-registry.ts';
import type { BuiltInScenario } from '../core/scenario/built-in-scenarios.ts';
import { runTransition } from '../ui/state/playback/transitions.ts';
import { announcedCourse } from '../addons/classroom/learn/state/announced-course.ts';
import { latestSimFrame } from '../ui/state/engine/frame-source.ts';
import { parseStepParams } from '../ui/state/sharing/step-address.ts';
import { isSamePosition } from '../core/view/board/step.ts';
import { getPermissions } from '../ui/state/page/permissions.ts';

/** Navigates to the page's URL, then keeps the URL in sync. Returns true if the URL selected a different run or event. */
export const startRouter = (): Promise<boolean> => keepDialogDuring(() => startPageHistory({ load, followLink, restore }));

/** A link that the user appends to the address of a lesson, an exercise or a course item replaces that address. */
const parseAddress = (hash: string): FragmentParams =>
  parseFragment(hash.replace(/^#(lesson|practise|question|course|build)=[^#]*(?=#)/, ''));

const wasLoadedByReload = (): boolean =>
  (performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]).some(({ type }) => type === 'reload');

async function load(hash: string, entry: HistoryEntry | null): Promise<boolean> {
  const address = parseAddress(hash);
  // Chromium loses `history.state` if the page calls `replaceState` during a reload, so a null entry can also mean a reload.
  const isLink = entry === null && !wasLoadedByReload() && !(wasTabReloaded && isProjectorPage);
  const navigated = await (isLink ? navigate(address, hasStartedFreshRun()) : resumeAfterReload(address, hash, entry));
  if (announcedCourse === null && !address.has('course')) return navigated;
  const { resumeCourseItem, resumeCourseLecture } = await import('../addons/classroom/learn/state/course.ts');
  if (isProjectorPage) return resumeCourseLecture().then(() => navigated);
  return (await resumeCourseItem(isLink || hasStartedFreshRun() ? new Map() : address)) || navigated;
}

async function resumeAfterReload(address: FragmentParams, hash: string, entry: HistoryEntry | null): Promise<boolean> {
  // After a reload, a lesson resumes in its stored run. Opening the lesson's address again would discard the student's actions.
  const { mayReopenRun } = getPermissions();
  if (address.has('lesson') && (!mayReopenRun || address.get('lesson') !== useUiState.getState().lesson)) return navigate(address);
  const position = entry?.position ?? (address.has('lesson') ? '' : hash);
  const navigated = await navigate(parseFragment(position), wasTabReloaded || standalonePageData !== null || hasStartedFreshRun());
  if (hash !== position && !address.has('lesson') && !address.get('course')) await openFeatureRoutes(address);
  return navigated;
}

function followLink(hash: string): Promise<boolean> {
  const params = parseAddress(hash);
  setEmbedMode(params.has('embed'));
  if (!params.has('course')) closeCoursePage();
  return runTransition(() => navigate(params));
}

async function restore(to: HistoryEntry, from: HistoryEntry): Promise<void> {
  // The course's front page hides the run, and its address says all that it shows.
  if (to.place.dialog === 'course') return void (await followLink(location.hash));
  const position = parseFragment(to.position);
  setEmbedMode(position.has('embed'));
  if (!isSameRunOrLesson(currentPlace(), to.place)) await runTransition(() => hideRunDuring(() => restoreRunOrLesson(to)));
  // A link may have changed only the playhead. Otherwise the playhead stays, so that closing a dialog does not rewind the run.
  else if ((to.index > from.index ? to : from).openedBy === 'link') await openPosition(position, true);
  const address = parseFragment(location.hash);
  if (address.has('build')) await openFeatureRoutes(address);
  // A dialog's content does not survive a reload.
  const dialog = [...featureRegistry.dialogs.keys()].find((name) => name === to.place.dialog && wasWrittenByThisPage(to)) ?? null;
  const drawer = findDrawer(to.place.sheet);
  if (dialog !== null) await openFeatureRoutes(position);
  useUiState.setState(isPhoneLayout() ? { dialog, drawer } : { dialog });
}

async function restoreRunOrLesson({ index, place, position }: HistoryEntry): Promise<void> {
  if (place.lesson !== '') {
    const { findLessonById, resumeLesson } = await import('../addons/classroom/lessons/state/player.ts');
    const lesson = findLessonById(place.lesson);
    if (lesson !== null) return resumeLesson(lesson);
  }
  if (place.run === currentPlace().run) return leaveLesson();
  const address = parseFragment(position);
  const part = findAddressedPart(address);
  if (part !== undefined && useOpenLecture.getState().lecture?.parts[part] !== undefined) {
    if (await (await import('../ui/state/lecture/show-part.ts')).showPart(part)) await openRunAndRoutes(address, true);
    return;
  }
  const stored = (await listStoredRuns()).find(({ id }) => id === place.run);
  const pageTrace = index === 0 ? (standalonePageData?.trace ?? null) : null;
  if (stored !== undefined) return void (await openStoredRun(stored.id, stored.title));
  const { returnToRun, wasDiscarded } = await import('../ui/state/runs/empty-runs.ts');
  if (wasDiscarded(place.run)) await returnToRun(place.run);
  else if (pageTrace !== null) await openTraceFile({ name: 'The run in this page', text: pageTrace });
  else await openPosition(address, false);
}

/** Whether a link works in any browser. A link to an event works only where the run is stored, unless the link contains the run. */
export const isSelfContainedLink = (params: FragmentParams): boolean =>
  params.has('trace') ||
  opensOwnRun(params) ||
  (!params.has('event') && [...featureRegistry.routes.keys()].some((name) => params.has(name)));

const opensOwnRun = (params: FragmentParams): boolean =>
  listFeatureHooks('routesWithOwnRun').some((names) => names.some((n) => params.has(n)));

/** Whether a link names a run other than the open one. Before the engine has started, no run is open. */
const namesOtherRun = (params: FragmentParams): boolean => params.has('trace') || opensOwnRun(params) || namesOtherStoredRun(params);

function namesOtherStoredRun(params: FragmentParams): boolean {
  const { run } = useRunState.getState();
  const slug = titleToUrlSlug(params.get('world') ?? '');
  if (params.has('run')) return run === null || params.get('run') !== runAddressKeyOf(run.id);
  // A built-in assignment may have the title of a built-in scenario.
  return slug !== '' && (slug !== titleToUrlSlug(run?.title ?? '') || (params.has('assignment') && assignedBookmark(run) === undefined));
}

/** Runs `open`, and hides the run meanwhile if the link names another one. */
export const whileOpeningLink = <T>(params: FragmentParams, open: () => Promise<T>): Promise<T> =>
  namesOtherRun(params) ? hideRunDuring(open) : open();

/**
 * Opens the run, then calls each parameter's route. Returns true if the fragment selected a different run or event.
 *
 * With `keepsOpenRun`, an address that names another run is ignored. After a reload, it may be stale, because the URL
 * is updated with a delay. After "Start a new run", it names the run that failed to open.
 */
export const navigate = (params: FragmentParams, keepsOpenRun = false): Promise<boolean> =>
  whileOpeningLink(params, () => openRunAndRoutes(params, keepsOpenRun));

async function openRunAndRoutes(params: FragmentParams, keepsOpenRun: boolean): Promise<boolean> {
  let navigated = false;
  if (!opensOwnRun(params)) {
    const packed = params.get('trace');
    navigated = await (packed === undefined ? openPosition(params, keepsOpenRun) : openPackedRun(packed, params));
    // The other parameters refer to the linked run, so they must not be applied to a different run.
    if (packed !== undefined && !navigated) return false;
    await showLinkedStep(params);
  }
  return (await openFeatureRoutes(params)) || navigated;
}

/** An event can have several steps, such as a decision and the summary. */
async function showLinkedStep(params: FragmentParams): Promise<void> {
  const step = parseStepParams(params);
  const event = latestSimFrame()?.event;
  if (step === undefined || event === undefined || event !== (parseEventNumber(params.get('event')) ?? event)) return;
  await engine.request('show-step', { to: { ...step, event } }).catch(() => undefined);
}

async function openFeatureRoutes(params: FragmentParams): Promise<boolean> {
  let navigated = false;
  for (const [name, loadHandler] of featureRegistry.routes) {
    const value = params.get(name);
    if (value !== undefined && (await (await loadHandler())(value, params))) navigated = true;
  }
  return navigated;
}

async function openPackedRun(packed: string, params: FragmentParams): Promise<boolean> {
  const { openRunLink } = await import('../ui/state/sharing/share-link.ts');
  const opensAnalysis = [...featureRegistry.routes.keys()].some((name) => name !== 'notation' && params.has(name));
  return (await openRunLink(packed, parseEventNumber(params.get('event')), opensAnalysis)).ok;
}

async function openPosition(params: FragmentParams, keepsOpenRun: boolean): Promise<boolean> {
  const { run } = useRunState.getState();
  if (run === null) return false;
  const slug = titleToUrlSlug(params.get('world') ?? '');
  if (namesOtherStoredRun(params)) {
    if (keepsOpenRun) return false;
    const opened = await openNamedRun(slug, params);
    // A built-in assignment ignores the position, because the linked event depends on the sender's actions.
    if (opened !== 'run') return opened === 'assignment';
  }
  const event = parseEventNumber(params.get('event'));
  if (event === null || params.has('now')) return false;
  if (event > tipEvent() && useRunState.getState().run?.acts === 0 && (await findBuiltInScenario(slug)) !== undefined)
    await engine.request('run-until', { condition: `event ${event}`, speed: null }).catch(() => undefined);
  if (event > tipEvent()) notifyEventOutOfRange(event, tipEvent());
  await seekToEvent(Math.min(event, tipEvent()));
  // A run that was left at another step of this event stays there after a seek.
  const step = latestSimFrame()?.board?.step;
  if (parseStepParams(params) === undefined && step?.event === event && !isSamePosition(step, { event, index: 0 }))
    await engine.request('show-step', { to: { event, index: 0 } }).catch(() => undefined);
  return true;
}

const tipEvent = (): number => useRunState.getState().run?.tipEvent ?? 0;

const listStoredRuns = async (): Promise<readonly StoredRunSummary[]> =>
  getPermissions().storesRuns ? engine.request('runs').catch(() => []) : [];

/**
 * Opens the stored run with the address's key. Only an address without a key opens the most recently used run with its title. If no run is
 * stored, a built-in one opens.
 */
async function openNamedRun(slug: string, params: FragmentParams): Promise<'run' | 'assignment' | 'failed'> {
  const key = params.get('run');
  // The title alone could also lead to a preview, a submission or a scenario.
  if (key === undefined && params.has('assignment') && !params.has('event')) {
    const assignment = await openBuiltInRun(slug, true);
    if (assignment === 'assignment' || assignment === 'failed') return assignment;
  }
  const runs = await listStoredRuns();
  const stored = runs.find(({ id, title }) => (key === undefined ? titleToUrlSlug(title) === slug : runAddressKeyOf(id) === key));
  if (stored !== undefined) return (await openStoredRun(stored.id, stored.title)).ok ? 'run' : 'failed';
  const opened = await openBuiltInRun(slug, params.has('assignment'));
  if (opened === 'unknown') notifyRunNotFound(key);
  return opened === 'unknown' ? 'failed' : opened === 'scenario' ? 'run' : opened;
}

/** The notice names no title, because the address has only its slug. */
function notifyRunNotFound(key: string | undefined): void {
  const advice = 'If you saved the run as a file, open that file.';
  if (key === runAddressKeyOf(parseHistoryEntry(history.state)?.place.run ?? ''))
    return showNotice({ id: 'address', title: 'That run has been deleted', text: advice });
  const reason = isWebKit()
    ? WEBKIT_EVICTION_WARNING
    : 'The run may have been created in another browser, or deleted with this site’s data.';
  showNotice({ id: 'address', title: 'The linked run is not stored in this browser', text: `${reason} ${advice}` });
}

function notifyEventOutOfRange(requestedEvent: number, tip: number): void {
  showNotice({
    id: 'address',
    title: `Event ${formatInteger(requestedEvent)} has not happened yet`,
    text: `This run has only ${formatInteger(tip)} events so far, so the page shows the latest one.`,
  });
}

const isNamedBy = (slug: string, { id, title }: { readonly id: string; readonly title: string }): boolean =>
  id === slug || titleToUrlSlug(title) === slug;

const findBuiltInScenario = async (slug: string): Promise<BuiltInScenario | undefined> =>
  (await import('../core/scenario/start-ideas.ts')).ADDRESSABLE_SCENARIOS.find((scenario) => isNamedBy(slug, scenario));

/** Returns the kind of run that was opened, 'unknown' if the slug names none, or 'failed' if the run did not open. */
async function openBuiltInRun(slug: string, isAssignment: boolean): Promise<'scenario' | 'assignment' | 'unknown' | 'failed'> {
  const scenario = await findBuiltInScenario(slug);
  if (scenario !== undefined && !isAssignment) return (await openBuiltInScenario(scenario)).ok ? 'scenario' : 'failed';
  const { BUILT_IN_ASSIGNMENTS } = await import('../addons/classroom/homework/model/assignments.ts');
  const assignment = BUILT_IN_ASSIGNMENTS.find((candidate) => isNamedBy(slug, candidate));
  if (assignment === undefined) return 'unknown';
  const opened = await openTraceFile({ name: assignment.title, text: assignment.text }, { continues: true, isBuiltIn: true });
  return opened.ok ? 'assignment' : 'failed';
}
