// Exports a run in one of the text formats in src/core/trace/exports.
import type { Source, Work, WriteOptions } from '../engines/engine.ts';
import { whyNotExported } from '../../core/trace/exports/formats.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { exportCourse, exportNamed } from '../../core/trace/exports/exports.ts';
import { Refused } from '../host/refused.ts';
import { openSource, possible } from './opened.ts';

export function* write(source: Source, { format, to = Infinity, ...options }: WriteOptions): Work<void> {
  const known = exportNamed(format);
  if (known === undefined)
    throw new Refused(
      `${source.name} is a run of engine ${ENGINE_VERSION}, which does not write ${format}. Move the run to today’s engine.`,
    );
  const { course } = openSource(source);
  const why = whyNotExported(known.id, course.header.config);
  if (why !== null) throw new Refused(why);
  yield* possible(exportCourse({ ...course, events: Math.min(course.events, to) }, known.id, options));
}
