// Entry point of the standalone page, which embeds the engine and a trace and stores nothing. The worker replays and verifies the trace,
// then seeks to the requested event.
import './alone-fonts.css';
import { DEFAULT_WORLD } from '../core/scenario/worlds.ts';
import { play } from '../ui/state/actions.ts';
import { alone, opensAsProjector } from '../ui/state/alone.ts';
import { useChoices } from '../ui/state/choices.ts';
import { connectEngine } from '../ui/state/connect.ts';
import { startContent } from '../features/lessons/state/content.ts';
import { hearProjector } from '../features/lecture/state/hear-projector.ts';
import { rememberSaved, useAsking, wouldLose } from '../ui/state/replacing.ts';
import { dismissNotice, showNotice, STARTING_SPEED, useRunState } from '../ui/state/run-state.ts';
import { worksWith } from '../ui/state/side-workers.ts';
import type { Fallback } from '../runtime/host/protocol.ts';
import { isPhone } from '../ui/kit/layout-mode.ts';
import EngineWorker from './standalone-worker.ts?worker&inline';
import { followAddress } from './address.ts';
import { markStarted } from './console.ts';
import { drawPage } from './draw.tsx';

const trace = alone?.trace ?? null;
const event = alone?.event ?? null;

const fallback: Fallback = {
  title: DEFAULT_WORLD.title,
  scenario: DEFAULT_WORLD.text,
  ...(trace === null ? {} : { trace: { name: 'The run in this page', text: trace, event: event ?? 0 } }),
};

/** `lecture` is the trace received from a presenter window that has closed. */
async function startEngine(lecture: string | null = null): Promise<void> {
  hearProjector();
  await startContent();
  const begins = lecture === null ? fallback : { ...fallback, trace: { name: 'The run of the lecture', text: lecture, event: null } };
  await connectEngine(() => new EngineWorker({ name: 'synod engine' }), begins);
  if (lecture !== null) return followAddress().then(markStarted);
  rememberSaved(); // The run is already saved in this file.
  if (!useChoices.getState().embed) sayWhatThisIs();
  showWhatIsWritten();
  sayWhereItEnds();
  const elsewhere = await followAddress();
  warnBeforeLoss();
  // Do not autoplay when embedded, because the slide may not be visible yet.
  if (event === null && !elsewhere && !useChoices.getState().embed) await play(STARTING_SPEED);
  markStarted();
}

function sayWhatThisIs(): void {
  const holds = trace === null ? 'It was made without a run, so that a ready world begins. ' : '';
  showNotice({
    id: 'alone',
    tone: 'info',
    title: 'This page stands alone',
    text: `${holds}The whole laboratory is in this one file, and it needs no network. What you do here is gone when the page is closed: save the run to keep it.`,
  });
}

/** Opens the author's notes, if any. Skipped on phones, where the drawer would cover the log. */
function showWhatIsWritten(): void {
  const { run } = useRunState.getState();
  if (run === null || (run.notes === '' && run.bookmarks.length === 0) || isPhone()) return;
  useChoices.setState((c) => {
    c.drawer = 'notes';
  });
}

/** Shows a notice when playback stops at the end of the recording, after which the simulation is live. */
function sayWhereItEnds(): void {
  const recorded = useRunState.getState().run;
  if (trace === null || recorded === null) return;
  useRunState.subscribe((now, before) => {
    const { run, frame } = now;
    const ended = before.playing && !now.playing && now.live && frame?.event === recorded.tipEvent && run?.session === recorded.session;
    if (!ended || useChoices.getState().embed) return;
    dismissNotice('alone');
    showNotice({
      id: 'recorded-end',
      tone: 'info',
      title: 'Here the recorded run ends',
      text: 'The cluster is alive: playing on makes new events from here. Home goes back to the start.',
      action: { label: 'Play on', run: () => void play() },
    });
  });
}

/** Makes the browser confirm before closing a page with unsaved changes. */
function warnBeforeLoss(): void {
  window.addEventListener('beforeunload', (leaving) => {
    if (wouldLose(useRunState.getState().run, useAsking.getState().saved) !== '') leaving.preventDefault();
  });
}

// All workers share one script, which selects its role by worker name.
worksWith({
  search: () => new EngineWorker({ name: 'synod search' }),
  export: () => new EngineWorker({ name: 'synod export' }),
  measure: () => new EngineWorker({ name: 'synod measure' }),
  rescue: null, // A standalone page stores no runs.
  explore: () => new EngineWorker({ name: 'synod explore' }),
  grade: () => new EngineWorker({ name: 'synod grade' }),
  whatIf: () => new EngineWorker({ name: 'synod what if' }),
});
drawPage();
if (opensAsProjector) void import('./projector.ts').then(({ beProjector }) => beProjector(startEngine));
else void startEngine();
