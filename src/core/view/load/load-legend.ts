// The legend's entries for the zoomed-out board. Their samples come from the functions that draw it.
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import type { LegendEntry } from '../board/cluster-legend.ts';
import { tintOf } from '../board/draw-cell.ts';
import { nodeColor } from '../drawing/colors.ts';
import { rectShape } from '../drawing/shapes.ts';
import { drawDots } from './draw-streams.ts';
import { clientLimitStyle, laggingStyle, limitStyle, RowPainter } from './row-painter.ts';

export function listLoadLegendEntries({ frame, colors: c }: BoardScene, { width, height, fontSize }: BoardArea): LegendEntry[] {
  const { slot, checkpoint } = termsOf(frame.config);
  const color = nodeColor(c, 1);
  const dotsAt = (y: number) => [0.2, 0.4, 0.6, 0.8].map((share) => ({ x: width * share, y }));
  const row = new RowPainter({ fontSize, minFontSize: fontSize * 0.7, rowHeight: height }, c);
  // Wider bars than on the board stay distinct in a small sample.
  const queueRow = new RowPainter({ fontSize: fontSize * 1.7, minFontSize: fontSize, rowHeight: height }, c);
  const whole = { left: 0, width };
  return [
    [
      [...drawDots(dotsAt(height * 0.3), fontSize, color, null), ...drawDots(dotsAt(height * 0.7), fontSize, color, c.surface)],
      'Requests and replies. A dot stands for the number of messages named in the corner, and moves more slowly than they do.',
    ],
    [queueRow.bars(whole, { length: 8, active: 3 }), 'A queue, with one bar for each item. The running fsync covers the wide bars.'],
    [queueRow.bars(whole, { length: Infinity }), 'A queue that is too long to draw. The number beside it is its length.'],
    [queueRow.bars(whole, { length: 4, capacity: 9 }), `The leader’s window. Thin bars are free ${slot.plural}.`],
    [
      row.block(whole, { fill: tintOf(c, c.ink2, 'synced') }, { wordings: ['1–200'], color: c.ink, isBold: true }),
      `The ${slot.plural} in ${checkpoint.withArticle}`,
    ],
    [
      [row.background(1, width - 1, limitStyle(c, fontSize))],
      'The resource that limits the throughput. Around the nodes, it means elections.',
    ],
    [[row.background(1, width - 1, clientLimitStyle(c, fontSize))], 'Around the clients: the cluster could do more than they ask for'],
    [[row.background(1, width - 1, laggingStyle(c, fontSize))], 'The disk of a follower that is falling behind'],
    [
      [rectShape(width * 0.3, 0, width * 0.4, height, 0, { fill: c.badSoft })],
      'In a chart, an outage: commands wait, and hardly any gets a reply',
    ],
  ];
}
