// Queries about a simulation event, shared by the functions that describe Multi-Paxos events in English.
import type { Slot } from '../../../base/index.ts';
import type { EventDescriptionPart, NarrationContext } from '../../../core/narration/narration-helpers.ts';
import { configurationForSlot } from '../../../consensus/index.ts';
import type { PaxosDecisionKind, PaxosDecisionOfKind } from '../algorithm/effects.ts';
import type { PaxosNode } from '../algorithm/node.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

export type PaxosEventContext = NarrationContext<MultiPaxos>;

export type DecisionsOfKind<K extends PaxosDecisionKind> = readonly [PaxosDecisionOfKind<K>, ...PaxosDecisionOfKind<K>[]];

/** One function per kind of state change that a node reports. Changes of the same kind are described together. */
export type NoteDescribers = {
  readonly [K in PaxosDecisionKind]: (
    notes: DecisionsOfKind<K>,
    c: PaxosEventContext,
  ) => EventDescriptionPart | readonly EventDescriptionPart[] | null;
};

export const hasDecision = (c: PaxosEventContext, kind: PaxosDecisionKind): boolean => c.record.notes.some((n) => n.kind === kind);

export const actingNode = (c: PaxosEventContext): PaxosNode | undefined => c.world.nodes[c.record.actor - 1]?.node;

export const isActingNodeLeader = (c: PaxosEventContext): boolean => actingNode(c)?.role === 'leader';

/** True if the acting node is a member for the slot, so that its own vote counts (rules M1, R1). A removed leader is not (rule M6). */
export function isOwnVoteCounted(c: PaxosEventContext, slot: Slot): boolean {
  const node = actingNode(c);
  return node === undefined || configurationForSlot(node, slot).members.includes(node.id);
}
