// Chooses the steps that a lesson shows between two stops. A run has many more steps than a lesson can afford.
import type { ClaimKind } from '../../../../core/claims/claim.ts';
import type { StepMarker } from '../../../../core/view/board/board-frame.ts';
import { isRoutineStep } from '../../../../core/view/board/step.ts';
import { roleTraitsOf } from '../../../../core/claims/claim-roles.ts';

/** The steps of an ordinary command or election, the most telling first. They only fill the room that the other steps leave. */
const ORDINARY_KINDS: readonly ClaimKind[] = [
  'propose',
  'vote',
  'learned',
  'answered',
  'election-request',
  'campaign',
  'applied',
  'chosen-unknown',
  'catch-up-request',
  'request',
  'queued',
  'redirect',
  'input',
  'prepare-new-members',
];

/** An acceptor's steps come after the other unusual steps, which show their outcome. */
const ACCEPTOR_KINDS: readonly ClaimKind[] = ['promise', 'accept-refused'];

/** A lower rank is more telling. Unusual steps have a negative one. */
function rankOf({ kind }: StepMarker): number {
  if (ORDINARY_KINDS.includes(kind)) return ORDINARY_KINDS.indexOf(kind);
  if (kind === 'violation' || kind === 'harm') return -3;
  return ACCEPTOR_KINDS.includes(kind) ? -1 : -2;
}

/** The steps that make sense before a course has introduced ballots and quorums. */
const BEGINNER_KINDS: readonly ClaimKind[] = ['request', 'propose', 'applied', 'answered', 'crash', 'catch-up', 'resend'];

const USUAL_STEPS = 3;
const MAX_STEPS = 4;

/** A fault or a repair is the cause of the steps after it, so it is never left out and does not count toward the limit. */
const isFaultStep = (step: StepMarker): boolean => roleTraitsOf(step).isFault && step.changesSetting !== true;

/** Returns the first step of each kind of fault and of each of the most telling other kinds, in the order of the run. */
export function choosePassageSteps(all: readonly StepMarker[], isForBeginners: boolean): StepMarker[] {
  // A substep could answer the question of the next stop, so only a stop shows one.
  const steps = all.filter(({ substep }) => substep === undefined);
  const candidates = steps.filter(
    (step) =>
      step === steps.find(({ kind, label }) => kind === step.kind && (kind !== 'input' || label === step.label)) &&
      (isForBeginners ? BEGINNER_KINDS.includes(step.kind) : !isRoutineStep(step) && step.isBackground !== true && step.kind !== 'summary'),
  );
  const others = candidates.filter((step) => !isFaultStep(step));
  const unusual = others.filter((step) => rankOf(step) < 0).length;
  const chosen = others.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, Math.min(MAX_STEPS, Math.max(USUAL_STEPS, unusual)));
  return candidates.filter((step) => isFaultStep(step) || chosen.includes(step));
}
