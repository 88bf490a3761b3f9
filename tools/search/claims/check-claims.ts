// Checks claims against the record of a run. The checker imports only the types of claims, and nothing from the code that makes them.
import type { EventNumber } from '../../../src/base/units.ts';
import type { Claim, ClaimKind } from '../../../src/core/claims/claim.ts';
import { CLIENT_CHECKS } from './client-checks.ts';
import { ELECTION_CHECKS } from './election-checks.ts';
import { ensure, Rejection } from './ensure.ts';
import { FAILOVER_CHECK } from './failover-check.ts';
import { FAULT_CHECKS } from './fault-checks.ts';
import { HARM_CHECKS } from './harm-checks.ts';
import { IDEA_CHECKS } from './idea-checks.ts';
import { MEMBERSHIP_CHECKS } from './membership-checks.ts';
import { PROPOSAL_CHECKS } from './proposal-checks.ts';
import { RECONNECTION_CHECKS } from './reconnection-checks.ts';
import { REPAIR_CHECKS } from './repair-checks.ts';
import { BACKTRACK_CHECKS } from './backtrack-checks.ts';
import { RUN_CHECKS } from './run-checks.ts';
import type { RunRecord } from './run-record.ts';
import { Scene, type Checks } from './scene.ts';
import { SETTING_CHECKS } from './setting-checks.ts';
import { SKIPPED_RULE_CHECK } from './skipped-rule-check.ts';
import { STATE_CHECKS } from './state-checks.ts';
import { TAKEOVER_CHECKS } from './takeover-checks.ts';
import { ROUND_CHECKS } from './round-checks.ts';
import { RIVALRY_CHECKS } from './rivalry-checks.ts';
import { DISK_CHECKS } from './disk-checks.ts';
import { RECOVERY_CHECKS } from './recovery-checks.ts';
import { TRIAL_CHECK } from './trial-check.ts';
import { LOSS_CHECKS } from './loss-checks.ts';
import { CHECKPOINT_CHECKS } from './checkpoint-checks.ts';
import { ONE_VALUE_EVENT_CHECKS } from './one-value-checks.ts';
import { ONE_VALUE_STATE_CHECKS } from './one-value-state-checks.ts';
import { RULE_CODE_CHECKS } from './rule-code-checks.ts';
import { DELAY_CHECKS } from './delay-checks.ts';
import { DROPPED_VALUE_CHECKS } from './dropped-value-checks.ts';
import { LOAD_CHECKS } from './load-checks.ts';

const CHECKS: Checks<ClaimKind> = {
  ...FAULT_CHECKS,
  ...DISK_CHECKS,
  ...RECOVERY_CHECKS,
  ...DELAY_CHECKS,
  ...TRIAL_CHECK,
  ...FAILOVER_CHECK,
  ...CHECKPOINT_CHECKS,
  ...LOSS_CHECKS,
  ...HARM_CHECKS,
  ...ELECTION_CHECKS,
  ...ROUND_CHECKS,
  ...RIVALRY_CHECKS,
  ...TAKEOVER_CHECKS,
  ...PROPOSAL_CHECKS,
  ...RECONNECTION_CHECKS,
  ...REPAIR_CHECKS,
  ...BACKTRACK_CHECKS,
  ...CLIENT_CHECKS,
  ...MEMBERSHIP_CHECKS,
  ...LOAD_CHECKS,
  ...RUN_CHECKS,
  ...RULE_CODE_CHECKS,
  ...SETTING_CHECKS,
  ...SKIPPED_RULE_CHECK,
  ...STATE_CHECKS,
  ...DROPPED_VALUE_CHECKS,
  ...IDEA_CHECKS,
  ...ONE_VALUE_EVENT_CHECKS,
  ...ONE_VALUE_STATE_CHECKS,
};

export const CLAIM_KINDS = Object.keys(CHECKS) as ClaimKind[];

export interface RejectedClaim {
  readonly claim: Claim;
  readonly reason: string;
}

function check<K extends ClaimKind>(claim: Claim<K>, scene: Scene): void {
  const { events } = claim;
  const isAboutNothing = scene.count === 0 || claim.kind === 'client-idle';
  ensure(events.length > 0 || isAboutNothing, 'the claim cites no event');
  ensure(
    events.every((n, i) => n > (events[i - 1] ?? -1) && n < scene.count),
    'the cited events are not past events in order',
  );
  CHECKS[claim.kind](claim, scene);
}

/** Returns why the claim is false after `event` events, or null if it is true. `claims` are all claims of its step or answer. */
export function findFault(run: RunRecord, event: EventNumber, claim: Claim, claims: readonly Claim[]): string | null {
  if (event > run.events.length) return `the run has only ${run.events.length} events`;
  try {
    check(claim, new Scene(run, event, claims));
    return null;
  } catch (error) {
    if (error instanceof Rejection) return error.reason;
    throw error;
  }
}

/** Checks the claims of one step or answer, which are about the state after `event` events. Returns the false ones. */
export const checkClaims = (run: RunRecord, event: EventNumber, claims: readonly Claim[]): RejectedClaim[] =>
  claims.flatMap((claim) => {
    const reason = findFault(run, event, claim, claims);
    return reason === null ? [] : [{ claim, reason }];
  });
