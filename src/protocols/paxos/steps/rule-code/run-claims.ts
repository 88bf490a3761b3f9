// The steps about a run with rule code as a whole: its start, its harm and its end.
import { nodesWithRole } from '../../../../consensus/index.ts';
import { RULE_FUNCTION_NAMES } from '../../../../consensus/rule-code.ts';
import { compileRules } from '../../../../consensus/rule-sandbox.ts';
import type { Claim } from '../../../../core/claims/claim.ts';
import type { AnyWorld, Violation } from '../../../../core/sim/types.ts';
import { findPendingCommand } from '../../../../core/steps/client-steps.ts';
import { explainHarm, explainStart, summarizeRun } from '../../../../core/steps/run-steps.ts';
import { claim, protocolStepsOf, type Claims } from '../../../../core/steps/step-context.ts';
import { highestChosenSlot } from '../../algorithm/log.ts';
import { claimDecisions, claimFinalOutcome, claimHeldMessages } from '../one-value/state-claims.ts';
import type { EventContext } from './draft.ts';
import { isNeutral, keepNeutral } from './neutral-claims.ts';
import type { MissedWrite } from '../../../../core/claims/rule-code-claims.ts';
import type { Step } from '../../../../core/view/board/step.ts';

export function claimStart(world: AnyWorld): Claims {
  const { config } = world;
  const program = compileRules(config.rules!.source);
  const functions = RULE_FUNCTION_NAMES.filter((name) => name in program.functions);
  const roles: Claim = {
    kind: 'roles',
    acceptors: nodesWithRole(config, 'acceptor'),
    proposers: nodesWithRole(config, 'proposer'),
    learners: nodesWithRole(config, 'learner'),
    events: [],
  };
  return explainStart(world, protocolStepsOf(config)).toSpliced(
    1,
    0,
    { kind: 'uses-code', functions, events: [] },
    ...(config.oneValue ? [roles] : []),
  );
}

/** Says what the event violates or loses. Paxos for one value has no clients that could lose a write. */
export function claimNewHarm(c: EventContext, violation: Violation | null): Claims {
  if (!c.world.config.oneValue) return keepNeutral(explainHarm(c, violation));
  return violation?.event === c.record.number ? [claim(c, 'violation', { violation })] : [];
}

/** Says what the run has begun and not completed. */
export function claimUnfinished(c: EventContext): Claims {
  const { world } = c;
  const running = world.nodes.filter(({ status }) => status === 'up').map(({ node }) => node);
  if (world.config.oneValue) {
    const nodes = running.flatMap(({ id, oneValue }) => (oneValue!.wanted !== null && oneValue!.decision === null ? id : []));
    const isDecided = running.some(({ oneValue }) => oneValue!.decision !== null);
    return nodes.length === 0 || isDecided ? [] : [claim(c, 'undecided', { nodes })];
  }
  const commands = world.sessions.flatMap((s) => findPendingCommand(world, { ...s, session: s.id }) ?? []);
  const behind = running.find((node) => highestChosenSlot(node) > node.appliedIndex);
  const lacksLeader =
    world.config.election !== 'basic' && world.config.election !== 'lazy' && running.every(({ role }) => role !== 'leader');
  return [
    ...(commands.length === 0 ? [] : [claim(c, 'pending', { commands })]),
    ...(behind === undefined ? [] : [claim(c, 'unapplied', { node: behind.id, slot: highestChosenSlot(behind) })]),
    ...(lacksLeader ? [claim(c, 'leaderless', {})] : []),
  ];
}

export function claimEnd(c: EventContext, violation: Violation | null, missedWrite: MissedWrite | null, steps: readonly Step[]): Claims {
  const { oneValue } = c.world.config;
  const unfinished = violation === null ? claimUnfinished(c) : [];
  const outcome = oneValue ? [claimFinalOutcome(c), ...claimDecisions(c)] : [];
  if (unfinished.length > 0) return [claim(c, 'stalled', {}), ...unfinished, ...outcome.slice(0, 1), ...claimHeldMessages(c)];
  const summary = claim(c, 'summary', { leader: null });
  const repeated = steps.flatMap(({ claims }) => claims).find((x) => x.kind === 'violation')?.repeated;
  const ended = claim(c, 'run-ended', { violation, ...(repeated && { repeated }) });
  if (violation === null) return [summary, ended, ...(oneValue ? outcome : summarizeRun(c, null).filter(isNeutral))];
  const conflicts = outcome.filter((x) => x.kind === 'conflicting-choice' || (x.kind === 'decisions-known' && x.decisions.length > 1));
  return [summary, ...(missedWrite === null ? conflicts.slice(-1) : [claim(c, 'write-was-missed', missedWrite)]), ended];
}
