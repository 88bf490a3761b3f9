// Places the messages that wait for the user. Each is a button, so it stays still and covers no other.
import { memoizeByObject } from '../../../base/index.ts';
import type { CenteredBox } from '../drawing/shapes.ts';
import type { BoardScene } from './board-scene.ts';
import {
  boxOfAddress,
  coversNodeOrClients,
  distanceBetween,
  findFreeBox,
  keepInArea,
  overlapsAny,
  padBox,
  type ClusterLayout,
} from './cluster-layout.ts';
import { MAX_TOKENS } from './draw-flows.ts';
import { buildMessageLabel, type LabelStyle, type MessageLabel } from './message-label.ts';
import type { MessageToken } from './message-tokens.ts';
import { pointOnTrack, trackPointIndexAt, trackBetween, trackWithCorner, type Track } from './message-track.ts';
import type { VisibleMessage } from './visible-messages.ts';

/** Sizes in multiples of the text size. The gap has room for two dashed outlines. */
const GAP = 0.55;
const MAX_LABEL_DETOUR = 3.5;
const WAITING_DOT_SIZE = 1.35;
/** A request waits near its receiver and a reply near its sender, where the lines of a broadcast are far apart. */
const PREFERRED_PROGRESS = { request: 0.9, reply: 0.1 } as const;

/** In a larger ring, the labels of one broadcast would fill the picture, so its other copies are dots. */
const MAX_NODES_WITH_LABELED_COPIES = 5;

type TokenStyle = LabelStyle | 'dot';
type Place = Pick<MessageToken, 'track' | 'box'> & { readonly label: MessageLabel | null };

const boxOnTrack = (layout: ClusterLayout, track: Track, { w, h }: Pick<CenteredBox, 'w' | 'h'>, share: number): CenteredBox =>
  keepInArea({ ...pointOnTrack(track, share), w, h }, layout);

function labelOf(scene: BoardScene, layout: ClusterLayout, item: VisibleMessage, style: TokenStyle): MessageLabel | null {
  if (style === 'dot') return null;
  const { message, flight } = item;
  if (flight?.shape === 'heartbeat') return buildMessageLabel(scene, layout, [item], 'name');
  // Between two columns, the second line of an empty promise would move the other messages and cost them their values.
  const isEmptyPromise = layout.messageArea !== undefined && message.detail?.kind === 'votes' && message.detail.count === 0;
  return buildMessageLabel(scene, layout, [item], style === 'full' && isEmptyPromise ? 'title' : style);
}

/** Between two columns, a message waits beside its acceptor, if possible in the row of its other end. Returns null within a column. */
function listPlacesBesideAcceptor(
  { messageArea, nodes, fontSize }: ClusterLayout,
  ends: readonly CenteredBox[],
  { w, h }: Pick<CenteredBox, 'w' | 'h'>,
): CenteredBox[] | null {
  const [partner, acceptor] = ends.toSorted((a, b) => a.x - b.x) as [CenteredBox, CenteredBox];
  if (messageArea === undefined || partner.x === acceptor.x) return null;
  const partners = [...nodes.values()].filter(({ x }) => x === partner.x);
  const room = messageArea.h / (nodes.size - partners.length);
  const pitch = h + fontSize * GAP * 1.05;
  const rowCount = Math.max(1, Math.floor(room / pitch));
  const ownRow = (Math.max(0, Math.floor((rowCount - partners.length) / 2)) + partners.indexOf(partner)) % rowCount;
  const rows = Array.from({ length: rowCount }, (_, row) => row).sort((a, b) => Math.abs(a - ownRow) - Math.abs(b - ownRow));
  const slack = messageArea.w - w;
  const right = messageArea.x + slack / 2 - Math.min(fontSize * 1.2, slack / 2);
  const xs = Array.from({ length: Math.max(0, Math.ceil((2 * slack) / fontSize)) }, (_, i) => right - (i * fontSize) / 2);
  return xs.flatMap((x) => rows.map((row) => ({ x, y: acceptor.y + (row - (rowCount - 1) / 2) * pitch, w, h })));
}

/** Returns a free place on the message's line, or else beside it, in which case the line bends. */
function findPlace(
  scene: BoardScene,
  layout: ClusterLayout,
  item: VisibleMessage,
  style: TokenStyle,
  taken: readonly CenteredBox[],
): Place | null {
  const { from, to, isReply } = item.message;
  const label = labelOf(scene, layout, item, style);
  const diameter = layout.fontSize * WAITING_DOT_SIZE;
  const size = label ?? { w: diameter, h: diameter };
  const [sender, receiver] = [boxOfAddress(layout, from), boxOfAddress(layout, to)];
  const beside = listPlacesBesideAcceptor(layout, [sender, receiver], size);
  const free = beside?.find((box) => !overlapsAny(box, taken) && !coversNodeOrClients(layout, box));
  if (free !== undefined) return { track: trackWithCorner(sender, free, receiver), box: free, label };
  const mayBeAnywhere = style === 'name' || style === 'dot';
  if (beside !== null && !mayBeAnywhere) return null;
  const line = trackBetween(layout, from, to, true);
  const progress = PREFERRED_PROGRESS[isReply ? 'reply' : 'request'];
  const preferred = trackPointIndexAt(line, progress);
  const indexes = [...line.points.keys()];
  for (const first of indexes.sort((a, b) => Math.abs(a - preferred) - Math.abs(b - preferred))) {
    const track = { ...line, first, last: first };
    const box = boxOnTrack(layout, track, size, 0);
    if (!overlapsAny(box, taken) && !coversNodeOrClients(layout, box, from === to ? 0 : layout.fontSize * GAP))
      return { track, box, label };
  }
  const middle = boxOnTrack(layout, line, size, 0.5);
  const box = findFreeBox(layout, middle, taken);
  if (box === null || (!mayBeAnywhere && distanceBetween(box, middle) > layout.fontSize * MAX_LABEL_DETOUR + size.h)) return null;
  return { track: trackWithCorner(sender, box, receiver), box, label };
}

/** Returns ever smaller styles for the messages. In a crowd, only the first message of each name and ballot keeps its label. */
function listStyles(scene: BoardScene, layout: ClusterLayout, items: readonly VisibleMessage[]): TokenStyle[][] {
  const titles = items.map(({ message }) => `${message.name} ${message.ballot?.text}`);
  const pairs = [
    ['full', 'full'],
    ['title', 'title'],
    ['name', 'name'],
    ['name', 'dot'],
    ['dot', 'dot'],
  ] as const;
  const texts = items.map((item) => labelOf(scene, layout, item, 'full')!.lines.join());
  const isLargeRing = layout.messageArea === undefined && layout.nodes.size > MAX_NODES_WITH_LABELED_COPIES;
  const isCopy = (i: number): boolean => isLargeRing && texts.indexOf(texts[i]!) < i;
  return pairs.map(([first, repeated]) =>
    titles.map((title, i) => {
      if (isCopy(i)) return 'dot';
      return titles.indexOf(title) === i ? first : repeated;
    }),
  );
}

/** If even dots do not all fit, returns the places of the oldest messages. */
function findPlaces(scene: BoardScene, layout: ClusterLayout, items: readonly VisibleMessage[], texts: readonly CenteredBox[]): Place[] {
  let places: Place[] = [];
  for (const styles of listStyles(scene, layout, items)) {
    places = [];
    for (const [i, item] of items.entries()) {
      const taken = places.map(({ box }) => padBox(box, layout.fontSize * GAP));
      const place = findPlace(scene, layout, item, styles[i]!, [...taken, ...texts]);
      if (place === null) break;
      places.push(place);
    }
    if (places.length === items.length) break;
  }
  return places;
}

/** An animation asks for the same places on every frame. */
const lastPlacesOf = memoizeByObject((_: ClusterLayout): { key: string; places: readonly Place[] } => ({ key: '', places: [] }));

export function placeWaitingTokens(
  scene: BoardScene,
  layout: ClusterLayout,
  waiting: readonly VisibleMessage[],
  texts: readonly CenteredBox[],
): MessageToken[] {
  if (waiting.length === 0) return [];
  const items = waiting.slice(0, MAX_TOKENS);
  const last = lastPlacesOf(layout);
  const contents = items.map((item) => [item.message.from, item.message.to, item.message.isReply, labelOf(scene, layout, item, 'full')]);
  const key = JSON.stringify([contents, texts]);
  if (last.key !== key) Object.assign(last, { key, places: findPlaces(scene, layout, items, texts) });
  return last.places.map((place, i) => {
    const item = items[i]!;
    const share = scene.delivery?.flight === item.message.id ? scene.delivery.share : 0;
    const track = { ...place.track, last: place.track.points.length - 1 };
    const box = share === 0 ? place.box : boxOnTrack(layout, track, place.box, share);
    const label = place.label && { ...place.label, box, members: [item], ties: [] };
    return { ...item, mark: 'waiting', track, share, box, label, opacity: 1 - share * share };
  });
}
