// Recognizes a retry that only repeats an earlier one. `foldShownRetries` compares the steps of a block. With long timeouts, the earlier
// retry lies before the block's warm-up, so `isRepeatedRetry` judges by the backoff state and the time since the last input.
import { groupBy, USER_CLIENT_ID, type Micros } from '../../../base/index.ts';
import { resendBackoffIntervals } from '../../../consensus/index.ts';
import { CORE_CLAIMS, type Claim } from '../../claims/claim.ts';
import type { MissingReply } from '../../claims/parts.ts';
import { countAppliedInputs } from '../../history/running-script.ts';
import type { InputJournalEntry } from '../../sim/index.ts';
import type { Step } from '../../view/board/step.ts';
import { findNodeWithQuorum } from '../delays/connectivity.ts';
import type { Claims, StepContext } from '../step-context.ts';
import { roleTraitsOf } from '../../claims/claim-roles.ts';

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

const isLostClientMessage = (claim: Claim): boolean =>
  claim.kind === 'message-lost' && (claim.message.from === USER_CLIENT_ID || claim.message.to === USER_CLIENT_ID);

/** Whether the step shows an attempt that has failed before, for the same cause and with no input since. */
export function isRepeatedRetry(c: StepContext, claims: Claims, journal: Journal): boolean {
  const headline = claims[0]!;
  if (headline.kind === 'resend') return repeatsResend(c, headline, claims, journal);
  const isClientAttempt = roleTraitsOf(CORE_CLAIMS[headline.kind]).isAttempt || isLostClientMessage(headline);
  return isClientAttempt && hasTriedEveryNode(c, journal) && findNodeWithQuorum(c) === null;
}

const addsNothingTo = (step: Step, earlier: Step): boolean =>
  step.headline === earlier.headline && step.sentences.every((sentence) => earlier.sentences.includes(sentence));

/** Folds the attempts of a client that the list has shown since the last input or election, unless their event has another step. */
export function foldShownRetries(steps: readonly Step[], journal: Journal): Step[] {
  let shown: Step[] = [];
  let inputs = 0;
  return [...groupBy(steps, ({ event }) => event)].flatMap(([event, ofEvent]) => {
    const applied = countAppliedInputs(journal, event);
    if (applied > inputs || ofEvent.some(({ kind }) => kind === 'elected')) shown = [];
    inputs = applied;
    if (ofEvent.every((step) => shown.some((earlier) => addsNothingTo(step, earlier))))
      return ofEvent.map((step) => ({ ...step, foldedInto: event }));
    shown.push(...ofEvent.filter((step) => roleTraitsOf(step).isAttempt || isLostClientMessage(step.claims[0]!)));
    return ofEvent;
  });
}
