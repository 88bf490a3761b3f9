// Starts the standalone page, which embeds the engine and a trace or a lecture, and stores no run. The worker replays and verifies the trace,
// then seeks to the requested event.
import '../ui/tokens.css';
import './standalone-fonts.css';
import { createRoot } from 'react-dom/client';
import { truncateText, parseFragment } from '../base/index.ts';
import { assignedBookmark } from '../ui/state/lecture/bookmark-queries.ts';
import { showNotice } from '../ui/state/page/notices.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { keepDialogDuring } from '../ui/state/runs/run-scope.ts';
import { goToBookmark } from '../ui/state/playback/step-playback.ts';
import { DEFAULT_SCENARIO } from '../core/scenario/built-in-scenarios.ts';
import { standalonePageData, isProjectorPage } from '../ui/state/sharing/standalone.ts';
import { openDrawer } from '../ui/state/ui-state.ts';
import { connectEngine } from '../ui/state/engine/connect.ts';
import { JOB_WORKER_NAME } from '../runtime/jobs/job.ts';
import { setJobWorkerFactory } from '../runtime/jobs/run-job.ts';
import type { FallbackRun } from '../runtime/host/protocol.ts';
import { confirmLeavingUnsavedRun, markRunSaved } from '../ui/state/runs/unsaved-changes.ts';
import { markStartupComplete } from './console.ts';
import { renderApp } from './render-app.tsx';
import { isSelfContainedLink, navigate, startRouter, whileOpeningLink } from './router.ts';
import { startFeatures } from './features.ts';
import { runTransition } from '../ui/state/playback/transitions.ts';
import { setViewedRun } from '../ui/state/runs/saved-run.ts';
import { rememberRecordedEnd } from '../ui/state/runs/detour.ts';
import { cleanTypedText } from '../core/scenario/typed-text.ts';
import { readLectureFile, type LectureFile } from '../core/trace/lecture-file.ts';
import { markOpenRunAsPart } from '../ui/state/lecture/lecture-parts.ts';
import { loadLectureFile } from '../ui/state/lecture/open-lecture-file.ts';
import { getOpenPart } from '../ui/state/lecture/open-lecture.ts';
import { showPart } from '../ui/state/lecture/show-part.ts';
import { findAddressedPart } from './url-sync.ts';
import { goToLectureStart } from '../ui/state/playback/play-from-start.ts';
import { getPermissions } from '../ui/state/page/permissions.ts';

const embedded = standalonePageData?.trace ?? null;
const lecture = readLectureFile(embedded ?? '', '');
const event = standalonePageData?.event ?? null;
const fragment = standalonePageData?.fragment ?? '';

// tools/build/standalone/start.js has unpacked this program into a script element.
const programUrl = URL.createObjectURL(
  new Blob([document.querySelector('script[data-unpacked]')!.textContent], { type: 'text/javascript' }),
);
const makeWorker = (name: string): Worker => new Worker(programUrl, { name });

/** `presented` is the trace file text to continue from when a lecture's presenter window has closed. */
async function startEngine(presented: string | null): Promise<void> {
  await startFeatures();
  const addressedPart = findAddressedPart(parseFragment(location.hash));
  const part = lecture.ok && addressedPart !== undefined && addressedPart < lecture.value.parts.length ? addressedPart : 0;
  const trace = lecture.ok ? lecture.value.parts[part]! : embedded;
  await connectEngine(() => makeWorker('synod engine'), describeFirstRun(presented, trace));
  // A presenter may have left the lecture for another run.
  if (lecture.ok) await loadEmbeddedLecture(lecture.value, presented === null ? part : addressedPart);
  if (presented !== null) return startRouter().then(markStartupComplete);
  markRunSaved(); // The standalone HTML file already contains the run.
  const assignment = assignedBookmark(useRunState.getState().run);
  if (getOpenPart() !== null) await showPart(part);
  else if (assignment === undefined) {
    rememberRecordedEnd();
    await goToLectureStart(event);
    if (trace !== null) setViewedRun(useRunState.getState().run?.id ?? null);
  } else if (event === null) await goToBookmark(assignment);
  const hasOwnLink = isSelfContainedLink(parseFragment(location.hash));
  await startRouter();
  if (!hasOwnLink) await keepDialogDuring(() => navigate(parseFragment(fragment)));
  if (getPermissions().showsAdvice) showStandaloneNotice();
  if (assignment === undefined) showNotesIfPresent();
  confirmLeavingUnsavedRun();
  markStartupComplete();
}

function describeFirstRun(presented: string | null, trace: string | null): FallbackRun {
  const scenario = { title: DEFAULT_SCENARIO.title, scenario: DEFAULT_SCENARIO.text };
  if (presented !== null) return { ...scenario, trace: { name: 'The run of the lecture', text: presented, event: null } };
  return trace === null ? scenario : { ...scenario, trace: { name: 'The run in this page', text: trace, event: event ?? 0 } };
}

async function loadEmbeddedLecture(file: LectureFile, openPart: number | undefined): Promise<void> {
  if ((await loadLectureFile(file, 'The lecture in this page')).ok && openPart !== undefined) markOpenRunAsPart(openPart);
}

function showStandaloneNotice(): void {
  const noRunHint = embedded === null && fragment === '' ? 'The page contains no run, so it starts a built-in scenario. ' : '';
  const keptWork = parseFragment(fragment).has('lesson-text')
    ? 'This browser keeps your answers, but not your changes to the run.'
    : 'Changes are lost when you close the page, so save the run to keep them.';
  showNotice({
    id: 'alone',
    title: 'This is a saved web page',
    text: `${noRunHint}This file contains all of Synod and works offline. ${keptWork}`,
  });
}

const MAX_SHOWN_NOTES = 400;

function showNotesIfPresent(): void {
  const { run } = useRunState.getState();
  if (run === null || run.notes === '' || !getPermissions().showsAdvice) return;
  const action = { label: 'Read all', run: () => openDrawer('notes') };
  showNotice({
    id: 'notes',
    title: 'Notes on this run',
    text: truncateText(cleanTypedText(run.notes), MAX_SHOWN_NOTES),
    ...(run.notes.length > MAX_SHOWN_NOTES && { action }),
  });
}

const start = (presented: string | null = null): Promise<void> =>
  runTransition(() =>
    whileOpeningLink(new Map([...parseFragment(fragment), ...parseFragment(location.hash)]), () => startEngine(presented)),
  );

setJobWorkerFactory(() => makeWorker(JOB_WORKER_NAME));
renderApp(createRoot(document.getElementById('root')!));
if (isProjectorPage) void import('./projector.ts').then(({ runProjectorWindow }) => runProjectorWindow(start));
else void start();
