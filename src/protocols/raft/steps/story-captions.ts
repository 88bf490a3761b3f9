// The story's captions for Raft.
import { nameEntry } from '../../../core/claims/entry-names.ts';
import { IDEAS } from '../../../core/claims/ideas.ts';
import { caption, OWN_SENTENCES, hasClaim, type Caption, type StoryCaptions } from '../../../core/steps/story/caption.ts';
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
import { articleAOr } from '../../../base/index.ts';

const ELECTION: readonly Caption[] = [
  START,
  caption('campaign', ({ node, ballot }) => ({
    headline: `n${node} starts an election in term ${ballot.round}.`,
    text: `${articleAOr('Each')} node does that when its timer, the ring, runs out. ${articleAOr('Each')} term is a numbered period with at most one leader.`,
  })),
  caption('election-request', ({ node }) => ({
    headline: `n${node} sends RequestVote.`,
    text: `RequestVote asks each node to vote for n${node} as the leader of this term.`,
  })),
  caption('handled', ({ message: { from, to }, outcome }) =>
    outcome === 'promised'
      ? {
          headline: `n${to} votes for n${from}.`,
          text: `${articleAOr('Each')} node has one vote per term. It saves the vote on its disk, and then replies.`,
        }
      : null,
  ),
  caption('elected', () => `${IDEAS['leader-orders']()} It begins its term with a no-op, a log entry that does nothing.`),
];

const WRITE: readonly Caption[] = [
  REQUEST,
  caption('propose', ({ isRecovery }) =>
    isRecovery ? null : 'An index is one position in the log. AppendEntries asks each node to store the command there.',
  ),
  FSYNC,
  ACKNOWLEDGMENT,
  caption('learned', ({ entries }) =>
    entries.some(({ entry }) => entry.type === 'commands')
      ? 'An entry of the leader’s term is committed, which means final, once a majority has stored it.'
      : null,
  ),
  ANSWER,
  FOLLOWER_LEARNS,
];

const FAILOVER: readonly Caption[] = [
  LEADER_CRASH,
  TIMEOUT,
  caption('election-request', IDEAS['log-check']),
  caption('elected', IDEAS['complete-log']),
];

const OVERWRITE: readonly Caption[] = [
  DOOMED_PROPOSAL,
  caption('dropped', (_claim, { slot }) => ({
    text: `The entry at index ${slot} cannot be committed while only the leader has it.`,
    asserts: 'only-leader-has-entry',
  })),
  caption('crash', (claim, { node, slot }) =>
    claim.node === node && claim.lostRecords === 0
      ? { text: `It would have sent index ${slot} again. The other nodes have never seen that entry.`, asserts: 'only-leader-has-entry' }
      : null,
  ),
  caption('elected', ({ leader }) => ({
    headline: `n${leader} wins an election, and appends its no-op.`,
    text: `${articleAOr('The')} new leader does not ask for the entries of other nodes. Its own log is the one that counts.`,
  })),
  caption('restart', ({ node, lastSlot }, context) =>
    node === context.node && lastSlot >= context.slot
      ? {
          headline: `n${node} restarts with its old entry at index ${context.slot}.`,
          text: 'The new leader has committed a different entry there.',
          asserts: 'other-entry-committed',
        }
      : null,
  ),
  caption('replaced', ({ old }, context) =>
    hasClaim(context, 'not-chosen')
      ? `The leader’s log wins. That is safe, because ${nameEntry(old.entry)} was never committed there.`
      : OWN_SENTENCES,
  ),
  ...RETRY_CAPTIONS,
  caption('summary', () => ({
    headline: 'Only an uncommitted entry can be overwritten.',
    text: 'That is why a leader replies only after the commit.',
  })),
];

export const RAFT_CAPTIONS: StoryCaptions = {
  election: [...ELECTION, ELECTION_END],
  send: [...WRITE, WRITE_END],
  'crash-leader': [...FAILOVER, FAILOVER_END],
  gap: OVERWRITE,
  checkpoint: CHECKPOINT_CAPTIONS,
  intro: [
    ...ELECTION,
    ...WRITE,
    caption('propose', ({ isRecovery }) => (isRecovery ? null : 'The second command starts in the same way.')),
    ...FAILOVER,
    caption('learned', ({ entries }) => (entries.length > 1 ? IDEAS['commit-prefix']() : null)),
    ...INTRO_RETRY_CAPTIONS,
  ],
};
