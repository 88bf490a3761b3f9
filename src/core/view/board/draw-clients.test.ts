import { expect, it } from 'vitest';
import { distanceToBox, layOutCluster } from './cluster-layout.ts';
import { listTexts, sceneAtEnd, SCREENS } from './cluster-testing.ts';
import { drawBoard } from './draw-board.ts';
import { drawClientLinks } from './draw-flows.ts';

const ELECTION = 'timeout n1\nrun 100ms\ncommand z=9 to n1\nrun 100ms';
const COMMANDS = Array.from({ length: 20 }, (_, i) => `${String.fromCharCode(97 + i)}=1`);

it.each([
  [3, 3],
  [3, 6],
  [5, 6],
  [9, 6],
  [3, 20],
])('lists the waiting commands with %i nodes, or counts the last of %i', (nodes, count) => {
  const commands = COMMANDS.slice(0, count);
  const scene = sceneAtEnd(`cluster ${nodes} clients=0\n${ELECTION}\n${commands.map((command) => `command ${command} to n1`).join('\n')}`);
  for (const screen of ['1366×650', '1920×1080', '390×664']) {
    const { shapes, layout } = drawBoard(scene, 'both', SCREENS[screen]!).cluster!;
    const words = listTexts(shapes).flatMap((drawn) => (distanceToBox(drawn, layout.clients) === 0 ? drawn.text.split(', ') : []));
    const counted = count > 6 ? Number(words.find((word) => word.startsWith('+')) ?? 0) : 0;
    expect(
      commands.filter((command) => !words.includes(command)),
      screen,
    ).toHaveLength(counted);
  }
});

it.each([
  ['partition n1 | n2 n3', 3],
  ['isolate n1', 2],
])('links the client to the nodes that it reaches after %s', (fault, count) => {
  const scene = sceneAtEnd(`cluster 3 clients=0\n${ELECTION}\n${fault}`);
  expect(drawClientLinks(scene, layOutCluster(SCREENS['390×664']!, 3))).toHaveLength(count);
});
