// npm run synod -- export --format svg: a run executed to one moment, and that moment drawn, as the page's export draws it.
import type { EventNumber } from '../base/units.ts';
import type { Walker } from '../runtime/engines/engine.ts';
import { drawPicture } from '../core/view/picture/draw-picture.ts';
import { Refused } from '../runtime/host/refused.ts';
import type { Pace } from './pace.ts';

/** `event`: how many events are behind the moment; null: all. */
export function* pictureAt(walk: Walker, event: EventNumber | null, pace: Pace): Generator<string> {
  const to = event ?? walk.end;
  if (to > walk.end) throw new Refused(`--event is ${to}; expected at most ${walk.end}, the events of the branch.`);
  walk.to(to, (_, done, total) => pace.at(done, total));
  yield drawPicture(walk.frame(), { title: walk.title, theme: 'light', log: true });
}
