// The settings, rule switches, messages and conditions that Raft, or some of its configurations, do not use.
import { needsLeases, noEffectIf, partialEffectIf, type LimitationRule, type ProtocolLimitations } from '../../../core/sim/limitation.ts';

const needsPreVote: LimitationRule = (c) => noEffectIf(!c.preVote, 'pre-vote is off');
const never =
  (reason: string): LimitationRule =>
  () => ({ effect: 'none', reason });
const noCatchUp = never('a Raft follower never asks for entries, because the leader resends them');
const noNewPromises = never('a Raft leader needs no votes from new members, and does not pause for them');

export const RAFT_LIMITATIONS: ProtocolLimitations = {
  settings: {
    checkpointMode: (c) => partialEffectIf(c.checkpointMode === 'idle', 'Raft treats it as checkpoint-mode=background'),
    readMode: (c) => partialEffectIf(c.readMode === 'follower-lease', 'Raft has no follower leases, so the leader serves the reads'),
  },
  switches: { 'lease-after-transfer': needsLeases },
  messages: { PreVote: needsPreVote, PreVoteReply: needsPreVote },
  conditions: {
    'back-off': never('a Raft candidate does not back off'),
    adoption: never('a Raft leader keeps its own log, and adopts no entries'),
    'catch-up': noCatchUp,
    asking: noCatchUp,
    resumption: noNewPromises,
    'late-promises': noNewPromises,
    'lease-refusal': never('Raft reports a vote that a lease prevents as “refusal”'),
  },
};
