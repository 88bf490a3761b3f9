// Test helper that builds a submission trace by appending a student's scenario lines to an assignment.
import { openScenario, type OpenedScenario } from '../../../core/scenario/open-scenario.ts';
import { executeLinearRun } from '../../../core/trace/exports/replay-events.ts';
import { writeTrace } from '../../../core/trace/trace-file.ts';
import type { GradingAssignment } from './load-assignment.ts';
import { printAssignment } from '../../../core/scenario/assignment.ts';

export interface TestSubmissionOptions {
  readonly author?: string;
  readonly answer?: string;
}

export function makeTestSubmission(
  assignment: GradingAssignment,
  lines: string,
  { author = 'Ada L.', answer = '' }: TestSubmissionOptions = {},
): string {
  const start = openScenarioOrThrow(assignment.scenario);
  const { header, journal, startEvent } = openScenarioOrThrow(`${assignment.scenario}\n${lines}\n`);
  let digest = 0;
  for (const { world } of executeLinearRun({ header, journal, events: startEvent }))
    if (world.events === startEvent) digest = world.digest();
  return writeTrace(
    {
      title: assignment.title,
      author,
      notes: answer,
      bookmarks: [{ branch: 1, event: start.startEvent, title: assignment.title, text: printAssignment(assignment) }],
      header: { ...header, scripted: start.journal.length },
      branches: [{ id: 1, name: 'First run', parent: null, forkEvent: 0, tip: startEvent }],
      journal: new Map([[1, journal]]),
      current: 1,
    },
    new Map([[1, [{ event: startEvent, digest }]]]),
  );
}

function openScenarioOrThrow(text: string): OpenedScenario {
  const opened = openScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  return opened.value;
}
