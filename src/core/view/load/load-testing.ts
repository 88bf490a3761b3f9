// Scenes of real runs under load.
import type { Moment } from '../../history/moment.ts';
import { buildBoardFrame } from '../../steps/display/project-board.ts';
import { openSteppedScenario } from '../../steps/testing.ts';
import type { BoardScene } from '../board/board-scene.ts';
import { THEME_COLORS } from '../drawing/colors.ts';
import { buildViewFrame } from '../project-frame.ts';
import type { LoadFrame } from './load-frame.ts';

export type LoadScene = BoardScene & { readonly load: LoadFrame; readonly moment: Moment };

/** Returns the zoomed-out scene at each of the times, which are ascending and in milliseconds. */
export function loadScenesAt(scenario: string, millis: readonly number[]): LoadScene[] {
  const { source } = openSteppedScenario(scenario);
  const moment = source.momentAt(0);
  return millis.map((time) => {
    while ((moment.nextAt(source.journal) ?? Infinity) <= time * 1000) moment.step(source.journal);
    const board = buildBoardFrame(moment, source, null, { view: 'chart' });
    const frame = { ...buildViewFrame(moment.world, { firstSlot: null, slots: 1 }, moment.checks, ''), board };
    return {
      frame,
      step: null,
      timeMicros: time * 1000,
      colors: THEME_COLORS.light,
      load: board.load!,
      moment: moment.clone(),
    };
  });
}

/** Light load, overload from 1 s, group commit from 3 s, and a crash of the leader at 4 s. */
export const overloadAndCure = (nodes = 3, options = ''): string => `
cluster ${nodes} seed=31 window=64 ${options.includes('raft') ? '' : 'alpha=64'} delay=5ms sync=8ms sync-policy=each load=open rate=20 clients=3 reads=0% client-timeout=1s ${options}
timeout n1
run 1s
set rate=60
run 2s
set sync-policy=group
run 1s
crash n1`;
