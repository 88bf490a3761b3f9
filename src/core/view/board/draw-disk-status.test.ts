import { expect, it } from 'vitest';
import { sceneAtEnd } from './cluster-testing.ts';
import { drawBoardView } from './draw-view.ts';

it.each(['100ms', '888ms', '2500us', '500us'])('does not cut the duration of a running fsync of %s', (duration) => {
  const scene = sceneAtEnd(`cluster 3 exact clients=0 timeout=10s sync=${duration}\ntimeout n1\nrun 100us`);
  expect(scene.frame.nodes[0]!.disk.sync).not.toBeNull();
  for (let width = 300; width <= 900; width += 50)
    expect(
      JSON.stringify(drawBoardView(scene, 'log', { width, height: 400, fontSize: 17, minFontSize: 15 }).shapes).match(/"\d[^"]*…"/g),
    ).toBeNull();
});
