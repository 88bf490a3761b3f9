// Steps for the start and the end of a coordinated checkpoint (rule C4).
import type { Slot } from '../../../base/index.ts';
import { syncedCheckpointOf } from '../../../core/steps/checkpoint-steps.ts';
import { claim, isWitnessNode, sentMessages, type Claims, type StepContext } from '../../../core/steps/step-context.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

export function explainCheckpointRound(c: StepContext<MultiPaxos>, slot: Slot): Claims {
  const messages = sentMessages(c, ({ message }) => message.type === 'CheckpointAt');
  if (messages.length === 0 || !c.memory.takeTopic({ kind: 'checkpoint-round' })) return [];
  return [claim(c, 'checkpoint-round', { leader: c.record.actor, slot, messages })];
}

/** A truncation gets a step only if it ends a round. */
export function explainTruncation(c: StepContext<MultiPaxos>, slot: Slot): Claims {
  const { world, memory, record } = c;
  const messages = sentMessages(c, ({ message }) => message.type === 'Truncate' && message.index === slot);
  const receivers = messages.map(({ to }) => to);
  const lacking = receivers.filter((id) => !isWitnessNode(c, id) && syncedCheckpointOf(world, id) < slot);
  const isComplete = lacking.length === 0;
  if (messages.length === 0 || !memory.takeTopic({ kind: 'checkpoint-round-ended', isComplete })) return [];
  const witnesses = isComplete ? [] : receivers.filter((id) => isWitnessNode(c, id) && world.node(id).node.log.floor < slot);
  return [claim(c, 'checkpoint-round-ended', { leader: record.actor, slot, lacking, witnesses, messages })];
}
