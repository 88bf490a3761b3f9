// Draws clients in an exported image, each with its command and status. The last box summarizes the clients that do not fit.
import type { Micros } from '../../../base/units.ts';
import type { CenteredBox } from '../stage-layout.ts';
import type { ClientSessionGroup } from '../stage-positions.ts';
import { describeClientFrame, formatClientStatus } from '../describe-stage.ts';
import type { ThemeColors } from './colors.ts';
import { truncateToWidth, groupShape, pathShape, rectShape, textShape, estimateTextWidth, type ImageShape } from './shapes.ts';

type ClientDisplayState = 'idle' | 'waiting' | 'unknown' | 'answered';

const stateOf = ({ shown }: ClientSessionGroup): ClientDisplayState =>
  shown.state === 'idle' && shown.last !== '' ? 'answered' : shown.state;

export function drawClientCard(
  g: ClientSessionGroup,
  box: CenteredBox,
  unit: number,
  brief: boolean,
  t: Micros,
  c: ThemeColors,
): ImageShape {
  const state = stateOf(g);
  const edge = state === 'unknown' ? { stroke: c.warn, dash: [4, 3] } : { stroke: c.line };
  const marks: ImageShape[] = [rectShape(0, 0, box.w, box.h, brief ? box.h / 2 : unit * 0.85, { fill: c.raised, width: 1.25, ...edge })];
  const y = brief ? box.h / 2 + unit * 0.35 : unit * 1.55;
  marks.push(...nameAndOperation(g, box.w - unit * (brief ? 1.75 : 0.6), y, unit, c));
  const tone = state === 'unknown' ? c.warn : state === 'answered' ? c.ok : c.ink3;
  if (brief)
    marks.push(
      pathShape(
        circle(box.w - unit * 0.95, box.h / 2, unit * 0.34),
        state === 'idle' ? { stroke: c.lineStrong, width: 1.5 } : { fill: tone },
      ),
    );
  else
    marks.push(
      textShape(unit * 0.85, unit * 2.95, formatClientStatus(g.shown, t), unit, tone, { weight: state === 'unknown' ? 600 : 400 }),
    );
  return groupShape(box.x - box.w / 2, box.y - box.h / 2, marks, { says: describeClientFrame(g.shown, t) });
}

function nameAndOperation({ shown, waiting }: ClientSessionGroup, end: number, y: number, unit: number, c: ThemeColors): ImageShape[] {
  const name = shown.name.split('/')[0]!;
  const more = waiting > 1 ? ` +${waiting - 1}` : '';
  const x = unit * 0.85;
  const after = x + estimateTextWidth(name, unit) * 1.1 + unit * 0.45;
  const operation = truncateToWidth(shown.operation, unit, end - after - estimateTextWidth(more, unit));
  return [textShape(x, y, name, unit, c.ink, { weight: 700 }), textShape(after, y, `${operation}${more}`, unit, c.ink2)];
}

export function drawClientOverflow(groups: readonly ClientSessionGroup[], box: CenteredBox, unit: number, c: ThemeColors): ImageShape {
  const waiting = groups.filter((g) => g.waiting > 0).length;
  const label =
    waiting === 0
      ? `${groups.length} more`
      : waiting === groups.length
        ? `${groups.length} more wait`
        : `${waiting} of ${groups.length} wait`;
  const marks = [
    rectShape(0, 0, box.w, box.h, Math.min(box.h / 2, unit * 0.95), { fill: c.surface, stroke: c.line, width: 1.25, dash: [2, 3] }),
    textShape(unit * 0.85, box.h / 2 + unit * 0.35, label, unit, c.ink2),
  ];
  return groupShape(box.x - box.w / 2, box.y - box.h / 2, marks, { says: `${groups.length} more clients, ${waiting} of which wait.` });
}

const circle = (x: number, y: number, r: number): string => `M${x - r} ${y}A${r} ${r} 0 1 1 ${x + r} ${y}A${r} ${r} 0 1 1 ${x - r} ${y}Z`;
