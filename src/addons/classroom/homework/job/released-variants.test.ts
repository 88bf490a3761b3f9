// @module-tag slow
// Grading derives a submission's variant from the assignment and the student ID, so both must keep giving the released variant.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { HostTestPage } from '../../../../runtime/host/testing.ts';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { makeVariantFile, readAssignmentTrace } from './assignment-jobs.ts';

/** The goals of each variant, and the digest of its start. */
const VARIANTS = JSON.parse(readFileSync(new URL('testdata/variants.json', import.meta.url), 'utf8')) as Record<string, unknown>;

it.each(Object.entries(VARIANTS))('the student 4711 keeps the variant of %s', async (id, released) => {
  const page = await HostTestPage.open();
  await page.request('open-trace', { name: id, text: BUILT_IN_ASSIGNMENTS.find((assignment) => assignment.id === id)!.text });
  const variant = makeVariantFile({ trace: (await page.request('save')).text, student: '4711' });
  expect({ goals: readAssignmentTrace(variant).goals, digests: variant.match(/(?<="digest":")\w+/g) ?? [] }).toEqual(released);
});
