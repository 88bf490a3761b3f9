import { expect, expectTypeOf, it } from 'vitest';
import { rowOf, type Claim, type CoreClaim, type HeadlineKind, type ModeClaim } from './claim.ts';
import { STATE_CLAIMS } from './state-claims.ts';

it('keeps a claim whose row loads on demand out of the steps that do not load it', () => {
  expectTypeOf<Claim<'unused'>>().not.toExtend<ModeClaim>();
  expectTypeOf<Claim<'votes-cast' | 'vote'>>().toExtend<ModeClaim>();
  expectTypeOf<Claim<'votes-cast'>>().not.toExtend<CoreClaim>();
  const unused: Claim = { kind: 'unused', slot: 1, events: [0] };
  expect(rowOf(unused, { rows: STATE_CLAIMS })).toBe(STATE_CLAIMS.unused);
  expect(() => rowOf(unused, {})).toThrow('the row of the claim is loaded: {"kind":"unused"}');
});

it('takes from the roles which kinds need an entry in the table of rules', () => {
  expectTypeOf<'promise' | 'applied'>().toExtend<HeadlineKind>();
  expectTypeOf<Extract<HeadlineKind, 'promise-excludes' | 'acknowledged'>>().toBeNever();
});
