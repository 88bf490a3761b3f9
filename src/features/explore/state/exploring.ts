// Page state for the model checker: options, progress and results. Each exploration runs in its own worker and continues if the drawer is
// closed. Loaded with the drawer.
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
  /** The condition to search for, or ''. */
  readonly condition: string;
}

/** The point in the run at which an exploration starts. */
export interface From {
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

/** The data that a link needs to repeat an exploration. The run and the form may have changed since. */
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
  /** Error message if the exploration failed. */
  readonly error: string;
  /** True while a stop request is pending. */
  readonly stopping: boolean;
}

/** Maximum states per exploration in a browser, about 0.5 GB. */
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

/** The worker is considered dead after this long without a message. */
const PATIENCE = 60;

const job = new SideJob<ToExplore, FromExplore>(hear, fail, PATIENCE);
/** Incremented when an exploration starts or is canceled during setup, to detect stale async work. */
const at = { number: 0 };

/** Pauses the run and explores from the displayed state. */
export async function startExploring(make = makeExploreWorker): Promise<void> {
  job.end();
  const number = ++at.number;
  useExploring.setState({ ...IDLE, stage: 'going' });
  try {
    await engine.request('pause');
    const { text: trace } = await engine.request('link');
    const { frame, run } = useRunState.getState();
    const branch = run?.branches.find((b) => b.current)?.id;
    if (number !== at.number) return; // Superseded or canceled.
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

/** Stops the exploration and keeps the results found so far. */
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

/** Adds the history as a branch and plays it from the fork. Resolves to whether it succeeded. */
export async function playHistory(history: HistoryFrame, name: string): Promise<boolean> {
  const { from } = useExploring.getState();
  if (from === null) return false;
  const { branch, event } = from;
  const { journal, events: tip } = history;
  const made = await attempt('The history is not played', () => engine.request('add-branch', { branch, event, name, journal, tip }));
  if (made !== null) await play();
  return made !== null;
}
