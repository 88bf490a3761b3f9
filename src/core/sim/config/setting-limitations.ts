// Finds settings that have no effect, or only part of it, because of the protocol or of other settings.
import { nodeName } from '../../../base/index.ts';
import { protocolUsesSetting, protocolHelpOf, termsOf } from '../protocol/protocol-catalog.ts';
import type { ConfigFieldName } from './config.ts';
import {
  needsCheckpoints,
  noEffectIf,
  partialEffectIf,
  type LimitationContext,
  type Limitation,
  type LimitationRule,
  type ProtocolLimitations,
} from './limitation.ts';
import { hasRegions } from '../cluster/regions.ts';

const needsClients: LimitationRule = (c) => noEffectIf(c.clients === 0, 'there are no simulated clients (clients=0)');
const needsRegions: LimitationRule = (c) => noEffectIf(!hasRegions(c), 'the nodes have no regions');
const needsPlainDisk: LimitationRule = (c) => noEffectIf(c.battery, 'the battery-backed cache determines the sync latency');

/** Rules for the settings that the simulator reads, or that all protocols read alike. */
const SHARED_RULES: ProtocolLimitations['settings'] = {
  preferredLeader: (c) => noEffectIf(c.preferredLeader > c.nodeCount, `there is no ${nodeName(c.preferredLeader)}`),
  checkpointMode: needsCheckpoints,
  serialiseMicrosPerKib: needsCheckpoints,
  clientRegions: needsRegions,
  roundTrips: needsRegions,
  syncMicros: needsPlainDisk,
  syncJitterPercent: needsPlainDisk,
  groupSize: (c) =>
    noEffectIf(c.syncPolicy === 'each' || c.syncPolicy === 'background', `sync-policy=${c.syncPolicy} does not wait for a group`) ??
    noEffectIf(c.groupMicros === 0, 'with group-time=0, a sync never waits for a group'),
  groupMicros: (c) =>
    noEffectIf(c.syncPolicy === 'each', 'sync-policy=each does not wait for a group') ??
    noEffectIf(c.syncPolicy !== 'background' && c.groupSize === 1, 'with group=1, a sync never waits for a group'),
  stallPpm: (c) => noEffectIf(c.stallMicros === 0, 'a stall takes no time (stall-time=0)'),
  stallMicros: (c) => noEffectIf(c.stallPpm === 0, 'no sync stalls (stalls=0)'),
  load: needsClients,
  openPerSecond: (c) => needsClients(c) ?? noEffectIf(c.load !== 'open', 'only load=open has a rate'),
  thinkMicros: (c) => needsClients(c) ?? noEffectIf(c.load === 'open', 'with load=open, clients do not wait for replies'),
  readMode: (c) => needsClients(c) ?? noEffectIf(c.readPercent === 0, 'the clients send no reads (reads=0%)'),
  readPercent: needsClients,
  hotPercent: needsClients,
  keys: (c) => needsClients(c) ?? noEffectIf(c.hotPercent === 100, 'every command uses the hot key (hot=100%)'),
};

/** Explains why the setting's current value has no effect or a limited effect. Returns null if it works as described. */
export function findSettingLimitation(config: LimitationContext, name: ConfigFieldName): Limitation | null {
  if (!protocolUsesSetting(config, name)) return { effect: 'none', reason: `${termsOf(config).title} does not use this setting` };
  return SHARED_RULES[name]?.(config) ?? (name === 'readMode' ? findReadModeLimitation(config) : protocolRule(config, name));
}

/** Explains why reads are not served in the way that `config.readMode` names, or returns null. */
export const findReadModeLimitation = (config: LimitationContext): Limitation | null =>
  protocolRule(config, 'readMode') ??
  partialEffectIf(config.readMode === 'leader-lease' && config.leaseMicros === 0, 'leases are off (lease=0), so the leader asks a quorum');

const protocolRule = (config: LimitationContext, name: ConfigFieldName): Limitation | null =>
  protocolHelpOf(config).limitations?.settings[name]?.(config) ?? null;

/** Returns a predicate such as "has no effect: Raft does not use this setting". */
export const describeLimitation = ({ effect, reason }: Limitation): string =>
  `has ${effect === 'none' ? 'no' : 'a limited'} effect: ${reason}`;
