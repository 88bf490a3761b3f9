// The captions about what a write costs: under a stable leader, and during a failover.
import { formatDuration, nodeName } from '../../../base/index.ts';
import { isSameCommand, sameBallot } from '../../../consensus/index.ts';
import { nameOperation } from '../../claims/entry-names.ts';
import { describeFailoverCost } from '../../claims/failover-claims.ts';
import { nameEntries } from '../../claims/parts.ts';
import type { AnyMessageType } from '../../sim/index.ts';
import { defineCaption, findClaim, DEFAULT_STEP_CAPTION, type Caption, type CaptionContext } from './caption.ts';
import { WRITE_END_CAPTION } from './shared-captions.ts';

/** Returns how many entries the script's leader has sent to other nodes, or 0 if they have not all had the same ballot. */
function countProposalsOfOneLeader({ earlier, claims }: CaptionContext): number {
  const proposals = [...earlier, ...claims].filter((claim) => claim.kind === 'propose');
  const isOneLeader = proposals.every(({ ballot, messages }) => messages.length > 0 && sameBallot(ballot, proposals[0]!.ballot));
  return isOneLeader ? proposals.flatMap(({ entries }) => entries).length : 0;
}

const countReplies = ({ earlier }: CaptionContext): number => earlier.filter(({ kind }) => kind === 'answered').length;

/** How a protocol says that one election serves many writes. */
interface StableLeaderWords {
  readonly describeSecondWrite: (leader: string, write: string, context: CaptionContext) => { headline: string; text: string };
  /** The two messages of a write's round trip. */
  readonly request: AnyMessageType;
  readonly reply: AnyMessageType;
  readonly conclusion: { readonly headline: string; readonly text: string };
}

function suggestSlowDisks({ compareWrite }: CaptionContext): string {
  const comparison = compareWrite?.() ?? null;
  if (comparison === null) return 'Try the fsync control.';
  const { slow } = comparison;
  return `Set fsync to ${formatDuration(slow.syncMicros)}, and a write takes about ${formatDuration(slow.totalMicros)}.`;
}

/** Returns the captions of the second and the third write, and the chapter's conclusion. */
export const captionLaterWrites = ({ describeSecondWrite, request, reply, conclusion }: StableLeaderWords): Caption[] => [
  defineCaption('propose', ({ leader, entries }, context) =>
    countReplies(context) === 1 && countProposalsOfOneLeader(context) === 2
      ? { ...describeSecondWrite(nodeName(leader), nameEntries(entries), context), asserts: 'one-election' }
      : null,
  ),
  defineCaption('answered', ({ operation }, context) => {
    if (countReplies(context) !== 2) return null;
    const text = `Each ${reply} follows an fsync, so a slower disk delays every write. ${suggestSlowDisks(context)}`;
    if (countProposalsOfOneLeader(context) !== 3) return DEFAULT_STEP_CAPTION;
    return {
      headline: `A third write, ${nameOperation(operation)}, also needs only ${request} and ${reply}.`,
      text,
      asserts: 'one-election',
    };
  }),
  defineCaption('summary', (_claim, context) =>
    countProposalsOfOneLeader(context) >= 3 ? { ...conclusion, asserts: 'one-election' } : null,
  ),
  WRITE_END_CAPTION,
];

export const FAILOVER_WRITE_CAPTIONS: readonly Caption[] = [
  defineCaption('request', ({ commands }, { node }) =>
    commands[0]!.message.to === node
      ? {
          text: `Another node must take over, which is called a failover. A client does not know that, and waits until its timeout ends.`,
          asserts: 'node-down',
        }
      : null,
  ),
  defineCaption('retry', (_claim, { earlier }) => {
    const election = findClaim(earlier, 'elected');
    return election === undefined
      ? 'Your timeout has ended, so you try another node.'
      : `${nodeName(election.leader)} has already been elected, but nobody tells a client. Only your timeout makes you try another node.`;
  }),
  defineCaption('redirect', () => DEFAULT_STEP_CAPTION),
  defineCaption('answered', (answer, { measureFailover }) => {
    const cost = measureFailover?.() ?? null;
    return cost !== null && isSameCommand(cost, answer) ? { ...describeFailoverCost(cost), claim: cost } : null;
  }),
  defineCaption('answered', () => DEFAULT_STEP_CAPTION),
];
