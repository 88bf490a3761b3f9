// Grades a solution and a near miss for every built-in assignment. A near miss is an obvious first attempt or a shortcut that avoids the
// question.
import { describe, expect, it } from 'vitest';
import { READY_ASSIGNMENTS } from '../model/assignments.ts';
import { assignmentIn, printAssignment } from '../../../core/scenario/assignment.ts';
import { assignmentOf, type Judged } from './assignment-of.ts';
import { Judge } from './judge.ts';
import { handInOf } from './hand-in-testing.ts';
import { TRIED } from './solutions-testing.ts';
import type { Work } from '../../../runtime/engines/engine.ts';

const driven = <T>(work: Work<T>): Promise<T> => {
  for (;;) {
    const next = work.next();
    if (next.done === true) return Promise.resolve(next.value);
  }
};

const judgedBy = (text: string): Judged =>
  assignmentOf('The assignment', text, () => {
    throw new Error('no other file');
  });

it('has a solution and a near miss for every assignment', () => {
  expect(Object.keys(TRIED).sort()).toEqual(READY_ASSIGNMENTS.map((a) => a.id).sort());
  expect(READY_ASSIGNMENTS.length).toBeGreaterThanOrEqual(15);
});

describe.each(READY_ASSIGNMENTS.map((a) => [a.id, a] as const))('%s', (id, { title, about, text }) => {
  const judged = judgedBy(text);
  const judge = new Judge(judged);
  const verdict = async (lines: string) => (await judge.grade({ name: id, text: handInOf(judged, lines) }, driven)).verdict;

  it('has a description and round-trips through its printed form', () => {
    expect([title, about, judged.question].every((t) => t.length > 10)).toBe(true);
    expect(assignmentIn(printAssignment(judged))).toEqual({ question: judged.question, goals: judged.goals, by: judged.by });
  });
  it('can be solved', async () => expect(await verdict(TRIED[id]!.solves)).toBe('passed'));
  it('is not solved by the near miss, nor by doing nothing', async () => {
    expect(await verdict(TRIED[id]!.misses)).toBe('failed');
    expect(await verdict('')).toBe('failed');
  });
});
