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

const listLogTexts = (values: readonly string[], screen: string): string[] => {
  const writes = values.map((value, i) => `command v=${value}\nrun until acknowledged ${i + 1}`).join('\n');
  const scene = sceneAtEnd(`cluster 3 clients=0\nrun until leader\n${writes}\nrun 200ms`);
  return listTexts(drawBoardLog({ ...scene, step: null }, SCREENS[screen]!).shapes).map(({ text }) => text);
};

it('gives the room of empty columns to long values', () => {
  const cells = listLogTexts(['order_1', 'order_2'], '1366×650').filter((text) => text.startsWith('v='));
  expect(cells.filter((text) => text === 'v=order_1')).toHaveLength(4);
});

it.each(['1366×650', '390×664'])('keeps the end of a value that does not fit at %s', (screen) => {
  const values = [1, 2, 3, 4, 5].map((n) => `a_very_long_command_number_${n}`);
  const cells = listLogTexts(values, screen).filter((text) => /….*\d$/.test(text));
  expect(new Set(cells).size).toBeGreaterThan(1);
});
