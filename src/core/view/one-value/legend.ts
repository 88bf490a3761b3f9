// The legend of Paxos for one value. Its samples come from the functions that draw the board.
import { phrase } from '../../../base/index.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import { layOutLegendSample, listMessageLegendEntries, type LegendEntry } from '../board/cluster-legend.ts';
import { drawCell, drawPromise } from '../board/draw-cell.ts';
import { drawProgress } from '../board/draw-disk-status.ts';
import type { ImageShape } from '../drawing/shapes.ts';
import type { LogCellViewModel, NodeViewModel } from '../frame.ts';
import { EMPTY_CELL, toBallotViewModel } from '../labels.ts';
import { drawOneValueNode } from './draw-nodes.ts';
import { nodesWithRole } from '../../../consensus/index.ts';
import { listDiagramLegendEntries } from '../row-diagram/legend.ts';

export function buildOneValueLegend(scene: BoardScene, area: BoardArea): Readonly<Record<string, readonly LegendEntry[]>> {
  const { frame, colors } = scene;
  const { width, height, fontSize } = area;
  const ballot = toBallotViewModel({ round: 1, node: nodesWithRole(frame.config, 'proposer')[0] ?? 1 })!;
  const cell = { w: width, h: height, fontSize, minFontSize: fontSize * 0.72, colors };
  const vote: LogCellViewModel = { ...EMPTY_CELL, state: 'voted', ballot, text: 'tea' };
  const box = { x: width / 2, y: height / 2, w: height, h: height };
  const layout = { ...layOutLegendSample(area), fontSize: fontSize * 0.8, radius: height / 2, nodes: new Map([[1, box]]) };
  const node = (changes: Partial<NodeViewModel>): ImageShape[] => [
    drawOneValueNode(scene, layout, { ...frame.nodes[0]!, ballot, timeout: null, ...changes }),
  ];
  return {
    Acceptors: [
      [drawPromise(cell, { ballot }, null), `The highest ${phrase('ballot')} that the acceptor has promised, in its proposer’s color`],
      [drawCell(cell, vote), `Its latest ${phrase('vote')}, synced to its disk`],
      [drawCell(cell, { ...vote, state: 'written' }), 'Dashed: written, but a crash could still erase it'],
      [
        drawCell(cell, { ...vote, state: 'written' }, { hidesBallot: true, landing: 1 }),
        'A value that has just arrived, until it is synced',
      ],
      [drawCell(cell, { ...vote, state: 'chosen' }), 'Check mark: the acceptor has learned that this value is chosen'],
      [drawProgress(cell, ['fsync'], 0.6), 'A running fsync'],
    ],
    Nodes: [
      [
        node({ timeout: { setAt: 0, dueAt: 1.4 * frame.config.electionTimeoutMicros } }),
        'The ring is the time until a proposer ends its attempt or tries again',
      ],
      [node({ status: 'paused' }), 'A paused node'],
      [node({ status: 'crashed' }), 'A node that is down'],
    ],
    Messages: listMessageLegendEntries(scene, area),
    'Space–time diagram': listDiagramLegendEntries(scene, area, ballot),
  };
}
