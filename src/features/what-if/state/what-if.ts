// “What if…” as the page keeps it: what was done in the run shown, what is to be different, and what came of it. It has a worker of its own while its
// dialog is open. Loaded with the dialog.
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
  /** Null: from the beginning. */
  readonly from: EventNumber | null;
  /** How far the run had come when it was asked. */
  readonly to: EventNumber | null;
  /** Conditions that the person has changed, as written, by the act’s place in the story. */
  readonly whens: Readonly<Record<number, string>>;
  readonly story: readonly ActFrame[] | null;
  /** telling: what was done in the run is looked for. */
  readonly stage: 'telling' | 'choosing' | 'comparing' | 'ready';
  /** What is being done, with how many events so far. */
  readonly progress: { readonly says: string; readonly events: EventNumber } | null;
  readonly frame: WhatIfFrame | null;
  /** Why there is nothing to show, a sentence; '' otherwise. */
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
/** Rises with each opening and closing of the dialog. */
const at = { turn: 0 };

/** The dialog has opened: the run stands still, and its story is told. Where an address asks for a comparison, that is begun. */
export async function openWhatIf(make = makeWhatIfWorker): Promise<void> {
  const turn = ++at.turn;
  const { whatIf: wanted } = useChoices.getState();
  useWhatIf.setState({ ...FIRST, ...(wanted === '' ? {} : choicesIn(wanted)) });
  try {
    await engine.request('pause');
    const { text: trace } = await engine.request('save');
    const branch = useRunState.getState().run?.branches.find((b) => b.current)?.id;
    if (turn !== at.turn) return; // closed meanwhile
    if (branch === undefined) return fail('No run is open yet.');
    useWhatIf.setState(({ to }) => ({ to: to ?? useRunState.getState().run!.tipEvent }));
    job.begin(make, { type: 'tell', trace, branch });
  } catch (error) {
    if (turn === at.turn) fail(sentenceOf(error));
  }
}

/** The dialog is gone, and all that it held. */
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

/** Back to the choices; what was compared is let go. */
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

/** The comparison as an address says it. A condition left empty or as it was is the derived one. */
function wantedText({ change, from, to, whens, story }: WhatIfState): string {
  const own = Object.entries(whens).filter(([step, text]) => text.trim() !== '' && text.trim() !== story?.[Number(step)]?.when);
  const acts = own.map(([step, text]) => `act ${Number(step) + 1}: ${text}`);
  return [printChange(change), ...(from === null ? [] : [`from ${from}`]), ...(to === null ? [] : [`to ${to}`]), ...acts].join('; ');
}

/** What was done, as a scenario, into the clipboard or a file; the other run, opened as one of its own. */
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

/** Where the first difference shows, or at the moment of the page where there is none. */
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
    // No clipboard without https, or the person has said no.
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
