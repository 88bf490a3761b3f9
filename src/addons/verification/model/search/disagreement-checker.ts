// Finds the harm of a broken rule in Paxos for one value: two different values are learned as the decision.
import { nodeName, type NodeId } from '../../../../base/index.ts';
import { formatEntry, sameEntry, type Entry } from '../../../../consensus/index.ts';
import { nodeStateReaderOf } from '../../../../core/sim/protocol/reader.ts';
import type { AnyEventRecord, AnyWorld, Violation } from '../../../../core/sim/types.ts';

export class DisagreementChecker {
  private first: { readonly node: NodeId; readonly entry: Entry } | null = null;
  private found: Violation | null = null;

  observe(record: AnyEventRecord, world: AnyWorld): Violation | null {
    const { actor: node, number: event } = record;
    const learned = nodeStateReaderOf(world)
      .common(record)
      .notes.find((note) => note.kind === 'chosen');
    this.found = null;
    if (learned === undefined) return null;
    const first = (this.first ??= { node, entry: learned.entry });
    if (sameEntry(first.entry, learned.entry)) return null;
    const facts = [
      `${nodeName(first.node)} concludes that ${formatEntry(first.entry)} is chosen.`,
      `Later, ${nodeName(node)} concludes that ${formatEntry(learned.entry)} is chosen.`,
    ] as const;
    this.found = { invariant: 'I1', event, nodes: [first.node, node], slot: null, says: 'Two different values are learned.', facts };
    return this.found;
  }

  allFound(): readonly Violation[] {
    return this.found === null ? [] : [this.found];
  }

  clone(): DisagreementChecker {
    const copy = new DisagreementChecker();
    copy.first = this.first;
    return copy;
  }
}
