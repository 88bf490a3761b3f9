import { expect, it } from 'vitest';
import { formatAddress } from '../../../base/index.ts';
import { ms, USER_CLIENT_ID } from '../../../base/units.ts';
import { parseWorldConfig, DEFAULT_CONFIG, type WorldConfig } from '../config/config.ts';
import { settingsForRegions, suggestLongerTimeouts } from '../config/deployments.ts';
import { predictSteadyLoad } from '../../metrics/performance-model.ts';
import { linkDelay, maxLinkDelay, regionLabel, regionOfAddress } from './regions.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';

const THREE_REGIONS: WorldConfig = {
  ...DEFAULT_CONFIG,
  ...settingsForRegions('west-us,east-us,west-europe'),
  nodes: 3,
  clients: 3,
  jitterMicros: 0,
};

it('a message takes half of the round trip between its regions, also after a node has moved', () => {
  const world = makePaxosWorld({ config: { ...THREE_REGIONS, ...suggestLongerTimeouts(THREE_REGIONS) } });
  const delaysUntil = (until: number): Record<string, number> => {
    const delays: Record<string, number> = {};
    while (world.now < until)
      for (const f of world.step()!.sent) delays[`${formatAddress(f.from)} ${formatAddress(f.to)}`] = f.arrivesAt - f.sentAt;
    return delays;
  };
  world.apply({ kind: 'campaign', node: 1 }, 0);
  expect(delaysUntil(ms(1_000))).toMatchObject({ 'n1 n2': 36_750, 'n2 n1': 36_750, 'n1 n3': 76_250, 'c1 n1': 500, 'n1 c3': 76_250 });
  world.apply({ kind: 'set', field: 'regions', value: 'west-us,west-us,japan-east' }, world.now);
  expect(delaysUntil(ms(2_000))).toMatchObject({ 'n1 n2': 500, 'n1 n3': 54_500 });
});

it("repeats short region lists and places the user's client with the first client", () => {
  const config = { ...THREE_REGIONS, clientRegions: 'site-a,japan-east' };
  const labels = [4, USER_CLIENT_ID, USER_CLIENT_ID + 1, USER_CLIENT_ID + 2, USER_CLIENT_ID + 3].map((address) =>
    regionLabel(regionOfAddress(config, address)),
  );
  expect(labels).toEqual(['West US', 'Site A', 'Site A', 'Japan East', 'Site A']);
});

it('custom round trips override measured ones, and an unknown pair uses the default delay', () => {
  const config = { ...THREE_REGIONS, regions: 'west-us,east-us,site-a', roundTrips: 'east-us:west-us:10ms,site-a:west-us:300.5ms' };
  expect([linkDelay(config, 1, 2), linkDelay(config, 1, 3), linkDelay(config, 2, 3)]).toEqual([5_000, 150_250, 500]);
  expect(maxLinkDelay(config)).toBe(150_250);
});

it.each([
  { regions: '' },
  { regions: 'west-eu' },
  { regions: 'constructor' },
  { regions: ['west-us'] },
  { clientRegions: 'west-us,' },
  { roundTrips: 'site-a:site-b:0ms' },
  { roundTrips: 'site-a:site-a:5ms' },
  { roundTrips: 'site-a:site-b:5' },
  { roundTrips: Array(500).fill('site-a:site-b:5ms').join() },
])('rejects invalid region settings %#', (config) => {
  expect(parseWorldConfig(config)).toMatchObject({ ok: false, error: expect.stringContaining('expected') as string });
});

it('raises timeouts only if they are too short, and keeps them in range', () => {
  expect(suggestLongerTimeouts(DEFAULT_CONFIG)).toEqual({});
  const far = { ...THREE_REGIONS, roundTrips: 'west-us:east-us:10000ms' };
  const fitted = { ...far, ...suggestLongerTimeouts(far) };
  expect(parseWorldConfig(fitted).ok).toBe(true);
  expect(suggestLongerTimeouts(fitted)).toEqual({});
});

it('the performance model makes no prediction when regions are set', () => {
  expect(predictSteadyLoad(THREE_REGIONS)).toEqual({ phase1: null, phase2: null, perSecond: null, latencyMicros: null });
});
