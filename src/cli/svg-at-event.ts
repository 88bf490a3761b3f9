// `synod export --format svg`: replays a run to one event and draws it as the app's export does.
import type { EventNumber } from '../base/units.ts';
import type { RunCursor } from '../runtime/engines/engine.ts';
import { renderFrameSvg } from '../core/view/drawing/frame-image.ts';
import { RejectedError } from '../runtime/host/rejected-error.ts';
import type { ProgressReporter } from './progress-reporter.ts';

/** `event` is the number of events to replay, or null for all of them. */
export function* renderSvgAtEvent(walk: RunCursor, event: EventNumber | null, reporter: ProgressReporter): Generator<string> {
  const to = event ?? walk.end;
  if (to > walk.end) throw new RejectedError(`--event is ${to}; expected at most ${walk.end}, the events of the branch.`);
  walk.to(to, (_, done, total) => reporter.report(done, total));
  yield renderFrameSvg(walk.frame(), { title: walk.title, theme: 'light', log: true });
}
