// `synod export --format svg`: replays a run to one event and draws it as the app's export does.
import type { EventNumber } from '../base/units.ts';
import type { Walker } from '../runtime/engines/engine.ts';
import { drawPicture } from '../core/view/picture/draw-picture.ts';
import { Refused } from '../runtime/host/refused.ts';
import type { Pace } from './pace.ts';

/** `event` is the number of events to replay, or null for all of them. */
export function* pictureAt(walk: Walker, event: EventNumber | null, pace: Pace): Generator<string> {
  const to = event ?? walk.end;
  if (to > walk.end) throw new Refused(`--event is ${to}; expected at most ${walk.end}, the events of the branch.`);
  walk.to(to, (_, done, total) => pace.at(done, total));
  yield drawPicture(walk.frame(), { title: walk.title, theme: 'light', log: true });
}
