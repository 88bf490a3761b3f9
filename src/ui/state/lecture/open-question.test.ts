// @module-tag slow
import { expect, it, vi } from 'vitest';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { isHiddenByQuestion } from './open-question.ts';
import { useRunState } from '../engine/run-state.ts';
import { moveInSequence } from '../playback/step-playback.ts';

vi.mock('../engine/frame-source.ts', () => ({ latestSimFrame: () => ({ event: 40 }) }));

function listHidden(ask: string, event = 40): string[] {
  const bookmarks = [{ branch: 1, event, title: '', text: '', question: { ask, answers: [], why: '' } }];
  useRunState.setState({ run: { bookmarks, storage: {}, branches: [{ id: 1, current: true, forkEvent: 0 }] } as unknown as RunViewModel });
  return (['explanation', 'global-view', 'events'] as const).filter(isHiddenByQuestion);
}

it('hides the answers at a bookmark’s question until Next reveals them', async () => {
  expect(listHidden('Who leads?', 41)).toEqual([]);
  expect(listHidden('What does the global view show?')).toEqual(['explanation', 'events']);
  expect(listHidden('Who leads?')).toEqual(['explanation', 'global-view', 'events']);
  expect(await moveInSequence('next')).toBe(true);
  expect(listHidden('Who leads?')).toEqual([]);
});
