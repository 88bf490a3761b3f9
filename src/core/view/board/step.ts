// A step is one idea in a run, as a teacher would draw it on a board: "n1 sends Prepare", "slot 8 gets a no-op". Steps are plain data.
import type { EventNumber, Micros, NodeId, Slot } from '../../../base/units.ts';
import type { Claim, ClaimKind } from '../../claims/claim.ts';
import type { BallotViewModel, LogCellViewModel } from '../frame.ts';
import type { DrawnMessage, MessageRef } from '../../claims/parts.ts';
import type { MessageContent } from '../../sim/messages/content.ts';
import type { Entry, Operation } from '../../../consensus/index.ts';
import type { ReplayProgress } from '../../claims/replay-progress.ts';
import type { StepCall } from '../../claims/rule-code-claims.ts';
import { isSamePosition, type PositionInEvent, type StepPosition } from '../../history/step-position.ts';
import { roleTraitsOf, type ClaimRole } from '../../claims/claim-roles.ts';

export {
  compareStepPositions,
  isSamePosition,
  positionKeyOf,
  positionOf,
  type PositionInEvent,
  type StepPosition,
} from '../../history/step-position.ts';

/** A message that a step is about. */
export interface StepMessage
  extends MessageContent, Pick<MessageRef, 'id' | 'from' | 'to' | 'arrivesAt' | 'isDropped' | 'isLostInTransit'> {
  readonly ballot: BallotViewModel | null;
  readonly fate: DrawnMessage['fate'];
}

/** Phase 1 as the new leader saw it: the votes that each promise reported, and the proposals that follow from them. */
export interface Takeover {
  readonly leader: NodeId;
  /** The first slot that the promises cover. */
  readonly firstSlot: Slot;
  readonly reports: readonly { readonly node: NodeId; readonly votes: readonly SlotCell[] }[];
  /** The `sources` of a proposal are the nodes that reported its entry from the highest ballot. */
  readonly proposals: readonly (SlotCell & { readonly reason: string; readonly sources: readonly NodeId[] })[];
}

interface SlotCell {
  readonly slot: Slot;
  readonly cell: LogCellViewModel;
}

/** A short status for each node that has a part in the step, such as `promise counted`. */
type NodeCaptions = Readonly<Partial<Record<NodeId, string>>>;

/** Everything but `claims` is derived from the claims, by `renderStep`. */
export interface StepContent {
  readonly claims: readonly Claim[];
  /** The kind of the first claim, which is the headline unless it is implied. */
  readonly kind: ClaimKind;
  /** The role of that claim. The page does not load the rows of the claims, so it takes a step's traits from here. */
  readonly role: ClaimRole;
  /** One to three words, for the step's marker. */
  readonly label: string;
  readonly headline: string;
  /** The headline for a lesson that has not introduced ballots yet. */
  readonly headlineWithoutBallots: string;
  /** The reason and the consequence. */
  readonly sentences: readonly string[];
  readonly nodes: readonly NodeId[];
  readonly slots?: readonly Slot[];
  readonly messages?: readonly StepMessage[];
  readonly captions?: NodeCaptions;
  readonly takeover?: Takeover;
  /** The nodes that are partway through their recovery. The board shows this in place of their state. */
  readonly replay?: readonly ReplayProgress[];
  /** The calls of rule code that the step is about, the most relevant first. */
  readonly calls?: readonly StepCall[];
  /** The parts that lead up to a whole step, such as the stages of a recovery. `listWithSubsteps` gives them their positions. */
  readonly substeps?: readonly StepContent[];
  /** Set on a whole step and its substeps if Play shows the substeps too. */
  readonly playsSubsteps?: true;
}

/**
 * What a story's caption says beyond its step's claims, about the node and the slot of its script. `tools/search/claims` defines and checks
 * each. `rules` are those of the protocol, with majorities.
 */
export type CaptionAssertion =
  | 'rules'
  | 'all-follow'
  | 'command-applied'
  | 'one-election'
  | 'nothing-lost'
  | 'only-leader-has-entry'
  | 'no-op-unblocked'
  | 'other-entry-committed'
  | 'node-down'
  | 'two-values-chosen'
  | 'chosen-before-proposal'
  | 'backoff-helped';

export interface Step extends StepContent, StepPosition {
  /** Set if a story has replaced the step's text. */
  readonly asserts?: CaptionAssertion;
  /** Replaces `sentences` where the load chart shows the measured figures. */
  readonly sentencesBesideChart?: readonly string[];
  readonly at: Micros;
  /** The name of the part of the run to which the step belongs, such as `Failover`. */
  readonly episode: string;
  /** Set for a detail, to the event of the step that covers it, or to its own if none does. Play shows it briefly, and exports omit it. */
  readonly foldedInto?: EventNumber;
  /** Set on a substep, to the claims of its whole step. */
  readonly wholeClaims?: readonly Claim[];
}

function makeSubstep(whole: Step, substeps: readonly StepContent[], i: number): Step {
  const { event, index, at, episode, claims, calls, foldedInto, playsSubsteps } = whole;
  return {
    ...(calls && { calls }),
    ...substeps[i]!,
    ...{ event, index, substep: i + 1, at, episode, wholeClaims: claims },
    ...(foldedInto !== undefined && { foldedInto }),
    ...(playsSubsteps && { playsSubsteps }),
  };
}

/** Caches the substeps of each whole step, because callers compare steps by object identity. */
const listsWithSubsteps = new WeakMap<Step, readonly Step[]>();

/** Returns the substeps of a whole step as steps of their own, and then the whole step. */
export function listWithSubsteps(whole: Step): readonly Step[] {
  const { substeps } = whole;
  if (substeps === undefined) return [whole];
  if (!listsWithSubsteps.has(whole)) listsWithSubsteps.set(whole, [...substeps.map((_, i) => makeSubstep(whole, substeps, i)), whole]);
  return listsWithSubsteps.get(whole)!;
}

/** Whether the step only summarizes a stretch of the run. */
export const isRoutineStep = ({ role }: Pick<StepContent, 'role'>): boolean => role === 'routine';

/** Whether the step is about the cluster as a whole, so that the board stays zoomed out for it under load. */
export const isOverviewStep = (step: Pick<StepContent, 'role'>): boolean => roleTraitsOf(step).isOverview;

/** Returns the step as a board with the load chart shows it. */
export const wordBesideChart = <T extends Step | null>(step: T): T =>
  step?.sentencesBesideChart === undefined ? step : { ...step, sentences: step.sentencesBesideChart };

/** Whether Next and Back stop at the step. Of the folded steps, they stop only at the parts of a write. */
export const isSteppedStep = (step: Pick<Step, 'role' | 'foldedInto'>): boolean =>
  step.foldedInto === undefined || roleTraitsOf(step).isWriteStage;

/** Returns the log entries that a claim is about. */
export function slotEntriesOf(claim: Claim): readonly { readonly entry: Entry }[] {
  const slots = 'entry' in claim ? [claim] : 'entries' in claim ? claim.entries : claim.kind === 'chosen-unknown' ? claim.votes : [];
  return slots.flatMap(({ entry }) => (entry ? [{ entry }] : []));
}

/** Returns the client operations that a claim is about. */
export function operationsOf(claim: Claim): readonly Operation[] {
  if ('operation' in claim) return [claim.operation];
  if (claim.kind === 'request' || claim.kind === 'retry') return claim.commands.map((c) => c.operation);
  return slotEntriesOf(claim).flatMap(({ entry }) => (entry.type === 'commands' ? entry.commands.map((c) => c.operation) : []));
}

export const FIRST_STEP: PositionInEvent = { index: 0 };

/** Selects an event's last step. It is above every index that a bookmark or a lesson can store. */
export const LAST_STEP_INDEX = 100;

/** Whether `position` selects `latest`, the last step at or before it. An index or a substep that does not exist selects no step. */
export const selectsStep = (position: StepPosition, latest: StepPosition): boolean =>
  isSamePosition(position, latest) || (position.event === latest.event && position.index === LAST_STEP_INDEX);

const MIN_READING_SECONDS = 3;
const MAX_READING_SECONDS = 14;
const CHARACTERS_PER_SECOND = 22;

/** Returns how long a viewer needs to read the texts and look at the picture. */
export const readingSeconds = (texts: readonly string[]): number =>
  Math.round(Math.min(MAX_READING_SECONDS, Math.max(MIN_READING_SECONDS, 1 + texts.join(' ').length / CHARACTERS_PER_SECOND)));

/** Returns how long automatic playback shows a step. Routine steps pass quickly. */
export const stepSeconds = (step: StepContent & Pick<Step, 'foldedInto'>): number =>
  isRoutineStep(step) || step.foldedInto !== undefined ? 1.5 : readingSeconds([step.headline, ...step.sentences]);
