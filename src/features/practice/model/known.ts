// Formats a node's local state (memory and disk only) at a decision point, for display.
import { nameOf, type Slot } from '../../../base/units.ts';
import { printBallot } from '../../../protocols/paxos/algorithm/ballot.ts';
import { bitOf, membersInForce } from '../../../protocols/paxos/algorithm/configuration.ts';
import { printEntry } from '../../../protocols/common/entry.ts';
import type { Node } from '../../../protocols/paxos/algorithm/node.ts';
import { incoming, type Situation } from './situation.ts';

export interface KnownSlot {
  readonly slot: Slot;
  /** Empty if the node has not voted in this slot. */
  readonly entry: string;
  readonly ballot: string;
  readonly synced: boolean;
  /** The entry that the node knows to be chosen, or empty. */
  readonly chosen: string;
  readonly applied: boolean;
  /** [R1] The nodes whose votes for the proposal have arrived, or null if the node has no open proposal in this slot. */
  readonly votes: readonly string[] | null;
}

export interface Known {
  readonly facts: readonly (readonly [string, string])[];
  readonly slots: readonly KnownSlot[];
  /** [L1] The promises received for the node's ballot, with their reported votes. */
  readonly promises: readonly { readonly from: string; readonly votes: string; readonly chosenUpTo: Slot }[] | null;
}

/** Number of slots shown below the first relevant slot. */
const BEHIND = 2;
const MOST_SLOTS = 12;

export function knownIn(s: Situation): Known {
  const { node } = s;
  const { candidacy } = node;
  return {
    facts: factsOf(node),
    slots: shownSlots(s).map((slot) => slotOf(s, slot)),
    promises:
      candidacy === null
        ? null
        : [...candidacy.promises].map(([from, p]) => ({
            from: nameOf(from),
            votes: p.votes.map((v) => `slot ${v.slot}: ${printEntry(v.entry)} in ${printBallot(v.ballot)}`).join('; '),
            chosenUpTo: p.chosenUpTo,
          })),
  };
}

function factsOf(node: Node): readonly (readonly [string, string])[] {
  const { leadership: l } = node;
  return [
    ['Role', roleOf(node)],
    ['Promised', node.promised.round === 0 ? 'nothing yet' : printBallot(node.promised)],
    ['Highest round met', String(node.roundSeen)],
    ['Chosen up to', node.commitIndex === 0 ? 'nothing known' : `slot ${node.commitIndex}`],
    ['Members', `${membersInForce(node).map(nameOf).join(', ')}`],
    ...(l === null
      ? []
      : ([
          ['Next free slot', String(l.nextSlot)],
          ['Window', `up to slot ${node.commitIndex + node.settings.window}`],
        ] as const)),
  ];
}

function roleOf({ role, ballot, leader, leaderBallot }: Node): string {
  if (role === 'leader') return `leads ${printBallot(ballot)}`;
  if (role === 'candidate') return `candidate with ballot ${printBallot(ballot)}`;
  return leader === 0 ? 'follower; knows no leader' : `follows ${nameOf(leader)} in ${printBallot(leaderBallot)}`;
}

/** Selects the slots to show, starting shortly before the first unapplied slot or the first slot that a Prepare requests. */
function shownSlots(s: Situation): readonly Slot[] {
  const { node } = s;
  const last = node.log.last();
  const asked = incoming(s, 'Prepare')?.firstSlot ?? node.commitIndex + 1;
  const first = Math.max(node.log.floor + 1, Math.min(asked, node.appliedIndex + 1) - BEHIND, last - MOST_SLOTS + 1);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);
}

function slotOf({ node, unsynced }: Situation, slot: Slot): KnownSlot {
  const vote = node.log.vote(slot);
  const chosen = node.log.chosen(slot);
  const open = node.leadership?.proposals.get(slot);
  return {
    slot,
    entry: vote === undefined ? '' : printEntry(vote.entry),
    ballot: vote === undefined ? '' : printBallot(vote.ballot),
    synced: !unsynced.some((r) => r.type === 'vote' && r.slot === slot),
    chosen: chosen === undefined ? '' : printEntry(chosen),
    applied: slot <= node.appliedIndex,
    votes: open === undefined ? null : membersInForce(node).flatMap((m) => ((open.votes & bitOf(m)) === 0 ? [] : [nameOf(m)])),
  };
}
