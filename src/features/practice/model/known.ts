// What the node knows at the moment at which it decides, in words: what stands in its memory and on its disk, and nothing else.
import { nameOf, type Slot } from '../../../base/units.ts';
import { printBallot } from '../../../protocols/paxos/algorithm/ballot.ts';
import { bitOf, membersInForce } from '../../../protocols/paxos/algorithm/configuration.ts';
import { printEntry } from '../../../protocols/common/entry.ts';
import type { Node } from '../../../protocols/paxos/algorithm/node.ts';
import { incoming, type Situation } from './situation.ts';

export interface KnownSlot {
  readonly slot: Slot;
  /** '' where it has not voted. */
  readonly entry: string;
  readonly ballot: string;
  readonly synced: boolean;
  /** What it knows to be chosen there; '' where it knows of nothing. */
  readonly chosen: string;
  readonly applied: boolean;
  /** R1: who has voted for what it proposes there, as far as it has heard; null where it proposes nothing. */
  readonly votes: readonly string[] | null;
}

export interface Known {
  readonly facts: readonly (readonly [string, string])[];
  readonly slots: readonly KnownSlot[];
  /** L1: the promises that it has for its ballot, with the votes that they report. */
  readonly promises: readonly { readonly from: string; readonly votes: string; readonly chosenUpTo: Slot }[] | null;
}

/** Slots that are shown below the first that is not known to be chosen. */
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

/** Where something is open, and a little before it; from where a Prepare asks for votes. */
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
