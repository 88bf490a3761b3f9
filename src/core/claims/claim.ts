// A claim is one statement about a run, as data. Steps and the answers to "Why?" consist of claims, and all their text and highlights come
// from `wordClaim`. The comment on each kind of claim defines when it is true. `tools/search/claims` checks that against a run's events.
import { assert, type EventNumber } from '../../base/index.ts';
import { CLIENT_CLAIMS, type ClientClaims } from './client-claims.ts';
import { ELECTION_CLAIMS, type ElectionClaims } from './election-claims.ts';
import { FAILOVER_CLAIMS, type FailoverClaims } from './failover-claims.ts';
import { FAULT_CLAIMS, type FaultClaims } from './fault-claims.ts';
import { HARM_CLAIMS, type HarmClaims } from './harm-claims.ts';
import { IDEAS, type IdeaName } from './ideas.ts';
import { LOG_CLAIMS, type LogClaims } from './log-claims.ts';
import { MEMBERSHIP_CLAIMS, type MembershipClaims } from './membership-claims.ts';
import type { Vocabulary, Wording } from './parts.ts';
import { REPAIR_CLAIMS, type RepairClaims } from './repair-claims.ts';
import { RUN_CLAIMS, type RunClaims } from './run-claims.ts';
import { SETTING_CLAIMS, type SettingClaims } from './setting-claims.ts';
import type { StateClaims } from './state-claims.ts';
import { TAKEOVER_CLAIMS, type TakeoverClaims } from './takeover-claims.ts';
import { ROUND_CLAIMS, type RoundClaims } from './round-claims.ts';
import { DISK_CLAIMS, type DiskClaims } from './disk-claims.ts';
import { RECOVERY_CLAIMS, type RecoveryClaims } from './recovery-claims.ts';
import { TRIAL_CLAIMS, type TrialClaims } from './trial-claims.ts';
import { LOSS_CLAIMS, type LossClaims } from './loss-claims.ts';
import { CHECKPOINT_CLAIMS, type CheckpointClaims } from './checkpoint-claims.ts';
import type { OneValueClaims } from './one-value-claims.ts';
import type { RuleCodeClaims } from './rule-code-claims.ts';
import { DELAY_CLAIMS, type DelayClaims } from './delay-claims.ts';
import { LOAD_CLAIMS, type LoadClaims } from './load-claims.ts';
import { lasting, type ClaimRow, type ClaimRows, type Word } from './claim-row.ts';
import type { SupportingRole } from './claim-roles.ts';

/** The claims whose rows are part of the first load. */
interface CoreClaimFields
  extends
    FaultClaims,
    DiskClaims,
    RecoveryClaims,
    DelayClaims,
    TrialClaims,
    FailoverClaims,
    CheckpointClaims,
    LossClaims,
    HarmClaims,
    ElectionClaims,
    RoundClaims,
    TakeoverClaims,
    LogClaims,
    RepairClaims,
    ClientClaims,
    MembershipClaims,
    LoadClaims,
    RunClaims,
    SettingClaims {
  idea: { name: IdeaName };
}

/** The other rows load on demand, with their mode or with the answers to "Why?". */
export interface ClaimFields extends CoreClaimFields, OneValueClaims, RuleCodeClaims, StateClaims {}

export type ClaimKind = keyof ClaimFields;
type CoreClaimKind = keyof CoreClaimFields;

/** The parts into which a step is divided. Each part is a list of claims, like the step itself, and is about the same state. */
interface Substeps {
  readonly parts: readonly (readonly Claim[])[];
  /** Whether Play shows the parts. Next and Back always do. */
  readonly isPlayed: boolean;
}

interface ClaimBase {
  readonly events: readonly EventNumber[];
  readonly isImplied?: true;
  /** Carries substeps from `withSubsteps` to `renderStep`, which moves them to the step. */
  readonly substeps?: Substeps;
}

/**
 * A claim is about the state after the last event of its step. `events` are those that support it, in order. The board
 * highlights a claim that `isImplied`, but the step does not spell it out again.
 */
export type Claim<K extends ClaimKind = ClaimKind> = {
  [P in K]: { readonly kind: P } & ClaimBase & Readonly<ClaimFields[P]>;
}[K];

/** A claim that any step can make. A kind whose row loads on demand would have no wording there. */
export type CoreClaim = Claim<CoreClaimKind>;
/** A claim that a step of a run for one value or with rule code can make. */
export type ModeClaim = Claim<Exclude<ClaimKind, keyof StateClaims>>;

/** Other sentences for claims whose usual ones do not fit a mode. */
export type ClaimWordingOverrides = { readonly [K in ClaimKind]?: Word<Readonly<ClaimFields[K]>> };

/** What a mode or an answer to "Why?" adds to the rows of the first load. */
export interface LoadedClaims {
  readonly rows?: Partial<ClaimRows<ClaimFields>>;
  readonly wordings?: ClaimWordingOverrides;
}

export interface RunVocabulary extends Vocabulary, LoadedClaims {}

export const CORE_CLAIMS = {
  ...FAULT_CLAIMS,
  ...DISK_CLAIMS,
  ...RECOVERY_CLAIMS,
  ...DELAY_CLAIMS,
  ...TRIAL_CLAIMS,
  ...FAILOVER_CLAIMS,
  ...CHECKPOINT_CLAIMS,
  ...LOSS_CLAIMS,
  ...HARM_CLAIMS,
  ...ELECTION_CLAIMS,
  ...ROUND_CLAIMS,
  ...TAKEOVER_CLAIMS,
  ...LOG_CLAIMS,
  ...REPAIR_CLAIMS,
  ...CLIENT_CLAIMS,
  ...MEMBERSHIP_CLAIMS,
  ...LOAD_CLAIMS,
  ...RUN_CLAIMS,
  ...SETTING_CLAIMS,
  idea: lasting('detail', 'built-in', ({ name }, t) => ({ text: IDEAS[name](t) })),
} satisfies ClaimRows<CoreClaimFields>;

/** The kinds of the first load that can be the headline of a step. */
export type HeadlineKind = { [K in CoreClaimKind]: (typeof CORE_CLAIMS)[K]['role'] extends SupportingRole ? never : K }[CoreClaimKind];

export function rowOf<K extends ClaimKind>({ kind }: Claim<K>, { rows }: LoadedClaims): ClaimRow<Claim<K>> {
  const coreRows: LoadedClaims['rows'] = CORE_CLAIMS;
  const row = coreRows[kind] ?? rows?.[kind];
  assert(row !== undefined, 'the row of the claim is loaded', { kind });
  return row;
}

export function wordClaim<K extends ClaimKind>(claim: Claim<K>, t: RunVocabulary): Wording {
  return (t.wordings?.[claim.kind] ?? rowOf(claim, t).word)(claim, t);
}
