// State of the what-if dialog: the run's actions, the settings to change, and the comparison result. A worker runs while the dialog is
// open. Loaded with the dialog.
import { create } from 'zustand';
import type { EventNumber } from '../../../base/units.ts';
import { printCondition } from '../../../core/scenario/condition.ts';
import { printChange, type Change } from '../model/change.ts';
import { readWanted } from '../model/ask-text.ts';
import type { ActFrame, FromWhatIf, ToWhatIf, WhatIfFrame } from '../job/what-if-protocol.ts';
import { sentenceOf } from '../../../ui/state/actions.ts';
import { closeDialog, useChoices } from '../../../ui/state/choices.ts';
import { engine } from '../../../ui/state/engine.ts';
import { downloadFile, openTraceFile } from '../../../ui/state/files.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { SideJob } from '../../../ui/state/side-job.ts';
import { makeWhatIfWorker } from '../../../ui/state/side-workers.ts';
import { beginTwoRuns, endTwoRuns, showMoments } from './two-runs.ts';

export interface WhatIfState {
  readonly change: Change;
  /** Event at which the change takes effect. Null means the start of the run. */
  readonly from: EventNumber | null;
  /** Last event of the run when the comparison was requested. */
  readonly to: EventNumber | null;
  /** Trigger conditions edited by the user, as typed, keyed by the action's index in the script. */
  readonly whens: Readonly<Record<number, string>>;
  readonly story: readonly ActFrame[] | null;
  /** 'telling' means that the script of actions is being extracted from the run. */
  readonly stage: 'telling' | 'choosing' | 'comparing' | 'ready';
  /** Description of the current phase, and the number of events processed. */
  readonly progress: { readonly says: string; readonly events: EventNumber } | null;
  readonly frame: WhatIfFrame | null;
  /** Error message, or ''. */
  readonly error: string;
}

const FIRST: WhatIfState = {
  change: {},
  from: null,
  to: null,
  whens: {},
  story: null,
  stage: 'telling',
  progress: null,
  frame: null,
  error: '',
};

export const useWhatIf = create<WhatIfState>()(() => FIRST);

const job = new SideJob<ToWhatIf, FromWhatIf>(hear, (why) => fail(`The comparison stopped: ${why}.`));
/** Incremented whenever the dialog opens or closes, to discard stale async results. */
const at = { turn: 0 };

/** Pauses the run and extracts its script of actions. Also starts the comparison if the URL specifies one. */
export async function openWhatIf(make = makeWhatIfWorker): Promise<void> {
  const turn = ++at.turn;
  const { whatIf: wanted } = useChoices.getState();
  useWhatIf.setState({ ...FIRST, ...(wanted === '' ? {} : choicesIn(wanted)) });
  try {
    await engine.request('pause');
    const { text: trace } = await engine.request('save');
    const branch = useRunState.getState().run?.branches.find((b) => b.current)?.id;
    if (turn !== at.turn) return; // The dialog was closed in the meantime.
    if (branch === undefined) return fail('No run is open yet.');
    useWhatIf.setState(({ to }) => ({ to: to ?? useRunState.getState().run!.tipEvent }));
    job.begin(make, { type: 'tell', trace, branch });
  } catch (error) {
    if (turn === at.turn) fail(sentenceOf(error));
  }
}

/** Stops the worker and playback when the dialog closes. */
export function closeWhatIf(): void {
  at.turn++;
  job.end();
  endTwoRuns();
}

export function leaveWhatIf(): void {
  setAddress('');
  closeDialog();
}

export function changeWhatIf(change: Partial<Pick<WhatIfState, 'change' | 'from' | 'whens'>>): void {
  useWhatIf.setState({ ...change, error: '' });
}

/** Discards the comparison and returns to the settings form. */
export function chooseAgain(): void {
  endTwoRuns();
  setAddress('');
  useWhatIf.setState({ stage: 'choosing', frame: null, error: '' });
}

export function compare(): void {
  const wanted = wantedText(useWhatIf.getState());
  const read = readWanted(wanted);
  if (!read.ok) return useWhatIf.setState({ error: read.error });
  useWhatIf.setState({ stage: 'comparing', progress: null, error: '' });
  setAddress(wanted);
  job.say({ type: 'compare', wanted });
}

/** Serializes the comparison for the URL. Empty or unchanged conditions are omitted and use the derived default. */
function wantedText({ change, from, to, whens, story }: WhatIfState): string {
  const own = Object.entries(whens).filter(([step, text]) => text.trim() !== '' && text.trim() !== story?.[Number(step)]?.when);
  const acts = own.map(([step, text]) => `act ${Number(step) + 1}: ${text}`);
  return [printChange(change), ...(from === null ? [] : [`from ${from}`]), ...(to === null ? [] : [`to ${to}`]), ...acts].join('; ');
}

/** Exports the script as a scenario (to the clipboard or a file), or opens the alternative run as a separate run. */
export const write = (what: 'trace' | 'scenario'): void => job.say({ type: 'write', what });

function hear(message: FromWhatIf): void {
  switch (message.type) {
    case 'progress':
      return useWhatIf.setState({ progress: message });
    case 'story': {
      useWhatIf.setState({ story: message.story, stage: 'choosing', progress: null });
      if (useChoices.getState().whatIf !== '' && useWhatIf.getState().error === '') compare();
      return;
    }
    case 'ready':
      return show(message.frame);
    case 'moment':
      return showMoments(message);
    case 'written':
      return void (message.what === 'trace' ? openOther(message) : copyScenario(message));
    case 'refused':
      if (message.about !== 'write') return fail(message.error);
      return showNotice({ id: 'what-if', tone: 'error', title: 'It could not be written', text: message.error });
  }
}

/** Shows the comparison at the first difference, or at the page's playhead if the runs do not differ. */
function show(frame: WhatIfFrame): void {
  const { frame: shown, speed } = useRunState.getState();
  useWhatIf.setState({ frame, stage: 'ready', progress: null });
  beginTwoRuns(frame.until, frame.difference?.at ?? shown?.at ?? 0, speed, (message) => job.say(message));
}

function fail(error: string): void {
  useWhatIf.setState(({ story }) => ({ stage: story === null ? 'telling' : 'choosing', progress: null, error }));
}

async function openOther({ name, text }: Extract<FromWhatIf, { type: 'written' }>): Promise<void> {
  leaveWhatIf();
  await openTraceFile({ name, text });
}

async function copyScenario({ name, text }: Extract<FromWhatIf, { type: 'written' }>): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    showNotice({
      id: 'what-if',
      tone: 'info',
      title: 'The scenario is copied',
      text: 'Paste it into a file, or onto this page to run it.',
    });
  } catch {
    // The clipboard requires HTTPS and the user's permission.
    downloadFile(name, new Blob([text], { type: 'text/plain' }));
  }
}

function choicesIn(wanted: string): Partial<WhatIfState> {
  const read = readWanted(wanted);
  if (!read.ok) return { error: read.error };
  const { change, from, to, whens } = read.value;
  return {
    change,
    from: from === 0 ? null : from,
    to,
    whens: Object.fromEntries([...whens].map(([i, when]) => [i, printCondition(when)])),
  };
}

function setAddress(whatIf: string): void {
  useChoices.setState((c) => {
    c.whatIf = whatIf;
  });
}
