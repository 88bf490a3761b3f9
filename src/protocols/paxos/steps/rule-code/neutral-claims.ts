// Selects the claims of ordinary runs whose sentences are true under any rules. A new kind of claim is left out until it is listed here.
import type { Claim, ClaimKind } from '../../../../core/claims/claim.ts';
import type { Claims } from '../../../../core/steps/step-context.ts';

const SETUP: readonly ClaimKind[] = ['start', 'conditions', 'initial-disks', 'unsafe'];
const FAULTS: readonly ClaimKind[] = ['input', 'input-refused', 'crash', 'restart', 'records-kept', 'records-lost', 'entry-erased'];
const NETWORK: readonly ClaimKind[] = ['dropped', 'delivery-changed', 'message-lost', 'messages-held', 'losses-end'];
const REQUESTS: readonly ClaimKind[] = ['request', 'retry', 'retry-at-leader', 'sent', 'not-leader', 'redirect', 'will-retry'];
const REPLIES: readonly ClaimKind[] = ['answered', 'replied', 'pending', 'client-idle', 'missed-write', 'stale-read'];
const VIOLATIONS: readonly ClaimKind[] = ['violation', 'went-on', 'wrong-reply', 'executed-again', 'conflicting', 'conflicting-choice'];
const LOSSES: readonly ClaimKind[] = ['write-lost', 'acknowledged-at-risk', 'reply-at-risk'];
const LOG: readonly ClaimKind[] = ['no-entry', 'stored', 'known', 'outcome', 'unused', 'role', 'leaderless', 'agreed', 'not-current'];
const ONE_VALUE: readonly ClaimKind[] = ['node-status', 'acceptor-state', 'node-decision', 'value-outcome', 'decisions-known'];

const NEUTRAL_KINDS = new Set([SETUP, FAULTS, NETWORK, REQUESTS, REPLIES, VIOLATIONS, LOSSES, LOG, ONE_VALUE].flat());

/** Under rule code, a leader can reject its own proposal, which is no refusal of the client's request. */
export const isNeutral = (claim: Claim): boolean =>
  claim.kind === 'unanswered'
    ? claim.missing.reason !== 'refused' && claim.missing.reason !== 'refusal-lost'
    : NEUTRAL_KINDS.has(claim.kind);

/** The other claims of a step explain its headline, so none remains without it. */
export const keepNeutral = (claims: Claims): Claims => (claims.slice(0, 1).every(isNeutral) ? claims.filter(isNeutral) : []);
