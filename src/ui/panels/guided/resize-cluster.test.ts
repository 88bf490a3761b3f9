import { expect, it, vi } from 'vitest';
import { DEFAULT_CONFIG } from '../../../core/sim/config/config.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { openResizedCluster } from './resize-cluster.ts';

const RUN = { readOnly: true, storage: { kind: 'indexeddb' } } as never;

it('starts a new cluster only if the size differs from the current number of members', async () => {
  const request = vi.spyOn(engine, 'request').mockResolvedValue({} as never);
  const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, nodes: 3 } });
  world.apply({ kind: 'add-node' }, world.now);
  const frame = buildViewFrame(world, { firstSlot: null, slots: 8 }, null, '');
  useRunState.setState({ frame, run: RUN });

  await openResizedCluster(3);
  expect(request).not.toHaveBeenCalled();
  await openResizedCluster(4);
  expect(request.mock.calls).toMatchObject([['open-config', { config: { nodes: 4 } }]]);
});

it('starts the new cluster of an old run on the current engine, without the switch that it lacks', async () => {
  const request = vi.spyOn(engine, 'request').mockResolvedValue({} as never);
  const frame = buildViewFrame(makePaxosWorld({ config: DEFAULT_CONFIG }), { firstSlot: null, slots: 8 }, null, '');
  const config = { ...frame.config, engine: 5, switches: ['adopt-stale-stop', 'own-value'] } as const;
  useRunState.setState({ frame: { ...frame, config }, run: RUN });

  await openResizedCluster(7);
  expect(request).toHaveBeenLastCalledWith(
    'open-config',
    expect.objectContaining({ config: expect.objectContaining({ engine: 7, switches: ['own-value'] }) }),
  );
});
