// The story's captions for Multi-Paxos.
import { formatBallot } from '../../../consensus/index.ts';
import { explainPrepare, IDEAS } from '../../../core/claims/ideas.ts';
import { defineCaption, DEFAULT_STEP_CAPTION, type Caption, type StoryCaptions } from '../../../core/steps/story/caption.ts';
import { captionLaterWrites, FAILOVER_WRITE_CAPTIONS } from '../../../core/steps/story/cost-captions.ts';
import {
  CLIENT_REPLY_CAPTION,
  CHECKPOINT_CAPTIONS,
  ACKNOWLEDGMENT_CAPTION,
  FOLLOWER_LEARNS_CAPTION,
  RETRY_CAPTIONS,
  DOOMED_PROPOSAL_CAPTION,
  ELECTION_END_CAPTION,
  FAILOVER_END_CAPTION,
  captionFsync,
  INTRO_RETRY_CAPTIONS,
  LEADER_CRASH_CAPTION,
  REQUEST_CAPTION,
  START_CAPTION,
  TIMEOUT_CAPTION,
  WRITE_END_CAPTION,
} from '../../../core/steps/story/shared-captions.ts';
import { articleAOr, explainSingleNumberBallots, nodeName } from '../../../base/index.ts';

const ELECTION: readonly Caption[] = [
  START_CAPTION,
  defineCaption('campaign', ({ node, ballot }, { terms }) => ({
    headline: `${nodeName(node)} starts ${terms.ballot.singular} ${formatBallot(ballot)}, an attempt to lead.`,
    text: 'fsync saves it on disk before Prepare asks for support.',
  })),
  defineCaption('election-request', ({ node }, { terms }) => ({
    headline: `${nodeName(node)} sends Prepare.`,
    text: explainPrepare(terms),
  })),
  defineCaption('handled', ({ message: { to, ballot }, outcome }, { terms }) =>
    outcome === 'promised' && ballot !== null
      ? {
          headline: `${nodeName(to)} promises ${terms.ballot.singular} ${formatBallot(ballot)}.`,
          text: `It saves the promise on disk, and then replies with Promise. ${explainSingleNumberBallots() ?? `${formatBallot(ballot)} is round ${ballot.round}, by ${nodeName(ballot.node)}.`}`,
        }
      : null,
  ),
  defineCaption('elected', ({ leader, tally }) =>
    tally.nodes.includes(leader) ? 'Its own promise counts too.' : IDEAS['leader-orders'](),
  ),
];

const WRITE: readonly Caption[] = [
  REQUEST_CAPTION,
  defineCaption('propose', ({ isRecovery }, { terms }) =>
    isRecovery ? null : `Accept asks each node to ${terms.voteFor.base} the command by storing it on disk.`,
  ),
  captionFsync('Accepted'),
  ACKNOWLEDGMENT_CAPTION,
  defineCaption(
    'learned',
    (_claim, { terms }) =>
      `${articleAOr('Each')} command is chosen, which means final, once a majority has ${terms.voteFor.participle} it.`,
  ),
  CLIENT_REPLY_CAPTION,
  FOLLOWER_LEARNS_CAPTION,
];

const LATER_WRITES = captionLaterWrites({
  describeSecondWrite: (leader, write, { terms }) => ({
    headline: `${leader} proposes a second write, ${write}, without another Prepare.`,
    text: `Prepare and Promise are called Phase 1. ${leader} completed it in its election, once for all later ${terms.slot.plural}.`,
  }),
  request: 'Accept',
  reply: 'Accepted',
  conclusion: {
    headline: 'This is Multi-Paxos: one Phase 1 serves many writes.',
    text: 'Each write needs one round trip between the nodes. Basic Paxos would need two: it repeats Phase 1 for every write.',
  },
});

const FAILOVER: readonly Caption[] = [
  LEADER_CRASH_CAPTION,
  TIMEOUT_CAPTION,
  defineCaption(
    'election-request',
    (_claim, { terms }) =>
      `It skips the ${terms.slot.plural} that it knows to be chosen. For later ones, a Promise lists its node’s ${terms.vote.plural}, the commands stored there.`,
  ),
  defineCaption(
    'elected',
    ({ leader }) =>
      `Any two majorities share a node. So if a command was chosen and ${nodeName(leader)} does not know it, a Promise reports it.`,
  ),
];

const GAP: readonly Caption[] = [
  DOOMED_PROPOSAL_CAPTION,
  defineCaption('dropped', (_claim, { slot }) => ({
    text: `Without them, the other nodes know nothing about slot ${slot}, and it cannot be chosen.`,
    asserts: 'only-leader-has-entry',
  })),
  defineCaption('propose', ({ entries, isRecovery }, { slot }) =>
    !isRecovery && entries.some((entry) => entry.slot === slot + 1)
      ? `You have sent another command. ${articleAOr('The')} leader works on several slots at once, so it does not wait for slot ${slot}.`
      : null,
  ),
  defineCaption('gap', ({ open }, { slot }) =>
    open !== slot
      ? null
      : `The earlier loss has left slot ${open} open. Nodes apply the log in order, so it is a gap that blocks all later slots.`,
  ),
  defineCaption('crash', (claim, { node, slot }) =>
    claim.node === node && claim.lostRecords === 0
      ? { text: `It would have sent slot ${slot} again. Now the next leader must close the gap.`, asserts: 'only-leader-has-entry' }
      : null,
  ),
  defineCaption('elected', ({ leader }, { terms }) => ({
    headline: `${nodeName(leader)} wins an election, and reads the promises.`,
    text: `Where they report ${terms.vote.withArticle}, that command may already be chosen, so ${nodeName(leader)} proposes it again.`,
    showsAdoption: true,
  })),
  defineCaption('adopt', ({ entries }, { slot }) => (entries.some((entry) => entry.slot === slot) ? DEFAULT_STEP_CAPTION : null)),
  defineCaption('fill', IDEAS['empty-slot']),
  defineCaption('learned', ({ entries }, { slot }) =>
    entries.some((e) => e.slot === slot && e.entry.type === 'noop')
      ? `Slot ${slot} is no longer a gap, so it no longer blocks the commands after it.`
      : null,
  ),
  ...RETRY_CAPTIONS,
  defineCaption('summary', (_claim, { slot, earlier }) => {
    const isNoOp = earlier.some((c) => c.kind === 'learned' && c.entries.some((e) => e.slot === slot && e.entry.type === 'noop'));
    const text = `While slot ${slot} was empty, no node could apply slot ${slot + 1}.`;
    return isNoOp ? { headline: 'The no-op has unblocked the log.', text, asserts: 'no-op-unblocked' } : null;
  }),
];

export const PAXOS_CAPTIONS: StoryCaptions = {
  election: [...ELECTION, ELECTION_END_CAPTION],
  send: [...WRITE, WRITE_END_CAPTION],
  'crash-leader': [...FAILOVER, FAILOVER_END_CAPTION],
  'three-writes': [...WRITE, ...LATER_WRITES],
  failover: [...FAILOVER, ...FAILOVER_WRITE_CAPTIONS, FAILOVER_END_CAPTION],
  gap: GAP,
  checkpoint: CHECKPOINT_CAPTIONS,
  intro: [
    ...ELECTION,
    ...WRITE,
    defineCaption('propose', ({ isRecovery }) => (isRecovery ? null : 'The second command starts in the same way.')),
    ...FAILOVER,
    defineCaption('adopt', IDEAS.adopt),
    defineCaption('learned', () => `${articleAOr('Any')} majority is enough, so the log can grow while a node is down.`),
    ...INTRO_RETRY_CAPTIONS,
  ],
};
