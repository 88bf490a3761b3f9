// Two parts of a write that only the story's chapter about it spells out: a follower's reply, and how a follower learns the result.
import type { InputJournalEntry, NodeEvent } from '../../sim/index.ts';
import { claim, commandsOf, deliveredMessages, sentMessages, type Claims, type StepContext } from '../step-context.ts';
import { chapterOf } from './chapters.ts';

/** Whether the input is the chapter's first write, which its first stage sends. */
export const isChapterWrite = ({ event, script }: InputJournalEntry): boolean =>
  script?.isChapter === true && chapterOf(script.name) === 'send' && script.role === 'main' && event < script.stageEnds[1]!;

export function expectWriteDetails({ memory }: StepContext): void {
  for (const kind of ['next-fsync', 'next-acknowledgment'] as const) memory.expect({ kind });
}

export function explainAcknowledgment(c: StepContext): Claims {
  const { record, memory, protocol } = c;
  const proposal = memory.followedProposals.at(-1);
  if (record.happening.kind !== 'sync' || proposal?.isLearned !== false || commandsOf(proposal.entries).length === 0) return [];
  const round = { node: proposal.leader, ballot: proposal.ballot, slot: proposal.entries[0]!.slot };
  const [message] = sentMessages(c, (f) => f.to === round.node && protocol.messageRoleIn(round, f.message) === 'reply');
  if (message === undefined || memory.takeExpected({ kind: 'next-acknowledgment' }) === null) return [];
  memory.expect({ kind: 'follower-learns', slot: round.slot });
  return [claim(c, 'acknowledgment-sent', { message })];
}

/** `events` are those of the acting node. */
export function explainFollowerLearning(c: StepContext, events: readonly NodeEvent[]): Claims {
  for (const event of events) {
    if (event.kind !== 'apply' || c.world.node(c.record.actor).node.role === 'leader') continue;
    const { slot, entry } = event;
    if (c.memory.takeExpected({ kind: 'follower-learns', slot }) === null) continue;
    const [message] = deliveredMessages(c);
    if (message !== undefined) return [claim(c, 'follower-learned', { slot, entry, message })];
  }
  return [];
}
