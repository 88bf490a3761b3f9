// Checks the comparison of two disk speeds. The claim is defined by `compareDisks`, so this check shares that function with the detector.
import { compareDisks } from '../../../src/core/metrics/write-trial.ts';
import { ensure, ensureEqual } from './ensure.ts';
import type { Checks, Scene } from './scene.ts';

export const TRIAL_CHECK: Checks<'write-trial'> = {
  'write-trial'(claim, scene) {
    const { node, micros, result, omitted } = claim;
    const now = scene.eventOf(claim);
    const { input } = now.event;
    const isChanged =
      input?.kind === 'set-node-sync' ? input.node === node : input?.kind === 'set' && input.field === 'syncMicros' && node === null;
    ensure(isChanged, 'the event does not set this latency');
    const latencyIn = ({ config }: Scene): number => (node === null ? null : config.nodeSyncMicros[node - 1]) ?? config.syncMicros;
    ensureEqual(micros, latencyIn(now), 'latency');
    const hasOtherLatency = (id: number): boolean => node === null && (now.config.nodeSyncMicros[id - 1] ?? micros) !== micros;
    ensureEqual(claim.unchanged, now.world.nodes.map(({ id }) => id).filter(hasOtherLatency), 'unchanged nodes');
    const before = now.previous.config;
    const isChangedAt = (id: number): boolean =>
      (before.nodeSyncMicros[id - 1] ?? before.syncMicros) !== (now.config.nodeSyncMicros[id - 1] ?? now.config.syncMicros);
    const syncing = now.world.nodes.filter(({ id, disk }) => disk.sync !== null && isChangedAt(id));
    ensureEqual(
      claim.syncing,
      syncing.map(({ id }) => id),
      'nodes in an fsync',
    );
    ensureEqual(result, compareDisks(now.world, before, now.config), 'trials');
    const { clients, lossPpm, stallPpm } = now.config;
    ensureEqual(
      (['clients', 'losses', 'stalls'] as const).map((name) => omitted.includes(name)),
      [clients > 0, lossPpm > 0, stallPpm > 0],
      'omissions',
    );
    if (result.outcome === 'timed')
      ensure((result.after - result.before) * (micros - latencyIn(now.previous)) >= 0, 'the slower disk looks faster');
  },
};
