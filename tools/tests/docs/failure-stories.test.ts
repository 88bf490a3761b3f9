// Every scenario and lesson recommended in the documentation's index of failure scenarios must exist.
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { LISTED_SCENARIOS } from '../../../src/core/scenario/built-in-scenarios.ts';
import { LESSON_TEXTS } from '../../../src/addons/classroom/lessons/model/texts.ts';

/** Matches table rows, except for header rows and the separators below them. */
const BODY_ROW = /^\| .*$(?!\n\|-)/gm;
const STEP_HEADING = /^## (.+) \{#.+\}$/gm;
const MISCONCEPTIONS = 'docs/reference/misconceptions.md';
const PAGES = ['docs/guide/failure-stories.md', MISCONCEPTIONS];
const rows = PAGES.flatMap((page) => readFileSync(page, 'utf8').match(BODY_ROW) ?? []);

describe('the index of failure scenarios', () => {
  it('has all its rows', () => expect(rows).toHaveLength(40));

  it('cites no file of the repository for a misconception, because students have only the page', () => {
    expect(readFileSync(MISCONCEPTIONS, 'utf8')).not.toContain('testdata/');
  });

  it.each(rows)('%s', (row) => {
    const references = [...row.matchAll(/`([^`]+)`/g)].map((match) => match[1]!);
    expect(references).not.toEqual([]);
    for (const reference of references) {
      if (reference.startsWith('world:')) {
        const scenario = LISTED_SCENARIOS.find(({ id }) => reference === `world:${id}`);
        expect(row).toContain(`**${scenario?.title}** (\`${reference}\`)`);
      } else if (reference.startsWith('#lesson=')) {
        const params = new URLSearchParams(reference.slice(1));
        const lesson = LESSON_TEXTS.get(params.get('lesson')!);
        expect(lesson, reference).toBeDefined();
        const titles = [...lesson!.matchAll(STEP_HEADING)].map((match) => match[1]);
        if (params.has('step')) expect(row).toContain(`**${titles[Number(params.get('step')) - 1]}** (\`${reference}\`)`);
      } else expect(existsSync(`src/core/scenario/${reference}`), reference).toBe(true);
    }
  });
});
