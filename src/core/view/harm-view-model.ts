// The view data of a harm.
import type { EventNumber, NodeId, Slot } from '../../base/index.ts';
import type { HarmKind } from '../harm/harm.ts';
import type { LogCellViewModel } from './frame.ts';

export interface HarmViewModel {
  readonly kind: HarmKind;
  readonly event: EventNumber;
  /** A sentence, and a shorter one for a narrow board. */
  readonly wordings: readonly [string, string];
  /** The slot of two chosen values, or the slots of both executions. */
  readonly slots: readonly Slot[];
  /** Both chosen values, oldest first. */
  readonly cells: readonly LogCellViewModel[];
  readonly nodes: readonly NodeHarmViewModel[];
}

export interface NodeHarmViewModel {
  readonly node: NodeId;
  /** The value in which the node differs or that a second execution wrote, or that it shares its term. */
  readonly text: string;
  /** Set if it is established that the chosen log produces this value. The node is then not marked as wrong. */
  readonly isCorrect?: boolean;
}

/**
 * How a harm concerns an answered command.
 * lost: a read has missed this write, and no running node had it.
 * missed: this read has missed a write.
 * read-repetition: this read has returned what a second execution wrote.
 */
export type AnswerHarm = 'lost' | 'missed' | 'ran-twice' | 'read-repetition';
