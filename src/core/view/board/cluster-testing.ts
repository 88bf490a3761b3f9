// Scenes of real runs, for the tests of the cluster's drawing.
import type { ProtocolName } from '../../sim/protocol/protocol-registry.ts';
import { buildBoardFrame, type BoardRequest } from '../../steps/display/project-board.ts';
import { openSteppedScenario, type SteppedRun } from '../../steps/testing.ts';
import { THEME_COLORS } from '../drawing/colors.ts';
import { buildViewFrame } from '../project-frame.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import type { StepPosition } from './step.ts';
import type { CenteredBox, ImageShape } from '../drawing/shapes.ts';
import { ANCHOR_SHARES, estimateTextWidth } from '../drawing/text-width.ts';

export function sceneAtPosition(
  { source, index }: Pick<SteppedRun, 'source'> & { readonly index: SteppedRun['index'] | null },
  position: StepPosition,
  request: Partial<BoardRequest> = {},
): BoardScene {
  const moment = source.momentAt(position.event);
  const board = buildBoardFrame(moment, source, index, { view: 'both', position, ...request });
  const frame = { ...buildViewFrame(moment.world, { firstSlot: null, slots: 16 }, moment.checks, '', { moment }), board };
  return { frame, step: board.step, timeMicros: frame.at, colors: THEME_COLORS.light };
}

/** Returns the scene of each step of a scenario's script. */
export const scenesOfSteps = (run: SteppedRun): BoardScene[] =>
  [...run.index.between(0, run.start)].map((step) => sceneAtPosition(run, step));

/** The leader loses a command and crashes. The next leader repairs the log, and sends a checkpoint to the restarted node. */
export const openFailover = (protocol: ProtocolName, nodes: number): SteppedRun =>
  openSteppedScenario(`cluster ${nodes} protocol=${protocol} clients=0 checkpoint=4 pre-vote=no client-timeout=5s
timeout n1
run until leader n1
run 60ms
command x=1 to n1
run until acknowledged 1
command y=2 to n1
run until in flight ${nodes - 1} ${protocol === 'raft' ? 'AppendEntries 3' : 'Accept 2'}
drop all ${protocol === 'raft' ? 'AppendEntries 3' : 'Accept 2'}
command z=3 to n1
run 18ms
crash n1
run 40ms
timeout n2
run until leader n2
run 60ms
${['a=4', 'b=5', 'c=6'].map((write) => `command ${write} to n2\nrun 100ms`).join('\n')}
restart n1
run 500ms`);

/** The board's area on each screen. */
export const SCREENS: Readonly<Record<string, BoardArea>> = {
  '1366×650': { width: 1330, height: 380, fontSize: 14 },
  '1366×650, beside a lesson': { width: 940, height: 380, fontSize: 14 },
  '1920×1080': { width: 1872, height: 720, fontSize: 18 },
  '390×664': { width: 374, height: 380, fontSize: 14 },
  'a slide': { width: 1242, height: 515, fontSize: 18.4, minFontSize: 16 },
  'a 1280×720 projector': { width: 1232, height: 470, fontSize: 21, minFontSize: 18 },
};

export type DrawnText = CenteredBox & { readonly text: string; readonly size: number };

export const listTexts = (shapes: readonly ImageShape[], dx = 0, dy = 0): DrawnText[] =>
  shapes.flatMap((shape) => {
    if (shape.kind === 'group') return listTexts(shape.shapes, dx + shape.x, dy + shape.y);
    if (shape.kind !== 'text') return [];
    const { text, size, anchor = 'start' } = shape;
    const w = estimateTextWidth(text, size);
    return { text, size, x: dx + shape.x + (0.5 - ANCHOR_SHARES[anchor]) * w, y: dy + shape.y - size * 0.35, w, h: size * 0.8 };
  });

/** Returns the scene at the end of a scenario's script, without steps. */
export function sceneAtEnd(scenario: string): BoardScene {
  const run = openSteppedScenario(scenario);
  return sceneAtPosition({ ...run, index: null }, { event: run.start, index: 0 });
}
