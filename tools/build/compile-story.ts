// Executes the first visit's scenario, so that the worker's first stage needs no scenario language.
import '../../src/protocols/register/default-protocol.ts';
import { printNotation } from '../../src/base/index.ts';
import { setUpScenario } from '../../src/core/scenario/execute-scenario.ts';
import { parseScenario } from '../../src/core/scenario/parse-scenario.ts';
import type { CompiledStory } from '../../src/runtime/host/protocol.ts';
import { unwrapOrReject } from '../../src/runtime/host/rejected-error.ts';

/** Throws if the scenario says more than a compiled story can hold. */
export function compileStory(text: string): CompiledStory {
  const { header, startEvent, notation } = unwrapOrReject(setUpScenario(unwrapOrReject(parseScenario(text))));
  const { config, storyId, ...others } = header;
  if (storyId === undefined || Object.keys(others).length > 0 || startEvent > 0 || printNotation(notation) !== '')
    throw new Error('The first visit’s scenario must only name a story and its cluster.');
  return { config, storyId };
}
