import { expect, it } from 'vitest';
import { YOU } from '../../../base/units.ts';
import { checkConfig, DEFAULT_CONFIG, type Config } from '../../../core/sim/config.ts';
import { regionOf } from '../../../core/sim/regions.ts';
import { addressesOf, deploy, move, setRoundTrip } from './edits.ts';

const TWO: Config = { ...DEFAULT_CONFIG, nodes: 3, ...deploy(DEFAULT_CONFIG, 'west-us,east-us') };
const places = (config: Config): string =>
  addressesOf(config)
    .map((a) => regionOf(config, a))
    .join(' ');

it('moves one node or client without moving the others', () => {
  expect(places({ ...TWO, ...move(TWO, 1, 'site-a') })).toBe('site-a east-us west-us west-us east-us');
  expect(places({ ...TWO, ...move(TWO, YOU + 2, 'site-a') })).toBe('west-us east-us west-us west-us site-a');
  expect(move({ ...TWO, clients: 0 }, YOU, 'site-a').clientRegions).toBe('site-a');
  expect(checkConfig(move({ ...TWO, nodes: 15, clients: 32 }, 15, 'site-a')).ok).toBe(true);
});

it('sets a round trip for both directions, and resets it', () => {
  const own = { ...TWO, ...setRoundTrip(TWO, 'west-us', 'east-us', { a: 'west-us', b: 'east-us', micros: 8_500 }) };
  expect(own.roundTrips).toBe('west-us:east-us:8.5ms');
  expect(setRoundTrip(own, 'east-us', 'west-us', null)).toEqual({ roundTrips: 'measured' });
});
