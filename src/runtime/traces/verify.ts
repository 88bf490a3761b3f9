// Replays every branch of a trace and verifies its digests.
import { printDigest } from '../../base/digest.ts';
import type { Part, Source, Verified, Work } from '../engines/engine.ts';
import { courseOf } from '../../core/trace/exports/executed.ts';
import { otherEngine } from '../../core/trace/other-engine.ts';
import type { TraceFile } from '../../core/trace/trace-file.ts';
import { Refused } from '../host/refused.ts';
import { executing, openSource } from './opened.ts';

export function* verify(source: Source): Work<Verified> {
  const { file } = openSource(source);
  if (file === null) throw new Refused(`${source.name} is a scenario; expected a trace.`);
  const found = yield* difference(file);
  return found === null ? { equal: true, says: `equal, ${count(file)}` } : { equal: false, says: `${found}${otherEngine(file)}` };
}

// Describes the first mismatch, or returns null if there is none.
function* difference(file: TraceFile): Generator<Part, string | null> {
  for (const b of file.run.branches) {
    const expected = new Map((file.digests.get(b.id) ?? []).map((d) => [d.event, d.digest]));
    const course = courseOf(file.run, b.id);
    let equal = 0;
    let tip = 0;
    for (const { world } of executing(course)) {
      tip = world.events;
      const digest = expected.get(tip);
      if (digest !== undefined && digest !== world.digest())
        return `“${b.name}” differs at event ${tip}: digest ${printDigest(world.digest())}, the file has ${printDigest(digest)}; equal up to ${equal}`;
      if (digest !== undefined) equal = tip;
      yield { text: '', done: tip, total: course.events };
    }
    if (tip < b.tip) return `“${b.name}” ends at event ${tip}; the file says ${b.tip}`;
  }
  return null;
}

function count(file: TraceFile): string {
  const { branches } = file.run;
  const events = branches.reduce((n, b) => n + b.tip - b.forkEvent, 0);
  const digests = [...file.digests.values()].reduce((n, d) => n + d.length, 0);
  return `${branches.length} ${branches.length === 1 ? 'branch' : 'branches'}, ${events} events, ${digests} digest${digests === 1 ? '' : 's'}`;
}
