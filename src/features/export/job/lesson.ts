// Converts a run with bookmarks to lesson text (docs/reference/lessons.md). Lessons run only on the current engine.
import type { Source } from '../../../runtime/engines/engine.ts';
import { engineOf } from '../../../runtime/engines/engine-of.ts';
import { engineFor } from '../../../runtime/engines/load.ts';
import { lessonOfRun } from '../../lessons/model/lesson-of-run.ts';
import { ENGINE_VERSION } from '../../../core/trace/version.ts';
import { Refused } from '../../../runtime/host/refused.ts';
import { openTrace } from '../../../runtime/traces/opened.ts';

/** Throws if the run uses a legacy engine or cannot be converted. */
export function lessonText(source: Source): string {
  if (engineFor(engineOf(source.text)) !== ENGINE_VERSION)
    throw new Refused(`${source.name} is a run of an earlier engine. Move it to today’s engine first: lessons are run by that.`);
  const text = lessonOfRun(openTrace(source).run);
  if (!text.ok) throw new Refused(text.error);
  return text.value;
}
