// Converts a run with bookmarks to lesson text (docs/reference/lessons.md). Lessons run only on the current engine.
import type { TraceOperationInput } from '../../../runtime/engines/engine.ts';
import { detectTraceEngine } from '../../../runtime/engines/trace-engine.ts';
import { resolveEngineVersion } from '../../../runtime/engines/load.ts';
import { convertRunToLessonText } from '../../lessons/model/run-to-lesson.ts';
import { ENGINE_VERSION } from '../../../core/trace/version.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { readTraceOrThrow } from '../../../runtime/traces/open-source.ts';

/** Throws if the run uses a legacy engine or cannot be converted. */
export function traceToLessonText(source: TraceOperationInput): string {
  if (resolveEngineVersion(detectTraceEngine(source.text)) !== ENGINE_VERSION)
    throw new UserFacingError(`${source.name} is a run of an earlier engine. Move it to today’s engine first: lessons are run by that.`);
  const text = convertRunToLessonText(readTraceOrThrow(source).run);
  if (!text.ok) throw new UserFacingError(text.error);
  return text.value;
}
