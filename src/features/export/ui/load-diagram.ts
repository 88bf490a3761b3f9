// Loads the frame from which the export dialog draws a space-time diagram.
import type { EventNumber } from '../../../base/index.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { SpaceTimeData } from '../../../core/view/space-time/model.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import type { ExportDialogOptions } from '../state/export-state.ts';
import type { PositionInEvent } from '../../../core/view/board/step.ts';

/** The steps that a figure's diagram covers. */
export interface DiagramSource {
  /** The `event` of the first step. Without it, the figure has the latest rows that fit on a page. */
  readonly from?: EventNumber | undefined;
  /** The `event` of the last step. */
  readonly to: EventNumber;
  /** The last step's position within its event. The default is the event's last step. */
  readonly position?: PositionInEvent;
  /** Returns a trace whose current branch reaches `to`. The default is the open run. */
  readonly readTrace?: () => Promise<string>;
}

type TimeSpan = NonNullable<ExportDialogOptions['span']>;

const readOpenRun = async (): Promise<string> => (await engine.request('save')).text;

export async function loadDiagramOfSteps({ readTrace = readOpenRun, ...range }: DiagramSource): Promise<Frame> {
  return runJob('replayDiagram', { ...range, text: await readTrace() });
}

/** The user has selected the span in All panels, so the figure keeps the background traffic that is visible there. It ends by `lastEvent`. */
export async function loadDiagramOfSpan(span: TimeSpan, lastEvent: EventNumber): Promise<Frame> {
  const data = await querySpan(span);
  const range = { from: data.first + 1, to: Math.min(data.end, lastEvent), includesBackground: true };
  return runJob('replayDiagram', { ...range, text: await readOpenRun() });
}

async function querySpan(span: TimeSpan): Promise<SpaceTimeData> {
  const [from, to] = [Math.max(0, Math.floor(span.from)), Math.max(0, Math.ceil(span.to))];
  for (;;) {
    // The reply is null if the diagram on the page has sent a newer request.
    const data = await engine.request('space-time', { from, to, about: to, heartbeats: false });
    if (data !== null) return data;
  }
}
