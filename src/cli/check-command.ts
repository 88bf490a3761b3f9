// `synod check`: checks an event log for safety violations without using the engine.
import { EventChecker, RULES, type CheckedEvents } from './check-events.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { readLinesOf } from './files.ts';
import { print } from './output.ts';
import { paced, type Pace } from './pace.ts';

export async function checkCommand({ files, progress }: Options): Promise<Exit> {
  const name = files[0]!;
  const work = async (pace: Pace): Promise<CheckedEvents> => {
    const checker = new EventChecker();
    let taken = 0;
    for (const text of readLinesOf(name)) {
      if (!checker.take(text)) break;
      pace.at(++taken, null);
      if (pace.due()) await pace.rest();
    }
    return checker.finish();
  };
  const { lines, problems, undecided } = await paced('check', progress, work, name !== '-');
  for (const p of problems) print(`event ${p.event} ${p.rule}: ${p.says} (${RULES[p.rule]})`);
  for (const key of undecided) print(`The operations on ${key} have too many orders to try.`);
  if (problems.length === 0) print(`${lines} lines; every rule holds.`);
  return problems.length === 0 ? EXIT.done : EXIT.found;
}
