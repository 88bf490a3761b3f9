import { phrase } from '../../../../../base/index.ts';
import { nameBallot } from '../../solve/wording.ts';
import { nameSlot } from '../describe-log-sequence.ts';
import type { LogSequence, RequestEvent, SlotVote } from '../log-sequence.ts';
import type { MissingRequest } from './missing-requests.ts';

/** Why a line does not follow from the lines before it. */
export interface Objection {
  /** A rule of the Multi-Paxos specification. */
  readonly rule: 'A1' | 'A2' | 'A3' | 'L1' | 'L3' | 'L5' | 'R1';
  readonly reason: string;
  /** True if drawn messages contradict each other. False if omitted messages may explain the line. */
  readonly isContradiction: boolean;
  /** The requests without whose arrival there may be no objection. */
  readonly premises?: readonly (RequestEvent | null)[];
  /** If the line lacks a majority: the request whose undrawn copies would supply it. */
  readonly missing?: MissingRequest | undefined;
  /** For rule L3: why an inferred promise may report another vote. */
  readonly doubt?: string | undefined;
  /** For rule L3: the value that the leader must propose. */
  readonly requiredValue?: string;
}

/** Returns, for example, `red in slot 2 in ballot 1`. */
export function nameEntry(sequence: LogSequence, { slot, ballot, value }: SlotVote): string {
  const entry = `${value ?? 'an entry'} in ${nameSlot(sequence, slot)}`;
  return ballot === null ? entry : `${entry} ${phrase('in:ballot')} ${nameBallot(sequence, ballot)}`;
}
