// What can still happen from a moment, as the page keeps it: what is asked, how far the exploration is, what it found. It has a worker of its own,
// which is started for it and ended with it; closing the drawer leaves it at work. Loaded with the drawer.
import { create } from 'zustand';
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { Fault } from '../../../core/search/bounds.ts';
import type { ExploringFrame, FromExplore, HistoryFrame, ToExplore } from '../job/explore-protocol.ts';
import { attempt, play, sentenceOf } from '../../../ui/state/actions.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { engine } from '../../../ui/state/engine.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { SideJob } from '../../../ui/state/side-job.ts';
import { makeExploreWorker } from '../../../ui/state/side-workers.ts';

export interface ExploreAsk {
  readonly faults: Readonly<Record<Fault, number>>;
  /** '': nothing. */
  readonly condition: string;
}

/** The moment that is explored. */
export interface From {
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

/** What a link needs to repeat an exploration. The run and the form may have changed since. */
export interface Explored {
  readonly trace: string;
  readonly event: EventNumber;
  readonly ask: ExploreAsk;
}

export interface ExploringState {
  readonly explored: Explored | null;
  readonly ask: ExploreAsk;
  readonly stage: 'idle' | 'going' | 'exploring' | 'done' | 'failed';
  readonly from: From | null;
  readonly frame: ExploringFrame | null;
  /** Why it failed, a sentence. */
  readonly error: string;
  /** It has been told to stop, and has not yet. */
  readonly stopping: boolean;
}

/** States that are kept of one exploration in a browser: about half a gigabyte. */
const STATES = 1_500_000;

const FIRST_ASK: ExploreAsk = {
  faults: { candidacies: 1, crashes: 0, copies: 0, commands: 0, retries: 0, timers: 0, waits: 0 },
  condition: '',
};
const IDLE = { stage: 'idle', explored: null, from: null, frame: null, error: '', stopping: false } as const;

export const useExploring = create<ExploringState>()(() => ({ ask: FIRST_ASK, ...IDLE }));

export const isExploring = ({ stage }: Pick<ExploringState, 'stage'>): boolean => stage === 'going' || stage === 'exploring';

export const askFault = (fault: Fault, times: number): void =>
  useExploring.setState(({ ask }) => ({ ask: { ...ask, faults: { ...ask.faults, [fault]: times } } }));

export const askCondition = (condition: string): void => useExploring.setState(({ ask }) => ({ ask: { ...ask, condition } }));

/** Seconds without a word: then the worker is taken for dead. */
const PATIENCE = 60;

const job = new SideJob<ToExplore, FromExplore>(hear, fail, PATIENCE);
/** Rises with each exploration, and where one is given up before it began. */
const at = { number: 0 };

/** Explores from the moment shown, which stands still for it. */
export async function startExploring(make = makeExploreWorker): Promise<void> {
  job.end();
  const number = ++at.number;
  useExploring.setState({ ...IDLE, stage: 'going' });
  try {
    await engine.request('pause');
    const { text: trace } = await engine.request('link');
    const { frame, run } = useRunState.getState();
    const branch = run?.branches.find((b) => b.current)?.id;
    if (number !== at.number) return; // another one has begun
    if (frame === null || branch === undefined) return fail('No run is open yet');
    const { ask } = useExploring.getState();
    const { event } = frame;
    useExploring.setState({ from: { branch, event, at: frame.at }, explored: { trace, event, ask } });
    const condition = ask.condition.trim() === '' ? null : ask.condition;
    job.begin(make, { type: 'explore', trace, branch, event, bounds: { ...ask.faults, slots: null, states: STATES }, condition });
  } catch (error) {
    if (number === at.number) fail(sentenceOf(error));
  }
}

/** Enough: what is known by now is the answer. */
export function stopExploring(): void {
  if (!job.isRunning || useExploring.getState().stage === 'going') {
    job.end();
    at.number++;
    useExploring.setState(IDLE);
    return;
  }
  useExploring.setState({ stopping: true });
  job.say({ type: 'stop' });
}

function hear(message: FromExplore): void {
  switch (message.type) {
    case 'going':
      return;
    case 'progress':
      return useExploring.setState({ stage: 'exploring', frame: message.frame });
    case 'done':
      job.end();
      useExploring.setState({ stage: 'done', frame: message.frame, stopping: false });
      return tellWhoeverIsElsewhere(message.frame);
    case 'refused':
      job.end();
      return fail(message.error);
  }
}

function fail(why: string): void {
  useExploring.setState({ stage: 'failed', error: `${why.replace(/\.$/, '')}.`, stopping: false });
}

function tellWhoeverIsElsewhere({ histories }: ExploringFrame): void {
  if (useChoices.getState().drawer === 'explore') return;
  showNotice({
    id: 'explored',
    tone: 'info',
    title: 'What can still happen is known',
    text: histories.length === 1 ? 'One thing can still come.' : `${histories.length} things can still come.`,
    action: {
      label: 'Show them',
      run: () =>
        useChoices.setState((c) => {
          c.drawer = 'explore';
        }),
    },
  });
}

/** Makes the history a branch, and plays it from the moment on. Resolves with whether it could be. */
export async function playHistory(history: HistoryFrame, name: string): Promise<boolean> {
  const { from } = useExploring.getState();
  if (from === null) return false;
  const { branch, event } = from;
  const { journal, events: tip } = history;
  const made = await attempt('The history is not played', () => engine.request('add-branch', { branch, event, name, journal, tip }));
  if (made !== null) await play();
  return made !== null;
}
