import { initialMembers } from './config.ts';
import type { AnyWorld, NodeSettings } from './types.ts';
import { codeTraitsOf } from './quorums.ts';

/** Derives the node settings from the configuration. Membership and lease settings keep their initial values. */
export function nodeSettingsOf({ config, header }: Pick<AnyWorld, 'config' | 'header'>): NodeSettings {
  const { nodes, alpha, window, leaseMicros, followerLeaseMicros, driftPpm } = header.config;
  return {
    ...config,
    ...codeTraitsOf(config)?.sizes,
    members: initialMembers(nodes),
    alpha: Math.max(alpha, window),
    leaseMicros,
    followerLeaseMicros,
    driftBoundPpm: driftPpm,
    broken: new Set(config.switches),
  };
}
