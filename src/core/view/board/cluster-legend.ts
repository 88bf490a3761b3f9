// The legend's entries for the cluster. Their samples come from the functions that draw the board.
import { termsOf, modeOf } from '../../sim/protocol/protocol-catalog.ts';
import { ballotColor, mixColors } from '../drawing/colors.ts';
import { makeGroupShape, type ImageShape } from '../drawing/shapes.ts';
import type { Frame, MessageViewModel, NodeViewModel } from '../frame.ts';
import { toStepMessage, type BoardArea, type BoardScene } from './board-scene.ts';
import { boxShape, type ClusterLayout } from './cluster-layout.ts';
import { drawPerson } from './draw-clients.ts';
import { drawRetrySymbol } from './draw-command-rows.ts';
import { drawCounts, drawCuts } from './draw-flows.ts';
import { drawPartition, QUORUM_TINT } from './draw-groups.ts';
import { drawMessages } from './draw-messages.ts';
import { drawNode } from './draw-node.ts';
import { drawStatusLine } from './draw-notes.ts';
import { listChipVariants } from './message-chips.ts';
import { MARK_SIZES, placeChips, type MessageToken } from './message-tokens.ts';
import { pointOnTrack, trackBetween } from './message-track.ts';
import type { NodeNote } from './node-notes.ts';
import type { StepMessage } from './step.ts';
import { drawBar, type BarPart } from './time-bar.ts';

export type LegendEntry = readonly [sample: readonly ImageShape[], meaning: string];

/** Only its color is drawn. */
const SAMPLE_BALLOT = { round: 1, node: 1, text: '' };

/** Returns a layout with two invisible nodes, at the left and the right edge. */
export function layOutLegendSample({ width, height, fontSize }: BoardArea): ClusterLayout {
  const nodes = new Map([0, width].map((x, i) => [i + 1, { x, y: height / 2, w: 0, h: 0 }]));
  const sizes = { width, height, fontSize, smallFontSize: fontSize * 0.9, minFontSize: fontSize * 0.7, isCompact: true, radius: 0 };
  return { ...sizes, center: { x: width / 2, y: height / 2 }, nodes, clients: { x: 0, y: 0, w: 0, h: 0 } };
}

/** The scene's frame has two running followers. */
export function listNodeLegendEntries(scene: BoardScene, area: BoardArea): LegendEntry[] {
  const { frame, colors: c } = scene;
  const terms = termsOf(frame.config);
  const layout = layOutLegendSample(area);
  const box = { ...layout.center, w: area.width * 0.8, h: area.fontSize * 1.5 };
  const single = { ...layout, fontSize: area.fontSize * 0.8, radius: area.height / 2, nodes: new Map([[1, box]]) };
  const node = (changes: Partial<NodeViewModel>): ImageShape[] => [
    drawNode(scene, single, { ...frame.nodes[0]!, membership: 'member', ballot: SAMPLE_BALLOT, timeout: null, ...changes }),
  ];
  const color = ballotColor(c, SAMPLE_BALLOT);
  const note = (wording: string, fields: Pick<NodeNote, 'kind' | 'dots'>): ImageShape[] =>
    drawStatusLine(c, layout, { parts: [{ note: { color, wordings: [], ...fields }, wording }], box: { ...box, x: area.width * 0.85 } });
  const sides = (['reached', 'too-few-nodes'] as const).map((status, i) => ({
    nodes: [i + 1],
    size: '',
    quorums: { election: status, write: status },
  }));
  const pair = {
    ...layout,
    radius: area.height * 0.3,
    nodes: new Map([1, 2].map((id) => [id, { ...box, x: area.width * (id / 2 - 0.25) }])),
  };
  const timeout = { setAt: 0, dueAt: 1.4 * frame.config.electionTimeoutMicros };
  const bar = (kinds: readonly BarPart['kind'][], isBroken = false): ImageShape[] => {
    const parts = kinds.map((kind) => ({ kind, width: box.w / kinds.length, isBroken }));
    return drawBar(c, parts, box.x - box.w / 2, box.y, area.fontSize * 0.7);
  };
  const timed = { ...scene, frame: { ...frame, nodes: [] } };
  return [
    [node({ role: 'leader' }), `The leader, in the color of its ${terms.ballot.singular}`],
    [
      [drawNode(timed, single, { ...frame.nodes[0]!, membership: 'member', ballot: SAMPLE_BALLOT, timeout })],
      'A follower. The ring is its election timer, and the emptiest ring expires first.',
    ],
    [
      [makeGroupShape(-area.width * 0.3, 0, node({ role: 'candidate' })), ...note('', { kind: 'role', dots: { filled: 1, count: 2 } })],
      `A candidate, with a dot for each ${terms.promise.singular} that it needs. Filled dots have arrived.`,
    ],
    [node({ membership: 'learner' }), 'A node that is not a member, such as a learner'],
    [node({ status: 'paused' }), 'A paused node. Its messages wait in the network.'],
    [node({ status: 'crashed' }), 'A node that is down'],
    [[drawPerson((area.width - area.height) / 2, 0, area.height, c.ink2)], 'The clients and their latest commands'],
    [bar(['network', 'fsync', 'waiting']), 'A command’s time on the network, in fsync, and waiting for anything else'],
    [bar(['pending'], true), 'A command without a reply. A bar with a break is too long to draw to scale.'],
    [bar(['undivided']), 'A command’s time without a breakdown, for a simulated client or under heavy load'],
    [[drawRetrySymbol(box.x - area.fontSize / 2, box.y - area.fontSize / 2, area.fontSize, c.ink2)], 'The client timed out, and retried'],
    [
      drawPartition({ ...scene, frame: { ...frame, sides } }, pair),
      'The sides of a partition: gray with a quorum, and red without. The clients are on neither side.',
    ],
    [
      [boxShape(box, box.h / 2, { fill: mixColors(color, QUORUM_TINT, c.surface) })],
      'At a takeover, the outer band marks the earlier quorum, and the inner band the new one',
    ],
  ];
}

export function listMessageLegendEntries(scene: BoardScene, area: BoardArea): LegendEntry[] {
  const layout = layOutLegendSample(area);
  const route = { id: 1, from: 1, to: 2, sentBy: 0, sentAt: 0, arrivesAt: 1, duplicate: false };
  const content = { type: '', label: '', command: '', slot: 0, fields: [], ballot: SAMPLE_BALLOT };
  const request: MessageViewModel = {
    ...route,
    ...content,
    content: { name: '', isReply: false, detail: null },
    shape: 'phase2',
    answer: false,
  };
  const track = trackBetween(layout, 1, 2, false);
  const token = (
    mark: MessageToken['mark'],
    changes: Partial<StepMessage> = {},
    share = 0.55,
    role: MessageToken['role'] = 'named',
  ): ImageShape[] => {
    const size = area.fontSize * MARK_SIZES[mark === 'dot' ? 'dot' : 'arrow'];
    const place = { mark, track, share, box: { ...pointOnTrack(track, share), w: size, h: size }, progress: 0, opacity: 1, label: null };
    const message = { ...toStepMessage(request), ...changes };
    const [chips] = listChipVariants(layout, message);
    const withChips = chips && { chips, box: placeChips(layout, track, share, chips) };
    const { lines, tokens } = drawMessages(scene, layout, [
      { ...place, ...withChips, message, flight: request, isSubject: true, role, isDoomed: false },
    ]);
    return [...lines, ...tokens];
  };
  const withFrame = (changes: Partial<Frame>): BoardScene => ({ ...scene, frame: { ...scene.frame, ...changes } });
  const counts = drawCounts(withFrame({ flights: [request, request, request] }), layout);
  const { hasLeader } = modeOf(scene.frame.config);
  const color = `the color of its ${termsOf(scene.frame.config).ballot.singular}`;
  const dots = (role: MessageToken['role']): ImageShape[] => [
    ...token('dot', {}, 0.35, role),
    ...token('dot', { isReply: true }, 0.65, role),
  ];
  const routine: LegendEntry[] = hasLeader ? [[dots('routine'), 'Gray: heartbeats, and the traffic of background clients']] : [];
  return [
    [token('arrow'), 'A request, with a dashed line ahead of it. The arrows of a broadcast share one label.'],
    [token('arrow', { isReply: true }), 'A reply'],
    [token('arrow', { detail: { kind: 'value', value: hasLeader ? 'x=4' : 'tea' } }, 0.8), `The value that a message carries, in ${color}`],
    [dots('other'), `Another message, in ${color}. Point at a dot, or tap it, for its label.`],
    ...routine,
    [token('arrow', { fate: 'lost' }), 'A lost message'],
    [token('waiting'), 'A waiting message. Click to deliver it; right-click or hold to drop or duplicate it.'],
    [
      drawCuts(withFrame({ cuts: [[1, 2]] }), layout),
      'A link that is cut in one direction. Without the arrowhead, both directions are cut, as in a partition.',
    ],
    [
      [makeGroupShape(0, -area.fontSize / 2, [...counts.lines, ...counts.tokens])],
      'The number of messages on a link, if they are too fast or too many to follow',
    ],
  ];
}
