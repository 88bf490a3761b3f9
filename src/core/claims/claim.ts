// A claim is one statement about a run, as data. Steps and the answers to "Why?" consist of claims, and all their text and highlights come
// from `wordClaim`. The comment on each kind of claim defines when it is true. `tools/search/claims` checks that against a run's events.
import type { EventNumber } from '../../base/index.ts';
import { CLIENT_WORDINGS, type ClientClaims } from './client-claims.ts';
import { ELECTION_WORDINGS, type ElectionClaims } from './election-claims.ts';
import { FAULT_WORDINGS, type FaultClaims } from './fault-claims.ts';
import { IDEAS, type IdeaName } from './ideas.ts';
import { LOG_WORDINGS, type LogClaims } from './log-claims.ts';
import { MEMBERSHIP_WORDINGS, type MembershipClaims } from './membership-claims.ts';
import type { Vocabulary, Wording, Wordings } from './parts.ts';
import { RUN_WORDINGS, type RunClaims } from './run-claims.ts';
import { SETTING_WORDINGS, type SettingClaims } from './setting-claims.ts';
import type { StateClaims } from './state-claims.ts';
import { TAKEOVER_WORDINGS, type TakeoverClaims } from './takeover-claims.ts';
import { ROUND_WORDINGS, type RoundClaims } from './round-claims.ts';
import { DISK_WORDINGS, type DiskClaims } from './disk-claims.ts';
import { RECOVERY_WORDINGS, type RecoveryClaims } from './recovery-claims.ts';
import { TRIAL_WORDINGS, type TrialClaims } from './trial-claims.ts';
import { LOSS_WORDINGS, type LossClaims } from './loss-claims.ts';
import { CHECKPOINT_WORDINGS, type CheckpointClaims } from './checkpoint-claims.ts';
import type { OneValueClaims } from './one-value-claims.ts';
import type { RuleCodeClaims } from './rule-code-claims.ts';
import { DELAY_WORDINGS, type DelayClaims } from './delay-claims.ts';
import { LOAD_WORDINGS, type LoadClaims } from './load-claims.ts';

export interface ClaimFields
  extends
    FaultClaims,
    DiskClaims,
    RecoveryClaims,
    DelayClaims,
    TrialClaims,
    CheckpointClaims,
    LossClaims,
    ElectionClaims,
    RoundClaims,
    TakeoverClaims,
    LogClaims,
    ClientClaims,
    MembershipClaims,
    LoadClaims,
    RunClaims,
    OneValueClaims,
    RuleCodeClaims,
    SettingClaims,
    StateClaims {
  idea: { name: IdeaName };
}

export type ClaimKind = keyof ClaimFields;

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

/** The wordings of a mode's own claims, and those that it replaces. */
export type ClaimWordingOverrides = Partial<Wordings<ClaimFields>>;

export interface RunVocabulary extends Vocabulary {
  readonly wordings?: ClaimWordingOverrides;
}

/** The other wordings load on demand, with their mode or with the answers to "Why?". */
const WORDINGS: ClaimWordingOverrides = {
  ...FAULT_WORDINGS,
  ...DISK_WORDINGS,
  ...RECOVERY_WORDINGS,
  ...DELAY_WORDINGS,
  ...TRIAL_WORDINGS,
  ...CHECKPOINT_WORDINGS,
  ...LOSS_WORDINGS,
  ...ELECTION_WORDINGS,
  ...ROUND_WORDINGS,
  ...TAKEOVER_WORDINGS,
  ...LOG_WORDINGS,
  ...CLIENT_WORDINGS,
  ...MEMBERSHIP_WORDINGS,
  ...LOAD_WORDINGS,
  ...RUN_WORDINGS,
  ...SETTING_WORDINGS,
  idea: ({ name }, t) => ({ text: IDEAS[name](t) }),
} satisfies Wordings<Omit<ClaimFields, keyof OneValueClaims | keyof RuleCodeClaims | keyof StateClaims>>;

export function wordClaim<K extends ClaimKind>(claim: Claim<K>, t: RunVocabulary): Wording {
  const word = (t.wordings?.[claim.kind] ?? WORDINGS[claim.kind]) as Wordings<ClaimFields>[K];
  return word(claim, t);
}
