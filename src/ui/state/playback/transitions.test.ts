import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { afterTransitions, beginTransition, isInTransition, runTransition, useWaitingActions, waitForActions } from './transitions.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('starts an action at once if there is no transition', () => {
  const action = vi.fn(() => Promise.resolve());
  void afterTransitions(action);
  expect(action).toHaveBeenCalledOnce();
});

it('keeps actions in order, and waits for a transition that an earlier action begins', async () => {
  const started: string[] = [];
  let end = beginTransition();
  void afterTransitions(() => {
    end = beginTransition();
    return Promise.resolve(started.push('first'));
  });
  await vi.runAllTimersAsync();
  expect(started).toEqual([]);
  end();
  void afterTransitions(() => Promise.resolve(started.push('second')));
  await vi.runAllTimersAsync();
  expect(started).toEqual(['first']);
  end();
  await vi.runAllTimersAsync();
  expect(started).toEqual(['first', 'second']);
});

it('ends a transition that fails', async () => {
  await expect(runTransition(() => Promise.reject(new Error('Not opened')))).rejects.toThrow('Not opened');
  expect(isInTransition()).toBe(false);
});

it('keeps the place of a waiting action that passes its work on', async () => {
  const started: string[] = [];
  const start = (name: string) => () => Promise.resolve(started.push(name));
  const end = beginTransition();
  void afterTransitions(() => afterTransitions(start('first')));
  void afterTransitions(start('second'));
  end();
  await vi.runAllTimersAsync();
  expect(started).toEqual(['first', 'second']);
});

it('does not count `waitForActions` as an action, and resolves it after the waiting ones', async () => {
  const started: string[] = [];
  const end = beginTransition();
  void waitForActions().then(() => started.push('afterwards'));
  void afterTransitions(() => Promise.resolve(started.push('action')));
  expect(useWaitingActions.getState().count).toBe(1);
  end();
  await vi.runAllTimersAsync();
  expect([started, useWaitingActions.getState().count]).toEqual([['action', 'afterwards'], 0]);
});
