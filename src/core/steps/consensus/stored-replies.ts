// Folds the retries that a node answers from its session table. If the user retries several writes together, one step shows all their
// stored replies leave, and one shows them arrive. The other steps keep their positions.
import type { Claim, CoreClaim } from '../../claims/claim.ts';
import type { Vocabulary } from '../../claims/parts.ts';
import { isRoutineStep, type Step } from '../../view/board/step.ts';
import { renderStep } from '../display/render-step.ts';
import { isSameCommand } from '../../../consensus/index.ts';
import { roleTraitsOf } from '../../claims/claim-roles.ts';

type Reply = Claim<'stored-reply' | 'answered'>;

const isJointRetry = ({ claims: [headline] }: Step): boolean => headline!.kind === 'retry' && headline!.commands.length > 1;

const endsGroup = (step: Step): boolean => !roleTraitsOf(step).isProgress && !isRoutineStep(step);

function listGroup(steps: readonly Step[], retry: Step): readonly Step[] {
  const later = steps.slice(steps.indexOf(retry) + 1);
  const end = later.findIndex(endsGroup);
  return end < 0 ? later : later.slice(0, end);
}

/** Ends the list before a group that later steps could extend, because its steps may yet be folded. */
export function withoutUnfinishedRetries(steps: readonly Step[]): readonly Step[] {
  const last = steps.findLast(endsGroup);
  return last !== undefined && isJointRetry(last) ? steps.slice(0, steps.indexOf(last) + 1) : steps;
}

/** Returns the step's only claim, if it is about the reply to a successful write. */
function replyOf({ claims: [headline], sentences }: Step): Reply | undefined {
  if (headline?.kind !== 'stored-reply' && headline?.kind !== 'answered') return undefined;
  const isPlainWrite = headline.operation.op !== 'get' && headline.operation.op !== 'cas';
  return isPlainWrite && sentences.length === 0 ? headline : undefined;
}

/** `isInBlock` must hold for a whole group, because the neighboring block may see only a part of it. */
export function foldStoredReplies(steps: readonly Step[], vocabulary: Vocabulary, isInBlock: (step: Step) => boolean): Step[] {
  const replacements = new Map<Step, Step>();
  const fold = (parts: readonly Step[], kind: 'stored-replies' | 'answered-together'): void => {
    const replies = parts.map((part) => replyOf(part)!);
    if (parts.length < 2 || replies.some(({ message }) => message.from !== replies[0]!.message.from)) return;
    const last = parts.at(-1)!;
    const commands = replies.map(({ client, session, sequence, operation, message }) => ({
      client,
      session,
      sequence,
      operation,
      message,
    }));
    const joined: CoreClaim = { kind, commands, events: replies.flatMap(({ events }) => events) };
    for (const part of parts.slice(0, -1)) replacements.set(part, { ...part, foldedInto: last.event });
    replacements.set(last, { ...last, ...renderStep([{ ...last.claims[0]!, isImplied: true }, joined], vocabulary) });
  };
  for (const retry of steps.filter((step) => isJointRetry(step) && isInBlock(step))) {
    const group = listGroup(steps, retry).filter((step) => isInBlock(step) && replyOf(step) !== undefined);
    const stored = group.filter(({ kind }) => kind === 'stored-reply');
    const answers = group.filter(
      (step) => step.kind === 'answered' && stored.some((sent) => isSameCommand(replyOf(sent)!, replyOf(step)!)),
    );
    fold(stored, 'stored-replies');
    fold(answers, 'answered-together');
  }
  return steps.map((step) => replacements.get(step) ?? step);
}
