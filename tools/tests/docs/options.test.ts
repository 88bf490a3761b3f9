// Generates the tables of the option reference from the settings table. `REWRITE=1` updates the page.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { printOptionValue } from '../../../src/core/scenario/options.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS, type ConfigFieldName } from '../../../src/core/sim/config/fields.ts';
import { describeRuleSwitch, storedSwitchesOf } from '../../../src/core/sim/config/switches.ts';
import { protocolUsesSetting } from '../../../src/core/sim/protocol/protocol-catalog.ts';
import { PROTOCOL_NAMES } from '../../../src/core/sim/protocol/protocol-registry.ts';

const PAGE = 'docs/reference/options.md';
const GENERATED_PART = /(?<=<!-- BEGIN GENERATED.*-->\n)[^]*(?=<!-- END GENERATED -->)/;

const code = (text: string): string => `\`${text}\``;
const formatRow = (cells: readonly string[]): string => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
const formatTable = (header: readonly string[], rows: readonly (readonly string[])[]): string =>
  [formatRow(header), `|${'---|'.repeat(header.length)}`, ...rows.map(formatRow)].join('\n');

function formatRange(name: ConfigFieldName): string {
  const field = CONFIG_FIELDS[name];
  switch (field.type) {
    case 'number':
      return `${printOptionValue(name, field.min)} to ${printOptionValue(name, field.max)}`;
    case 'choice':
      return field.choices.map(code).join(', ');
    case 'flag':
      return '`yes`, `no`';
    case 'text':
      return field.expected;
  }
}

function optionRow(name: ConfigFieldName): string[] {
  const { option, initial, live, description } = CONFIG_FIELDS[name];
  const protocols = PROTOCOL_NAMES.filter((protocol) => protocolUsesSetting({ protocol }, name));
  return [
    option === undefined ? '' : code(option),
    code(name),
    code(printOptionValue(name, initial)),
    formatRange(name),
    live ? 'Yes' : 'No',
    protocols.length === PROTOCOL_NAMES.length ? description : `${description} Only for ${protocols.map(code).join(' and ')}.`,
  ];
}

function formatOptionSections(): string[] {
  const groups = new Set(CONFIG_FIELD_NAMES.map((name) => CONFIG_FIELDS[name].group));
  return [...groups].flatMap((group) => [
    `## ${group[0]!.toUpperCase()}${group.slice(1)}`,
    formatTable(
      ['Scenario Name', 'JSON Name', 'Default', 'Range', 'Live', 'Description'],
      CONFIG_FIELD_NAMES.filter((name) => CONFIG_FIELDS[name].group === group).map(optionRow),
    ),
  ]);
}

const formatSwitchSection = (): string[] => [
  '## Rule switches',
  'A switch disables one protocol rule, so that an [invariant](invariants.md) can fail or, with `skip-no-op`, the cluster can stall. For example: `cluster 5 break=reply-early,own-value`. In the page, each switch is a [line of a rule](../guide/first-steps.md#rules-and-broken-lines). `adopt-stale-stop` needs the line `engine 5`, because later engines do not have its rule.',
  formatTable(
    ['Protocol', 'Switch', 'Effect'],
    PROTOCOL_NAMES.flatMap((protocol) =>
      storedSwitchesOf(protocol).map((name) => [code(protocol), code(name), describeRuleSwitch(protocol, name)]),
    ),
  ),
];

it('the option reference matches the settings table (REWRITE=1 updates it)', () => {
  const page = readFileSync(PAGE, 'utf8');
  const generated = `\n${[...formatOptionSections(), ...formatSwitchSection()].join('\n\n')}\n\n`;
  if (process.env['REWRITE'] === '1')
    writeFileSync(
      PAGE,
      page.replace(GENERATED_PART, () => generated),
    );
  else expect(GENERATED_PART.exec(page)?.[0]).toBe(generated);
});
