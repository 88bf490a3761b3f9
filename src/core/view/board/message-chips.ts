// Decides which messages are drawn as the values that they carry.
import type { MessageDetail } from '../../sim/messages/content.ts';
import type { CenteredBox, Point } from '../drawing/shapes.ts';
import type { BallotViewModel } from '../frame.ts';
import { toBallotViewModel } from '../labels.ts';
import { measureChip } from './chip.ts';
import { directionOf, distanceToBox, overlapsAny, padBox, type ClusterLayout } from './cluster-layout.ts';
import { measureTrack, pointOnTrack, type Track } from './message-track.ts';
import type { StepMessage } from './step.ts';
import type { VisibleMessage } from './visible-messages.ts';

interface CarriedValue {
  readonly text: string;
  /** Decides the color. A reported vote keeps the ballot in which it was cast. */
  readonly ballot: BallotViewModel | null;
}

/** A message's chips, side by side in the order of their slots. */
export interface MessageChips extends Pick<CenteredBox, 'w' | 'h'> {
  readonly values: readonly CarriedValue[];
}

/** Sizes in multiples of the text size. */
export const CHIP_SPACING = 0.1;
/** The room on a link for the arrowhead before a chip, and for the gap after it. */
const HEAD_ROOM = 1.2;
const MAX_WIDTH = { full: 10, compact: 5.5 } as const;
/** In a larger cluster, the chips of a broadcast would fill the ring, so only one of its links has them. */
const MAX_NODES_WITH_COPIES = { full: 5, compact: 3 } as const;

const WAY_SAMPLES = 12;

export const hasRoomForCopies = ({ nodes, isCompact }: ClusterLayout): boolean =>
  nodes.size <= MAX_NODES_WITH_COPIES[isCompact ? 'compact' : 'full'];

const countValues = (detail: MessageDetail | null): number => (detail?.kind === 'entries' || detail?.kind === 'votes' ? detail.count : 1);

export function listCarriedValues({ detail, ballot }: Pick<StepMessage, 'detail' | 'ballot'>): CarriedValue[] {
  if (detail?.kind === 'command') return [{ text: detail.value, ballot }];
  const carried = detail?.kind === 'value' ? [detail] : detail?.kind === 'entries' || detail?.kind === 'votes' ? detail.listed : [];
  return carried.map((each) => ({ text: each.value, ballot: each.ballot === undefined ? ballot : toBallotViewModel(each.ballot) }));
}

function measureChips({ fontSize, smallFontSize }: ClusterLayout, values: readonly CarriedValue[]): MessageChips {
  const sizes = values.map(({ text }) => measureChip(text, smallFontSize));
  const w = sizes.reduce((sum, size) => sum + size.w, (values.length - 1) * fontSize * CHIP_SPACING);
  return { values, w, h: sizes[0]!.h };
}

/** Returns the ways to draw a message's values, from the most complete to the narrowest: all of them, or the first and a count. */
export function listChipVariants(layout: ClusterLayout, message: StepMessage): MessageChips[] {
  const [values, count] = [listCarriedValues(message), countValues(message.detail)];
  const [first] = values;
  if (first === undefined) return [];
  return [
    ...(values.length === count ? [measureChips(layout, values)] : []),
    ...(count > 1 ? [measureChips(layout, [{ ...first, text: `${first.text} +${count - 1}` }])] : []),
  ];
}

const directionOfTrack = (track: Track): Point => directionOf(pointOnTrack(track, 0.4), pointOnTrack(track, 0.6));

/** Returns the length of track that chips cover. They stay horizontal, so it depends on the track's direction. */
export function measureAlongTrack({ w, h }: Pick<CenteredBox, 'w' | 'h'>, track: Track): number {
  const { x, y } = directionOfTrack(track);
  return Math.min(h + (w - h) * Math.abs(x), h / Math.max(Math.abs(y), 0.01));
}

/** The part of a link that one message may cover, and the texts that its chips must not pass over. */
export interface ChipRoom {
  readonly track: Track;
  readonly length: number;
  readonly texts: readonly CenteredBox[];
}

/** Whether the chips pass the other nodes and the texts. This does not depend on how far they have come, so they are chips all the way. */
function isWayClear({ nodes, radius, fontSize, messageArea }: ClusterLayout, chips: MessageChips, { track, texts }: ChipRoom): boolean {
  const half = measureAlongTrack(chips, track) / 2 / measureTrack(track);
  const [first, last] = [half, 1 - half - (fontSize * HEAD_ROOM) / measureTrack(track)];
  // The ends of the track already keep the chips outside its own nodes.
  const ends = [track.points[0]!, track.points.at(-1)!];
  const others = [...nodes.values()].filter((node) => ends.every((end) => distanceToBox(end, node) > 0));
  const longNames = [...nodes.values()].filter(({ w, h }) => w > h).map((node) => ({ ...node, h: radius }));
  return Array.from({ length: WAY_SAMPLES + 1 }, (_, i) => first + ((last - first) * i) / WAY_SAMPLES).every((share) => {
    // The rounded ends leave the corners free.
    const box = padBox({ ...pointOnTrack(track, share), w: chips.w, h: chips.h }, -chips.h * 0.15);
    // A link within one of two columns passes the notes of its nodes.
    if (messageArea !== undefined && !overlapsAny(box, [messageArea])) return false;
    return !overlapsAny(box, texts) && !overlapsAny(box, longNames) && others.every((node) => distanceToBox(node, box) >= radius);
  });
}

/** Returns the chips of each of a link's messages, or null if they do not all fit. */
function fitChips(layout: ClusterLayout, messages: readonly VisibleMessage[], room: ChipRoom): MessageChips[] | null {
  const { fontSize, isCompact, messageArea } = layout;
  const maxWidth = Math.min(fontSize * MAX_WIDTH[isCompact ? 'compact' : 'full'], (messageArea?.w ?? Infinity) / 2);
  const fits = (chips: MessageChips): boolean =>
    chips.w <= maxWidth && measureAlongTrack(chips, room.track) + fontSize * HEAD_ROOM <= room.length && isWayClear(layout, chips, room);
  const chips = messages.flatMap(({ message }) => listChipVariants(layout, message).find(fits) ?? []);
  return chips.length === messages.length ? chips : null;
}

/** Returns the chips of a broadcast's messages. Each of its `links` has a list of messages. */
export function chooseChips(
  layout: ClusterLayout,
  links: readonly (readonly VisibleMessage[])[],
  roomOf: (item: VisibleMessage) => ChipRoom,
): (readonly [VisibleMessage, MessageChips])[] {
  const fitting = links.flatMap((messages) => {
    const room = roomOf(messages[0]!);
    const chips = fitChips(layout, messages, room);
    return chips === null ? [] : { messages, chips, length: room.length, isSubject: messages.some((item) => item.isSubject) };
  });
  const shown = hasRoomForCopies(layout)
    ? fitting
    : fitting.sort((a, b) => Number(b.isSubject) - Number(a.isSubject) || b.length - a.length).slice(0, 1);
  return shown.flatMap(({ messages, chips }) => messages.map((item, i) => [item, chips[i]!] as const));
}
