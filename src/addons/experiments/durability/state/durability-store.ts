// State of the durability table. Its results do not depend on the open run, so they stay until the page is closed.
import { create } from 'zustand';
import { formatFragment } from '../../../../base/index.ts';
import { findBuiltInScenario } from '../../../../core/scenario/built-in-scenarios.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { offerWayBack } from '../../../../ui/state/runs/detour.ts';
import { openBuiltInScenario } from '../../../../ui/state/runs/open-run.ts';
import { setUrlParam, useDialogFragments } from '../../../../ui/state/sharing/url-params.ts';
import { openDialog, useUiState } from '../../../../ui/state/ui-state.ts';
import type { DurabilityUpdate } from '../job/durability.ts';
import { durabilityScenarioId, type DurabilityRunId } from '../model/durability-runs.ts';
import type { DurabilityResults } from '../model/measure-durability.ts';

interface DurabilityState {
  readonly stage: 'idle' | 'working' | 'done' | 'failed';
  readonly results: DurabilityResults;
  /** The error message if the measurement failed. */
  readonly error: string;
}

export const useDurability = create<DurabilityState>()(() => ({ stage: 'idle', results: {}, error: '' }));

/** The value of the URL parameter `durability` in the address of a run that the table has opened. */
const OPENED_RUN = 'run';

useDialogFragments.setState({ durability: formatFragment({ durability: true }) });

const slot = new LatestJobController();

/** Measures the runs, unless that is done or in progress. */
export async function startMeasuring(): Promise<void> {
  const { stage } = useDurability.getState();
  if (stage === 'working' || stage === 'done') return;
  useDurability.setState({ stage: 'working', results: {}, error: '' });
  const onProgress = ({ run, measurement }: DurabilityUpdate): void =>
    useDurability.setState(({ results }) => ({ results: { ...results, [run]: measurement } }));
  await slot.run(
    async ({ signal }) => {
      await runJob('measureDurability', null, { signal, onProgress });
      useDurability.setState({ stage: 'done' });
    },
    (error) => useDurability.setState({ stage: 'failed', error }),
  );
}

/** Opens a run just before its power failure, in the guided view, whose caption counts the lost writes. */
export async function openDurabilityRun(run: DurabilityRunId): Promise<void> {
  const opened = await openBuiltInScenario(findBuiltInScenario(durabilityScenarioId(run))!);
  if (!opened.ok) return;
  useUiState.setState({ view: 'guided', drawer: null });
  offerReturnToTable();
}

function offerReturnToTable(): void {
  setUrlParam('durability', OPENED_RUN);
  offerWayBack({ from: 'table', goBack: () => Promise.resolve(openDialog('durability')) });
}

export function openDurabilityLink(value: string): boolean {
  if (value === OPENED_RUN) offerReturnToTable();
  else openDialog('durability');
  return true;
}
