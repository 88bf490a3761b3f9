// Decides what has become of a write, from the entries that the running nodes have applied. A chosen entry proves nothing, because a
// broken rule lets another entry replace it.
import type { EventNumber, NodeId, Slot } from '../../../base/index.ts';
import { isReplica } from '../../harm/divergence.ts';
import type { AnySimNode, AnyWorld } from '../../sim/index.ts';
import { isSameCommand } from '../../../consensus/index.ts';
import type { CommandHistory } from './command-history.ts';
import { factsOf, hasAcknowledgment, type CommandRecord, type EntryRecord, type FactOfKind } from './facts.ts';
import { SurvivingCopies } from './surviving-copies.ts';

/** A node has *replaced* a write if it has applied another entry in the write's slot, and has not executed the write. */
export type WriteFate =
  /** A running node has executed the write as it was first proposed, and none has replaced it. */
  | { readonly kind: 'kept' }
  /** As `kept`, but the node has executed only a later proposal. `isFirstLost` if that or another entry fills the first one's slot. */
  | { readonly kind: 'retried'; readonly firstSlot: Slot; readonly isFirstLost: boolean }
  /** Some running nodes have executed the write, and `replacedOn` have replaced it. */
  | { readonly kind: 'diverged'; readonly replacedOn: readonly NodeId[] }
  /** No running node has executed the write. Either one has replaced it, or it is acknowledged and no copy of it exists. */
  | { readonly kind: 'lost'; readonly isReplaced: boolean }
  /** No running node has executed or replaced the write. */
  | { readonly kind: 'open' };

interface Application {
  readonly entry: EntryRecord;
  readonly fact: FactOfKind<'applied'>;
}

/** What one node has applied in the slot of each of a write's entries. */
interface NodeApplications {
  readonly node: NodeId;
  readonly bySlot: readonly (Application | undefined)[];
}

/** Valid until the world's next event. */
export class WriteFates {
  private readonly history: CommandHistory;
  private readonly copies: SurvivingCopies;
  /** The running nodes that have a state machine. */
  private readonly replicas: readonly AnySimNode[];

  /** `history` must start with the run. */
  constructor(world: AnyWorld, history: CommandHistory) {
    this.history = history;
    this.copies = new SurvivingCopies(world);
    this.replicas = this.copies.running.filter((node) => isReplica(world, node));
  }

  of(write: CommandRecord): WriteFate {
    const nodes = this.replicas.map(({ id, node }): NodeApplications => ({
      node: id,
      bySlot: write.entries.map(({ slot }) => (slot <= node.appliedIndex ? this.findApplication(id, slot, Infinity) : undefined)),
    }));
    const executor = nodes.find((node) => hasExecuted(node, write));
    const replacedOn = nodes.filter((node) => !hasExecuted(node, write) && hasReplaced(node, write)).map(({ node }) => node);
    if (executor !== undefined) return replacedOn.length > 0 ? { kind: 'diverged', replacedOn } : classifyExecution(executor, write);
    if (replacedOn.length > 0) return { kind: 'lost', isReplaced: true };
    return hasAcknowledgment(write) && this.copies.isLost(write) ? { kind: 'lost', isReplaced: false } : { kind: 'open' };
  }

  /** Returns what the node's state had in the slot up to `lastEvent`. An installed checkpoint has what its sender had applied. */
  private findApplication(node: NodeId, slot: Slot, lastEvent: EventNumber): Application | undefined {
    let latest: Application | undefined;
    for (const entry of this.history.entriesInSlot(slot))
      for (const fact of factsOf(entry, 'applied'))
        if (fact.node === node && fact.event <= lastEvent && fact.event > (latest?.fact.event ?? -1)) latest = { entry, fact };
    const installed = this.history.installations.findLast((i) => i.node === node && i.index >= slot && i.event <= lastEvent);
    const isInstalledLater = installed !== undefined && installed.event > (latest?.fact.event ?? -1);
    return isInstalledLater ? this.findApplication(installed.from, slot, installed.sentBy) : latest;
  }
}

const executes = ({ results }: FactOfKind<'applied'>, { command }: CommandRecord): boolean =>
  results.some((result) => isSameCommand(result, command) && !result.repeated);

const hasExecuted = ({ bySlot }: NodeApplications, write: CommandRecord): boolean =>
  bySlot.some((applied) => applied !== undefined && executes(applied.fact, write));

/** A node that lags can have applied another entry in place of the first attempt, and not yet the retry that took effect. */
function hasReplaced({ bySlot }: NodeApplications, write: CommandRecord): boolean {
  const isOther = (applied: Application | undefined): boolean => applied !== undefined && !write.entries.includes(applied.entry);
  const inExecutedSlots = bySlot.filter((_, i) => factsOf(write.entries[i]!, 'applied').some((fact) => executes(fact, write)));
  if (inExecutedSlots.length > 0) return inExecutedSlots.every(isOther);
  // A reply that precedes the execution can be for any attempt.
  return bySlot.some(isOther) && (write.acknowledgment === null || bySlot.every(isOther));
}

function classifyExecution({ bySlot: [inFirstSlot] }: NodeApplications, { entries }: CommandRecord): WriteFate {
  const first = entries[0]!;
  // After a retry, a second leader can propose the same entry in the same slot.
  const newProposals = factsOf(first, 'proposed').filter(({ isNew, event }) => isNew && event <= (inFirstSlot?.fact.event ?? -1));
  if (inFirstSlot?.entry === first && newProposals.length <= 1) return { kind: 'kept' };
  return { kind: 'retried', firstSlot: first.slot, isFirstLost: inFirstSlot !== undefined };
}
