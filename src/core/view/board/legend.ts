// The legend of the board. Its samples come from the functions that draw the board, and a test checks that it has every drawn style.
import { capitalize } from '../../../base/format.ts';
import { protocolInfoOf, protocolUiTextsOf, protocolHelpOf } from '../../sim/protocol-catalog.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, type ImageShape } from '../drawing/shapes.ts';
import type { Frame, LogCellViewModel, NodeViewModel, BallotViewModel } from '../frame.ts';
import { EMPTY_CELL, isTermLabel, LOG_GAP_CELL, toBallotViewModel } from '../labels.ts';
import type { BoardScene } from './board-scene.ts';
import { drawCell, drawCheckpointBlock, drawCheckpointFrame } from './draw-cell.ts';
import { drawColumnMark } from './draw-log.ts';
import { listMessageMarks, listNodeMarks } from './cluster-legend.ts';

/** Every sample fits this area. */
export const SAMPLE_AREA = { width: 72, height: 30, text: 13 } as const;

type Mark = readonly [sample: readonly ImageShape[], meaning: string];

const { width, height, text } = SAMPLE_AREA;

const sampleBallot = ({ config }: Frame, round = 1): BallotViewModel | null =>
  toBallotViewModel({ round, node: isTermLabel(protocolUiTextsOf(config).exampleBallot) ? 0 : round });

export function buildLegend(frame: Frame, colors: ThemeColors): Readonly<Record<string, readonly Mark[]>> {
  const { unaware: _unaware, ...first } = frame.nodes[0]!;
  const nodes = [1, 2].map((id): NodeViewModel => ({ ...first, id, status: 'up', role: 'follower', cutTo: [] }));
  const { sides: _, ...unpartitioned } = frame;
  const scene = { frame: { ...unpartitioned, nodes, clients: [], flights: [], cuts: [] }, step: null, t: 1, progress: 1, colors };
  return { Log: listLogMarks(scene), Nodes: listNodeMarks(scene, SAMPLE_AREA), Messages: listMessageMarks(scene, SAMPLE_AREA) };
}

function listLogMarks({ frame, colors }: BoardScene): Mark[] {
  const t = protocolUiTextsOf(frame.config);
  const box = { w: width, h: height, text, colors };
  const cell = (state: LogCellViewModel['state'], ballot = sampleBallot(frame), isFaded = false) =>
    drawCell({ ...box, isFaded }, { ...EMPTY_CELL, state, ballot, text: 'x=4' });
  const checkpoint = (isUnsynced: boolean) =>
    drawCheckpointBlock(box, [t.checkpoint], { index: 2, values: ['x=4', 'y=2'], keyCount: 2, isUnsynced });
  const gapMarks: Mark[] = [
    [drawCell(box, LOG_GAP_CELL), `Empty, although the node knows of a later ${t.entry}`],
    [cell('applied', null), `Gray: the node has learned the ${t.chosen} value, but has no vote for it`],
  ];
  return [
    [drawCell(box, EMPTY_CELL), 'No entry'],
    [cell('written'), 'Written, but not synced: a crash can lose it'],
    [cell('voted'), `On disk, with its ${t.ballot}. The node does not know whether it is ${t.chosen}.`],
    [cell('chosen'), `Known to be ${t.chosen}. The dot means not applied yet.`],
    [cell('applied'), `${capitalize(t.chosen)} and applied`],
    [cell('applied', sampleBallot(frame, 2)), protocolHelpOf(frame.config).colors],
    [cell('voted', sampleBallot(frame), true), 'Faded: the node is down, or outside the new leader’s quorum'],
    [cell('written', sampleBallot(frame), true), 'Faded and not synced'],
    [cell('applied', sampleBallot(frame), true), `Faded and ${t.chosen}. A crashed node’s row shows only what its disk records.`],
    ...(protocolInfoOf(frame.config).supportsLogGaps ? gapMarks : []),
    [checkpoint(false), `A ${t.checkpoint} with its keys and values, in place of the entries that it covers`],
    [checkpoint(true), `A received ${t.checkpoint} that is not synced yet`],
    [[drawCheckpointFrame(box)], `Entries that a ${t.checkpoint} covers, but that are still in the log`],
    [drawColumnMark(box, 'focus'), 'What the step is about'],
    [[makeGroupShape(width / 2, 0, drawColumnMark(box, 'members'))], 'A membership change takes effect here'],
    [drawColumnMark(box, 'conflict'), `A violation, or different values that nodes take as ${t.chosen}`],
  ];
}
