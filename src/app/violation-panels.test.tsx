// @vitest-environment happy-dom
// @module-tag soak
// Every panel tells the same about a violation, wherever the playhead is and however it got there.
import { act, screen } from '@testing-library/react';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { seekToEvent, stepForward } from '../ui/state/controls/actions.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { moveInSequence } from '../ui/state/playback/step-playback.ts';
import { openDrawer, useUiState } from '../ui/state/ui-state.ts';
import { closePage, currentFrame, openScenario, renderPage, settle } from './page-testing.tsx';

const RUNS = {
  'an early reply': 'cluster 3 exact break=reply-early\ntimeout n2\nrun until leader n2\ncommand k=7 to n2\nrun 100ms',
  'a replaced value':
    'cluster 3 exact break=own-value\ntimeout n1\nrun until leader n1\ncommand k=7 to n1\nrun until chosen 1\ncrash n1\ntimeout n2\nrun 100ms',
  'a forgotten vote in Raft': `${BUILT_IN_SCENARIOS.find(({ id }) => id === 'raft-forget-vote')!.text}\nrun 2s`,
};

beforeAll(() => renderPage('cluster 3'));
afterAll(closePage);

const textOf = (selector: string): string => document.querySelector(selector)?.textContent ?? '';

/** Moves, and returns whether all panels of the view report a violation. Fails if they disagree. */
async function reportsViolationAfter(move: () => Promise<unknown>): Promise<boolean> {
  await act(move);
  await settle();
  const { event, board, violation } = currentFrame();
  const isGuided = useUiState.getState().view === 'guided';
  const reports = {
    invariants: document.querySelector('.checks-broken') !== null,
    row: document.querySelector('.checks-row[data-state=broken]') !== null,
    ...(isGuided
      ? { caption: board?.step?.kind === 'violation' || board?.step?.kind === 'harm' }
      : {
          banner: screen.getByRole('region', { name: 'Run status' }).textContent.includes('Violated'),
          caption: textOf('.now-sentence').includes('is violated'),
          events: textOf('.events [data-shown]').includes('is violated'),
          timeline: useRunState.getState().run!.marks.some((mark) => mark.kind === 'violation' && mark.event < event),
        }),
  };
  expect(Object.entries(reports).filter(([, says]) => says !== reports.invariants)).toEqual([]);
  expect(/All \d+ invariants hold/.test(document.body.textContent)).toBe(violation === null);
  return reports.invariants;
}

describe.each(['guided', 'panels'] as const)('in the view %s', (view) => {
  it.each(Object.entries(RUNS))('all panels agree about %s', async (_, scenario) => {
    await openScenario(scenario, view);
    // Records makes All panels ask for steps at every event.
    act(() => useUiState.setState({ boardView: 'records' }));
    expect(await reportsViolationAfter(async () => openDrawer('checks'))).toBe(true);
    const end = currentFrame().event;
    expect(await reportsViolationAfter(() => seekToEvent(end - 1))).toBe(false);
    expect(await reportsViolationAfter(() => stepForward('event'))).toBe(true);
    await act(() => seekToEvent(0));
    expect(await reportsViolationAfter(() => seekToEvent(end))).toBe(true);
    if (view === 'guided' && currentFrame().board?.step?.kind === 'harm')
      expect(await reportsViolationAfter(() => moveInSequence('previous'))).toBe(true);
    while (currentFrame().event === end)
      expect(await reportsViolationAfter(() => moveInSequence('previous'))).toBe(view === 'panels' && currentFrame().event === end);
    while (currentFrame().board?.step?.kind !== 'violation') await reportsViolationAfter(() => moveInSequence('next'));
  });
});
