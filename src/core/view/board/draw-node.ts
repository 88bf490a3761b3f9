// Draws a node's card: its role, applied values, election timer and tags, and one line about what it is doing.
import { formatDuration, notate, type Micros } from '../../../base/index.ts';
import { protocolUiTextsOf } from '../../sim/protocol-catalog.ts';
import { ballotColor, mixColors, nodeColor, type ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, pathShape, roundCoordinate, type CenteredBox, type ImageShape, type ShapeStyle } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import type { NodeViewModel } from '../frame.ts';
import { isNodeIsolated, nodeRoleLabel } from '../node-card.ts';
import { circlePath } from '../symbols.ts';
import { cardCaptionOf, formatNodeBallot, isNodeDown, type BoardScene } from './board-scene.ts';
import { boxShape, crossPath, diskBoxOf, fittedText, padBox, type ClusterLayout } from './cluster-layout.ts';

export const drawHalo = (colors: ThemeColors, box: CenteredBox, text: number): ImageShape =>
  boxShape(padBox(box, text * 0.3), text * 0.8, { fill: colors.highlight });

const formatTimeLeft = (until: Micros, t: Micros): string => formatDuration(Math.max(0, until - t));

export function drawNode(scene: BoardScene, layout: ClusterLayout, node: NodeViewModel, isInBothQuorums: boolean): ImageShape {
  const { colors: c, step, highlight, frame, t } = scene;
  const { text, isCompact } = layout;
  const outer = layout.cards.get(node.id)!;
  const below = diskBoxOf(layout, node.id).h + text * 0.12;
  const card = { ...outer, y: outer.y - below / 2, h: outer.h - below };
  const isHighlighted = (highlight?.nodes ?? step?.nodes ?? []).includes(node.id);
  const isInFocus = step === null || isHighlighted;
  const isDown = isNodeDown(node);
  // A leader has the color of its messages and entries. In Raft, that is the term's color.
  const color = node.ballot === null ? nodeColor(c, node.id) : ballotColor(c, node.ballot);
  const role = nodeRoleLabel(node);
  const title = isDown || role === 'follower' ? `n${node.id}` : `n${node.id} ${role}`;
  const lines = listLines(scene, layout, node, isInFocus);
  const pitch = Math.min(text * 1.5, (card.h - text * (isCompact ? 0.1 : 0.3)) / (lines.length + 1));
  const rowY = (row: number): number => card.y + (row - lines.length / 2) * pitch;
  const icon = { x: card.x - card.w / 2 + text * 0.95, y: rowY(0) };
  const timeout = isDown ? null : node.timeout;
  // A long title moves aside for the timer or the cross.
  const indent = (timeout !== null || isDown) && notate(title).length > 4 ? text * 1.4 : 0;
  const titleBox = { x: card.x + indent / 2, y: rowY(0), w: card.w - text * 0.6 - indent };
  // All timers share one scale, so the emptiest ring expires first.
  const longest = Math.max(2 * frame.config.electionTimeoutMicros, ...frame.nodes.map((n) => (n.timeout?.dueAt ?? 0) - t));
  const timeLeft = timeout === null || hasTimedOut(scene, node) ? 0 : Math.max(0, timeout.dueAt - t);
  const tags = [
    ...(isInBothQuorums && !isCompact ? [{ text: 'in both quorums', tone: 'ink' } as const] : []),
    ...listNodeTags(node, scene, isInFocus),
  ];
  return makeGroupShape(0, 0, [
    ...(isHighlighted && highlight?.part !== 'disk' ? [drawHalo(c, outer, text)] : []),
    boxShape(card, text * 0.6, cardStyle(scene, node, color, text)),
    fittedText(layout, titleBox, title, text * (isCompact ? 1.05 : 1.15), isDown ? c.bad : node.role === 'follower' ? c.ink : color, {
      weight: 700,
    }),
    ...lines.flatMap(({ content, fill, weight, isWaiting }, row) => {
      const box = { x: card.x, y: rowY(row + 1), w: card.w - text * 0.5, h: Math.min(text * 1.2, pitch * 0.88) };
      const label = fittedText(layout, padBox(box, -text * 0.1), content, text * 0.9, fill, { weight });
      return isWaiting === true ? [drawWaitingReply(c, box, text), label] : [label];
    }),
    ...(isDown ? [pathShape(crossPath(icon, text * 0.36), { stroke: c.bad, width: text * 0.22, round: true })] : []),
    ...(timeout === null ? [] : [makeGroupShape(icon.x, icon.y, drawTimer(c, text, timeLeft / longest))]),
    ...drawTags(c, layout, card, tags),
  ]);
}

export function cardStyle({ colors: c, frame }: BoardScene, node: NodeViewModel, color: string, text: number): ShapeStyle {
  if (isNodeDown(node)) return { fill: c.badSoft, stroke: c.bad, width: text * 0.12, dash: [text * 0.45, text * 0.3] };
  if (node.role === 'leader') return { fill: mixColors(color, 0.13, c.surface), stroke: color, width: text * 0.22 };
  if (node.role === 'candidate') return { fill: mixColors(color, 0.04, c.surface), stroke: color, width: text * 0.14 };
  const hasNoVote = node.unaware === true || (node.membership ?? 'member') !== 'member';
  const stroke = isNodeIsolated(node, frame.nodes.length) ? c.bad : c.lineStrong;
  return {
    fill: hasNoVote || node.status === 'paused' ? c.sunken : c.surface,
    stroke,
    width: text * 0.09,
    ...(hasNoVote && { dash: [text * 0.12, text * 0.24] }),
  };
}

interface CardLine {
  readonly content: string;
  readonly fill: string;
  readonly weight: 500 | 600 | 700;
  /** Set for messages that wait for an fsync. */
  readonly isWaiting?: true;
}

/** Returns the lines under the title: the applied values and the status. A compact card has room for one of them. */
function listLines(scene: BoardScene, layout: ClusterLayout, node: NodeViewModel, isInFocus: boolean): CardLine[] {
  const { text, minText, isCompact, cards } = layout;
  const { colors: c, frame } = scene;
  const width = cards.get(node.id)!.w - text * 0.7;
  const content = formatValues(node, width / Math.max(text * 0.8, minText * BOLD_WIDTH_FACTOR));
  const values: CardLine = { content, fill: c.ink, weight: 600 };
  const ballotText = scene.hidesBallots === true ? '' : formatNodeBallot(node, protocolUiTextsOf(frame.config));
  // If text such as "promised 2.n1" does not fit, the card shows only the ballot, or nothing if the node has no ballot.
  const fits = estimateTextWidth(ballotText, minText) <= width;
  const ballot: CardLine = { content: fits ? ballotText : (node.ballot?.text ?? ''), fill: c.ink2, weight: 500 };
  const status = findStatus(scene, node, isInFocus, isCompact);
  const lines = isCompact ? [status ?? (content === '' ? ballot : values)] : [values, status ?? ballot];
  return lines.filter((line) => line.content !== '');
}

/** Lists as many values as fit in `room`, a multiple of the text size, and counts the rest. */
function formatValues({ values, disk }: NodeViewModel, room: number): string {
  if (values === undefined || disk.replay !== undefined) return '';
  const format = (count: number): string =>
    values.first.slice(0, count).sort().join(' ') + (count < values.count ? ` +${values.count - count}` : '');
  let count = values.first.length;
  while (count > 1 && estimateTextWidth(format(count), 1) > room) count--;
  return format(count);
}

/** Whether the step is about the expiry of the node's timer. The node has already set the next one, which the card does not show yet. */
const hasTimedOut = ({ step }: Pick<BoardScene, 'step'>, { id, timeout }: NodeViewModel): boolean =>
  step !== null &&
  timeout?.setAt === step.at &&
  step.claims.some(
    (claim) =>
      ((claim.kind === 'campaign' && claim.trigger === 'timeout') || (claim.kind === 'pre-vote' && claim.occasion === 'timeout')) &&
      claim.node === id,
  );

export const describeTimeout = (scene: Pick<BoardScene, 'frame' | 'step'>): string[] =>
  scene.frame.nodes.filter((node) => hasTimedOut(scene, node)).map(({ id }) => `The previous timer of n${id} has just run out.`);

/** Returns what the node is doing, if that matters more than its ballot. */
function findStatus(scene: BoardScene, node: NodeViewModel, isInFocus: boolean, isCompact: boolean): CardLine | null {
  const { colors: c, step, t } = scene;
  const caption = cardCaptionOf(scene, node);
  if (node.status !== 'up') return { content: caption, fill: node.status === 'paused' ? c.ink : c.bad, weight: 700 };
  if (hasTimedOut(scene, node)) {
    const isFirst = node.role === 'candidate' && scene.frame.nodes.every((n) => n === node || n.role !== 'candidate');
    return { content: isFirst && !isCompact ? 'timer ran out first' : 'timer ran out', fill: c.ink, weight: 700 };
  }
  const held =
    isInFocus && (step === null || caption === '' || /fsync|not on disk/.test(caption) || scene.highlight?.part === 'disk')
      ? formatHeld(node, t, isCompact)
      : '';
  if (held !== '') return { content: held, fill: c.ink, weight: 600, isWaiting: true };
  const isAboutTimers = step?.claims.some(
    (claim) => claim.kind === 'campaign' || claim.kind === 'pre-vote' || (claim.kind === 'crash' && claim.wasLeader),
  );
  const isWaiting = scene.motion !== undefined && scene.frame.flights.every(({ shape }) => shape === 'heartbeat');
  if ((isAboutTimers === true || isWaiting) && node.role === 'follower' && node.timeout !== null && step?.captions?.[node.id] === undefined)
    return { content: `timer: ${formatTimeLeft(node.timeout.dueAt, t)} left`, fill: c.ink, weight: 500 };
  if (caption === 'replays its log' || (caption === '' && node.disk.replay !== undefined)) {
    const checkpoint = (node.checkpoint?.index ?? 0) > 0 && !isCompact ? `${protocolUiTextsOf(node).checkpoint} +` : 'its';
    return { content: `replays ${checkpoint} log`, fill: c.ok, weight: 600 };
  }
  return caption === '' ? null : { content: caption, fill: caption === 'isolated' ? c.bad : c.ink2, weight: 500 };
}

/** Returns a text such as `Accepted waits 5 ms`, or '' if no message for another node waits for an fsync. */
function formatHeld({ id, disk: { held, heldCount } }: NodeViewModel, t: Micros, isCompact: boolean): string {
  const first = held.find(({ to }) => to !== id);
  if (first === undefined) return '';
  const name = held.every(({ type }) => type === first.type) ? first.label.split(' ')[0]! : 'messages';
  if (heldCount > 1) return `${heldCount} ${name} wait`;
  return first.leavesAt === undefined || isCompact ? `${name} waits` : `${name} waits ${formatTimeLeft(first.leavesAt, t)}`;
}

export const drawWaitingReply = (c: ThemeColors, box: CenteredBox, text: number): ImageShape =>
  boxShape(box, text * 0.55, { fill: mixColors(c.warn, 0.14, c.surface), stroke: c.warn, width: text * 0.07 });

/** Draws an election timer around the origin. `share` is the part of the ring that is left. */
export function drawTimer(c: ThemeColors, text: number, share: number): ImageShape[] {
  const r = roundCoordinate(text * 0.4);
  const length = 2 * Math.PI * r;
  const fromTop = `M0 ${-r}A${r} ${r} 0 1 1 0 ${r}A${r} ${r} 0 1 1 0 ${-r}`;
  return [
    pathShape(circlePath(r), { stroke: c.lineSoft, width: text * 0.22 }),
    pathShape(fromTop, { stroke: c.ink2, width: text * 0.22, dash: [roundCoordinate(length * share), roundCoordinate(length)] }),
  ];
}

/** Draws the tags that fit along the card's top edge, from the right. */
function drawTags(c: ThemeColors, layout: ClusterLayout, card: CenteredBox, tags: readonly NodeTag[]): ImageShape[] {
  const size = Math.max(layout.minText, layout.text * 0.75);
  let used = 0;
  return tags.flatMap(({ text, tone }) => {
    // Digits are replaced, so that a countdown does not resize its tag.
    const w = Math.min(card.w, estimateTextWidth(text.replace(/[\d.]+ .?s$/, '888 ms'), size) + size * 0.7);
    const box = { x: card.x + card.w / 2 - used - w / 2, y: card.y - card.h / 2 - size * 0.42, w, h: size * 1.25 };
    if (used + w > card.w) return [];
    used += w + size * 0.2;
    return [boxShape(box, size * 0.6, { fill: c.surface, stroke: c[tone] }), fittedText(layout, box, text, size, c[tone])];
  });
}

interface NodeTag {
  readonly text: string;
  readonly tone: 'bad' | 'warn' | 'ink' | 'ink2';
}

/** Passing activity has a tag only if `isInFocus`. */
export function listNodeTags(node: NodeViewModel, { frame, t }: Pick<BoardScene, 'frame' | 't'>, isInFocus: boolean): NodeTag[] {
  const { disk, checkpoint, status, queued, membership = 'member' } = node;
  const words = protocolUiTextsOf(frame.config);
  const isActive = isInFocus && status !== 'crashed';
  const isChanging = (node.change ?? '') !== '';
  const standing = node.unaware === true ? 'removed' : membership === 'member' && node.witness === true ? 'witness' : membership;
  const showsStanding = standing === 'member' ? frame.nodes.some((n) => n.membership === 'learner') : standing !== nodeRoleLabel(node);
  const lease = node.leases?.find(({ what, until }) => (what === 'leader' || what === 'follower') && until > t);
  const waiting = node.processor?.waiting ?? 0;
  const tag = (tone: NodeTag['tone'], text: string | false | undefined | null): NodeTag[] =>
    typeof text === 'string' ? [{ text, tone }] : [];
  return [
    ...tag('bad', disk.full === true && status !== 'damaged' && 'disk full'),
    ...tag('bad', disk.battery === 'failed' && 'battery failed'),
    ...tag('ink2', node.configuration === undefined ? showsStanding && standing : `${node.configuration} member`),
    ...tag('warn', isChanging && queued > 0 && `${queued} queued`),
    ...tag('warn', isChanging && 'reconfiguring'),
    ...tag('warn', isActive && (checkpoint?.installingFrom ?? 0) !== 0 && `installs ${words.checkpoint}`),
    ...tag('warn', isActive && checkpoint?.taking && `takes ${words.checkpoint} ${checkpoint.taking.index}`),
    ...tag('ink2', lease && `lease ${formatDuration(Math.ceil((lease.until - t) / 1000) * 1000)}`),
    ...tag('ink2', isActive && waiting > 0 && `CPU ${waiting}`),
    ...tag('ink2', isActive && disk.battery === 'works' && disk.written > disk.synced && 'cache has battery'),
    ...tag('ink2', node.region),
  ];
}
