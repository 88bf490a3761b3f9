// Latest result of the client history check, used by the checks panel and the timeline. A result is shown only for the run and branch that
// were checked.
import { create } from 'zustand';
import type { HistoryReport, HistoryWindow, RunFrame } from '../../runtime/host/protocol.ts';
import { sentenceOf } from './actions.ts';
import { engine } from './engine.ts';
import { useRunState } from './run-state.ts';

export interface Judged {
  readonly report: HistoryReport | null;
  /** Key of the run and branch that were checked. */
  readonly of: string;
  readonly refusal: string;
  readonly busy: boolean;
  /** Incremented to make the timeline reveal the reported window. */
  readonly shows: number;
}

export const useJudged = create<Judged>()(() => ({ report: null, of: '', refusal: '', busy: false, shows: 0 }));

export const branchNamed = (run: Pick<RunFrame, 'session' | 'branches'> | null): string =>
  run === null ? '' : `${run.session} ${run.branches.find((b) => b.current)?.id ?? ''}`;

/** Checks the client history up to the playhead. */
export async function judgeHistory(): Promise<void> {
  const of = branchNamed(useRunState.getState().run);
  useJudged.setState({ busy: true });
  try {
    useJudged.setState({ report: await engine.request('check-history'), of, refusal: '', busy: false });
  } catch (error) {
    useJudged.setState({ report: null, of, refusal: sentenceOf(error), busy: false });
  }
}

/** Returns the window of the latest report, or null if the report is for another run or branch. */
export const windowIn = ({ report, of }: Judged, run: RunFrame | null): HistoryWindow | null =>
  run !== null && of === branchNamed(run) ? (report?.window ?? null) : null;

export const showOnTrack = (): void => useJudged.setState(({ shows }) => ({ shows: shows + 1 }));
