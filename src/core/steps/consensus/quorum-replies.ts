// The replies that made slots chosen, for the picture of a step whose sentences do not count them.
import type { NodeId, Slot } from '../../../base/index.ts';
import type { Ballot } from '../../../consensus/index.ts';
import { isQuorum } from '../../claims/parts.ts';
import { findReplies } from '../delays/waits.ts';
import { claim, type Claims, type StepContext } from '../step-context.ts';

/** A new leader can fill thousands of slots at once, and a picture has room for the replies of only a few. */
const MAX_SLOTS = 8;

/** Returns an implied claim for each of the last slots that has a quorum. Where one reply covers a prefix, no slot needs its own. */
export const claimQuorumReplies = (c: StepContext, node: NodeId, ballot: Ballot, slots: readonly Slot[]): Claims =>
  (c.protocol.choosesPrefix ? [] : slots.slice(-MAX_SLOTS)).flatMap((slot) => {
    const round = { node, ballot, slot };
    const { tally, replies, events } = findReplies(c, round);
    return isQuorum(tally) ? { ...claim(c, 'acknowledged', { ...round, tally, replies }, events), isImplied: true } : [];
  });
