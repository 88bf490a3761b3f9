// An assignment: a question and goals, at a moment of a run. It stands in the run itself, as the text of a bookmark at that moment: the question,
// then lines as a challenge has them. So it goes wherever the run goes: into files, links and the browser's storage.
import type { TraceFile } from '../trace/version.ts';
import type { Micros } from '../../base/units.ts';
import { parseCondition } from './condition.ts';
import { printMicros, readMicros } from './words.ts';

export interface Assignment {
  readonly question: string;
  /** Conditions; each must hold at some moment after the assignment's own. */
  readonly goals: readonly string[];
  /** The virtual time by which they must; null: any. */
  readonly by: Micros | null;
}

/** What a bookmark's text says, or null where it has no goals: then it is a text like any other. */
export function assignmentIn(text: string): Assignment | null {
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

/** Whether the trace is an assignment file as the teacher saved it, with no work in it. */
export const isUntouchedAssignment = ({ run }: TraceFile): boolean =>
  run.author === '' &&
  run.notes === '' &&
  run.branches.length === 1 &&
  run.bookmarks.some((b) => b.event === run.branches[0]!.tip && assignmentIn(b.text) !== null);

export function printAssignment({ question, goals, by }: Assignment): string {
  const lines = [...goals.map((g) => `goal ${g}`), ...(by === null ? [] : [`by ${printMicros(by)}`])];
  return `${question.trim()}\n\n${lines.join('\n')}`.trim();
}
