// Decides where each message is at the scene's time, and whether its token is a full label, a disc with an initial, or a dot.
import { isClient, memoizeByObject } from '../../../base/index.ts';
import type { CenteredBox, Point } from '../drawing/shapes.ts';
import { elapsedFraction, messageOpacity, messageProgress, snapMessageProgress } from '../flight-motion.ts';
import type { MessageViewModel } from '../frame.ts';
import { isNodeDown, toStepMessage, type BoardScene } from './board-scene.ts';
import {
  boxesOf,
  coversNodeOrClients,
  directionOf,
  distanceBetween,
  distanceToBox,
  keepInArea,
  overlapsAny,
  padBox,
  pointBetween,
  type ClusterLayout,
} from './cluster-layout.ts';
import { hides } from './conclusions.ts';
import { buildMessageLabel, type MessageLabel } from './message-label.ts';
import { boxOnTrack, DISC_SIZE, DOT_SIZE, indexOnTrack, trackBetween, type Track } from './message-track.ts';
import type { Step, StepMessage } from './step.ts';
import { maxLinkDelay } from '../../sim/regions.ts';
import { placeWaitingTokens } from './waiting-tokens.ts';

export interface VisibleMessage {
  readonly message: StepMessage;
  /** Set while the message is in flight. */
  readonly flight: MessageViewModel | undefined;
  /** Whether the step is about the message. */
  readonly isSubject: boolean;
  /** From 0 at the sender to 1 at the receiver. */
  readonly progress: number;
  readonly opacity: number;
}

export interface MessageToken extends VisibleMessage {
  readonly track: Track;
  readonly box: CenteredBox;
  /** Null for a disc or a dot. */
  readonly label: MessageLabel | null;
}

type LabeledToken = MessageToken & { readonly label: MessageLabel };

/** More labels than this would hide the cluster. */
const MAX_LABELS = 6;
/** In a larger cluster, messages that say the same share one label. */
const MAX_NODES_WITH_REPEATED_LABELS = { promises: 5, others: 3, columns: 6 } as const;
/** In multiples of the text size. */
const TOKEN_GAP = 0.2;
const LOST_PROGRESS = 0.5;
/** For a message that the step's decision did not wait for. */
const UNCOUNTED_OPACITY = 0.5;

export const isDot = ({ flight, isSubject }: VisibleMessage): boolean =>
  flight?.shape === 'heartbeat' && flight.waits === undefined && !isSubject;

/** Once time passes, a message at a node makes way for that node's next message, or else fades before such a message could arrive. */
function restingOpacity({ frame, t }: BoardScene, step: Step, { to, fate, arrivesAt }: StepMessage): number {
  if (t <= step.at) return 1;
  const since = fate === 'sent' ? Math.max(step.at, arrivesAt) : step.at;
  const isAnswered = frame.flights.some((flight) => flight.from === to && flight.sentAt >= since && flight.shape !== 'heartbeat');
  if (isAnswered && fate !== 'lost' && !isClient(to)) return 0;
  const lifetime = isClient(to) ? frame.config.heartbeatMicros : maxLinkDelay(frame.config) * (fate === 'lost' ? 1 : 0.5);
  return 1 - elapsedFraction(since + lifetime / 2, since + lifetime, t);
}

const hasFaded = ({ flight, opacity }: VisibleMessage): boolean => flight === undefined && opacity === 0;

/** Returns the messages in flight, and those of the step that have ended. */
function listVisibleMessages(scene: BoardScene): VisibleMessage[] {
  const { frame, step, t, traffic } = scene;
  const subjects = new Map(step?.messages?.map((message) => [message.id, message]));
  const isAtStep = step?.event === frame.event && t === frame.at;
  // The messages of the last event wait if one of its later steps may be about them, or if they could answer a question.
  const hidesNewest = isAtStep && (hides(scene, 'decisions') || frame.board?.later[0]?.event === frame.event);
  const isCut = (m: StepMessage): boolean => m.isDropped === true || frame.cuts.some(([from, to]) => from === m.from && to === m.to);
  const visible: VisibleMessage[] = [];
  for (const flight of frame.flights) {
    const subject = subjects.get(flight.id);
    subjects.delete(flight.id);
    const isClickable = flight.waits !== undefined && !hides(scene, 'decisions');
    const isWithheld = !isClickable && flight.sentBy === frame.event - 1 && (hidesNewest || (isAtStep && flight.shape === 'heartbeat'));
    const isLeftOutOfPrint = scene.isPrinted === true && (step !== null || flight.shape === 'heartbeat');
    if (subject === undefined && (isLeftOutOfPrint || isWithheld)) continue;
    const isUncounted =
      subject === undefined ? step?.takeover !== undefined && flight.content?.detail?.kind === 'votes' : subject.fate === 'late';
    // Paper cannot show the loss when it happens.
    const isDoomed = scene.isPrinted === true && subject !== undefined && isCut(subject);
    const progress = scene.isPrinted === true ? 0.5 : messageProgress(flight, t);
    visible.push({
      message: isDoomed ? { ...subject, fate: 'lost' } : (subject ?? toStepMessage(flight)),
      flight,
      isSubject: subject !== undefined && subject.fate !== 'late',
      progress: traffic?.isMotionReduced === true ? snapMessageProgress(progress) : progress,
      opacity: messageOpacity(flight, t) * (isAtStep && isUncounted ? UNCOUNTED_OPACITY : 1),
    });
  }
  const isRecent = step !== null && t - step.at < frame.config.heartbeatMicros + 2 * maxLinkDelay(frame.config);
  // Once a new leader's proposals are on their way, they take the place of the promises, which the log still lists.
  const hasProposed = (step?.takeover?.proposals.length ?? 0) > 0 && !hidesNewest && scene.isPrinted !== true;
  for (const message of isRecent ? subjects.values() : []) {
    const isReceiverDown = frame.nodes.some((node) => node.id === message.to && isNodeDown(node));
    const mayBeMissing = message.isLostInTransit === true || isReceiverDown || isCut(message) || frame.flightCount > frame.flights.length;
    if (message.fate === 'arrived' && hasProposed) continue;
    if (message.fate === 'late' || (message.fate === 'sent' && mayBeMissing)) continue;
    const progress = message.fate === 'lost' && !isReceiverDown ? LOST_PROGRESS : 1;
    visible.push({ message, flight: undefined, isSubject: true, progress, opacity: restingOpacity(scene, step!, message) });
  }
  return visible.filter(({ message, flight }) => message.from !== message.to || traffic !== undefined || flight?.waits !== undefined);
}

function toLabeledToken(scene: BoardScene, layout: ClusterLayout, visible: VisibleMessage): LabeledToken {
  const label = buildMessageLabel(scene, layout, visible.message);
  const track = trackBetween(layout, visible.message.from, visible.message.to, label);
  return { ...visible, label, track, box: boxOnTrack(layout, track, label, visible.progress) };
}

/** Whether the message had already ended at its step. Such a token does not move. */
const isResting = ({ flight, message }: VisibleMessage): boolean => flight === undefined && message.fate !== 'sent';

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
    if (isResting(token)) return [1, -message.arrivesAt, 0, 0, 0, 0];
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
function findPlaceOnLine<T extends MessageToken>(layout: ClusterLayout, token: T, taken: readonly CenteredBox[]): T {
  const wanted = indexOnTrack(token.track, token.progress);
  const indexes = [wanted, ...token.track.points.keys()].sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted));
  for (const index of indexes) {
    const track = { ...token.track, first: index, last: index };
    const box = boxOnTrack(layout, track, token.box, 0);
    if (!overlapsAny(box, taken) && !coversNodeOrClients(layout, box)) return { ...token, track, box };
  }
  return token;
}

function grantLabels(scene: BoardScene, layout: ClusterLayout, candidates: readonly LabeledToken[]): LabeledToken[] {
  const granted: LabeledToken[] = [];
  const texts = new Set<string>();
  /** Resting labels make room only for each other, so that passing traffic does not move them. */
  const resting: CenteredBox[] = [];
  /** Other traffic has no label here, because the cross of a lost message would seem to belong to it. */
  const losses = boxesOf(candidates.filter((token) => token.message.fate === 'lost' && !hasFaded(token)));
  for (const candidate of candidates) {
    const text = candidate.label.lines.join('\n');
    const limit = MAX_NODES_WITH_REPEATED_LABELS[candidate.message.detail?.kind === 'votes' ? 'promises' : 'others'];
    const isRepeated =
      texts.has(text) && layout.nodes.size > (layout.channel === undefined ? limit : MAX_NODES_WITH_REPEATED_LABELS.columns);
    // A label that has faded or is blocked does not pass to another message of its broadcast.
    texts.add(text);
    if (isRepeated || hasFaded(candidate) || granted.length === MAX_LABELS) continue;
    const isStill = isResting(candidate) || scene.isPrinted === true;
    const token = isStill ? findPlaceOnLine(layout, candidate, resting) : candidate;
    if (isStill) resting.push(padBox(token.box, layout.text * 0.15));
    const taken = [...boxesOf(granted), ...(token.isSubject ? [] : losses)];
    if (!overlapsAny(token.box, taken) && !coversNodeOrClients(layout, token.box)) granted.push(token);
  }
  return granted;
}

/** If the resting labels do not all fit in their order of priority, those with the shortest lines choose first. */
function chooseLabels(scene: BoardScene, layout: ClusterLayout, candidates: readonly LabeledToken[]): LabeledToken[] {
  const sorted = sortByPriority(scene, candidates);
  const preferred = grantLabels(scene, layout, sorted);
  const countTexts = (tokens: readonly LabeledToken[]): number =>
    new Set(tokens.filter(isResting).map(({ label }) => label.lines.join())).size;
  if (countTexts(preferred) === countTexts(sorted)) return preferred;
  const lengthOf = ({ track }: LabeledToken): number => distanceBetween(track.points[0]!, track.points.at(-1)!);
  const resting = sorted.filter(isResting).sort((a, b) => lengthOf(a) - lengthOf(b));
  const alternative = grantLabels(scene, layout, sorted.toSpliced(sorted.findIndex(isResting), resting.length, ...resting));
  return countTexts(alternative) > countTexts(preferred) ? alternative : preferred;
}

/** Returns the unit vector across a link that points out of the ring, where there is less traffic. */
function outwardDirection({ center }: ClusterLayout, { points }: Track): Point {
  const [from, to] = [points[0]!, points.at(-1)!];
  const { x, y } = directionOf(from, to);
  const isCenterOnRight = x * (center.y - from.y) > y * (center.x - from.x);
  return isCenterOnRight ? { x: y, y: -x } : { x: -y, y: x };
}

/** A disc follows the track of a label that goes its way. It moves aside by as much as it takes to pass the other tokens on its link. */
function toSmallToken(layout: ClusterLayout, visible: VisibleMessage, others: readonly MessageToken[]): MessageToken {
  const { from, to } = visible.message;
  const diameter = layout.text * (isDot(visible) ? DOT_SIZE : DISC_SIZE);
  const size = { w: diameter, h: diameter };
  // In a larger ring, a disc that evaded an oncoming label would land on the link of another node.
  const isOnLink = ({ message }: MessageToken): boolean =>
    (message.from === from && message.to === to) || (layout.nodes.size <= 3 && message.from === to && message.to === from);
  const labels = isDot(visible) ? [] : others.filter((other) => other.label !== null && isOnLink(other));
  const track = trackBetween(layout, from, to, labels.find(({ message }) => message.from === from)?.label ?? size);
  const box = boxOnTrack(layout, track, size, visible.progress);
  const aside = outwardDirection(layout, track);
  let [pastDiscs, pastLabel] = [0, 0];
  for (const disc of others.filter((other) => other.label === null && other.track === track))
    pastDiscs += Math.max(0, diameter - distanceBetween(box, boxOnTrack(layout, track, size, disc.progress)));
  for (const label of labels) {
    const { w, h } = padBox(label.box, diameter / 2 + layout.text * TOKEN_GAP);
    const reach = Math.min(w / (Math.abs(aside.x) + 0.001), h / (Math.abs(aside.y) + 0.001)) / 2;
    pastLabel = Math.max(pastLabel, reach * Math.min(1, 2 - distanceToBox(box, label.box) / (diameter / 2)));
  }
  const shift = pastLabel + Math.min(2 * diameter, pastDiscs);
  const shifted = { ...box, x: box.x + aside.x * shift, y: box.y + aside.y * shift };
  return { ...visible, label: null, track, box: moveOffNodes(layout, shifted) };
}

/** Moves a box toward the center of the ring until it covers neither a node nor the clients. */
function moveOffNodes(layout: ClusterLayout, wanted: CenteredBox): CenteredBox {
  const start = keepInArea(wanted, layout);
  const distance = distanceBetween(start, layout.center);
  for (let moved = 0; moved < distance; moved++) {
    const box = { ...start, ...pointBetween(start, layout.center, moved / distance) };
    if (!coversNodeOrClients(layout, box)) return box;
  }
  return start;
}

/** A heartbeat fades while it passes a text. If the text made way instead, it would flicker with every beat. */
export function fadeDotsNear({ text }: ClusterLayout, tokens: readonly MessageToken[], texts: readonly CenteredBox[]): MessageToken[] {
  return tokens.map((token) => {
    if (!isDot(token)) return token;
    const gap = Math.min(...texts.map((box) => distanceToBox(token.box, box))) - token.box.w / 2;
    return { ...token, opacity: token.opacity * Math.max(0, Math.min(1, gap / (text * TOKEN_GAP))) };
  });
}

/** Returns one token for each visible message, in the order in which to draw them. `isCrowded` omits passing traffic. */
export function placeTokens(scene: BoardScene, layout: ClusterLayout, isCrowded: boolean): MessageToken[] {
  const visible = listVisibleMessages(scene);
  const isWaiting = ({ flight }: VisibleMessage): boolean => flight?.waits !== undefined && scene.isPrinted !== true;
  const waiting = placeWaitingTokens(scene, layout, visible.filter(isWaiting));
  const others = placeOtherTokens(
    scene,
    layout,
    visible.filter((item) => !isWaiting(item) && (item.isSubject || !isCrowded)),
  );
  if (waiting.length === 0) return others;
  // Among messages that wait for a click, one that has ended fades, so that it does not look undelivered.
  const ended = others.filter(({ flight, box }) => flight === undefined && !overlapsAny(box, boxesOf(waiting)));
  const faded = ended.map((token) => ({ ...token, opacity: token.opacity * UNCOUNTED_OPACITY }));
  return [...faded, ...others.filter(({ flight }) => flight !== undefined), ...waiting];
}

function placeOtherTokens(scene: BoardScene, layout: ClusterLayout, visible: readonly VisibleMessage[]): MessageToken[] {
  const candidates = visible.filter((item) => !isDot(item)).map((item) => toLabeledToken(scene, layout, item));
  const labeled = chooseLabels(scene, layout, candidates);
  const unlabeled = visible.filter((item) => !hasFaded(item) && !labeled.some(({ message }) => message === item.message));
  const small: MessageToken[] = [];
  for (const item of unlabeled) if (!isResting(item)) small.push(toSmallToken(layout, item, [...labeled, ...small]));
  // A resting disc avoids the places that the other tokens had at the step, so that passing traffic does not move it.
  const taken = [...labeled, ...small].flatMap((token) => boxAtStep(scene, layout, token) ?? []);
  for (const item of unlabeled.filter(isResting)) {
    const token = findPlaceOnLine(layout, toSmallToken(layout, item, []), taken);
    small.push(token);
    taken.push(token.box);
  }
  return [...small.filter(isDot), ...small.filter((token) => !isDot(token)), ...labeled];
}

/** Returns where a resting token is, or where a message that was sent at the step started. Returns null for any other token. */
function boxAtStep({ step }: BoardScene, layout: ClusterLayout, token: MessageToken): CenteredBox | null {
  if (isResting(token)) return token.box;
  return step !== null && token.flight?.sentAt === step.at && !isDot(token) ? boxOnTrack(layout, token.track, token.box, 0) : null;
}

/** Returns a label beside the disc or dot that the user points at. It moves no token. */
export function placeTooltip(scene: BoardScene, layout: ClusterLayout, tokens: readonly MessageToken[]): MessageToken[] {
  const pointed = tokens.find(({ message, label }) => message.id === scene.traffic?.pointedFlight && label === null);
  if (pointed === undefined) return [];
  const label = buildMessageLabel(scene, layout, pointed.message);
  const { x, y, h } = padBox(pointed.box, layout.text * 0.2);
  const offset = ((y < layout.center.y ? 1 : -1) * (h + label.h)) / 2;
  return [{ ...pointed, label, box: keepInArea({ x, y: y + offset, w: label.w, h: label.h }, layout) }];
}
