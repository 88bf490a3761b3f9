// The headings of the two sides of a what-if comparison.
import type { Terms } from '../../../../base/index.ts';
import type { Pair } from '../../../../core/compare/comparison.ts';
import { configFieldLabel } from '../../../../core/narration/describe-input.ts';
import type { ConfigChange } from '../../../../core/scenario/config-change.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { formatFieldValue, nameBugs } from '../../../../ui/panels/controls/field-values.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';

export function nameWhatIfRuns(change: ConfigChange): Pair<string> {
  const protocol = useRunState.getState().frame?.config.protocol;
  const original = change.protocol === undefined ? 'This run' : `This run: ${termsOf({ protocol }).title}`;
  const terms = termsOf({ protocol: change.protocol ?? protocol });
  const parts = (Object.keys(change) as (keyof ConfigChange)[]).map((name) => describeSetting(name, change, terms));
  return [original, `What if: ${parts.join(', ')}`];
}

/** Formats one changed setting, as in `fsync latency 20 ms`. */
function describeSetting(name: keyof ConfigChange, change: ConfigChange, t: Terms): string {
  if (name === 'switches') return change.switches!.length === 0 ? 'every rule is on' : nameBugs(change.switches!);
  if (name === 'protocol') return t.title;
  if (name === 'nodeSyncMicros') return 'different fsync latencies';
  return `${configFieldLabel(name, t).toLowerCase()} ${formatFieldValue(name, change[name]!)}`;
}
