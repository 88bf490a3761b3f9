// Puts the drafts of one event in order. Stored lectures name a step by its event and index, so keep this order.
import { claimUnsafe, explainViolationOrLoss } from '../../../../core/steps/run-steps.ts';
import { claim } from '../../../../core/steps/step-context.ts';
import { draftAnswer } from './acceptor-drafts.ts';
import type { Draft } from './draft.ts';
import { isDiskFull, type EventContext } from './event-context.ts';
import { draftFaults } from './fault-drafts.ts';
import { draftChoices, draftLearning } from './learner-drafts.ts';
import { draftBuiltInArrival, draftCodeArrival } from './message-drafts.ts';
import { draftNeutral } from './neutral-claims.ts';
import { draftBallotEnd, draftBallotStart, draftFurtherSend, draftPhase1End, draftPrepares, draftProposals } from './proposer-drafts.ts';

/** The answer to the event's message, and what the node concludes from that message or from a timer. */
function draftReactions(c: EventContext): Draft[] {
  const { notes } = c.record;
  const answer = draftAnswer(c);
  const ends = draftBallotEnd(c);
  if (answer !== null && !c.hasCode) return [{ ...answer, claims: [answer, ...ends].flatMap(({ claims }) => claims) }];
  // The step of a wrong call can replace the answer, so the end of the ballot is a draft of its own.
  const conclusions = [...ends.map((end) => (answer === null ? end : { ...end, group: answer.group! })), ...draftLearning(c)];
  return [...(answer === null ? [] : [answer]), ...conclusions.sort((a, b) => notes.indexOf(a.note!) - notes.indexOf(b.note!))];
}

function draftActions(c: EventContext): Draft[] {
  const { happening, noteActors } = c.record;
  if (noteActors !== null) return c.hasCode ? [] : draftChoices(c);
  const reactions = draftReactions(c);
  const start = draftBallotStart(c);
  const prepares = draftPrepares(c);
  const phase2 = [...draftPhase1End(c), ...draftProposals(c), ...draftFurtherSend(c), ...draftChoices(c)];
  if (c.hasCode) {
    const drafts = [...reactions, ...start, ...prepares, ...phase2];
    return drafts.length > 0 ? drafts : draftCodeArrival(c);
  }
  const arrival = reactions.length === 0 && happening.kind === 'deliver' ? draftBuiltInArrival(c, happening.flight) : reactions;
  return [...arrival, ...start, ...phase2, ...prepares];
}

export function draftEvent(c: EventContext): Draft[] {
  const faults = draftFaults(c);
  if (!isDiskFull(c)) return [...faults, ...draftActions(c)];
  // The node's decisions do not take effect, but its requests can leave before its own write fails.
  return c.hasCode ? faults : [...draftProposals(c), ...faults, ...draftPrepares(c)];
}

/** Says what the event violates or loses. Paxos for one value has no clients that could lose a write. */
export function draftHarm(c: EventContext): Draft {
  const { violation, world, record } = c;
  if (!world.config.oneValue) return draftNeutral(c, explainViolationOrLoss(c, violation));
  if (violation?.event !== record.number) return { claims: [] };
  return { claims: [claim(c, 'violation', { violation }), ...claimUnsafe(world.config, [violation.event])] };
}
