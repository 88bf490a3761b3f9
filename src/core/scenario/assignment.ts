// An assignment is a question and goals attached to a point in a run. It is stored as bookmark text (the question, then `goal` and `by`
// lines), so it travels with the run in files, links and browser storage.
import type { TraceFile } from '../trace/version.ts';
import type { Micros } from '../../base/units.ts';
import { parseCondition } from './condition.ts';
import { printMicros, readMicros } from './token-reader.ts';

export interface HomeworkAssignment {
  readonly question: string;
  /** Conditions that must each hold at some point after the assignment starts. */
  readonly goals: readonly string[];
  /** Deadline for the goals in virtual time, or null for none. */
  readonly by: Micros | null;
}

/** Parses a homework assignment that is stored as a bookmark's text. Returns null if the text has no goals. */
export function parseAssignment(text: string): HomeworkAssignment | null {
  const question: string[] = [];
  const goals: string[] = [];
  let by: Micros | null = null;
  for (const line of text.split('\n')) {
    const [, word = '', rest = ''] = /^(goal|by) +(.*?)\s*$/.exec(line) ?? [];
    const time = word === 'by' ? readMicros(rest) : null;
    if (word === 'goal' && parseCondition(rest).ok) goals.push(rest);
    else if (time !== null && goals.length > 0) by = time;
    else question.push(line);
  }
  return goals.length === 0 ? null : { question: question.join('\n').trim(), goals, by };
}

/** Whether the trace file is a homework assignment as the teacher saved it, with no student work. */
export const isUnstartedHomework = ({ run }: TraceFile): boolean =>
  run.author === '' &&
  run.notes === '' &&
  run.branches.length === 1 &&
  run.bookmarks.some((b) => b.event === run.branches[0]!.tip && parseAssignment(b.text) !== null);

export function printAssignment({ question, goals, by }: HomeworkAssignment): string {
  const lines = [...goals.map((g) => `goal ${g}`), ...(by === null ? [] : [`by ${printMicros(by)}`])];
  return `${question.trim()}\n\n${lines.join('\n')}`.trim();
}
