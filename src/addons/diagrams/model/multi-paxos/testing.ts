import { answerSubject } from '../../../tables/model/answer-subject.ts';
import type { ClusterChoices } from '../cluster-choices.ts';
import { readAnySequence } from '../parse/read-any-sequence.ts';
import type { MessageFinding } from '../solve/message-answer.ts';

interface Judgment extends MessageFinding {
  /** Such as `slot 1 (red)`. */
  readonly chosen: readonly string[];
}

/** Throws if the text is refused. */
export function judgeDiagram(text: string, choices?: ClusterChoices): Judgment {
  const read = readAnySequence(text, choices);
  if (!read.ok) throw new Error(read.error);
  const [possible, entries] = answerSubject(read.value);
  const chosen = (entries?.findings ?? []).filter(({ verdict }) => verdict === 'yes').map(({ subject }) => subject);
  return { ...possible!.findings[0]!, chosen };
}
