// Chooses the solver for a table of logs, rows of messages or a sequence.
import type { Slot } from '../../../base/index.ts';
import { writtenSlotOf, type LogTable } from '../../../core/table/log-table.ts';
import { withClusterSize } from './cluster-size.ts';
import { answerTable } from './table-answers.ts';
import { tableSolverOf } from '../../../core/table/table-solver.ts';
import type { ParsedMessages } from './message-text.ts';
import { answerDiagram, answerMessageRows, type MessageAnswer, type MessageFinding } from '../../diagrams/model/index.ts';

export type TableSubject = LogTable | ParsedMessages;

export function answerSubject(subject: TableSubject): readonly MessageAnswer[] {
  if ('actors' in subject) return answerDiagram(subject);
  if ('ballots' in subject) return answerMessageRows(subject);
  const solver = tableSolverOf(subject);
  return withClusterSize(answerTable(subject, solver), subject, solver);
}

/** Numbers the slots of a finding as the text does. A solver needs the finding with its own numbers. */
export function withWrittenSlots(subject: TableSubject, finding: MessageFinding): MessageFinding {
  const { claim, lastSlot } = finding;
  if (!('slot' in claim)) return finding;
  const toWritten = (slot: Slot): number => {
    if (!('ballots' in subject)) return writtenSlotOf(subject, slot);
    return 'slot' in subject && /^\d+$/.test(subject.slot) ? Number(subject.slot) : slot;
  };
  return { ...finding, claim: { ...claim, slot: toWritten(claim.slot) }, ...(lastSlot !== undefined && { lastSlot: toWritten(lastSlot) }) };
}
