// @module-tag slow
// A challenge with `from world:ID` starts where that scenario ends, so a changed scenario would void its stored submissions. Give a changed
// scenario a new ID, and only add lines to the snapshot.
import { expect, it } from 'vitest';
import { replayJournal } from '../history/replay-journal.ts';
import { makeAnyWorld } from '../sim/world.ts';
import { BUILT_IN_SCENARIOS } from './built-in-scenarios.ts';
import { loadAndSetUpScenario } from './open-scenario.ts';

function describeStart(text: string): string {
  const loaded = loadAndSetUpScenario(text);
  if (!loaded.ok) throw new Error(loaded.error);
  const { header, journal, startEvent } = loaded.value;
  const world = makeAnyWorld(header);
  Array.from(replayJournal(world, journal, startEvent));
  return `${journal.length} inputs, ${startEvent} events, digest ${world.digest()}`;
}

it('each built-in scenario keeps its run', () => {
  const lines = BUILT_IN_SCENARIOS.map(({ id, text }) => `${id}: ${describeStart(text)}`);
  expect(lines.sort()).toMatchSnapshot();
});
