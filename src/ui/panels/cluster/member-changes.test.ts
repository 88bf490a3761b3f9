import { describe, expect, it } from 'vitest';
import '../../../app/features.ts';
import '../../../protocols/register/all.ts';
import type { AnyWorld } from '../../../core/sim/types.ts';
import { openSteppedScenario } from '../../../core/steps/testing.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';
import { listResizeItems } from '../guided/resize-cluster.ts';
import { getNodeActions } from './cluster-actions.ts';
import { joinAction, listMemberChangeInputs, removeAction } from './member-changes.ts';

const frameOf = (world: AnyWorld): Frame => buildViewFrame(world, { firstSlot: null, slots: 4 }, null, '');

function worldAfter(options: string, ...lines: string[]): AnyWorld {
  const start = [`cluster ${options} clients=0`, 'timeout n1', 'run until leader n1', 'command x=1 to n1', 'run 100ms'];
  const run = openSteppedScenario([...start, ...lines].join('\n'));
  return run.source.momentAt(run.start).world;
}

describe.each(['multi-paxos', 'raft'])('in %s', (protocol) => {
  const frameAfter = (nodes: number, ...lines: string[]): Frame => frameOf(worldAfter(`${nodes} exact protocol=${protocol}`, ...lines));

  it('the node counter offers the membership change first, and removes a crashed node before a follower', () => {
    const labelsOf = (frame: Frame, direction: 1 | -1): string[] => listResizeItems(frame, direction).map(({ label }) => label);
    expect(labelsOf(frameAfter(3), 1)).toEqual(['Add n4 to this cluster', expect.stringMatching(/^Start again with 4/)]);
    expect(labelsOf(frameAfter(3), -1)).toEqual(['Remove n3 from this cluster', expect.stringMatching(/^Start again with 2/)]);
    expect(labelsOf(frameAfter(3, 'crash n2'), -1)[0]).toBe('Remove n2 from this cluster');
    expect(listResizeItems(frameAfter(9), 1).map(({ disabled }) => disabled === true)).toEqual([false, true]);
  });

  it('a join is offered again exactly when the leader would accept it', () => {
    const world = worldAfter(`3 exact protocol=${protocol}`);
    for (const input of listMemberChangeInputs(frameOf(world), [1, 2, 3, 4], 'alpha-window')) world.apply(input, world.now);
    for (let i = 0; i < 150; i++) {
      const { notes } = world.clone().apply({ kind: 'reconfigure', members: [1, 2], policy: 'alpha-window' }, world.now);
      expect(joinAction(frameOf(world)).disabled === true).toBe(notes.some((note) => 'stage' in note && note.stage === 'refused'));
      world.step();
    }
    expect(frameOf(world).members).toEqual([1, 2, 3, 4]);
    expect(joinAction(frameOf(world))).toMatchObject({ label: 'Add n5 to this cluster' });
  });

  it('a learner joins before a new node is added', () => {
    const frame = frameAfter(3, 'add-node');
    expect(joinAction(frame).label).toBe('Add n4 to this cluster');
    expect(getNodeActions(frame.nodes[3]!, frame).common.map(({ label }) => label)).toContain('Add n4 to this cluster');
    expect(listMemberChangeInputs(frame, [1, 2, 3, 4], 'alpha-window').map(({ kind }) => kind)).toEqual(['reconfigure']);
  });

  it('a change that cannot succeed says why', () => {
    const disabledBy = (reason: string): object => ({ disabled: true, sentence: expect.stringContaining(reason) });
    expect(joinAction(frameAfter(3, 'crash n1'))).toMatchObject(disabledBy('needs a running leader'));
    expect(joinAction(frameAfter(3, 'pause n1'))).toMatchObject(disabledBy('needs a running leader'));
    expect(removeAction(frameAfter(3, 'crash n3'), 2)).toMatchObject(disabledBy('no quorum without n3'));
    expect(removeAction(frameAfter(1), 1)).toMatchObject(disabledBy('at least one member'));
    const full = frameAfter(9, ...[10, 11, 12, 13, 14, 15].flatMap((id) => ['add-node', `crash n${id}`]));
    expect(joinAction(full)).toMatchObject(disabledBy('at most 15 nodes'));
  });

  it('a node that was down during its removal is shown as removed, and has no Remove', () => {
    const frame = frameAfter(3, 'crash n3', 'reconfigure n1 n2', 'run 200ms');
    const hasRemove = frame.nodes.map((node) => getNodeActions(node, frame).common.some(({ label }) => label.startsWith('Remove')));
    expect(hasRemove).toEqual([true, true, false]);
    expect(frame.nodes.map(({ unaware }) => unaware === true)).toEqual([false, false, true]);
  });
});
