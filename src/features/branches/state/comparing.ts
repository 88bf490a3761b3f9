// State of the current branch comparison. Only one runs at a time, and each update replaces the whole state.
import { create } from 'zustand';
import type { Comparison } from '../../../runtime/host/protocol.ts';
import { engine } from '../../../ui/state/engine.ts';

export type Comparing =
  | { readonly state: 'idle' }
  | { readonly state: 'working'; readonly done: number; readonly total: number }
  | { readonly state: 'done'; readonly comparison: Comparison }
  | { readonly state: 'failed'; readonly why: string };

export const useComparing = create<Comparing>()(() => ({ state: 'idle' }));

const set = (next: Comparing): void => useComparing.setState(next, true);

/** Identifies the latest comparison, so that stale results are ignored. */
const latest = { turn: 0 };

export async function compareBranches(first: number, second: number): Promise<void> {
  const turn = ++latest.turn;
  set({ state: 'working', done: 0, total: 0 });
  try {
    const comparison = await engine.request('compare-branches', { branches: [first, second] });
    if (turn === latest.turn) set({ state: 'done', comparison });
  } catch (error) {
    if (turn === latest.turn) set({ state: 'failed', why: error instanceof Error ? error.message : String(error) });
  }
}

/** Cancels any running comparison and clears the result. */
export function stopComparing(): void {
  latest.turn++;
  if (useComparing.getState().state === 'working') void engine.request('stop-comparing').catch(() => undefined);
  set({ state: 'idle' });
}

export function comparingGoesOn(done: number, total: number): void {
  if (useComparing.getState().state === 'working') set({ state: 'working', done, total });
}
