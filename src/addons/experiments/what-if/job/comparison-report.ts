// The texts about repeated actions that the side-by-side view shows.
import { formatTime, pluralize } from '../../../../base/index.ts';
import type { ComparedRun, Pair } from '../../../../core/compare/comparison.ts';
import type { ActionOutcome } from '../model/replay-actions.ts';
import { describeWhatIfAction, type WhatIfActions } from '../model/what-if-actions.ts';

export interface ReportSection {
  readonly title: string;
  readonly table?: { readonly columns: readonly string[]; readonly rows: readonly (readonly string[])[] };
  readonly sentences?: readonly string[];
}

/** The data of a request to the side-by-side view. */
export interface ComparisonReport {
  readonly title: string;
  readonly runs: Pair<ComparedRun>;
  readonly verdict?: readonly string[];
  readonly warnings: readonly string[];
  readonly sections: readonly ReportSection[];
}

interface RepeatedActions {
  readonly actions: WhatIfActions;
  readonly outcomes: readonly ActionOutcome[];
}

/** Names the first action that could not be repeated, and counts the others. */
export function warnOfImpossibleActions({ actions, outcomes }: RepeatedActions): readonly string[] {
  const [first, ...others] = outcomes.flatMap((outcome, i) =>
    outcome.kind === 'impossible' ? { action: actions[i]!, why: outcome.why } : [],
  );
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : ` Summary lists ${pluralize(others.length, 'more action')} that cannot be repeated.`;
  return [`“${describeWhatIfAction(first.action)}” cannot be repeated. ${first.why}${more}`];
}

function describeOutcome(outcome: ActionOutcome): string {
  if (outcome.kind === 'done') return `${formatTime(outcome.at)} ms`;
  return outcome.kind === 'omitted' ? 'Omitted, because it would undo the change.' : outcome.why;
}

/** Returns no section for a run without actions. */
export function buildActionSection({ actions, outcomes }: RepeatedActions, names: Pair<string>): readonly ReportSection[] {
  const rows = actions.map((action, i) => [describeWhatIfAction(action), `${formatTime(action.at)} ms`, describeOutcome(outcomes[i]!)]);
  return rows.length === 0 ? [] : [{ title: 'Actions and their times in each run', table: { columns: ['Action', ...names], rows } }];
}
