// Describes a run as text: its metadata, its landmarks or all events, its scenario's output and the final node states.
import type { Part, Shown, Source, Work } from '../engines/engine.ts';
import { questionLine } from '../../core/history/about.ts';
import { showWorld } from '../../core/scenario/show.ts';
import { printTime } from '../../core/scenario/terse.ts';
import type { Violation } from '../../core/sim/events.ts';
import type { AnyWorld } from '../../core/sim/world.ts';
import { describe } from '../../core/narration/describe.ts';
import { legible } from '../../core/trace/legible.ts';
import { otherEngine } from '../../core/trace/other-engine.ts';
import { differs, executing, openSource, type Opened } from './opened.ts';

export const sayViolation = (v: Violation): string => `Event ${v.event} breaks ${v.invariant}: ${v.says} ${v.facts.join(' ')}`;

export function* show(source: Source, { events }: { readonly events: boolean }): Work<Shown> {
  const printed: string[] = [];
  const opened = openSource(source, (line) => printed.push(line));
  const { course, digests, file } = opened;
  let broken: Violation | null = null;
  let different: number | null = null;
  let last: AnyWorld | null = null;
  const said = (text: string): Part => ({ text, done: last?.events ?? 0, total: course.events });
  yield said(legible(headOf(opened)));
  for (const { record, world, violation } of executing(course)) {
    last = world;
    broken ??= violation;
    if (different === null && differs(digests, world)) different = world.events;
    const { text, interest } = describe(record, world);
    yield said(events || interest === 'landmark' ? `${record.number} ${printTime(record.at)} ${legible(text)}\n` : '');
  }
  for (const line of printed) yield said(`${legible(line)}\n`);
  if (last !== null) for (const line of showWorld('nodes', last, [])) yield said(`${line}\n`);
  if (broken !== null) yield said(`${sayViolation(broken)}\n`);
  if (different !== null)
    yield said(
      `The file has another digest after event ${different}: from there on this is not the run that was saved.${otherEngine(file!)}\n`,
    );
  return { sound: broken === null && different === null };
}

/** Formats the run's title, size, notes, branches and bookmarks. */
function headOf({ title, course, file }: Opened): string {
  const { config } = course.header;
  const inputs = course.journal.length;
  const what = `${config.nodes} nodes, seed ${config.seed}, ${course.events} events, ${inputs} input${inputs === 1 ? '' : 's'}`;
  const lines = [title, what];
  if (file === null) return `${lines.join('\n')}\n`;
  const { author, notes, bookmarks, branches, current } = file.run;
  if (author !== '') lines.splice(1, 0, `by ${author}`);
  if (notes !== '') lines.push('', notes, '');
  for (const b of branches)
    lines.push(`branch ${b.name}: from event ${b.forkEvent} to ${b.tip}${b.id === current ? ', the current one' : ''}`);
  for (const b of bookmarks) {
    const words = [`bookmark after event ${b.event}: ${b.title}`, b.text, questionLine(b)].filter(Boolean).join('\n');
    lines.push(words.replaceAll('\n', '\n  '));
  }
  return `${lines.join('\n')}\n`;
}
