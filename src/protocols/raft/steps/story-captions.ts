// The story's captions for Raft.
import { nameEntry } from '../../../core/claims/entry-names.ts';
import { IDEAS } from '../../../core/claims/ideas.ts';
import { agree, inSlots, nameEntries, slotsOf } from '../../../core/claims/parts.ts';
import { defineCaption, DEFAULT_STEP_CAPTION, hasClaim, type Caption, type StoryCaptions } from '../../../core/steps/story/caption.ts';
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
import { articleAOr, nodeName } from '../../../base/index.ts';
import { formatBallot } from '../../../consensus/index.ts';

const ELECTION: readonly Caption[] = [
  START_CAPTION,
  defineCaption('campaign', ({ node, ballot }) => ({
    headline: `${nodeName(node)} starts term ${ballot.round} (${formatBallot(ballot)}), an attempt to lead.`,
    text: 'fsync saves it on disk before RequestVote seeks votes.',
  })),
  defineCaption('election-request', ({ node }) => ({
    headline: `${nodeName(node)} sends RequestVote.`,
    text: `It asks for each node’s vote. ${articleAOr('Each')} term is a period with at most one leader.`,
  })),
  defineCaption('handled', ({ message: { from, to }, outcome }) =>
    outcome === 'promised'
      ? {
          headline: `${nodeName(to)} votes for ${nodeName(from)}.`,
          text: `${articleAOr('Each')} node has one vote per term. It saves the vote on its disk, and then replies.`,
        }
      : null,
  ),
  defineCaption('elected', () => 'Its AppendEntries asks each node to store a no-op, an entry that does nothing.'),
];

const WRITE: readonly Caption[] = [
  REQUEST_CAPTION,
  defineCaption('propose', ({ isRecovery }) => (isRecovery ? null : 'AppendEntries asks each node to store it too.')),
  captionFsync('AppendReply'),
  ACKNOWLEDGMENT_CAPTION,
  defineCaption('learned', ({ leader, entries }, { terms }) =>
    entries.some(({ entry }) => entry.type === 'commands')
      ? {
          headline: `${nodeName(leader)} learns that ${nameEntries(entries)} ${inSlots(slotsOf(entries), terms)} ${agree(entries, 'is', 'are')} committed.`,
          text: 'An entry of the leader’s term is committed, which means final, once a majority has stored it.',
        }
      : null,
  ),
  CLIENT_REPLY_CAPTION,
  FOLLOWER_LEARNS_CAPTION,
];

const LATER_WRITES = captionLaterWrites({
  describeSecondWrite: (leader, write) => ({
    headline: `${leader} appends a second write, ${write}, without another election.`,
    text: `The votes that ${leader} has won count for its whole term, so it sends no new RequestVote.`,
  }),
  request: 'AppendEntries',
  reply: 'AppendReply',
  conclusion: {
    headline: 'One election serves many writes, as in Multi-Paxos.',
    text: 'Each write needs one round trip between the nodes. With an election for every write, it would need two.',
  },
});

const FAILOVER: readonly Caption[] = [
  LEADER_CRASH_CAPTION,
  TIMEOUT_CAPTION,
  defineCaption('election-request', IDEAS['log-check']),
  defineCaption('elected', IDEAS['complete-log']),
];

const OVERWRITE: readonly Caption[] = [
  DOOMED_PROPOSAL_CAPTION,
  defineCaption('dropped', (_claim, { slot }) => ({
    text: `The entry at index ${slot} cannot be committed while only the leader has it.`,
    asserts: 'only-leader-has-entry',
  })),
  defineCaption('crash', (claim, { node, slot }) =>
    claim.node === node && claim.lostRecords === 0
      ? { text: `It would have sent index ${slot} again. The other nodes have never seen that entry.`, asserts: 'only-leader-has-entry' }
      : null,
  ),
  defineCaption('elected', ({ leader }) => ({
    headline: `${nodeName(leader)} wins an election, and appends its no-op.`,
    text: `${articleAOr('The')} new leader does not ask for the entries of other nodes. Its own log is the one that counts.`,
  })),
  defineCaption('restart', ({ node, lastSlot }, context) =>
    node === context.node && lastSlot >= context.slot
      ? {
          headline: `${nodeName(node)} has restarted with its old entry at index ${context.slot}.`,
          text: 'The new leader has committed a different entry there.',
          asserts: 'other-entry-committed',
        }
      : null,
  ),
  defineCaption('replaced', ({ old }, context) =>
    hasClaim(context, 'not-chosen')
      ? `The leader’s log wins. That is safe, because ${nameEntry(old.entry)} was never committed there.`
      : DEFAULT_STEP_CAPTION,
  ),
  ...RETRY_CAPTIONS,
  defineCaption('summary', () => ({
    headline: 'Only an uncommitted entry can be overwritten.',
    text: 'That is why a leader replies only after the commit.',
  })),
];

export const RAFT_CAPTIONS: StoryCaptions = {
  election: [...ELECTION, ELECTION_END_CAPTION],
  send: [...WRITE, WRITE_END_CAPTION],
  'crash-leader': [...FAILOVER, FAILOVER_END_CAPTION],
  'three-writes': [...WRITE, ...LATER_WRITES],
  failover: [...FAILOVER, ...FAILOVER_WRITE_CAPTIONS, FAILOVER_END_CAPTION],
  gap: OVERWRITE,
  checkpoint: CHECKPOINT_CAPTIONS,
  intro: [
    ...ELECTION,
    ...WRITE,
    defineCaption('propose', ({ isRecovery }) => (isRecovery ? null : 'The second command starts in the same way.')),
    ...FAILOVER,
    defineCaption('learned', ({ entries }) => (entries.length > 1 ? IDEAS['commit-prefix']() : null)),
    ...INTRO_RETRY_CAPTIONS,
  ],
};
