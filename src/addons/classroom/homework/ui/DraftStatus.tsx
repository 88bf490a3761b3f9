// What the editor says about the draft: the results of its checks, and whether earlier submissions still count.
import { formatWordList, notateProse } from '../../../../base/index.ts';
import { withDefaultNodeNames } from '../../../../core/scenario/assignment.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { currentMode } from '../../../../ui/state/engine/run-mode.ts';
import type { VariantCheck, VariantPlan } from '../job/variant-check.ts';
import type { BlindCheck } from '../model/blind-strategies.ts';
import {
  editAssignmentDraft,
  findVoidingChange,
  planVariants,
  type AssignmentDraft,
  type VoidingChange,
} from '../state/assignment-draft.ts';
import type { CheckResult } from './draft-checks.ts';

export function BlindCheckStatus({ check, isWarmUp }: { readonly check: CheckResult<BlindCheck>; readonly isWarmUp: boolean }) {
  const isWarning = typeof check === 'string' || (!isWarmUp && check !== null && check.passedBy !== null);
  return <Status className={isWarning ? 'assignment-warning' : 'kit-sentence'}>{describeBlindCheck(check, isWarmUp)}</Status>;
}

function describeBlindCheck(check: CheckResult<BlindCheck>, isWarmUp: boolean): string {
  if (check === null) return 'Trying blind strategies…';
  if (typeof check === 'string') return `The blind strategies could not be tried: ${check}`;
  if (check.passedBy === null)
    return `No blind strategy (only playing, restarting nodes, ${currentMode().hasProposers ? 'proposing values' : 'starting elections'} or changing an allowed setting) passes. Use Preview to try the assignment.`;
  return `Students can pass without understanding: ${check.passedBy}.${isWarmUp ? '' : ' Make a goal stricter. Or, under More options, allow less or mark the assignment as a warm-up.'}`;
}

export function VariantCheckStatus({ check, draft }: { readonly check: CheckResult<VariantCheck>; readonly draft: AssignmentDraft }) {
  const isWarning = check !== null && (typeof check === 'string' || isWeak(check));
  return (
    <Status className={isWarning ? 'assignment-warning' : 'kit-sentence'}>{describeVariantCheck(check, planVariants(draft).kind)}</Status>
  );
}

const isWeak = ({ arrangements, varyingCommands, needsSolution, unsolved, easier }: VariantCheck): boolean =>
  arrangements === 1 ? varyingCommands.length === 0 : needsSolution || unsolved + easier > 0;

function describeArrangements({ arrangements, needsSolution, unsolved, easier }: VariantCheck, plan: VariantPlan['kind']): string {
  const count = `The variants have ${arrangements} arrangements of the nodes`;
  if (plan === 'keep') return `${count}.`;
  const problems = [
    needsSolution && 'To check that your changes can be solved in each, solve the assignment in Preview.',
    unsolved > 0 && `In ${unsolved} of them, your solution misses a goal.`,
    easier > 0 && `In ${easier} of them, a blind strategy reaches a goal that it misses in yours.`,
    unsolved + easier > 0 && 'Change the task, or make new variants.',
  ].filter(Boolean);
  return problems.length === 0 ? `${count}, and each has a verified solution.` : `${count}. ${problems.join(' ')}`;
}

function describeVariantCheck(check: CheckResult<VariantCheck>, plan: VariantPlan['kind']): string {
  if (check === null) return 'Checking the variants…';
  if (typeof check === 'string') return `The variants could not be checked: ${check}`;
  const { arrangements, varyingCommands, simulatedKeys, needsSolution } = check;
  const values = varyingCommands.length === 0 ? '' : `The student ID changes the value in ${formatWordList(varyingCommands)}.`;
  const displayed = notateProse('n1, n2');
  const names = withDefaultNodeNames(displayed) === 'n1, n2' ? displayed : 'n1, n2';
  if (arrangements > 1)
    return `${describeArrangements(check, plan)} Write nodes as ${names} and so on in your texts, so that they are renamed too. ${values}`.trim();
  const difference =
    values === ''
      ? 'All variants have the same solution. A copied file is detected, but a student who repeats a classmate’s actions passes.'
      : `${values} All other actions are the same in every variant.`;
  if (needsSolution) return `${difference} To vary the nodes, solve the assignment in Preview, and come back to the draft.`;
  if (values !== '' || !currentMode().hasClients) return difference;
  const command =
    simulatedKeys.length === 0
      ? 'a new command, such as k=4'
      : `a command on a key that the simulated clients do not write (they write ${formatWordList(simulatedKeys)})`;
  return `${difference} To vary a value, add a goal that requires ${command}.`;
}

const VOIDING_REASONS: Readonly<Record<VoidingChange, string>> = {
  task: 'the task is of another kind',
  start: 'the start has changed',
  'variants-on': 'they have no variant',
  'variants-off': 'the variants are turned off',
  'new-variants': 'each student gets a new variant',
};

/** Shown for a draft of which students may already have a version. */
export function CorrectionStatus({ draft }: { readonly draft: AssignmentDraft }) {
  if (draft.original === null) return null;
  const change = findVoidingChange(draft);
  const canReplace = draft.kind === 'run' && draft.hasVariants && (change === null || change === 'new-variants');
  return (
    <div className="kit-row-wrap assign-version">
      <Status className={change === null ? 'kit-sentence' : 'assignment-warning'}>
        {change === null
          ? 'Earlier submissions still count. If you grade them with the file that you save now, its goals, points and limits apply.'
          : `Earlier submissions stop counting, because ${VOIDING_REASONS[change]}.`}
      </Status>
      {canReplace && (
        <Button size="sm" onClick={() => editAssignmentDraft({ replacesVariants: !draft.replacesVariants })}>
          {draft.replacesVariants ? 'Keep the variants' : 'Make new variants'}
        </Button>
      )}
    </div>
  );
}
