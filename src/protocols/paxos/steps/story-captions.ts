// The story's captions for Multi-Paxos.
import { formatBallot } from '../../../consensus/index.ts';
import { explainAccept, explainPrepare, IDEAS } from '../../../core/claims/ideas.ts';
import { caption, OWN_SENTENCES, type Caption, type StoryCaptions } from '../../../core/steps/story/caption.ts';
import {
  ANSWER,
  CHECKPOINT_CAPTIONS,
  ACKNOWLEDGMENT,
  FOLLOWER_LEARNS,
  RETRY_CAPTIONS,
  DOOMED_PROPOSAL,
  ELECTION_END,
  FAILOVER_END,
  FSYNC,
  INTRO_RETRY_CAPTIONS,
  LEADER_CRASH,
  REQUEST,
  START,
  TIMEOUT,
  WRITE_END,
} from '../../../core/steps/story/shared-captions.ts';
import { phrase, articleAOr, explainSingleNumberBallots } from '../../../base/index.ts';

const ELECTION: readonly Caption[] = [
  START,
  caption('campaign', ({ node, ballot }, { terms }) => ({
    headline: `n${node} starts an election ${terms.ballotPreposition} ${terms.ballot.singular} ${formatBallot(ballot)}.`,
    text: `${articleAOr('Each')} node tries to lead when its timer, the ring, runs out. ${explainSingleNumberBallots() ?? `The timer then restarts. ${articleAOr('Each')} ${phrase('ballot:attempt')} is one numbered attempt.`}`,
  })),
  caption('election-request', ({ node }, { terms }) => ({
    headline: `n${node} sends Prepare.`,
    text: explainPrepare(terms),
  })),
  caption('handled', ({ message: { to, ballot }, outcome }, { terms }) =>
    outcome === 'promised' && ballot !== null
      ? {
          headline: `n${to} promises ${terms.ballot.singular} ${formatBallot(ballot)}.`,
          text: 'It saves the promise on its disk, and then replies with a Promise message.',
        }
      : null,
  ),
  caption(
    'elected',
    ({ leader, tally }, { terms }) =>
      `${tally.nodes.includes(leader) ? 'Its own promise counts too. ' : ''}${IDEAS['leader-orders']()} ${articleAOr('Each')} Promise also lists ${terms.vote.plural}: commands that its node stores.`,
  ),
];

const WRITE: readonly Caption[] = [
  REQUEST,
  caption('propose', ({ isRecovery }, { terms }) =>
    isRecovery ? null : `${articleAOr('Each')} ${terms.slot.singular} is one position in the log. ${explainAccept(terms)}`,
  ),
  FSYNC,
  ACKNOWLEDGMENT,
  caption(
    'learned',
    (_claim, { terms }) =>
      `${articleAOr('Each')} command is chosen, which means final, once a majority has ${terms.voteFor.participle} it.`,
  ),
  ANSWER,
  FOLLOWER_LEARNS,
];

const FAILOVER: readonly Caption[] = [
  LEADER_CRASH,
  TIMEOUT,
  caption(
    'election-request',
    (_claim, { terms }) =>
      `It skips the ${terms.slot.plural} that it knows to be chosen. For later ones, a Promise lists its node’s ${terms.vote.plural}, the commands stored there.`,
  ),
  caption(
    'elected',
    ({ leader }) => `Any two majorities share a node. So if a command was chosen and n${leader} does not know it, a Promise reports it.`,
  ),
];

const GAP: readonly Caption[] = [
  DOOMED_PROPOSAL,
  caption('dropped', (_claim, { slot }) => ({
    text: `Without them, the other nodes know nothing about slot ${slot}, and it cannot be chosen.`,
    asserts: 'only-leader-has-entry',
  })),
  caption('propose', ({ entries, isRecovery }, { slot }) =>
    !isRecovery && entries.some((entry) => entry.slot === slot + 1)
      ? `You have sent another command. ${articleAOr('The')} leader works on several slots at once, so it does not wait for slot ${slot}.`
      : null,
  ),
  caption('gap', ({ open }, { slot }) =>
    open !== slot
      ? null
      : `The earlier loss has left slot ${open} open. Nodes apply the log in order, so it is a gap that blocks all later slots.`,
  ),
  caption('crash', (claim, { node, slot }) =>
    claim.node === node && claim.lostRecords === 0
      ? { text: `It would have sent slot ${slot} again. Now the next leader must close the gap.`, asserts: 'only-leader-has-entry' }
      : null,
  ),
  caption('elected', ({ leader }, { terms }) => ({
    headline: `n${leader} wins an election, and reads the promises.`,
    text: `Where they report ${terms.vote.withArticle}, that command may already be chosen, so n${leader} proposes it again.`,
  })),
  caption('adopt', ({ entries }, { slot }) => (entries.some((entry) => entry.slot === slot) ? OWN_SENTENCES : null)),
  caption('fill', IDEAS['empty-slot']),
  caption('learned', ({ entries }, { slot }) =>
    entries.some((e) => e.slot === slot && e.entry.type === 'noop')
      ? `Slot ${slot} is no longer a gap, so it no longer blocks the commands after it.`
      : null,
  ),
  ...RETRY_CAPTIONS,
  caption('summary', (_claim, { slot, earlier }) => {
    const isNoOp = earlier.some((c) => c.kind === 'learned' && c.entries.some((e) => e.slot === slot && e.entry.type === 'noop'));
    const text = `While slot ${slot} was empty, no node could apply slot ${slot + 1}.`;
    return isNoOp ? { headline: 'The no-op has unblocked the log.', text, asserts: 'no-op-unblocked' } : null;
  }),
];

export const PAXOS_CAPTIONS: StoryCaptions = {
  election: [...ELECTION, ELECTION_END],
  send: [...WRITE, WRITE_END],
  'crash-leader': [...FAILOVER, FAILOVER_END],
  gap: GAP,
  checkpoint: CHECKPOINT_CAPTIONS,
  intro: [
    ...ELECTION,
    ...WRITE,
    caption('propose', ({ isRecovery }) => (isRecovery ? null : 'The second command starts in the same way.')),
    ...FAILOVER,
    caption('adopt', IDEAS.adopt),
    caption('learned', () => `${articleAOr('Any')} majority is enough, so the log can grow while a node is down.`),
    ...INTRO_RETRY_CAPTIONS,
  ],
};
