// The state of Paxos for one value in words.
import { formatWordList, phrase } from '../../../base/index.ts';
import type { NodeViewModel } from '../frame.ts';
import type { ChosenValue, OneValueNodeViewModel } from './model.ts';

export const describeChosenValues = (chosen: readonly ChosenValue[]): string =>
  `Chosen: ${chosen.length === 0 ? 'nothing yet' : formatWordList(chosen.map(({ value }) => value))}`;

/** Names no value, because that could answer a question. */
export function describeOneValueRole(node: NodeViewModel, { role, ballot }: OneValueNodeViewModel): string {
  const promise = role === 'acceptor' && `has promised ${node.promised?.text ?? 'nothing'}`;
  const attempt =
    node.role !== 'follower' && ballot && `in Phase ${node.role === 'candidate' ? 1 : 2} ${phrase('of ballot')} ${ballot.text}`;
  return [role, promise, attempt].filter(Boolean).join(', ');
}

/** Describes what a node holds only in memory. */
export function describeOneValueMemory(
  { promises }: NodeViewModel,
  { wanted, proposed, votes, decision }: OneValueNodeViewModel,
): string[] {
  return [
    wanted && `It wants ${wanted}.`,
    promises && `Promises: ${promises.from.length}${promises.needed === null ? '' : `, needed: ${promises.needed}`}.`,
    proposed && `It proposes ${proposed}.`,
    votes && `${phrase('Votes:counted')}: ${votes.count}${votes.needed === null ? '' : `, needed: ${votes.needed}`}.`,
    decision && `It knows that ${decision} is chosen.`,
  ].filter((sentence) => sentence !== null);
}
