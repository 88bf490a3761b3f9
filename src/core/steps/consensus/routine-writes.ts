// Folds the steps of a routine write into its last one. The others keep their positions, so that a bookmark or a lesson can still show them.
import type { CoreClaim } from '../../claims/claim.ts';
import type { Vocabulary } from '../../claims/parts.ts';
import { countAppliedInputs } from '../../history/running-script.ts';
import type { InputJournalEntry } from '../../sim/index.ts';
import { isRoutineStep, type Step } from '../../view/board/step.ts';
import { renderStep } from '../display/render-step.ts';
import { isSameCommand } from '../../../consensus/index.ts';
import { commandsOf } from '../step-context.ts';

/** The request, the proposal, the choice and the reply. */
const STEPS_PER_WRITE = 4;

/** Returns the summary of these steps, if they show one successful write and have nothing to explain. */
function summarizeWrite(steps: readonly Step[]): CoreClaim | null {
  const [request, proposal, choice, reply] = steps.map((step) => (step.sentences.length === 0 ? step.claims[0] : undefined));
  if (request?.kind !== 'request' || proposal?.kind !== 'propose' || choice?.kind !== 'learned' || reply?.kind !== 'answered') return null;
  const commandLists = [request.commands, commandsOf(proposal.entries), commandsOf(choice.entries)];
  const isOneCommand = commandLists.every((commands) => commands.length === 1 && isSameCommand(commands[0]!, reply));
  if (!isOneCommand || choice.entries.length > 1 || reply.timeouts > 0 || reply.result.ok === false) return null;
  const { client, session, sequence, operation, micros, events } = reply;
  return {
    kind: 'routine-write',
    client,
    session,
    sequence,
    operation,
    leader: choice.leader,
    slot: choice.entries[0]!.slot,
    micros,
    events,
  };
}

const completesWrite = ({ claims: [headline] }: Step): boolean => headline!.kind === 'answered' && headline!.operation.op !== 'get';

/** Whether the user has done anything but send commands between two steps. */
const hasChangeBetween = (journal: readonly InputJournalEntry[], from: Step, to: Step): boolean =>
  journal
    .slice(countAppliedInputs(journal, from.event), countAppliedInputs(journal, to.event))
    .some(({ input }) => input.kind !== 'command');

/** Ends the list before a write that later steps could complete, because that write may yet be folded. */
export function withoutUnfinishedWrite(steps: readonly Step[]): readonly Step[] {
  const latest = steps.filter((step) => !isRoutineStep(step)).slice(1 - STEPS_PER_WRITE);
  const request = latest.findLast(({ kind }) => kind === 'request');
  return request === undefined ? steps : steps.slice(0, steps.indexOf(request));
}

/**
 * A write is routine if an earlier one has been shown, and the user has changed nothing since. `isInBlock` must hold for all its steps,
 * because the neighboring block may not see the whole write.
 */
export function foldRoutineWrites(
  steps: readonly Step[],
  journal: readonly InputJournalEntry[],
  vocabulary: Vocabulary,
  isInBlock: (step: Step) => boolean,
): Step[] {
  const notable = steps.filter((step) => !isRoutineStep(step));
  const replacements = new Map<Step, Step>();
  let previousReply: Step | null = null;
  for (const [i, reply] of notable.entries()) {
    if (!completesWrite(reply)) continue;
    const write = notable.slice(Math.max(0, i + 1 - STEPS_PER_WRITE), i + 1);
    const isFamiliar = previousReply !== null && !hasChangeBetween(journal, previousReply, reply);
    const summary = isFamiliar && write.every(isInBlock) ? summarizeWrite(write) : null;
    previousReply = reply;
    if (summary === null) continue;
    for (const step of write.slice(0, -1)) replacements.set(step, { ...step, foldedInto: reply.event });
    replacements.set(reply, { ...reply, ...renderStep([{ ...reply.claims[0]!, isImplied: true }, summary], vocabulary) });
  }
  return steps.map((step) => replacements.get(step) ?? step);
}
