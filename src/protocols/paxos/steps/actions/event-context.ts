// What the code that drafts the steps of one event can see.
import type { Moment } from '../../../../core/history/moment.ts';
import { USER_CLIENT_ID, type NodeId, type Slot } from '../../../../base/index.ts';
import { formatBallot, type Ballot } from '../../../../consensus/index.ts';
import type { SlotEntry } from '../../../../core/claims/parts.ts';
import type { Violation } from '../../../../core/sim/types.ts';
import { commandsOf, type StepContext } from '../../../../core/steps/step-context.ts';
import type { PaxosDecisionKind, PaxosDecisionOfKind } from '../../algorithm/effects.ts';
import type { Candidacy, PaxosNode } from '../../algorithm/node.ts';
import type { MultiPaxos } from '../../simulation/multi-paxos.ts';
import type { RunState } from './state-claims.ts';

export interface EventContext extends StepContext<MultiPaxos>, RunState, Pick<Moment, 'commandTimes' | 'staleReads'> {
  /** Whether the run has rule code. Its claims then give no built-in rule as a reason, and so have their own kinds. */
  readonly hasCode: boolean;
  /** The run's first violation, up to this event. */
  readonly violation: Violation | null;
  /** Each node's Phase 1 before the event. A node discards its promises in the event in which it selects a value. */
  readonly candidacies: ReadonlyMap<NodeId, Candidacy | null>;
  /** The rounds that a step has shown and that their node has not completed, by `roundKey`. Phase 1 has slot 0. */
  readonly openRounds: Map<string, Slot>;
  /** The input that has last changed the delivery of the event's message. */
  readonly delivery: 'deliver' | 'delay' | 'duplicate' | 'hold' | undefined;
}

export const roundKey = (ballot: Ballot, slot: Slot): string => `${formatBallot(ballot)} ${slot}`;

export const notesOf = <K extends PaxosDecisionKind>({ record }: Pick<EventContext, 'record'>, kind: K): PaxosDecisionOfKind<K>[] =>
  record.notes.filter((note): note is PaxosDecisionOfKind<K> => note.kind === kind);

export const actorOf = ({ world, record }: EventContext): PaxosNode => world.node(record.actor).node;

export const isDiskFull = ({ record }: EventContext): boolean => record.worldNotes.some(({ kind }) => kind === 'disk-full');

export const toSlotEntry = ({ slot, entry }: SlotEntry): SlotEntry => ({ slot, entry });

export const hasUserCommand = ({ world }: EventContext, entries: readonly SlotEntry[]): boolean =>
  commandsOf(entries).some(({ session }) => world.session(session)?.client === USER_CLIENT_ID);
