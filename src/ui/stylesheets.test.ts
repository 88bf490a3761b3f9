import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const SOURCE_FOLDER = new URL('../', import.meta.url);
const UNIVERSAL_HAS_ARGUMENT = /:has\([^()]*(:not\(|\*).*/g;

// One such selector makes Chromium check the styles of the whole page whenever the board adds or removes a shape.
it('no :has() contains :not() or *', () => {
  const files = readdirSync(SOURCE_FOLDER, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  const found = files.flatMap((file) => readFileSync(new URL(file, SOURCE_FOLDER), 'utf8').match(UNIVERSAL_HAS_ARGUMENT) ?? []);
  expect(files).not.toEqual([]);
  expect(found).toEqual([]);
});
