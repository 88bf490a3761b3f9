import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ANIMATIONS, DOCS_PICTURES } from '../screenshots/docs-pictures.ts';
import { SCREENSHOT_STATES } from '../screenshots/states.ts';

const picturesOf = (page: string): string[] => [...readFileSync(page, 'utf8').matchAll(/images\/([\w.-]+)\)/g)].map(([, file]) => file!);
const GUIDES = readdirSync('docs/guide').map((name) => `docs/guide/${name}`);

it('every picture is used, and comes from a state of the page', () => {
  const files = [...Object.keys(DOCS_PICTURES), ...Object.keys(ANIMATIONS)].sort();
  expect(readdirSync('docs/images').sort()).toEqual(files);
  expect([...new Set(['README.md', ...GUIDES].flatMap(picturesOf))].sort()).toEqual(files);
  expect(Object.values(DOCS_PICTURES).filter((state) => !(state in SCREENSHOT_STATES))).toEqual([]);
});

it('every guide has a picture', () => expect(GUIDES.filter((page) => picturesOf(page).length === 0)).toEqual([]));
