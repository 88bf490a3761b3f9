import { expect, it } from 'vitest';
import { setCurrentNotation } from '../../../base/index.ts';
import { listTexts, sceneAtEnd, SCREENS } from './cluster-testing.ts';
import { drawBoardLog } from './draw-log.ts';

it.each(['1366×650', '390×664'])('writes long node names in full in the log at %s', (screen) => {
  const names = ['Acceptor1', 'Acceptor2', 'Oslo'];
  setCurrentNotation({ names: names.join(',') });
  const { shapes } = drawBoardLog(sceneAtEnd('cluster 3\nrun until leader'), SCREENS[screen]!);
  expect(listTexts(shapes).map(({ text }) => text)).toEqual(expect.arrayContaining(names));
});
