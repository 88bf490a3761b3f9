// The texts about repeated actions that the side-by-side view shows.
import { formatTime, pluralize } from '../../../../base/index.ts';
import type { ComparedRun, Pair } from '../../../../core/compare/comparison.ts';
import { isActionInput } from '../../../../core/sim/input-kinds.ts';
import type { ActionOutcome } from '../model/replay-actions.ts';
import { describeWhatIfAction, type WhatIfAction, type WhatIfActions } from '../model/what-if-actions.ts';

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

/** Leaves out the inputs that only continue past a violation. */
const listUserActions = ({ actions, outcomes }: RepeatedActions): readonly (readonly [WhatIfAction, ActionOutcome])[] =>
  actions.flatMap((action, i) =>
    action.directive.kind === 'input' && !isActionInput(action.directive.input) ? [] : [[action, outcomes[i]!]],
  );

/** Names the first action that the side called `name` could not repeat, and counts the others. */
export function warnOfImpossibleActions(repeated: RepeatedActions, name: string): readonly string[] {
  const missing = listUserActions(repeated).filter(([, { kind }]) => kind === 'impossible' || kind === 'not-reached');
  if (missing[0] === undefined) return [];
  const [action, outcome] = missing[0];
  const others = missing.length === 1 ? '' : ` and ${pluralize(missing.length - 1, 'later action')}`;
  return [`${name}, “${describeWhatIfAction(action)}”${others} cannot be repeated, so the actions differ too. ${describeOutcome(outcome)}`];
}

/** Names the first action that the side called `name` has performed on other nodes, and prefers one on a node to one on a message. */
export function warnOfRemappedAction(repeated: RepeatedActions, name: string): readonly string[] {
  const moved = listUserActions(repeated).flatMap(([action, outcome]) => {
    const isCommand = action.directive.kind === 'input' && action.directive.input.kind === 'command';
    return outcome.kind !== 'done' || outcome.remappedAction === undefined || isCommand
      ? []
      : { action, performed: outcome.remappedAction };
  });
  const first = moved.find(({ action }) => action.directive.kind === 'input') ?? moved[0];
  if (first === undefined) return [];
  return [
    `${name}, “${describeWhatIfAction(first.action)}” becomes “${describeWhatIfAction(first.performed)}”: an action is repeated on the node that has the same role.`,
  ];
}

function describeOutcome(outcome: ActionOutcome): string {
  switch (outcome.kind) {
    case 'done':
      return `${formatTime(outcome.at)} ms${outcome.remappedAction === undefined ? '' : `, as “${describeWhatIfAction(outcome.remappedAction)}”`}`;
    case 'omitted':
      return 'Omitted, because it would undo the change.';
    case 'not-reached':
      return 'Not reached.';
    case 'impossible':
      return outcome.why;
  }
}

/** Returns no section for a run without actions. */
export function buildActionSection(repeated: RepeatedActions, names: Pair<string>): readonly ReportSection[] {
  const rows = listUserActions(repeated).map(([action, outcome]) => [
    describeWhatIfAction(action),
    `${formatTime(action.at)} ms`,
    describeOutcome(outcome),
  ]);
  return rows.length === 0 ? [] : [{ title: 'Actions and their times in each run', table: { columns: ['Action', ...names], rows } }];
}
