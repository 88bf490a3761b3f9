// The table of misconceptions in the reference lists what the generator offers.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { formatMisconceptionId } from '../../../src/addons/classroom/exam/model/exam-request.ts';
import { listQuestionKinds } from '../../../src/addons/classroom/exam/model/question.ts';
import { beliefOf, listRecipes } from '../../../src/addons/classroom/exam/model/recipes.ts';

const FILE = 'docs/reference/exam-misconceptions.md';
const ROWS = /(?<=\| Misconception \| Difficulties \|\n.*\n)(.+\n)+/;

it('lists each misconception with its difficulties', () => {
  const rows = new Map<string, string[]>();
  for (const recipe of listQuestionKinds().flatMap(listRecipes)) {
    const { protocol, topic, difficulty } = recipe.kind;
    const cells = `\`${protocol}:${topic}\` | \`${formatMisconceptionId(recipe.target)}\` | ${beliefOf(recipe)}`;
    rows.set(cells, [...(rows.get(cells) ?? []), difficulty]);
  }
  const table = [...rows].map(([cells, difficulties]) => `| ${cells} | ${difficulties.join(', ')} |\n`).join('');
  if (process.env['REWRITE'] === '1') writeFileSync(FILE, readFileSync(FILE, 'utf8').replace(ROWS, table));
  expect(ROWS.exec(readFileSync(FILE, 'utf8'))![0]).toBe(table);
});
