// @module-tag slow
import { expect, it } from 'vitest';
import { EQUIVALENT_MUTANTS } from './equivalent-mutants.ts';
import { listAllMutants, suitesOfMutant } from './population.ts';

const mutants = listAllMutants();

it('includes subfolders, and has a test suite for every mutant', () => {
  expect(mutants.map(({ file }) => file)).toContain('src/protocols/paxos/algorithm/extensions/leases.ts');
  expect(mutants.filter((mutant) => suitesOfMutant(mutant).length === 0)).toEqual([]);
});

it('has every mutant that is listed as equivalent', () => {
  const ids = new Set(mutants.map(({ id }) => id));
  expect(Object.keys(EQUIVALENT_MUTANTS).filter((id) => !ids.has(id))).toEqual([]);
});
