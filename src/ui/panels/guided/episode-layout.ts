// Chooses the part of the sequence that the bar of episodes has room for. Widths are in rem.
import { verbatim } from '../../../base/index.ts';
import type { SequenceItem } from '../../../core/view/board/sequence.ts';
import { estimateTextWidth } from '../../../core/view/drawing/text-width.ts';

/** The smallest target for a pointer. */
const ITEM_WIDTH = 1.5;
const TITLE_SIZE = 0.8125;
const MAX_TITLE_WIDTH = 16;
const GAP = 0.25;

export interface Episode {
  readonly title: string;
  /** Empty for a chapter that has not begun. */
  readonly items: readonly SequenceItem[];
}

export const itemKeyOf = ({ event, index }: SequenceItem): string => `${event} ${index}`;

export const episodeWidthOf = ({ title, items }: Episode): number =>
  GAP + Math.max(items.length * ITEM_WIDTH, Math.min(MAX_TITLE_WIDTH, estimateTextWidth(title, TITLE_SIZE) + 1));

/** A stop begins an episode with its own title. */
export function groupByEpisode(items: readonly SequenceItem[]): Episode[] {
  const episodes: { readonly title: string; readonly items: SequenceItem[] }[] = [];
  let name = '';
  for (const item of items) {
    const last = episodes.at(-1);
    if (last !== undefined && item.stop === null && item.step!.episode === name) last.items.push(item);
    else episodes.push({ title: item.stop === null ? item.step!.episode : verbatim(item.stop.title), items: [item] });
    name = item.step?.episode ?? name;
  }
  return episodes;
}

/** Returns the episodes from `first` on that fit in `room`. The last one may be cut short. */
function fill(episodes: readonly Episode[], first: SequenceItem | undefined, room: number): Episode[] {
  const shown: Episode[] = [];
  let left = room;
  for (const { title, items } of episodes.slice(
    Math.max(
      0,
      episodes.findIndex((episode) => episode.items.includes(first!)),
    ),
  )) {
    const rest = items.slice(Math.max(0, items.indexOf(first!)));
    const part = { title, items: rest.slice(0, Math.max(1, Math.floor((left - GAP) / ITEM_WIDTH))) };
    left -= episodeWidthOf(part);
    if (left < 0 && shown.length > 0) break;
    shown.push(part);
    if (part.items.length < rest.length) break;
  }
  return shown;
}

/**
 * Shows everything if it fits. Otherwise the bar keeps its first item, `firstKey`, while the current item and its successor are in view, and
 * then turns to the current episode.
 */
export function fitEpisodes(episodes: readonly Episode[], current: SequenceItem | undefined, room: number, firstKey: string): Episode[] {
  const all = episodes.flatMap(({ items }) => items);
  if (current === undefined || episodes.reduce((sum, episode) => sum + episodeWidthOf(episode), 0) <= room)
    return fill(episodes, all[0], room);
  const at = all.indexOf(current);
  const own = episodes.findIndex(({ items }) => items.includes(current));
  const starts = [
    all.find((item) => itemKeyOf(item) === firstKey),
    ...[2, 1, 0].map((back) => episodes[own - back]?.items[0]),
    all[at - 1],
  ];
  const choices = starts.flatMap((first) => (first === undefined ? [] : [fill(episodes, first, room)]));
  const shows = (choice: readonly Episode[], item = current): boolean => choice.some(({ items }) => items.includes(item));
  return (
    choices.find((choice) => shows(choice) && shows(choice, all[at + 1])) ??
    choices.find((choice) => shows(choice)) ??
    fill(episodes, current, room)
  );
}
