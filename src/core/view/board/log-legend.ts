// The legend's entries for the log.
import { capitalize } from '../../../base/index.ts';
import { protocolHelpOf, protocolInfoOf, termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { DiskCell } from '../disk-contents.ts';
import { ballotColor } from '../drawing/colors.ts';
import { makeGroupShape, type ImageShape } from '../drawing/shapes.ts';
import { EMPTY_CELL, LOG_GAP_CELL, toBallotViewModel } from '../labels.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { drawBracket } from './draw-brackets.ts';
import { drawCell, drawCheckpointBand, drawCheckpointBlock, drawGlobalCell, drawPromise } from './draw-cell.ts';
import { drawProgress } from './draw-disk-status.ts';
import { drawColumnMark } from './draw-log.ts';

type LogMark = readonly [sample: readonly ImageShape[], meaning: string];

export function listLogLegendEntries({ frame, colors }: BoardScene, { width, height, fontSize }: BoardArea): LogMark[] {
  const terms = termsOf(frame.config);
  const chosen = terms.choose.participle;
  const hasTerms = frame.nodes[0]!.votedFor !== undefined;
  const [ballot, laterBallot] = [1, 2].map((round) => toBallotViewModel({ round, node: hasTerms ? 0 : round })!);
  const box = { w: width, h: height, fontSize, minFontSize: fontSize * 0.72, colors };
  const ringSpace = fontSize * 0.2;
  const inner = { ...box, w: width - 2 * ringSpace, h: height - 2 * ringSpace };
  const half = { ...box, w: width / 2 - 1 };
  const vote: DiskCell = { ...EMPTY_CELL, state: 'voted', ballot: ballot!, text: 'x=4' };
  const checkpoint = { index: 2, values: ['x=4', 'y=2'], keyCount: 2, isUnsynced: false };
  const bracket = { width, height, textSize: height * 0.6, color: ballotColor(colors, ballot!), wordings: [], start: 'hook' } as const;
  const promise = hasTerms
    ? 'The server’s term, and its vote in that term'
    : `The highest ${terms.ballot.singular} that the node has promised`;
  const protocolMarks: LogMark[] = protocolInfoOf(frame.config).supportsLogGaps
    ? [
        [
          [...drawCell(half, LOG_GAP_CELL), makeGroupShape(width - half.w, 0, drawCell(half, LOG_GAP_CELL, { isFaded: true }))],
          'No entry, although a later slot has one',
        ],
        [drawCell(box, { ...vote, ballot: null }), `A ${chosen} value that the node learned from another node`],
      ]
    : [];
  return [
    [drawPromise(box, { ballot: ballot!, ...(hasTerms && { votedFor: 1 }) }, null), promise],
    [drawCell(box, { ...vote, state: 'written' }), 'Dashed: written, but a crash could still erase it'],
    [
      drawCell(box, { ...vote, state: 'written' }, { hidesBallot: true, landing: 1 }),
      'A value that has just arrived, until it is synced. A ring marks the node and its row.',
    ],
    [drawCell(box, vote), `Tinted: synced. ${protocolHelpOf(frame.config).colors}`],
    [drawCell(box, { ...vote, state: 'chosen' }), `Check mark: the running node knows that the value is ${chosen}`],
    [drawGlobalCell(box, { ...vote, state: 'chosen' }), `Filled, in the last row: ${chosen}, even if no node knows it yet`],
    [
      drawCell(box, { ...vote, state: 'written', ballot: laterBallot!, replaced: vote }),
      'An unsynced entry, and the synced one that it replaces',
    ],
    [drawCell(box, { ...EMPTY_CELL, lost: vote }), 'Erased by a crash, or damaged'],
    [drawCell(box, { ...EMPTY_CELL, replaced: vote }), 'Deleted as soon as fsync returns'],
    ...protocolMarks,
    [drawCheckpointBlock(box, ['up to 2'], checkpoint), `${capitalize(terms.checkpoint.withArticle)} with its keys and values`],
    [[drawCheckpointBand(box)], `The ${terms.slot.plural} that an unsynced ${terms.checkpoint.singular} covers`],
    [drawProgress(box, ['10 ms'], 0.6), 'A running fsync, and how long it takes'],
    [[makeGroupShape(ringSpace, ringSpace, drawCell(inner, vote, { hasRing: true }))], 'Ring: what the step is about'],
    [
      [
        ...drawCell(half, { ...vote, state: 'chosen' }, { isFaded: true }),
        makeGroupShape(width - half.w, 0, drawGlobalCell(half, { ...vote, state: 'chosen' }, { isFaded: true })),
      ],
      hasTerms ? 'Faded: not part of the step' : 'Faded: not part of the step, or not reported to the new leader',
    ],
    [
      drawBracket({ ...bracket, end: 'arrow', isDashed: false }),
      `The ${terms.slot.plural} that one leader fills after one ${terms.election.singular}. The arrow marks the current leader.`,
    ],
    [
      drawBracket({ ...bracket, end: 'hook', isDashed: true }),
      `Unused: the ${terms.election.singular} succeeded, but its leader added no entry`,
    ],
    [[makeGroupShape(width / 2, 0, drawColumnMark(box, 'members'))], 'A membership change takes effect here'],
    [drawColumnMark(box, 'conflict'), `A violation, two ${chosen} values, or a command that ran twice`],
  ];
}
