// Example: `#trace=…&event=12&explore=candidacies:1,crashes:1&condition=leader+n3`.
import type { FragmentParams } from '../../../base/url-fragment.ts';
import { ok, type Result } from '../../../base/result.ts';
import { MODEL_CHECKER_FAULTS, MAX_FAULT_COUNT, ZERO_FAULT_COUNTS, type ModelCheckerFault } from '../../../core/search/bounds.ts';
import { formatMeasurementUrlHash, invalidUrlParamError } from '../../sweep/model/measurement-link.ts';

export interface ExplorationOptions {
  readonly faults: Readonly<Record<ModelCheckerFault, number>>;
  /** The condition to search for, or ''. */
  readonly condition: string;
}

/** `trace` is the packed run, and `event` is the point at which the exploration starts. */
export const explorationFragment = (trace: string, event: number, { faults, condition }: ExplorationOptions): string =>
  formatMeasurementUrlHash({
    trace,
    event,
    explore: MODEL_CHECKER_FAULTS.flatMap((f) => (faults[f] === 0 ? [] : [`${f}:${faults[f]}`])).join() || 'none',
    condition: condition || null,
  });

export function parseExplorationFragment(params: FragmentParams): Result<ExplorationOptions> {
  const text = params.get('explore') ?? '';
  const faults = { ...ZERO_FAULT_COUNTS };
  for (const word of text === 'none' ? [] : text.split(',')) {
    const [, name, times] = /^(\w+):(\d+)$/.exec(word) ?? [];
    const fault = MODEL_CHECKER_FAULTS.find((f) => f === name);
    if (fault === undefined || Number(times) > MAX_FAULT_COUNT)
      return invalidUrlParamError(params, 'explore', `none, or counts up to ${MAX_FAULT_COUNT}, as candidacies:1,crashes:2`);
    faults[fault] = Number(times);
  }
  return ok({ faults, condition: params.get('condition') ?? '' });
}
