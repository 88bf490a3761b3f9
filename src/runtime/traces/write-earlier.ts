// A run of an earlier engine as a text for another tool. That engine executes the run and tells what happens; the text is written in today’s form,
// so that what was wrong with a form is put right for every run. Where a form shows more than events tell, the earlier engine writes it.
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
