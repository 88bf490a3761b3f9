import { assert } from '../../../base/assert.ts';
import { parseScenario, type Scenario } from '../../../core/scenario/parse-scenario.ts';
import { headerOf, runBlock } from '../../../core/scenario/run-scenario.ts';
import { Script } from '../../../core/scenario/script.ts';
import type { Lesson } from './lesson.ts';
import { scenarioAt } from './script.ts';

/** Executes a lesson's run once, yielding at each stop from `first` (the start of the run) to `last`. */
export function* visitStops(lesson: Lesson, first: number, last: number): Generator<Script> {
  const scenario = read(lesson, last);
  const { blocks } = scenario;
  const script = new Script(headerOf(scenario), 'nothing', false);
  let done = 0;
  for (let stop = first; stop <= last; stop++) {
    for (const end = read(lesson, stop).blocks.length; done < end; done++) {
      const stuck = runBlock(script, blocks[done]!);
      assert(stuck === null, 'a lesson’s run comes to each of its stops', { lesson: lesson.id, stop, stuck });
    }
    yield script;
  }
}

function read(lesson: Lesson, stop: number): Scenario {
  const scenario = parseScenario(scenarioAt(lesson, stop));
  assert(scenario.ok, 'a lesson is a scenario', { lesson: lesson.id, stop });
  return scenario.value;
}
