// Gives each visible message a token. The step's subject is an arrow, with a chip for each value that it carries, and the arrows of a
// broadcast share one label. Other traffic is dots.
import { formatAddress, groupBy, isClient } from '../../../base/index.ts';
import type { CenteredBox, Point } from '../drawing/shapes.ts';
import { isNodeDown, type BoardScene } from './board-scene.ts';
import { boxesOf, distanceToBox, keepInArea, overlapsAny, padBox, type ClusterLayout } from './cluster-layout.ts';
import type { ClusterTexts } from './cluster-texts.ts';
import { isEssentialStatus } from './draw-notes.ts';
import { findLabelPlace, findNearestPoint } from './message-label-places.ts';
import { chooseChips, hasRoomForCopies, measureAlongTrack, type ChipRoom, type MessageChips } from './message-chips.ts';
import { buildMessageLabel, type MessageLabel } from './message-label.ts';
import { measureTrack, pointOnTrack, trackBetween, type Track } from './message-track.ts';
import { easeBetween } from './value-moves.ts';
import { listVisibleMessages, UNCOUNTED_MESSAGE_OPACITY, type VisibleMessage } from './visible-messages.ts';
import { placeWaitingTokens } from './waiting-tokens.ts';

export interface PlacedLabel extends MessageLabel {
  readonly box: CenteredBox;
  /** The messages that its lines select: those on the nearest of its links. */
  readonly members: readonly VisibleMessage[];
  /** The points at which it is tied to its arrows. */
  readonly ties: readonly Point[];
}

export interface MessageToken extends VisibleMessage {
  /** A message that waits for the user is a button, with a label of its own. */
  readonly mark: 'arrow' | 'dot' | 'waiting';
  readonly track: Track;
  /** Its place on the track, from 0 to 1. */
  readonly share: number;
  /** The chips, or else the arrowhead, the dot or the button. */
  readonly box: CenteredBox;
  /** They follow the arrowhead, or take the place of the dot. */
  readonly chips?: MessageChips;
  /** The arrows of a broadcast have the same object. */
  readonly label: PlacedLabel | null;
}

/** Sizes in multiples of the text size. */
export const MARK_SIZES = { arrow: 1.05, arrowWithChips: 0.8, dot: 0.55 } as const;
const MARK_GAP = 0.2;
/** The shaft between an arrowhead and its chips. */
const ARROWHEAD_GAP = 0.3;
/** A message that has just been sent is drawn this far along its link, so that it is an arrow and apart from its broadcast. */
const START_SHARE = 0.4;
/** A message that will be lost stops just before the middle of its link, where a cut has its cross. */
const DOOMED_SHARE = 0.46;
/** With more labels than this, the picture has no subject. Paper has no hover, so a figure labels more. */
const MAX_LABELS = { full: 4, compact: 3, printed: 8 } as const;
/** A label of more links is tied only to the nearest, because the ties would cross the other arrows. */
const MAX_TIED_LINKS = 2;
/** In multiples of the text size. A longer tie would look like a link. */
const MAX_TIE_LENGTH = 3.5;

/** All clients share their links. */
const linkOf = ({ message: { from, to } }: VisibleMessage): string => `${isClient(from) || from} ${isClient(to) || to}`;

/** Messages that say the same, from one sender or to one receiver. Each link has a list of messages, in the order of their sending. */
interface Broadcast {
  readonly links: readonly (readonly VisibleMessage[])[];
  readonly label: MessageLabel;
}

/** Returns the step's own broadcasts first, and then the oldest. */
function listBroadcasts(scene: BoardScene, layout: ClusterLayout, named: readonly VisibleMessage[]): Broadcast[] {
  const kindOf = (item: VisibleMessage): string => {
    const { name, ballot, detail, fate } = item.message;
    return [linkOf(item), name, ballot?.text, detail?.kind, fate === 'lost', item.isDeferred === true].join();
  };
  const ordered = named.toSorted((a, b) => a.message.id - b.message.id);
  const links = [...groupBy(ordered, kindOf).values()].map((items) => ({ items, label: buildMessageLabel(scene, layout, items, 'full') }));
  const alike = groupBy(links, ({ items: [first], label }) => {
    const { from, to, isReply, ballot } = first!.message;
    return [isReply ? to : from, ballot?.text, ...label.lines].join();
  });
  const isSubject = ({ links: own }: Broadcast): number => Number(own.flat().some((item) => item.isSubject));
  return [...alike.values()]
    .map((own) => ({ links: own.map(({ items }) => items), label: own[0]!.label }))
    .sort((a, b) => isSubject(b) - isSubject(a));
}

/** `earliest` is the first share at which the message's chips are clear of its sender. */
function shareOf({ progress, isDoomed, role }: VisibleMessage, earliest = 0): number {
  const start = role === 'routine' ? 0 : Math.max(START_SHARE, earliest);
  return Math.min(isDoomed ? DOOMED_SHARE : 1, start + (1 - start) * progress);
}

/** The messages that go one way on one link. */
interface Lane {
  readonly mark: 'arrow' | 'dot';
  readonly items: readonly VisibleMessage[];
  readonly track: Track;
}

/** An arrow runs on its link, unless another comes the other way. Dots always keep to the right. */
const listLanes = (layout: ClusterLayout, all: readonly VisibleMessage[], mark: Lane['mark']): Lane[] =>
  [...groupBy(all, linkOf).values()].map((items) => {
    const { from, to } = items[0]!.message;
    const isInLane = mark === 'dot' || all.some(({ message }) => message.from === to && message.to === from);
    return { mark, items, track: trackBetween(layout, from, to, isInLane) };
  });

/** The messages of a lane share its length. One that stops before the middle has only that part. */
function findChipRoom(lanes: readonly Lane[], { lines, captions, queues }: ClusterTexts, item: VisibleMessage): ChipRoom {
  const { items, track } = lanes.find((lane) => lane.items.includes(item))!;
  const share = item.isDoomed || item.isDeferred === true ? DOOMED_SHARE : 1;
  return {
    track,
    length: (share * measureTrack(track)) / items.length,
    texts: boxesOf([...lines.filter(isEssentialStatus), ...captions, ...queues]),
  };
}

/** Returns the box of the chips whose arrowhead is at `share`. */
export function placeChips({ fontSize }: ClusterLayout, track: Track, share: number, chips: MessageChips): CenteredBox {
  const behind = measureAlongTrack(chips, track) / 2 + fontSize * (MARK_SIZES.arrowWithChips / 2 + ARROWHEAD_GAP);
  return { ...pointOnTrack(track, share - behind / measureTrack(track)), w: chips.w, h: chips.h };
}

/** Places the messages of one lane behind each other, so that each can be counted and selected. */
function placeInLane(
  layout: ClusterLayout,
  { mark, items, track }: Lane,
  chipsOf: ReadonlyMap<VisibleMessage, MessageChips>,
): MessageToken[] {
  const { fontSize } = layout;
  const size = fontSize * MARK_SIZES[items.every((item) => chipsOf.has(item)) ? 'arrowWithChips' : mark];
  const length = measureTrack(track) || 1;
  const pitch = Math.min((size + fontSize * MARK_GAP) / length, 1 / items.length);
  // An arrow ends at its tip, and a dot stays outside both nodes.
  const margin = Math.min(0.5, size / 2 / length);
  const tailOf = (item: VisibleMessage): number =>
    chipsOf.has(item) ? (measureAlongTrack(chipsOf.get(item)!, track) + fontSize * ARROWHEAD_GAP) / (length - size) : 0;
  let limit = 1;
  let earliest = items.reduce((sum, item) => sum + tailOf(item) + pitch, -pitch);
  const hasChips = items.some((item) => chipsOf.has(item));
  return items
    .toSorted((a, b) => shareOf(b) - shareOf(a) || a.message.id - b.message.id)
    .map((item) => {
      const place = Math.min(1, Math.max(earliest, Math.min(limit, shareOf(item, hasChips ? earliest : 0))));
      limit = place - tailOf(item) - pitch;
      earliest -= tailOf(item) + pitch;
      const [share, chips] = [margin + place * (1 - 2 * margin), chipsOf.get(item)];
      const token = { ...item, mark, track, share, label: null };
      if (chips === undefined) return { ...token, box: { ...pointOnTrack(track, share), w: size, h: size } };
      return { ...token, chips, box: placeChips(layout, track, share, chips) };
    });
}

/** Moving chips may pass each other. Where they would stand on each other, only the first keep their place. */
function withoutCoveredChips(
  layout: ClusterLayout,
  lanes: readonly Lane[],
  chips: ReadonlyMap<VisibleMessage, MessageChips>,
): Map<VisibleMessage, MessageChips> {
  const boxes = new Map(lanes.flatMap((lane) => placeInLane(layout, lane, chips)).map(({ message, box }) => [message.id, box]));
  const kept = new Map<VisibleMessage, MessageChips>();
  const taken: CenteredBox[] = [];
  for (const [item, own] of chips) {
    // The texts stay apart if only the rounded ends touch.
    const box = padBox(boxes.get(item.message.id)!, -own.h * 0.15);
    if (overlapsAny(box, taken)) continue;
    kept.set(item, own);
    taken.push(box);
  }
  return kept;
}

/** A message that has just been sent slides from its sender to its place. It is invisible while it waits for its cause. */
function applyDeparture({ moves = [] }: BoardScene, layout: ClusterLayout, token: MessageToken): MessageToken {
  const move = moves.find((each) => each.kind === 'sent' && each.flight === token.message.id);
  if (move === undefined || token.mark !== 'arrow') return token;
  const { track, chips } = token;
  const share = token.share - START_SHARE * (1 - easeBetween(0, 1, move.progress));
  const box = chips === undefined ? { ...token.box, ...pointOnTrack(track, share) } : placeChips(layout, track, share, chips);
  // Chips are drawn over the nodes, so they appear only as they leave the sender.
  const emerged = chips === undefined ? 1 : easeBetween(0.5, 1, (share * measureTrack(track)) / measureAlongTrack(chips, track));
  return { ...token, share, box, opacity: token.opacity * Math.min(emerged, easeBetween(0, 0.5, move.progress)) };
}

/** A value in one of the step's slots stays a chip while the step is about another message. Each such dot is a broadcast of its own. */
function listDotsWithChips({ step }: BoardScene, layout: ClusterLayout, dots: readonly VisibleMessage[]): Broadcast['links'][] {
  const isFollowed = ({ role, flight }: VisibleMessage): boolean => role === 'other' && step?.slots?.includes(flight!.slot) === true;
  return hasRoomForCopies(layout) ? dots.filter(isFollowed).map((item) => [[item]]) : [];
}

/** A node's message to a crashed node lands nowhere, so it has no chips. */
const withoutLinksToCrashedNodes = ({ frame }: BoardScene, links: Broadcast['links']): Broadcast['links'] =>
  links.filter(([item]) => isClient(item!.message.from) || !frame.nodes.some((node) => node.id === item!.message.to && isNodeDown(node)));

/** If the arrows of another label look the same, a label that is not tied to all of its own names their ends. */
function nameEnds(scene: BoardScene, layout: ClusterLayout, broadcast: Broadcast, all: readonly Broadcast[]): MessageLabel {
  const lookOf = ({ links }: Broadcast): string => {
    const { isReply, ballot, fate } = links[0]![0]!.message;
    return fate === 'lost' ? fate : [isReply, ballot?.node].join();
  };
  const { links, label } = broadcast;
  if (links.length <= MAX_TIED_LINKS || !all.some((other) => other !== broadcast && lookOf(other) === lookOf(broadcast))) return label;
  const { isReply } = links[0]![0]!.message;
  const ends = links.map(([first]) => first!.message[isReply ? 'from' : 'to']).sort((a, b) => a - b);
  return buildMessageLabel(scene, layout, links[0]!, label.style, `${isReply ? 'from' : 'to'} ${ends.map(formatAddress).join(' ')}`);
}

/** Returns the label of each message that has one, by the message's ID. */
function placeLabels(
  scene: BoardScene,
  layout: ClusterLayout,
  broadcasts: readonly Broadcast[],
  marks: readonly MessageToken[],
  texts: ClusterTexts,
): Map<number, PlacedLabel> {
  const arrows = marks.filter(({ mark }) => mark === 'arrow');
  const still = marks.filter(({ mark }) => mark === 'waiting' || scene.timeMicros === scene.frame.at);
  const taken = boxesOf([
    ...texts.lines.filter(isEssentialStatus),
    ...texts.captions,
    ...texts.queues,
    ...still.filter(({ mark }) => mark !== 'dot'),
  ]);
  const surroundings = {
    taken,
    avoided: boxesOf([...texts.lines, ...still]),
    tracks: [...new Set(arrows.map(({ track }) => track))],
    chips: new Map(arrows.flatMap(({ track, chips }) => (chips === undefined ? [] : [[track, chips] as const]))),
  };
  const labels = new Map<number, PlacedLabel>();
  for (const broadcast of broadcasts) {
    // An arrow stops at a cut, so a label beside a cut link could be far from every arrow. Prefer the links that deliver.
    const delivering = broadcast.links.filter(([first]) => !first!.isDoomed);
    const links = delivering.length > 0 ? delivering : broadcast.links;
    const own = links.map(([first]) => arrows.find(({ message }) => message.id === first!.message.id)!.track);
    const isEssential = broadcast.links.flat().some(({ isSubject }) => isSubject) || labels.size === 0;
    let label = nameEnds(scene, layout, broadcast, broadcasts);
    let box = findLabelPlace(layout, label, own, surroundings, isEssential);
    // On paper, the figure's note has the full text of each arrow without a label.
    if (box === null && scene.isPrinted !== true) {
      label = buildMessageLabel(scene, layout, links[0]!, 'name');
      box = findLabelPlace(layout, label, own, surroundings, isEssential);
    }
    if (box === null) continue;
    const points = own.map((track) => findNearestPoint(track, box));
    const distances = points.map((point) => distanceToBox(point, box));
    const nearest = distances.indexOf(Math.min(...distances));
    const isTied = (i: number): boolean =>
      i === nearest || (broadcast.links.length <= MAX_TIED_LINKS && distances[i]! < layout.fontSize * MAX_TIE_LENGTH);
    const placed = { ...label, box, members: links[nearest]!, ties: points.filter((_, i) => isTied(i)) };
    for (const { message } of broadcast.links.flat()) labels.set(message.id, placed);
    taken.push(box);
  }
  return labels;
}

/** Returns the tokens of the visible messages, in the order in which to draw them. `isCrowded` omits passing traffic. */
export function placeTokens(scene: BoardScene, layout: ClusterLayout, isCrowded: boolean, texts: ClusterTexts): MessageToken[] {
  const { isPrinted = false } = scene;
  const visible = listVisibleMessages(scene);
  const isWaiting = ({ flight }: VisibleMessage): boolean => flight?.waits !== undefined && !isPrinted;
  const waiting = placeWaitingTokens(scene, layout, visible.filter(isWaiting), boxesOf(texts.lines.filter(isEssentialStatus)));
  const others = visible
    .filter((item) => !isWaiting(item) && (item.isSubject || !isCrowded))
    // Among messages that wait for a click, one that has ended fades, so that it does not look undelivered.
    .map((item) =>
      waiting.length > 0 && item.flight === undefined ? { ...item, opacity: item.opacity * UNCOUNTED_MESSAGE_OPACITY } : item,
    );
  const named = others.filter(({ role, message }) => role === 'named' && message.from !== message.to);
  const maxLabels = isPrinted ? MAX_LABELS.printed : MAX_LABELS[layout.isCompact ? 'compact' : 'full'];
  const broadcasts = listBroadcasts(scene, layout, named).slice(0, maxLabels);
  const labeled = new Set(broadcasts.flatMap(({ links }) => links.flat()));
  const marks = groupBy(others, (item) => (labeled.has(item) || item.isSubject || isPrinted ? 'arrow' : 'dot'));
  const lanes = (['dot', 'arrow'] as const).flatMap((mark) => listLanes(layout, marks.get(mark) ?? [], mark));
  const chipCandidates = [
    ...broadcasts.map(({ links }) => withoutLinksToCrashedNodes(scene, links)),
    ...listDotsWithChips(scene, layout, marks.get('dot') ?? []),
  ];
  // Paper has no colors and no motion, so it has no chips.
  const fitting = new Map(
    isPrinted ? [] : chipCandidates.flatMap((links) => chooseChips(layout, links, (item) => findChipRoom(lanes, texts, item))),
  );
  const chips = scene.timeMicros === scene.frame.at ? withoutCoveredChips(layout, lanes, fitting) : fitting;
  const tokens = [...lanes.flatMap((lane) => placeInLane(layout, lane, chips)), ...waiting];
  const labels = placeLabels(scene, layout, broadcasts, tokens, texts);
  return tokens.map((token) => applyDeparture(scene, layout, { ...token, label: labels.get(token.message.id) ?? token.label }));
}

export const listLabels = (tokens: readonly MessageToken[]): PlacedLabel[] => [...new Set(tokens.flatMap(({ label }) => label ?? []))];

/** Leaves out the status lines that a label or a chip has to cover. */
export function withoutCoveredLines(texts: ClusterTexts, tokens: readonly MessageToken[]): ClusterTexts {
  const covering = boxesOf([...listLabels(tokens), ...tokens.filter(({ chips }) => chips !== undefined)]);
  const lines = texts.lines.filter((line) => line.parts.some(({ note }) => note.repair) || !overlapsAny(line.box, covering));
  return { ...texts, lines };
}

/** Returns the part of its label that selects a message. Each has its line, the first also the title, and those of one line divide it. */
export function findLabelPart({ label, message }: MessageToken): CenteredBox | null {
  const index = label?.members.findIndex((member) => member.message.id === message.id) ?? -1;
  if (label === null || index < 0) return null;
  const { box, memberLines: lines } = label;
  const [line, pitch] = [lines[index]!, box.h / label.lines.length];
  const top = line === Math.min(...lines) ? 0 : line * pitch;
  const bottom = line === Math.max(...lines) ? box.h : (line + 1) * pitch;
  const w = box.w / lines.filter((other) => other === line).length;
  const column = lines.slice(0, index).filter((other) => other === line).length;
  return { x: box.x - box.w / 2 + (column + 0.5) * w, y: box.y + (top + bottom - box.h) / 2, w, h: bottom - top };
}

/** Returns the message that the user points at, with a full label beside it, unless it has one. No other token moves. */
export function placeTooltip(scene: BoardScene, layout: ClusterLayout, tokens: readonly MessageToken[]): MessageToken[] {
  const pointed = tokens.find(({ message, label }) => message.id === scene.pointedFlight && label?.style !== 'full');
  if (pointed === undefined) return [];
  const label = buildMessageLabel(scene, layout, [pointed], 'full');
  const { x, y, h } = padBox(pointed.box, layout.fontSize * 0.5);
  const box = keepInArea({ x, y: y + ((y < layout.center.y ? 1 : -1) * (h + label.h)) / 2, w: label.w, h: label.h }, layout);
  return [{ ...pointed, opacity: 1, label: { ...label, box, members: [pointed], ties: [] } }];
}
