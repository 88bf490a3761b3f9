import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../../../core/sim/config/config.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';
import { optionalNodeProperties } from './node-properties.ts';

const world = makePaxosWorld({ config: { ...DEFAULT_CONFIG, checkpointEvery: 10 } });
while (world.nodes[0]!.node.log.floor < 10) world.step();

describe('optional node properties', () => {
  it('include the checkpoint and omit unused features', () => {
    const frame = buildViewFrame(world, { firstSlot: 1, slots: 12 }, null, 'A sentence.');
    const facts = optionalNodeProperties(frame.nodes[0]!, frame);
    expect(facts.map(([name]) => name)).toEqual(expect.arrayContaining(['Checkpoint', 'Log truncated up to']));
    expect(facts.map(([name]) => name)).not.toContain('Membership');
    expect(facts.map(([name]) => name).join()).not.toMatch(/lease|clock/i);
  });
});
