// Places a token for each group of messages: a label or, in a crowd, a dot.
import { memoizeByObject } from '../../../base/index.ts';
import type { CenteredBox } from '../drawing/shapes.ts';
import { isNodeDown, type BoardScene } from './board-scene.ts';
import {
  boxesOf,
  boxOfAddress,
  coversNodeOrClients,
  directionOf,
  distanceBetween,
  distanceToBox,
  findFreeBox,
  keepInArea,
  overlapsAny,
  padBox,
  type ClusterLayout,
} from './cluster-layout.ts';
import { buildMessageLabel, type LabelStyle, type MessageLabel } from './message-label.ts';
import { boxOnTrack, DOT_SIZE, HEARTBEAT_SIZE, trackPointIndexAt, LANE_OFFSET, trackBetween, type Track } from './message-track.ts';
import {
  groupMessages,
  hasMessageFaded,
  isStationaryMessage,
  isRoutineHeartbeat,
  listVisibleMessages,
  toMessageGroup,
  UNCOUNTED_MESSAGE_OPACITY,
  type MessageGroup,
  type VisibleMessage,
} from './visible-messages.ts';
import { placeWaitingTokens } from './waiting-tokens.ts';

export interface MessageToken extends MessageGroup {
  readonly track: Track;
  /** On the track, unless the token makes way for another. */
  readonly box: CenteredBox;
  /** Null for a dot. */
  readonly label: MessageLabel | null;
}

type LabeledToken = MessageToken & { readonly label: MessageLabel };

/** With fewer tokens, each has the same claim to a label as the step's own. */
const MIN_CROWD = 5;
/** With this many labels, the messages that the step is not about become dots. On paper, the limit applies to all. */
const MAX_LABELS = { full: 8, compact: 5 } as const;
/** In a larger cluster, a label that repeats another has only the message's name. */
const MAX_NODES_WITH_REPEATED_LABELS = { promises: 5, others: 3, columns: 6 } as const;
/** In a larger cluster, the names of a broadcast would hide its sender. A copy without room on its own line is a dot. */
const MAX_NODES_WITH_NAMED_COPIES = 5;
/** Sizes in multiples of the text size. */
const TOKEN_GAP = 0.2;
const MAX_DETOUR = { main: 6, other: 3.5, copy: 1 } as const;
/** Oncoming labels start to move apart at this distance. */
const PASSING_DISTANCE = 2;
/** Limits the search for a free place, which runs on every animation frame. */
const MAX_OBSTACLES = 5;

function toLabeledToken(scene: BoardScene, layout: ClusterLayout, group: MessageGroup, style: LabelStyle): LabeledToken {
  const label = buildMessageLabel(scene, layout, group.members, style);
  const track = trackBetween(layout, group.message.from, group.message.to, label);
  return { ...group, label, track, box: boxOnTrack(layout, track, label, group.progress) };
}

/**
 * Sorts the tokens by their claim to a label: those that the step sends, those that rest, those about its slots, and the others. Of a
 * broadcast, the label goes to the message of a highlighted node, then to one with room to travel, and then to the first to arrive, which
 * the next step is usually about.
 */
function sortByPriority({ frame, step, traffic, highlight }: BoardScene, tokens: readonly LabeledToken[]): LabeledToken[] {
  const keysOf = memoizeByObject((token: LabeledToken): number[] => {
    const { flight, message, isSubject, track } = token;
    const isFutile = flight?.lostAt !== undefined || frame.nodes.some((node) => node.id === message.to && isNodeDown(node));
    // The reply that has just arrived keeps its place.
    if (isStationaryMessage(token)) return [1, -message.arrivesAt, 0, 0, 0, 0];
    // Without steps, no token rests. The last to arrive then keeps the label for the whole flight.
    const arrival = message.arrivesAt * (traffic === undefined ? 1 : -1);
    const isInFocus = flight !== undefined && step?.slots?.includes(flight.slot) === true;
    const highlightedEnds = highlight?.nodes.filter((node) => node === message.from || node === message.to).length ?? 0;
    return [
      isSubject ? 0 : isInFocus ? 2 : 3,
      -highlightedEnds,
      isSubject ? 0 : (flight?.sentAt ?? 0),
      Number(isFutile),
      Number(!track.isDirect),
      arrival,
    ];
  });
  const compare = (a: LabeledToken, b: LabeledToken): number => keysOf(a).reduce((order, key, i) => order || key - keysOf(b)[i]!, 0);
  return tokens.toSorted((a, b) => compare(a, b) || a.message.id - b.message.id);
}

/** Finds a free place for a token that does not travel. It stays on its own line, because on another it would seem to have another sender. */
function findPlaceOnLine(layout: ClusterLayout, token: MessageToken, taken: readonly CenteredBox[]): MessageToken {
  const wanted = trackPointIndexAt(token.track, token.progress);
  const indexes = [wanted, ...token.track.points.keys()].sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted));
  for (const index of indexes) {
    const track = { ...token.track, first: index, last: index };
    const box = boxOnTrack(layout, track, token.box, 0);
    if (!overlapsAny(padBox(box, layout.fontSize * TOKEN_GAP), taken) && !coversNodeOrClients(layout, box)) return { ...token, track, box };
  }
  return token;
}

/** Moves a label to the right of its lane while it passes an oncoming label, which does the same. */
function keepRight(layout: ClusterLayout, { message, box }: MessageToken, others: readonly MessageToken[]): CenteredBox {
  const gaps = others
    .filter((other) => other.message.from === message.to && other.message.to === message.from && message.from !== message.to)
    .map((other) => distanceToBox(box, { ...other.box, w: other.box.w + box.w, h: other.box.h + box.h }));
  const share = 1 - Math.min(...gaps) / (layout.fontSize * PASSING_DISTANCE);
  if (share <= 0) return box;
  const { x, y } = directionOf(boxOfAddress(layout, message.from), boxOfAddress(layout, message.to));
  const shift = share * ((Math.abs(y) * box.w + Math.abs(x) * box.h) / 2 + layout.fontSize * (TOKEN_GAP - LANE_OFFSET));
  return keepInArea({ ...box, x: box.x - y * shift, y: box.y + x * shift }, layout);
}

/** Returns the nearest free place within `reach`, or null. The place touches an obstacle, so a token slides around it without jitter. */
function findPlaceNear(layout: ClusterLayout, wanted: CenteredBox, taken: readonly CenteredBox[], reach: number): CenteredBox | null {
  const gap = layout.fontSize * TOKEN_GAP;
  const isFree = (box: CenteredBox): boolean => !overlapsAny(padBox(box, gap * 0.9), taken) && !coversNodeOrClients(layout, box);
  if (isFree(wanted)) return wanted;
  const obstacles = [...taken, ...layout.nodes.values(), layout.clients]
    .map((box) => ({ box, distance: distanceToBox(wanted, box) }))
    .sort((a, b) => a.distance - b.distance)
    .slice(0, MAX_OBSTACLES);
  const listStops = (axis: 'x' | 'y', size: 'w' | 'h'): number[] => [
    wanted[axis],
    ...obstacles.flatMap(({ box }) => [-1, 1].map((side) => box[axis] + side * ((box[size] + wanted[size]) / 2 + gap))),
  ];
  const ys = listStops('y', 'h');
  let best: CenteredBox | null = null;
  let bestDistance = reach * layout.fontSize;
  for (const x of listStops('x', 'w'))
    for (const y of ys) {
      const box = keepInArea({ x, y, w: wanted.w, h: wanted.h }, layout);
      const distance = distanceBetween(box, wanted);
      if (distance < bestDistance && isFree(box)) [best, bestDistance] = [box, distance];
    }
  return best;
}

interface LabelRequest {
  readonly token: LabeledToken;
  /** Whether an earlier label has the same text. */
  readonly isRepeated: boolean;
}

/** Orders the labels by priority: the step's messages first. Within each priority, labels that repeat another's text come last. */
function listLabelRequests(scene: BoardScene, layout: ClusterLayout, groups: readonly MessageGroup[]): LabelRequest[] {
  const texts = new Set<string>();
  const requests = sortByPriority(
    scene,
    groups.map((group) => toLabeledToken(scene, layout, group, 'full')),
  ).map((token) => {
    const text = token.label.lines.join('\n');
    const isRepeated = texts.has(text);
    // A label that has faded does not pass to another message of its broadcast.
    texts.add(text);
    const kind = layout.messageArea !== undefined ? 'columns' : token.message.detail?.kind === 'votes' ? 'promises' : 'others';
    const isShortened = isRepeated && layout.nodes.size > MAX_NODES_WITH_REPEATED_LABELS[kind];
    return { token: isShortened ? toLabeledToken(scene, layout, token, 'name') : token, isRepeated };
  });
  const rankOf = ({ token, isRepeated }: LabelRequest): number => (token.isSubject ? 0 : 2) + Number(isRepeated);
  return requests.filter(({ token }) => !hasMessageFaded(token)).sort((a, b) => rankOf(a) - rankOf(b));
}

function placeLabels(
  scene: BoardScene,
  layout: ClusterLayout,
  groups: readonly MessageGroup[],
  occupied: readonly CenteredBox[],
): MessageToken[] {
  const requests = listLabelRequests(scene, layout, groups);
  const moving = requests.map(({ token }) => token).filter((token) => !isStationaryMessage(token));
  const placed: MessageToken[] = [];
  const taken = [...occupied];
  const place = (token: LabeledToken, reach: number, isEssential: boolean): MessageToken | null => {
    const isStill = isStationaryMessage(token) || scene.isPrinted === true;
    // A resting label chooses its place on the line among the resting ones, so that passing traffic only nudges it.
    const wanted = isStill
      ? findPlaceOnLine(layout, token, scene.isPrinted === true ? taken : boxesOf(placed.filter(isStationaryMessage)))
      : { ...token, box: keepRight(layout, token, moving) };
    const near = findPlaceNear(layout, wanted.box, taken, reach);
    const box = near ?? (isEssential ? findFreeBox(layout, wanted.box, taken) : null);
    return box && { ...wanted, box };
  };
  for (const { token, isRepeated } of requests) {
    if ((!token.isSubject || scene.isPrinted === true) && placed.length >= MAX_LABELS[layout.isCompact ? 'compact' : 'full']) break;
    const isCopy = isRepeated && layout.nodes.size > MAX_NODES_WITH_NAMED_COPIES;
    const role = isCopy ? 'copy' : token.isSubject || requests.length < MIN_CROWD ? 'main' : 'other';
    const found =
      place(token, MAX_DETOUR[role], role === 'main' && !isRepeated) ??
      place(toLabeledToken(scene, layout, token, 'name'), MAX_DETOUR[role], role === 'main');
    // On paper, the figure's note has the full text of each arrow without a label.
    if (found === null || (scene.isPrinted === true && found.label?.style === 'name')) continue;
    placed.push(found);
    taken.push(found.box);
  }
  return placed;
}

/** The dot goes around `taken`, so that it can be selected. */
function placeDot(layout: ClusterLayout, item: MessageGroup, taken: readonly CenteredBox[]): MessageToken {
  const diameter = layout.fontSize * (isRoutineHeartbeat(item) ? HEARTBEAT_SIZE : DOT_SIZE);
  const size = { w: diameter, h: diameter };
  const track = trackBetween(layout, item.message.from, item.message.to, size);
  const box = boxOnTrack(layout, track, size, item.progress);
  return { ...item, label: null, track, box: findPlaceNear(layout, box, taken, Infinity) ?? findFreeBox(layout, box, taken) ?? box };
}

/** Returns the tokens of the visible messages, in the order in which to draw them. `isCrowded` omits passing traffic. */
export function placeTokens(scene: BoardScene, layout: ClusterLayout, isCrowded: boolean, texts: readonly CenteredBox[]): MessageToken[] {
  const visible = listVisibleMessages(scene);
  const isWaiting = ({ flight }: VisibleMessage): boolean => flight?.waits !== undefined && scene.isPrinted !== true;
  const waiting = placeWaitingTokens(scene, layout, visible.filter(isWaiting));
  const others = visible
    .filter((item) => !isWaiting(item) && (item.isSubject || !isCrowded))
    // Among messages that wait for a click, one that has ended fades, so that it does not look undelivered.
    .map((item) =>
      waiting.length > 0 && item.flight === undefined ? { ...item, opacity: item.opacity * UNCOUNTED_MESSAGE_OPACITY } : item,
    );
  const groups = groupMessages(others.filter((item) => !isRoutineHeartbeat(item)));
  const occupied = [...texts, ...waiting.map(({ box }) => padBox(box, layout.fontSize * TOKEN_GAP))];
  const tokens = placeLabels(scene, layout, groups, occupied);
  const labeled = new Set(tokens.map(({ members }) => members));
  for (const group of groups)
    if (!labeled.has(group.members) && !hasMessageFaded(group)) tokens.unshift(placeDot(layout, group, [...occupied, ...boxesOf(tokens)]));
  return [...others.filter(isRoutineHeartbeat).map((item) => placeDot(layout, toMessageGroup([item]), [])), ...tokens, ...waiting];
}

/** The part of a token that selects one message. */
export interface MessageTarget extends VisibleMessage {
  readonly box: CenteredBox;
  /** The other messages of the token. */
  readonly companions: readonly VisibleMessage[];
}

/** Each message of a shared label gets its line, and the first also the title. Messages in one line divide its width. */
export const listMessageTargets = (tokens: readonly MessageToken[]): MessageTarget[] =>
  tokens.flatMap(({ members, box, label }) => {
    const lines = label?.memberLines ?? members.map(() => 0);
    const pitch = box.h / (label?.lines.length ?? 1);
    return members.map((member, i) => {
      const line = lines[i]!;
      const top = line === Math.min(...lines) ? 0 : line * pitch;
      const bottom = line === Math.max(...lines) ? box.h : (line + 1) * pitch;
      const inLine = members.filter((_, other) => lines[other] === line);
      const w = box.w / inLine.length;
      const part = { x: box.x - box.w / 2 + (inLine.indexOf(member) + 0.5) * w, y: box.y + (top + bottom - box.h) / 2, w, h: bottom - top };
      return { ...member, box: part, companions: members.filter((other) => other !== member) };
    });
  });

/** Returns a full label beside the dot or the name that the user points at. It moves no token. */
export function placeTooltip(scene: BoardScene, layout: ClusterLayout, tokens: readonly MessageToken[]): MessageToken[] {
  const pointed = tokens.find(
    ({ members, label }) => label?.style !== 'full' && members.some(({ message }) => message.id === scene.pointedFlight),
  );
  if (pointed === undefined) return [];
  const label = buildMessageLabel(scene, layout, pointed.members, 'full');
  const { x, y, h } = padBox(pointed.box, layout.fontSize * 0.2);
  const offset = ((y < layout.center.y ? 1 : -1) * (h + label.h)) / 2;
  return [{ ...pointed, label, box: keepInArea({ x, y: y + offset, w: label.w, h: label.h }, layout) }];
}
