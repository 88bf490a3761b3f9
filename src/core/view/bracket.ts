// A bracket spans the slots that one leader has proposed. This file has its data and its words, which the board and print share.
import { nameRange, nodeName, type NodeId, type Slot } from '../../base/index.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import type { BallotViewModel, Frame } from './frame.ts';

export type BracketViewModel = { readonly leader: NodeId; readonly ballot: BallotViewModel; readonly first: Slot } &
  /** The current leader can propose in all later slots. */
  (
    | { readonly kind: 'open' }
    | { readonly kind: 'closed'; readonly last: Slot }
    /** `count` consecutive leaders have proposed nothing, and `first` was their next slot. `leader` is the latest of them. */
    | { readonly kind: 'unused'; readonly count: number }
  );

export function lastSlotOfBracket(bracket: BracketViewModel): Slot {
  if (bracket.kind === 'open') return Infinity;
  return bracket.kind === 'closed' ? bracket.last : bracket.first;
}

/** Returns the wordings of a bracket's label, from long to short. */
export function wordBracket(bracket: BracketViewModel, { config, log }: Frame, hidesBallot: boolean, isBrief = false): string[] {
  const t = termsOf(config);
  const { singular, plural } = t.election;
  const ballot = bracket.ballot.text;
  const names = hidesBallot ? [singular] : [...t.electionNames(ballot), ballot];
  switch (bracket.kind) {
    case 'closed':
      return names;
    case 'unused':
      if (bracket.count === 1) return [`${names[0]!}, unused`, 'unused'];
      return [`${bracket.count} unused ${plural}`, `${bracket.count} unused`, `×${bracket.count}`];
    case 'open': {
      if (isBrief) return names;
      // After a membership change, the leader may have sent further Prepare messages to the new members.
      const subject = log.members === undefined ? `one ${singular}` : singular;
      const later = `all later ${t.entry.plural}`;
      const inBallot = hidesBallot ? '' : `, ${t.nameBallot(ballot)},`;
      return [`${subject}${inBallot} for ${nameRange(t.slot, bracket.first)} and ${later}`, `${subject} for ${later}`, ...names];
    }
  }
}

/** Returns a sentence for each bracket that reaches into the slots from `first` to `last`, or that is open right after them. */
export const describeBrackets = (frame: Frame, first: Slot, last: Slot): string[] =>
  (frame.brackets ?? [])
    .filter((bracket) => bracket.first <= last + (bracket.kind === 'open' ? 1 : 0) && lastSlotOfBracket(bracket) >= first)
    .map((bracket) => describeBracket(bracket, frame));

/** Returns a sentence such as `Phase 1 of n1, ballot 1.n1: slots 1–3.` */
function describeBracket(bracket: BracketViewModel, { config }: Frame): string {
  const t = termsOf(config);
  const subject = `${t.phase1} of ${nodeName(bracket.leader)}, ${t.nameBallot(bracket.ballot.text)}`;
  switch (bracket.kind) {
    case 'closed':
      return `${subject}: ${nameRange(t.slot, bracket.first, bracket.last)}.`;
    case 'unused':
      return bracket.count === 1 ? `${subject}: unused.` : `${subject}: the last of ${bracket.count} unused ${t.election.plural}.`;
    case 'open':
      return `${subject}: ${nameRange(t.slot, bracket.first)} and all later ${t.entry.plural}.`;
  }
}
