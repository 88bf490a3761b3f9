// Selects the claims of ordinary runs whose sentences are true under any rules.
import { rowOf, type Claim, type CoreClaim, type LoadedClaims } from '../../../../core/claims/claim.ts';
import type { IdeaName } from '../../../../core/claims/ideas.ts';
import type { Draft } from './draft.ts';
import type { EventContext } from './event-context.ts';
import type { Claims } from '../../../../core/steps/step-context.ts';

const DISK_IDEAS: readonly IdeaName[] = ['crash', 'failed-fsync'];
const LOG_IDEAS: readonly IdeaName[] = ['basic', 'silent-leader', 'no-heartbeats', 'lost-commit-index'];

/** Under rule code, a leader can reject its own proposal, which is no refusal of the client's request. */
export const isNeutralIn = (loaded: LoadedClaims, claim: Claim): boolean =>
  claim.kind === 'unanswered'
    ? claim.missing.reason !== 'refused' && claim.missing.reason !== 'refusal-lost'
    : rowOf(claim, loaded).rules === 'neutral';

export const isNeutral = (claim: CoreClaim): boolean => isNeutralIn({}, claim);

/** Turns a step of `core/steps` into a draft. The other claims of a step explain its headline, so none remains without it. */
export function draftNeutral({ world }: EventContext, claims: Claims): Draft {
  if (!claims.slice(0, 1).every(isNeutral)) return { claims: [] };
  const holds = (name: IdeaName): boolean => DISK_IDEAS.includes(name) || (!world.config.oneValue && LOG_IDEAS.includes(name));
  return { claims: claims.filter(isNeutral), remarks: claims.filter((x) => x.kind === 'idea' && holds(x.name)) };
}
