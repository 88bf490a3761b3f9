import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const SRC = new URL('../', import.meta.url);
const paths = readdirSync(SRC, { recursive: true, encoding: 'utf8' });
const read = (path: string) => readFileSync(new URL(path, SRC), 'utf8');
const tests = paths.filter((path) => /\.test\.tsx?$/.test(path)).map(read);

it.each(paths.filter((path) => path.endsWith('SPEC.md')))('a test cites every rule of %s', (path) => {
  const rules = [...read(path).matchAll(/^(?:- )?\*\*([A-Z]{1,2}\d+)\*\*/gm)].map((match) => match[1]);
  expect(rules.length).toBeGreaterThan(0);
  expect(rules.filter((rule) => !tests.some((text) => text.includes(`[${rule}]`)))).toEqual([]);
});
