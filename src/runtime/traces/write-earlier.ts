// Exports a legacy run to another tool's format. The legacy engine supplies the events and the current code formats them, so format fixes
// apply to every run. Formats that need more than events are written by the legacy engine.
import type { Source, Traces, Walker, Work, WriteOptions } from '../engines/engine.ts';
import type { Told } from '../../core/trace/exports/executed.ts';
import { exportTold, isOfEvents } from '../../core/trace/exports/exports.ts';
import { withAllSettings } from '../../core/trace/upgrade.ts';
import { possible } from './opened.ts';

export const writeBy = (earlier: Traces): Traces['write'] =>
  function* write(source: Source, options: WriteOptions): Work<void> {
    const { format, to = Infinity, ...more } = options;
    if (!isOfEvents(format)) return yield* earlier.write(source, options);
    const walker = earlier.walk(source);
    const { header } = walker.course;
    const events = Math.min(walker.end, to);
    yield* possible(exportTold({ ...header, config: withAllSettings(header.config) }, toldBy(walker, events), events, format, more));
  };

function* toldBy(walker: Walker, events: number): Generator<Told> {
  while (walker.event < events) {
    const record = walker.on();
    if (record === null) return;
    yield { record, said: () => walker.said()! };
  }
}
