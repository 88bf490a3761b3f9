// The captions that both protocols use. The length of a caption decides how long it plays, so those before the first chosen value are short.
import { IDEAS } from '../../claims/ideas.ts';
import { nameEntries } from '../../claims/parts.ts';
import { defineCaption, findClaim, hasClaim, DEFAULT_STEP_CAPTION, type Caption } from './caption.ts';
import type { AnyMessageType } from '../../sim/index.ts';
import { commandsOf } from '../step-context.ts';
import { formatDuration } from '../../../base/format.ts';
import type { WriteComparison } from './slow-write.ts';
import { articleAOr, nodeName } from '../../../base/index.ts';
import { isSameCommand, BARE_VALUE_KEY } from '../../../consensus/index.ts';

export const START_CAPTION = defineCaption('start', ({ nodes }) => ({
  headline: nodes === 1 ? '1 node keeps a log alone.' : `${nodes} nodes must agree on one log.`,
  text: 'Nodes are servers, and a log lists commands.',
}));

export const ELECTION_END_CAPTION = defineCaption('summary', ({ leader }, context) =>
  leader === null || hasClaim(context, 'not-current') || findClaim(context.claims, 'agreed')?.nodes.length === 1
    ? null
    : {
        headline: `${nodeName(leader.node)} leads, and waits for commands.`,
        text: `It will give each command ${context.terms.slot.withArticle}, a numbered place in the log.`,
        asserts: 'all-follow',
      },
);

export const REQUEST_CAPTION = defineCaption('request', (_claim, context) =>
  hasClaim(context, 'unanswered') ? DEFAULT_STEP_CAPTION : 'You are the client, which uses these nodes. Your command sets a variable.',
);

export const captionFsync = (reply: AnyMessageType): Caption =>
  defineCaption('vote', ({ waits }) =>
    waits ? `Until then, a crash could erase it. So the reply, ${reply}, must wait.` : DEFAULT_STEP_CAPTION,
  );

export const ACKNOWLEDGMENT_CAPTION = defineCaption(
  'acknowledgment-sent',
  ({ message }) => `${nodeName(message.from)} now has the command safely on disk.`,
);

export const FOLLOWER_LEARNS_CAPTION = defineCaption('follower-learned', ({ message }, { terms }) =>
  message.type === 'Heartbeat'
    ? `Only the leader counts the replies. Its Heartbeat, a message sent at regular intervals, says how far the log is ${terms.choose.participle}.`
    : IDEAS['commit-index'](terms),
);

export const CLIENT_REPLY_CAPTION = defineCaption('answered', ({ message, operation }) => {
  if (operation.op !== 'put') return null;
  const variable = operation.key === BARE_VALUE_KEY ? 'variable' : operation.key;
  return {
    asserts: 'command-applied',
    text: `${nodeName(message.from)} has applied the command: it has set its own ${variable} to ${operation.value}.`,
  };
});

function describeSlowDisks(comparison: WriteComparison | null): string {
  if (comparison === null) return 'The slowest disk of that majority decides when your reply can leave.';
  const { actual, slow } = comparison;
  return `Such a write takes about ${formatDuration(actual.totalMicros)}, and would take ${formatDuration(slow.totalMicros)} if every fsync took ${formatDuration(slow.syncMicros)}.`;
}

export const WRITE_END_CAPTION = defineCaption('summary', (_claim, { compareWrite }) => ({
  headline: 'Every write waits for the disks of a majority.',
  text: `${describeSlowDisks(compareWrite?.() ?? null)} Try the fsync control.`,
}));

export const LEADER_CRASH_CAPTION = defineCaption('crash', ({ wasLeader, lostRecords }, context) =>
  wasLeader && lostRecords === 0 && !hasClaim(context, 'no-quorum') ? `${IDEAS.crash()} ${IDEAS['silent-leader']()}` : null,
);

export const TIMEOUT_CAPTION = defineCaption('campaign', ({ trigger }, { terms }) =>
  trigger === 'timeout'
    ? `Heartbeats reset each node’s timer, the ring. Without them, it runs out after a random time, and the node picks a higher ${terms.ballot.singular}.`
    : DEFAULT_STEP_CAPTION,
);

export const FAILOVER_END_CAPTION = defineCaption('summary', ({ leader }, { terms }) =>
  leader === null
    ? null
    : {
        headline: `${nodeName(leader.node)} has taken over, and nothing ${terms.choose.participle} is lost.`,
        text: 'The cluster keeps working as long as a majority of its nodes run and can reach each other.',
        asserts: 'nothing-lost',
      },
);

const SETUP_RESTART = defineCaption('restart', ({ node, isDamaged }) =>
  isDamaged
    ? null
    : {
        headline: `First, ${nodeName(node)} restarts.`,
        text: `To recover, it reads the log from its disk, which is called a replay. The next steps need ${nodeName(node)} to be running.`,
        omitsSubsteps: true,
      },
);

const SETUP_HEAL = defineCaption('input', ({ input }) =>
  input.kind === 'heal' ? { headline: 'First, all links are healed.', text: 'The next steps need nodes that can reach each other.' } : null,
);

export const SETUP_CAPTIONS: readonly Caption[] = [SETUP_HEAL, SETUP_RESTART];

export const DOOMED_PROPOSAL_CAPTION = defineCaption('propose', ({ entries, isRecovery }, { slot }) =>
  !isRecovery && entries.some((entry) => entry.slot === slot) ? 'You have sent a new command. Watch its messages.' : null,
);

const RETRY = defineCaption(
  'retry',
  () => `${articleAOr('The')} client cannot tell whether its command was lost or only the reply. It tries another node.`,
);

/** After a failover, the client finds the new leader. Each part of that search has a step, because its messages are on the board. */
export const RETRY_CAPTIONS: readonly Caption[] = [
  RETRY,
  defineCaption('redirect', () => DEFAULT_STEP_CAPTION),
  defineCaption('propose', ({ isRecovery, entries }, context) => {
    const repeated = context.earlier.flatMap((claim) => (claim.kind === 'retry' ? claim.commands : []));
    const isRepeated = !isRecovery && commandsOf(entries).some((command) => repeated.some((other) => isSameCommand(command, other)));
    if (!isRepeated) return null;
    return hasClaim(context, 'proposed-again') ? DEFAULT_STEP_CAPTION : 'The command that you sent again goes to the end of the log.';
  }),
];

export const CHECKPOINT_CAPTIONS: readonly Caption[] = [
  defineCaption('crash', (claim, { node }) =>
    claim.node === node && claim.lostRecords === 0 ? 'While it is down, it misses every new command.' : null,
  ),
  defineCaption('learned', ({ entries }, { node, slot }) =>
    node !== 0 && entries.some((entry) => entry.slot === slot)
      ? {
          text: `${articleAOr('Any')} majority is enough, so ${nameEntries(entries)} does not need ${nodeName(node)}.`,
          asserts: 'node-down',
        }
      : null,
  ),
  defineCaption('input', ({ input }, { terms }) =>
    input.kind === 'checkpoint'
      ? `${articleAOr('The')} log cannot grow forever. ${articleAOr('Each')} ${terms.checkpoint.singular} is a copy of the node’s variables on its disk.`
      : null,
  ),
  defineCaption('checkpoint', ({ node, slot, isTruncated }, { terms }) =>
    isTruncated
      ? `The ${terms.checkpoint.singular} replaces the log up to ${terms.slot.singular} ${slot}, so ${nodeName(node)} deletes those entries.`
      : DEFAULT_STEP_CAPTION,
  ),
  defineCaption('restart', ({ node }, context) =>
    hasClaim(context, 'behind')
      ? { headline: `${nodeName(node)} has restarted, and is behind.`, text: 'Its disk lacks entries that the leader has applied.' }
      : null,
  ),
  defineCaption(
    'checkpoint-sent',
    ({ node, to }) => `${nodeName(to)} needs entries that ${nodeName(node)} has deleted, so it gets their result instead.`,
  ),
  defineCaption('checkpoint-installed', IDEAS.install),
  defineCaption('summary', (_claim, { terms, endsStory }) =>
    endsStory === true
      ? {
          headline: 'That is the whole story. Now the cluster is yours.',
          text: `Nodes crashed and messages were lost, but no ${terms.choose.participle} command ever changed. Click a node or a message to interfere.`,
          asserts: 'nothing-lost',
        }
      : null,
  ),
];

export const INTRO_RETRY_CAPTIONS: readonly Caption[] = [
  RETRY,
  defineCaption('answered', ({ timeouts }) => (timeouts > 0 ? 'The nodes recognize a repeated command, and apply it only once.' : null)),
];
