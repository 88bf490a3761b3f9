// Selects the claims of ordinary runs whose sentences are true under any rules. A new kind of claim is left out until it is listed here.
import type { Claim, ClaimKind } from '../../../../core/claims/claim.ts';
import type { IdeaName } from '../../../../core/claims/ideas.ts';
import type { Claims } from '../../../../core/steps/step-context.ts';
import type { Draft } from './draft.ts';
import type { EventContext } from './event-context.ts';

const SETUP: readonly ClaimKind[] = ['start', 'conditions', 'initial-disks', 'unsafe'];
const FAULTS: readonly ClaimKind[] = ['input', 'input-refused', 'load-set', 'crash', 'restart'];
const DISKS: readonly ClaimKind[] = ['sync-retried', 'records-kept', 'records-lost', 'still-chosen', 'battery-outcome', 'entry-erased'];
const NETWORK: readonly ClaimKind[] = ['dropped', 'delivery-changed', 'message-lost', 'messages-held', 'losses-end', 'sent-while-blocked'];
const REQUESTS: readonly ClaimKind[] = ['request', 'retry', 'retry-at-leader', 'sent', 'not-leader', 'redirect', 'will-retry'];
const REPLIES: readonly ClaimKind[] = ['answered', 'replied', 'pending', 'client-idle', 'missed-write', 'stale-read'];
const VIOLATIONS: readonly ClaimKind[] = ['violation', 'went-on', 'wrong-reply', 'executed-again', 'conflicting', 'conflicting-choice'];
const LOSSES: readonly ClaimKind[] = ['write-lost', 'diverged', 'acknowledged-at-risk', 'reply-at-risk'];
const LOG: readonly ClaimKind[] = ['no-entry', 'stored', 'known', 'outcome', 'unused', 'role', 'leaderless', 'agreed', 'not-current'];
const ONE_VALUE: readonly ClaimKind[] = ['node-status', 'acceptor-state', 'node-decision', 'value-outcome', 'decisions-known'];

const NEUTRAL_KINDS = new Set([SETUP, FAULTS, DISKS, NETWORK, REQUESTS, REPLIES, VIOLATIONS, LOSSES, LOG, ONE_VALUE].flat());

const DISK_IDEAS: readonly IdeaName[] = ['crash', 'failed-fsync'];
const LOG_IDEAS: readonly IdeaName[] = ['basic', 'silent-leader', 'no-heartbeats', 'lost-commit-index'];

/** Under rule code, a leader can reject its own proposal, which is no refusal of the client's request. */
export const isNeutral = (claim: Claim): boolean =>
  claim.kind === 'unanswered'
    ? claim.missing.reason !== 'refused' && claim.missing.reason !== 'refusal-lost'
    : NEUTRAL_KINDS.has(claim.kind);

/** Turns a step of `core/steps` into a draft. The other claims of a step explain its headline, so none remains without it. */
export function draftNeutral({ world }: EventContext, claims: Claims): Draft {
  if (!claims.slice(0, 1).every(isNeutral)) return { claims: [] };
  const holds = (name: IdeaName): boolean => DISK_IDEAS.includes(name) || (!world.config.oneValue && LOG_IDEAS.includes(name));
  return { claims: claims.filter(isNeutral), remarks: claims.filter((x) => x.kind === 'idea' && holds(x.name)) };
}
