// The form of the story's captions. A caption is chosen by the kind of a step's headline claim. It may state only what the step's claims
// establish, what the script has verified, and rules of the protocol. Otherwise the step keeps its own sentences.
import type { Vocabulary } from '../../claims/parts.ts';
import type { Claim, ClaimKind } from '../../claims/claim.ts';
import type { ScriptMark, ScriptName } from '../../sim/script-mark.ts';
import type { CaptionAssertion } from '../../view/board/step.ts';
import type { FailoverCost } from './failover-cost.ts';
import type { WriteComparison } from './slow-write.ts';

export interface CaptionContext extends Pick<ScriptMark, 'node' | 'slot'> {
  readonly terms: Vocabulary;
  readonly claims: readonly Claim[];
  /** Set for the closing step of the last unfinished chapter. */
  readonly endsStory?: boolean;
  /** The claims of the script's earlier steps, shown or not. */
  readonly earlier: readonly Claim[];
  /** Times the script's latest command with slow disks. It is absent if another input has followed the command. */
  readonly compareWrite?: (() => WriteComparison | null) | undefined;
  /** Divides the latency of that command, if it has its reply and a failover has delayed it. */
  readonly measureFailover?: () => FailoverCost | null;
}

export interface CaptionText {
  /** Replaces the step's headline. */
  readonly headline?: string;
  /** Replaces the step's other sentences. */
  readonly text?: string;
  /** Required if the caption says more about the run than the step's claims do. */
  readonly asserts?: CaptionAssertion;
  /** A further claim for the step, with the figures that the caption states. */
  readonly claim?: Claim;
  /** Set if the caption explains why a new leader adopts votes. The step then has the picture of that later step of its event. */
  readonly showsAdoption?: true;
  /** Set if the step only prepares a script. Its substeps would come before the caption that says so. */
  readonly omitsSubsteps?: true;
}

/** Shows the step with its own sentences. */
export const DEFAULT_STEP_CAPTION: CaptionText = {};

/** Returns null if the caption does not suit the step. A script uses each of its captions once. */
export type Caption = (context: CaptionContext) => CaptionText | null;

export type StoryCaptions = Readonly<Record<Exclude<ScriptName, 'partition'> | 'intro', readonly Caption[]>>;

const isOfKind = <K extends ClaimKind>(claim: Claim, kind: K): claim is Claim & Claim<K> => claim.kind === kind;

export function defineCaption<K extends ClaimKind>(
  kind: K,
  write: (claim: Claim<K>, context: CaptionContext) => CaptionText | string | null,
): Caption {
  return (context) => {
    const headline = context.claims[0]!;
    const written = isOfKind(headline, kind) ? write(headline, context) : null;
    return typeof written === 'string' ? { text: written } : written;
  };
}

export const hasClaim = ({ claims }: CaptionContext, kind: ClaimKind): boolean => claims.some((claim) => claim.kind === kind);

export const findClaim = <K extends ClaimKind>(claims: readonly Claim[], kind: K): Claim<K> | undefined =>
  claims.findLast((claim) => isOfKind(claim, kind));
