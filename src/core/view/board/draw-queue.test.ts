import { expect, it } from 'vitest';
import { describeNodeFrame } from '../describe-cluster.ts';
import type { BoardScene } from './board-scene.ts';
import { coversNodeOrClients, layOutCluster, overlapsAny, boxesOf } from './cluster-layout.ts';
import { listTexts, sceneAtEnd, SCREENS } from './cluster-testing.ts';
import { placeClusterTexts } from './cluster-texts.ts';
import { drawBoard, splitBoard } from './draw-board.ts';
import { listNodeNotes } from './node-notes.ts';
import { withoutAnswers } from './without-answers.ts';

/** The window has one slot, which the first write takes. */
const sceneWithQueue = (nodes: number, leader: number, writes: number): BoardScene =>
  sceneAtEnd(`cluster ${nodes} exact clients=0 window=1
timeout n${leader}
run until leader n${leader}
run 60ms
${Array.from({ length: writes }, (_, i) => `command x=${i + 1} to n${leader}`).join('\n')}
run 12ms`);

function listQueueTexts(scene: BoardScene, screen: string): string[] {
  const { nodes } = scene.frame;
  const layout = layOutCluster(splitBoard(SCREENS[screen]!, nodes.length).cluster, nodes.length);
  const notes = nodes.flatMap((node) => listNodeNotes(scene, node, false).map((note) => [node.id, note] as const));
  const { queues, lines } = placeClusterTexts(scene, layout, notes);
  for (const { box } of queues) expect(coversNodeOrClients(layout, box) || overlapsAny(box, boxesOf(lines))).toBe(false);
  return queues.flatMap(({ items }) => items.map(({ text }) => text));
}

it('shows the oldest values, and counts the others', () => {
  expect(listQueueTexts(sceneWithQueue(3, 1, 1), '1366×650')).toEqual([]);
  expect(listQueueTexts(sceneWithQueue(3, 1, 3), '1366×650')).toEqual(['x=2', 'x=3', 'queued']);
  const scene = sceneWithQueue(3, 1, 9);
  expect(listQueueTexts(scene, '1366×650')).toEqual(['x=2', 'x=3', 'x=4', '+5 queued']);
  expect(describeNodeFrame(scene.frame.nodes[0]!)).toContain('It has queued 8 requests: x=2, x=3, x=4, x=5 and 4 more.');
});

it.each([3, 5, 9])('accounts for every request beside each of %i nodes, on every screen', { tags: ['slow'] }, (nodes) => {
  for (let leader = 1; leader <= nodes; leader++) {
    const scene = sceneWithQueue(nodes, leader, 4);
    for (const screen of Object.keys(SCREENS)) {
      const counts = listQueueTexts(scene, screen).map((text) => (text.startsWith('x=') ? 1 : Number.parseInt(text, 10) || 0));
      expect(
        counts.reduce((a, b) => a + b, 0),
        `n${leader} on ${screen}`,
      ).toBe(3);
    }
  }
});

it('is drawn in All panels too', () => {
  const scene = { ...sceneWithQueue(3, 1, 2), traffic: { showsCounts: false } };
  expect(listQueueTexts(scene, '1366×650')).toEqual(['x=2', 'queued']);
});

it('is hidden by a question about waits or decisions', () => {
  const scene = sceneWithQueue(3, 1, 3);
  const isDrawn = (shown: BoardScene): boolean =>
    listTexts(drawBoard(shown, 'both', SCREENS['1366×650']!).shapes).some(({ text }) => text.includes('queued'));
  const hidden = (['timers', 'waiting', 'decisions'] as const).map((conclusion) => withoutAnswers(scene, [conclusion]));
  expect(hidden.map(isDrawn)).toEqual([true, false, false]);
});
