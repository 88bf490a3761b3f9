import type { Operation } from '../../consensus/index.ts';
import { nodeStateReaderOf, type AnyWorld, type InputJournalEntry } from '../sim/index.ts';
import { commandsOf } from '../steps/step-context.ts';
import { numberedWrite } from './numbered-write.ts';

/** More slots than the board shows. */
const RECENT_SLOTS = 16;

/** Returns a write whose value is in no earlier input and in no recent slot, so that it cannot be taken for a repeated command. */
export function makeDistinctWrite(world: AnyWorld, earlierInputs: readonly InputJournalEntry[]): Operation {
  const reader = nodeStateReaderOf(world);
  const sent = earlierInputs.flatMap(({ input }) => (input.kind === 'command' ? [input.operation] : []));
  const votes = world.nodes.flatMap(({ node }) => {
    const length = Math.min(RECENT_SLOTS, node.log.last() - node.log.floor);
    return Array.from({ length }, (_, i) => reader.vote(node, node.log.last() - i) ?? []).flat();
  });
  const operations = [...sent, ...commandsOf(votes).map(({ operation }) => operation)];
  const usedValues = new Set(operations.flatMap((operation) => ('value' in operation ? [operation.value] : [])));
  let number = sent.length + 1;
  while (usedValues.has(numberedWrite(number).value)) number++;
  return numberedWrite(number);
}
