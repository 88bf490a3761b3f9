// The legend of the board. Its samples come from the functions that draw the board, and a test checks that it has every drawn style.
import { capitalize } from '../../../base/format.ts';
import { protocolInfoOf, protocolUiTextsOf, protocolHelpOf } from '../../sim/protocol-catalog.ts';
import { nodeColor, type ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import type { DiskRecordViewModel, Frame, LogCellViewModel, MessageViewModel, NodeViewModel, BallotViewModel } from '../frame.ts';
import { EMPTY_CELL, isTermLabel, LOG_GAP_CELL, toBallotViewModel } from '../labels.ts';
import type { BoardScene } from './board-scene.ts';
import { boxShape, type ClusterLayout } from './cluster-layout.ts';
import { drawCell, drawCheckpointBlock, drawCheckpointFrame } from './draw-cell.ts';
import { drawCuts } from './draw-cluster.ts';
import { drawLostRecords, drawReplay, drawSyncedRecord, drawUnsyncedRecords } from './draw-disk.ts';
import { drawTraffic } from './draw-flows.ts';
import { drawGroupBox } from './draw-groups.ts';
import { drawColumnMark } from './draw-log.ts';
import { drawMessages } from './draw-messages.ts';
import { cardStyle, drawTimer, drawWaitingReply } from './draw-node.ts';
import type { StepMessage } from './step.ts';

/** Every sample fits this area. */
export const SAMPLE_AREA = { width: 72, height: 30, text: 13 } as const;

type Mark = readonly [sample: readonly ImageShape[], meaning: string];

const { width, height, text } = SAMPLE_AREA;
const centeredBox = (w: number, h = text * 1.3): CenteredBox => ({ x: width / 2, y: height / 2, w, h });
/** Two nodes at the left and right edge. */
const LINK: ClusterLayout = {
  text,
  minText: text,
  isCompact: true,
  isWide: false,
  diskHeight: 0,
  cards: new Map([0, width].map((x, i) => [i + 1, { x, y: height / 2, w: 1, h: 1 }])),
};

const sampleBallot = ({ config }: Frame, round = 1): BallotViewModel | null =>
  toBallotViewModel({ round, node: isTermLabel(protocolUiTextsOf(config).exampleBallot) ? 0 : round });

export function buildLegend(frame: Frame, colors: ThemeColors): Readonly<Record<string, readonly Mark[]>> {
  const { unaware: _unaware, ...first } = frame.nodes[0]!;
  const nodes = [1, 2].map((id): NodeViewModel => ({ ...first, id, status: 'up', role: 'follower', cutTo: [] }));
  const { sides: _, ...unpartitioned } = frame;
  const scene = { frame: { ...unpartitioned, nodes, clients: [], flights: [], cuts: [] }, step: null, t: 1, progress: 1, colors };
  return { Log: listLogMarks(scene), 'Nodes and disks': listNodeMarks(scene), Messages: listMessageMarks(scene) };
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

function listNodeMarks(scene: BoardScene): Mark[] {
  const { frame, colors: c } = scene;
  const t = protocolUiTextsOf(frame.config);
  const card = (node: Partial<NodeViewModel>) => {
    const style = cardStyle(scene, { ...frame.nodes[0]!, membership: 'member', ...node }, nodeColor(c, 1), text);
    return [boxShape(centeredBox(width, height), text * 0.6, style)];
  };
  const record: DiskRecordViewModel = { kind: 'entry', label: '', ballot: sampleBallot(frame) };
  const [narrow, wide] = [centeredBox(text * 0.7), centeredBox(text * 4)];
  return [
    [card({ role: 'leader' }), `A leader, in the color of its ${t.ballot}`],
    [card({ role: 'candidate' }), 'A candidate'],
    [card({ membership: 'learner' }), 'A node that does not vote: a learner, a proposer or a removed member'],
    [card({ status: 'paused' }), 'A paused node'],
    [card({ cutTo: [2] }), 'An isolated node'],
    [card({ status: 'crashed' }), 'A node that is down'],
    [[makeGroupShape(width / 2, height / 2, drawTimer(c, text * 1.3, 0.7))], 'Election timer: the emptiest ring expires first'],
    [drawSyncedRecord(c, narrow, record), 'Synced log entry'],
    [drawSyncedRecord(c, narrow, { ...record, kind: 'ballot' }), `Synced ${t.records.promise}`],
    [drawSyncedRecord(c, centeredBox(text * 1.5), { ...record, kind: 'checkpoint' }), `Synced ${t.checkpoint}`],
    [drawSyncedRecord(c, narrow, { ...record, isDamaged: true }), 'Damaged record'],
    [drawUnsyncedRecords(c, wide, record.ballot, 0.5), 'Records that a crash can lose. The box fills up during fsync.'],
    [drawLostRecords(c, wide), 'Records that the crash lost'],
    [[drawReplay(c, wide, 1)], 'A restarted node replays its disk'],
    [[drawWaitingReply(c, wide, text)], 'A message that waits for fsync'],
    [[drawGroupBox(c, wide, c.ok)], 'A side of a partition with a quorum'],
    [[drawGroupBox(c, wide, c.bad)], 'A side without a quorum'],
    [[drawGroupBox(c, wide, nodeColor(c, 1))], 'One of the two quorums that overlap when a leader takes over'],
  ];
}

function listMessageMarks(scene: BoardScene): Mark[] {
  const { frame } = scene;
  const [t, help] = [protocolUiTextsOf(frame.config), protocolHelpOf(frame.config)];
  const message = { id: 1, from: 1, to: 2, ballot: sampleBallot(frame) };
  const times = { sentAt: -1e6, arrivesAt: 1e6, sentBy: 0 };
  const unlabeled = { type: '', label: '', command: '', slot: 0, fields: [], duplicate: false };
  const request: MessageViewModel = { ...message, ...times, ...unlabeled, shape: 'phase2', answer: false };
  const withFrame = (changes: Partial<Frame>): BoardScene => ({ ...scene, frame: { ...frame, ...changes } });
  const arrow = (fate: StepMessage['fate']) => drawMessages(scene, LINK, SAMPLE_AREA, [{ ...message, name: '', detail: '', fate }]).arrows;
  const traffic = (flights: readonly MessageViewModel[], showsCounts = false) => {
    const { arrows, tags } = drawTraffic(withFrame({ flights }), { showsCounts }, LINK, SAMPLE_AREA);
    return [makeGroupShape(0, -text * 0.45, [...arrows.slice(1), ...tags])];
  };
  const symbol = (flight: Partial<MessageViewModel>) => traffic([{ ...request, ...flight }]);
  const lines = (changes: Partial<Frame>) => drawTraffic(withFrame(changes), { showsCounts: false }, LINK, SAMPLE_AREA).arrows;
  const waiting = { id: 1, to: 2, state: 'waiting' } as Frame['clients'][number];
  const cut = (cuts: Frame['cuts']) => drawCuts(withFrame({ cuts }), LINK);
  return [
    [arrow('sent'), 'A message that the step is about'],
    [arrow('late'), 'A message that the step did not wait for'],
    [arrow('lost'), 'A lost message'],
    [drawMessages(withFrame({ flights: [{ ...request, shape: 'heartbeat' }] }), LINK, SAMPLE_AREA, []).arrows, 'Another message in flight'],
    [cut([[1, 2]]), 'A link that is cut in one direction. Without the arrowhead, both directions are cut.'],
    [symbol({ shape: 'phase1' }), `${help.election}. This and the following symbols appear in All panels.`],
    [symbol({}), help.replication],
    [symbol({ answer: true }), 'A request is hollow, and its reply is filled'],
    [[makeGroupShape(0, -text * 0.9, symbol({ shape: 'client', ballot: null }))], 'Client request'],
    [symbol({ shape: 'catch-up' }), 'Catch-up'],
    [symbol({ shape: 'catch-up', type: 'InstallCheckpoint' }), `A ${t.checkpoint}, which fills up as it travels`],
    [symbol({ shape: 'heartbeat' }), 'Heartbeat'],
    [symbol({ waits: 0 }), 'A message that waits for you to deliver it'],
    [lines({ nodes: frame.nodes.map((node) => ({ ...node, status: 'crashed' })) }), 'A link to a crashed node'],
    [lines({ nodes: [], clients: [waiting] }), 'A client waits for this node'],
    [traffic([request, request, request], true), 'At high speed, the number of messages in flight on a link'],
  ];
}
