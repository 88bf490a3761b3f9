// Runs the editor's checks of the draft in the background.
import { useEffect, useState } from 'react';
import { errorMessageOf } from '../../../../base/index.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import type { VariantCheck } from '../job/variant-check.ts';
import type { BlindCheck } from '../model/blind-strategies.ts';
import { requestAssignment } from '../state/assignment-actions.ts';
import { planVariants, useAssignmentDraft, type AssignmentDraft } from '../state/assignment-draft.ts';
import { readSolutionRuns } from '../state/draft-start.ts';

/** Null while the check is running, and the error message if the check failed. */
export type CheckResult<T> = T | string | null;

/** Delays a check while the teacher is typing a time limit. */
const CHECK_DELAY_MS = 300;

/** Runs `check` on the draft's trace whenever `key` changes. An empty key runs nothing. */
function useDraftCheck<T>(key: string, check: (trace: string, signal: AbortSignal) => Promise<T>): CheckResult<T> {
  const [finished, setFinished] = useState<{ readonly key: string; readonly result: T | string } | null>(null);
  useEffect(() => {
    if (key === '') return undefined;
    const cancel = new AbortController();
    const start = async (): Promise<T> => {
      const { text } = await requestAssignment({ ...useAssignmentDraft.getState(), question: '', hints: '' });
      return check(text, cancel.signal);
    };
    const finish = (result: T | string): void => void (cancel.signal.aborted || setFinished({ key, result }));
    const timer = setTimeout(() => void start().catch(errorMessageOf).then(finish), CHECK_DELAY_MS);
    return () => {
      clearTimeout(timer);
      cancel.abort();
    };
  }, [key, check]);
  return finished?.key === key ? finished.result : null;
}

const taskKeyOf = ({ kind, goals, within, allowed, startKey }: AssignmentDraft): string =>
  kind === 'levels' || goals.length === 0 ? '' : JSON.stringify([goals.map(({ condition }) => condition), within, allowed, startKey]);

const runBlindCheck = (trace: string, signal: AbortSignal): Promise<BlindCheck> => runJob('checkAssignment', trace, { signal });

async function runVariantCheck(assignment: string, signal: AbortSignal): Promise<VariantCheck> {
  const plan = planVariants(useAssignmentDraft.getState());
  return runJob('checkVariants', { assignment, plan, runs: plan.kind === 'keep' ? [] : await readSolutionRuns() }, { signal });
}

export const useBlindCheck = (draft: AssignmentDraft): CheckResult<BlindCheck> => useDraftCheck(taskKeyOf(draft), runBlindCheck);

export function useVariantCheck(draft: AssignmentDraft): CheckResult<VariantCheck> {
  const taskKey = draft.hasVariants ? taskKeyOf(draft) : '';
  return useDraftCheck(taskKey && JSON.stringify([taskKey, planVariants(draft), draft.original?.variants]), runVariantCheck);
}
