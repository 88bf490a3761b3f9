// Generates the manual's index of scenarios from the built-in ones. `REWRITE=1` updates the page.
import '../../../src/protocols/register/all.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { LISTED_SCENARIOS, type BuiltInScenario } from '../../../src/core/scenario/built-in-scenarios.ts';
import { START_IDEAS, type StartIdea } from '../../../src/core/scenario/start-ideas.ts';

const PAGE = 'docs/guide/scenario-index.md';

const INTRODUCTION = `# Scenario index

To open a scenario, append its address to the page's URL, as in \`…/#world=split-brain\`, or find its title under **Scenarios > Browse scenarios**. A [command](../reference/cli.md) takes the same run as \`world:split-brain\`.

![The list of ideas under Start here](../images/scenarios.png)

To check a belief such as "group commit can lose writes", type it into [Search](experiments.md#find-anything), which opens the step of a lesson that answers it.`;

const CONCLUSION = `## Write your own scenario

To create a custom failure scenario, choose **Scenarios > New run**, cause the faults, and [save the run](runs.md#files). You can also script it in the [scenario language](../reference/scenarios.md), with lines such as \`cluster 3\` and \`crash n1\`, and drop the text file on the page. The repository has further examples in \`src/core/scenario/testdata\`.`;

const formatTable = (header: string, rows: readonly string[]): string => [`| ${header} | Address |`, '|---|---|', ...rows].join('\n');

const formatIdea = (idea: StartIdea): string => `| ${idea.label} | \`${'command' in idea ? '#durability' : `#world=${idea.id}`}\` |`;

const formatScenario = ({ title, id }: BuiltInScenario): string => `| ${title} | \`#world=${id}\` |`;

function formatPage(): string {
  const groups = new Set(LISTED_SCENARIOS.map(({ group }) => group));
  const rowsOf = (name: string): string[] => LISTED_SCENARIOS.filter(({ group }) => group === name).map(formatScenario);
  return `${[
    INTRODUCTION,
    '## Start here',
    'Each idea opens just before its decisive step. The command line takes only the IDs in the later tables.',
    formatTable('Idea', START_IDEAS.map(formatIdea)),
    ...[...groups].flatMap((group) => [`## ${group}`, formatTable('Scenario', rowsOf(group))]),
    CONCLUSION,
  ].join('\n\n')}\n`;
}

it('the scenario index lists the built-in scenarios (REWRITE=1 updates it)', () => {
  if (process.env['REWRITE'] === '1') writeFileSync(PAGE, formatPage());
  else expect(readFileSync(PAGE, 'utf8')).toBe(formatPage());
});
