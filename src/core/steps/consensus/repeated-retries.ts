// Recognizes a retry that only repeats an earlier one. With long timeouts, the earlier one lies before the detector's memory, so the
// evidence is the backoff state and the time since the last input.
import { USER_CLIENT_ID, type Micros } from '../../../base/index.ts';
import { resendBackoffIntervals } from '../../../consensus/index.ts';
import type { Claim } from '../../claims/claim.ts';
import type { MissingReply } from '../../claims/parts.ts';
import { countAppliedInputs } from '../../history/running-script.ts';
import type { InputJournalEntry } from '../../sim/index.ts';
import { findNodeWithQuorum } from '../delays/connectivity.ts';
import type { Claims, StepContext } from '../step-context.ts';

type Journal = readonly InputJournalEntry[];

/** The obstacles that last until an input removes them. */
const LASTING_OBSTACLES: ReadonlySet<MissingReply['reason']> = new Set(['cut', 'cut-back', 'down', 'damaged', 'paused', 'standing-loss']);

const microsSinceInput = ({ world }: StepContext, journal: Journal): Micros =>
  world.now - (journal[countAppliedInputs(journal, world.events) - 1]?.at ?? 0);

/** A client sends its command to another node after each timeout. */
const hasTriedEveryNode = (c: StepContext, journal: Journal): boolean =>
  microsSinceInput(c, journal) > (c.world.nodes.length + 1) * c.world.config.clientTimeoutMicros;

/** Whether a command of the user can still succeed at a node that it has not been sent to since the last input. */
export const mayReachAnotherNode = (c: StepContext, journal: Journal): boolean =>
  c.world.sessions.some((s) => s.client === USER_CLIENT_ID && s.state !== 'idle') &&
  !hasTriedEveryNode(c, journal) &&
  findNodeWithQuorum(c) !== null;

function repeatsResend(c: StepContext, resend: Claim<'resend'>, claims: Claims, journal: Journal): boolean {
  const missing = claims.flatMap((claim) => (claim.kind === 'missing' ? claim.missing : []));
  if (missing.length === 0 || !missing.every(({ reason }) => LASTING_OBSTACLES.has(reason))) return false;
  const { node } = c.world.node(resend.leader);
  const earlier = Math.min(...resend.messages.map(({ to }) => c.protocol.countResends(node, resend.slots[0]!, to))) - 1;
  return earlier > 0 && microsSinceInput(c, journal) > resendBackoffIntervals(earlier) * c.world.config.resendMicros;
}

/** Whether the step shows an attempt that has failed before, for the same cause and with no input since. */
export function isRepeatedRetry(c: StepContext, claims: Claims, journal: Journal): boolean {
  const headline = claims[0]!;
  const isFutile = (): boolean => hasTriedEveryNode(c, journal) && findNodeWithQuorum(c) === null;
  switch (headline.kind) {
    case 'resend':
      return repeatsResend(c, headline, claims, journal);
    case 'retry':
    case 'retry-at-leader':
    case 'retry-arrives':
    case 'redirect':
    case 'queued':
    case 'duplicate-request':
      return isFutile();
    case 'message-lost':
      return (headline.message.from === USER_CLIENT_ID || headline.message.to === USER_CLIENT_ID) && isFutile();
    default:
      return false;
  }
}
