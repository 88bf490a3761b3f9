// Exports a what-if script as a scenario: the cluster, then each action with its trigger. The scenario is executed first, and gets a
// comment if its timing differs from the original run.
import { sameJson } from '../../../base/json.ts';
import { refuse, type Result } from '../../../base/result.ts';
import { withEngine } from '../../../core/scenario/engine-line.ts';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { printDirective, printHeader } from '../../../core/scenario/print-directive.ts';
import { attempt, printMicros } from '../../../core/scenario/words.ts';
import type { Course } from '../../../core/trace/exports/executed.ts';
import { whenText, type Step, type Story } from './story.ts';

/** Fails if the scenario language cannot express the run. */
export function toScenario({ header, journal, events }: Course, story: Story, title: string): Result<string> {
  const written = attempt('The run', () => [`title ${title}`, ...printHeader(header), '', ...story.flatMap(linesOf), '']);
  if (!written.ok) return written;
  const opened = openScenario(written.value.join('\n'));
  if (!opened.ok) return refuse(`What was done does not run as a scenario. ${opened.error}`);
  const done = journal.filter((e) => e.event < events && story.some((s) => s.event === e.event));
  const same = sameJson(opened.value.journal, done);
  const note = same ? [] : ['# Some of this comes at a slightly different time than in the run.'];
  return { ok: true, value: withEngine([...note, ...written.value].join('\n')) };
}

function linesOf(step: Step): readonly string[] {
  const when = whenText(step);
  const lines = when === '' ? [] : [`run until ${when}`];
  if (step.after > 0) lines.push(`run ${printMicros(step.after)}`);
  else if (step.then > 0) lines.push(step.then === 1 ? 'step' : `step ${step.then}`);
  return [...lines, printDirective(step.act)];
}
