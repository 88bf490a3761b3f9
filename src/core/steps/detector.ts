// What `StepIndex` needs of the code that groups events into steps.
import type { CoreClaim } from '../claims/claim.ts';
import type { Vocabulary } from '../claims/parts.ts';
import type { AnyEventRecord, InputJournalEntry } from '../sim/types.ts';
import type { Step } from '../view/board/step.ts';
import { renderStep } from './display/render-step.ts';
import { NORMAL_OPERATION_EPISODE } from '../claims/episodes.ts';

/** The caller executes the events, and passes each to `observe`. */
export interface Detector {
  /** The steps so far, in order. A later event can still change the last ones. */
  readonly steps: Step[];
  /** The run's last step, unless another step follows. */
  readonly summary: Step | null;
  /** Whether the run has had a summary at any time, which a later input would have prevented. */
  readonly hasEverSettled: boolean;
  readonly vocabulary: Vocabulary;
  observe(record: AnyEventRecord): void;
  /** Call if the run has no further event. */
  finish(): void;
  /** Returns the leading `steps` that no later event can change. */
  finalSteps?(): readonly Step[];
  /** Continues with a journal that has the same inputs so far, and a later one. Returns false if the steps so far could differ for it. */
  tryToSwitchJournal?(journal: readonly InputJournalEntry[]): boolean;
  /** Call if the next event has thrown this error. The world is then unusable. */
  observeError?(error: unknown): void;
}

/** Whether the step follows all others of its event. */
export const isOutcome = ({ role }: Step): boolean => role === 'outcome';

/** Adds a step for an event that has already been observed, after that event's actions and before their outcome. */
export function insertStep({ steps, vocabulary }: Detector, headline: CoreClaim, { event, at }: Pick<Step, 'event' | 'at'>): void {
  const i = steps.findLastIndex((s) => s.event < event || (s.event === event && !isOutcome(s))) + 1;
  const previous = steps[i - 1];
  const index = previous?.event === event ? previous.index + 1 : 0;
  for (let j = i; steps[j]?.event === event; j++) steps[j] = { ...steps[j]!, index: index + 1 + j - i };
  steps.splice(i, 0, { ...renderStep([headline], vocabulary), episode: previous?.episode ?? NORMAL_OPERATION_EPISODE, event, index, at });
}
