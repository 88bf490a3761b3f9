// @module-tag slow
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readReleasedContent, RELEASED_FILES_FOLDER } from '../app/released-files-testing.ts';
import { runCli } from './testing.ts';

const RELEASES = readdirSync(RELEASED_FILES_FOLDER).filter((release) => 'assignment' in readReleasedContent(release));

it.each(RELEASES)('grades a submission of release %s against that release’s assignment', async (release) => {
  const files = ['assignment', 'submission'].map((name) => `${RELEASED_FILES_FOLDER}/${release}/${name}.synod`);
  const { code, out, err } = await runCli(['grade', ...files, '--json']);
  expect(code, err + out).toBe(0);
  expect(JSON.parse(out)).toMatchObject({ grades: [{ author: 'Ada', verdict: 'passed' }] });
});
