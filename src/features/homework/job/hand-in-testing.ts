// Test helper that builds a submission trace by appending a student's scenario lines to an assignment.
import { openScenario, type OpenedScenario } from '../../../core/scenario/open-scenario.ts';
import { execute } from '../../../core/trace/exports/executed.ts';
import { writeTrace } from '../../../core/trace/trace-file.ts';
import type { Judged } from './assignment-of.ts';
import { printAssignment } from '../../../core/scenario/assignment.ts';

export interface HandedIn {
  readonly author?: string;
  readonly answer?: string;
}

export function handInOf(judged: Judged, lines: string, { author = 'Ada L.', answer = '' }: HandedIn = {}): string {
  const start = openedOf(judged.scenario);
  const { header, journal, startEvent } = openedOf(`${judged.scenario}\n${lines}\n`);
  let digest = 0;
  for (const { world } of execute({ header, journal, events: startEvent })) if (world.events === startEvent) digest = world.digest();
  return writeTrace(
    {
      title: judged.title,
      author,
      notes: answer,
      bookmarks: [{ branch: 1, event: start.startEvent, title: judged.title, text: printAssignment(judged) }],
      header: { ...header, scripted: start.journal.length },
      branches: [{ id: 1, name: 'First run', parent: null, forkEvent: 0, tip: startEvent }],
      journal: new Map([[1, journal]]),
      current: 1,
    },
    new Map([[1, [{ event: startEvent, digest }]]]),
  );
}

function openedOf(text: string): OpenedScenario {
  const opened = openScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  return opened.value;
}
