// @vitest-environment happy-dom
// @module-tag slow
// Compares Synod with the model in model-testing.ts, on random sequences of opening, working, correcting, restoring and kills.
import { afterEach, it } from 'vitest';
import { seedRangesByTier } from '../../base/tier-testing.ts';
import { quitBrowser } from '../browser-testing.ts';
import { findFailure, type Failure } from './compare-testing.ts';
import { makeSequence, type Sequence } from './steps-testing.ts';

afterEach(quitBrowser);

/** Removes each step that the failure does not need. */
async function shrink(sequence: Sequence, failure: Failure): Promise<readonly [Sequence, Failure]> {
  let [steps, last] = [sequence.steps.slice(0, failure.index + 1), failure];
  for (let index = steps.length - 2; index >= 0; index--) {
    const fewer = steps.toSpliced(index, 1);
    const found = await findFailure({ ...sequence, steps: fewer });
    if (found?.index === fewer.length - 1) [steps, last] = [fewer, found];
  }
  return [{ ...sequence, steps }, last];
}

async function expectAgreement(name: string, sequence: Sequence): Promise<void> {
  const failure = await findFailure(sequence);
  if (failure === null) return;
  const [shortest, { error }] = await shrink(sequence, failure);
  throw new Error(`${name} fails at its last step. To replay it, add it to REPLAYS:\n${JSON.stringify(shortest)}`, { cause: error });
}

// A seed's remainder by 4 selects the kind of document.
for (const { seeds, label, tags } of seedRangesByTier({ slow: 4, soak: 60 }))
  it(`agrees with the model, with ${label}`, { tags, timeout: 3_600_000 }, async () => {
    for (const seed of seeds) await expectAgreement(`Seed ${seed}`, makeSequence(seed, tags.includes('soak') ? 40 : 24));
  });

/** Sequences that random seeds rarely reach. */
// prettier-ignore
const REPLAYS: Readonly<Record<string, Sequence>> = {
  'a course takes over the attempts of two students': { kind: 'assignment', stampedFrom: 0, steps: [
    ['open', 'file', 0, 'update', false, 0], ['change ID', 'ada'], ['work', 'note', 1], ['change ID', 'bob'],
    ['open', 'course', 0, 'update', false, 0], ['correct', 'caption', 0, true], ['open', 'course', 0, 'update', false, 0], ['change ID', 'ada'],
  ] },
  'a link brings a correction before the course does': { kind: 'assignment', stampedFrom: 0, steps: [
    ['open', 'course', 0, 'update', false, 0], ['correct', 'caption', 0, true], ['open', 'link', 0, 'update', false, 0],
    ['change ID', 'bob'], ['work', 'note', 1], ['open', 'course', 0, 'update', false, 0], ['change ID', 'bob'],
  ] },
  'the student answers in an earlier version': { kind: 'run', stampedFrom: 0, steps: [
    ['open', 'file', 0, 'update', false, 0], ['work', 'note', 1], ['correct', 'start', 0, true], ['open', 'file', 0, 'update', false, 0],
    ['open from list', 1], ['work', 'answer', 1], ['open from list', 1],
  ] },
  'the course has a later part than the corrected lecture file': { kind: 'lecture', stampedFrom: 0, steps: [
    ['open', 'file', 0, 'update', false, 0], ['correct', 'caption', 0, true], ['correct', 'caption', 0, true],
    ['open', 'course', 0, 'update', false, 0], ['open', 'file', 1, 'update', false, 0], ['correct', 'title', 0, true],
    ['open', 'course', 0, 'update', false, 0],
  ] },
  'the course opens a part of which the student has an unopened copy': { kind: 'lecture', stampedFrom: 0, steps: [
    ['open', 'link', 0, 'update', false, 0], ['open', 'course', 0, 'update', false, 1], ['work', 'answer', 1], ['back up'],
    ['switch', 'both'], ['restore', 0], ['open', 'link', 0, 'update', true, 0], ['open', 'course', 0, 'update', false, 1],
  ] },
};

it.each(Object.entries(REPLAYS))('agrees with the model if %s', { tags: ['soak'] }, (_, sequence) =>
  expectAgreement('The sequence', sequence),
);
