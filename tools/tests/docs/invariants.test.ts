import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { protocolNames, protocolUiTextsOf, protocolHelpOf } from '../../../src/core/sim/protocol-catalog.ts';

const SECTIONS = readFileSync('docs/reference/invariants.md', 'utf8').split(/^## /m);

it.each(protocolNames())('docs/reference/invariants.md defines exactly the invariants of %s', (protocol) => {
  const section = SECTIONS.find((text) => text.startsWith(`${protocolUiTextsOf({ protocol }).title}\n`)) ?? '';
  const documented = [...section.matchAll(/^\| ([A-Z]+\d+) \| .+ \| .+ \|$/gm)].map((match) => match[1]);
  expect(documented).toEqual(Object.keys(protocolHelpOf({ protocol }).checkTitles));
});
