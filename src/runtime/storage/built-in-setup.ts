// Recognizes a run that starts as a built-in scenario does. The library loads this file on demand, because it needs the scenario language.
import { sameJson } from '../../base/index.ts';
import type { Run } from '../../core/history/run.ts';
import { Timeline } from '../../core/history/timeline.ts';
import { BUILT_IN_SCENARIOS } from '../../core/scenario/built-in-scenarios.ts';
import { setUpScenario } from '../../core/scenario/execute-scenario.ts';
import { parseScenario } from '../../core/scenario/parse-scenario.ts';
import { setUpStory } from '../../core/scripts/plan-script.ts';
import type { InputJournalEntry, RunHeader } from '../../core/sim/inputs.ts';
import type { RunWithoutDisks } from './run-content.ts';

/** Whether a built-in scenario has the run's title, header and inputs. */
export const hasBuiltInSetup = (run: RunWithoutDisks): boolean =>
  BUILT_IN_SCENARIOS.some(({ title, text }) => title === run.title && sameJson(setupOfScenario(text), setupOf(run)));

const setupOf = ({ header, branches, journal }: Pick<RunWithoutDisks, 'header' | 'branches' | 'journal'>): unknown => [
  header,
  branches.map(({ id, name }) => [name, journal.get(id) ?? []]),
];

/** Each scenario's setup, memoized by scenario text because its inputs are known only after running its script. */
const scenarioSetups = new Map<string, unknown>();

function setupOfScenario(text: string): unknown {
  if (!scenarioSetups.has(text)) {
    const parsed = parseScenario(text);
    const opened = parsed.ok ? setUpScenario(parsed.value) : parsed;
    scenarioSetups.set(text, opened.ok ? setupOf(startRun(opened.value)) : null);
  }
  return scenarioSetups.get(text);
}

function startRun({ header, journal }: { header: RunHeader; journal: readonly InputJournalEntry[] }): Run {
  const setup = setUpStory(header) ?? { header, journal };
  return new Timeline(setup.header, setup.journal).run();
}
