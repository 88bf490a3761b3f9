// Divides the width of the bar of episodes. Widths are in rem, and include the gap after an episode.
import type { SequenceItem } from '../../../core/view/board/sequence.ts';
import { compareStepPositions, type StepPosition } from '../../../core/view/board/step.ts';
import type { StoryChapter } from '../../../core/view/board/story-frame.ts';
import { estimateTextWidth } from '../../../core/view/drawing/text-width.ts';

/** The smallest target for a pointer. */
const ITEM_WIDTH = 1.5;
const TITLE_SIZE = 0.75;
const MAX_TITLE_WIDTH = 16;
const GAP = 0.375;
/** Slivers stand closer together than other episodes. */
const SLIVER_WIDTH = 0.4375;
/** Enough for the five chapters, and for one more episode on each side. */
const MAX_SLIVERS = 7;
/** This many of the user's episodes get their titles before the chapters do. */
const MAIN_NEIGHBORS = 4;

export interface Episode {
  readonly title: string;
  /** Empty for a chapter that has not begun, or that is far from the playhead. */
  readonly items: readonly SequenceItem[];
  readonly chapter?: StoryChapter;
}

export interface PlacedEpisode extends Episode {
  readonly width: number;
  /** `full` has a button for each step, and `compact` has one button. A `sliver` only shows that the episode exists. */
  readonly form: 'full' | 'compact' | 'sliver';
}

/** Returns undefined for a chapter that has not begun. */
export const episodeStartOf = ({ chapter, items }: Episode): StepPosition | undefined => chapter?.first ?? items[0];

const titleWidthOf = ({ title }: Episode): number => GAP + Math.min(MAX_TITLE_WIDTH, estimateTextWidth(title, TITLE_SIZE) + ITEM_WIDTH);
const itemsWidthOf = ({ items }: Episode): number => GAP + items.length * ITEM_WIDTH;

/** A stop with a title of its own begins an episode. */
export function groupByEpisode(items: readonly SequenceItem[]): Episode[] {
  const episodes: { readonly title: string; readonly items: SequenceItem[] }[] = [];
  let name = '';
  for (const item of items) {
    const last = episodes.at(-1);
    const stop = item.step !== null && item.stop?.generatedTitle ? null : item.stop;
    // A summary closes the episode before it.
    const isSummary = item.step?.kind === 'summary';
    if (last !== undefined && stop === null && (isSummary || item.step!.episode === name)) last.items.push(item);
    else episodes.push({ title: stop === null ? item.step!.episode : stop.title, items: [item] });
    if (!isSummary) name = item.step?.episode ?? name;
  }
  return episodes.map(nameUsersWrites);
}

/** Names the user's writes by their command, which tells them apart from the chapter “A write”. */
function nameUsersWrites(episode: Episode): Episode {
  const steps = episode.items.flatMap(({ step }) => step ?? []);
  const requests = steps.filter(({ kind }) => kind === 'request').length;
  if (episode.title !== 'Write' || requests === 0) return episode;
  const [command, ...others] = new Set(steps.flatMap((step) => step.command ?? []));
  return { ...episode, title: requests > 1 || command === undefined || others.length > 0 ? 'Your writes' : `You send ${command}` };
}

/**
 * Marks the episodes that are chapters of the story, and adds the chapters that have no nearby steps. After an episode of the user's, the
 * chapters that have not begun are not what happens next, so one episode stands for them.
 */
export function withChapters(nearby: readonly Episode[], chapters: readonly StoryChapter[]): Episode[] {
  const episodes = [...nearby];
  const earlierRuns: Episode[] = [];
  const upcoming: Episode[] = [];
  const firstBegun = chapters.findIndex(({ first }) => first !== null);
  for (const [i, chapter] of chapters.entries()) {
    const { title, first, end } = chapter;
    if (first === null) {
      if (chapter.scenario !== undefined && i < firstBegun) earlierRuns.push({ title, items: [], chapter });
      // Any other script includes the first election, so that chapter never comes later.
      else if (chapter.script !== 'election') upcoming.push({ title, items: [], chapter });
      continue;
    }
    const isInChapter = (item: SequenceItem): boolean => item.step?.episode === title && item.event >= first.event && item.event <= end!;
    const index = episodes.findIndex(({ items }) => items.some(isInChapter));
    if (index < 0) episodes.push({ title, items: [], chapter });
    else episodes[index] = { ...episodes[index]!, chapter };
  }
  episodes.sort((a, b) => compareStepPositions(episodeStartOf(a)!, episodeStartOf(b)!));
  // An episode that a teacher's stop begins can be a part of a chapter.
  const last = episodes.findLast(({ chapter, items }) => chapter !== undefined || items[0]!.stop === null);
  const rest =
    last !== undefined && last.chapter === undefined
      ? upcoming.slice(0, 1).map((next) => ({ ...next, title: 'The rest of the story' }))
      : upcoming;
  return [...earlierRuns, ...episodes, ...rest];
}

/** Replaces the chapters with one episode once the playhead has left the last of them. That episode leads back to the first. */
export function foldFinishedStory(episodes: readonly Episode[], current: SequenceItem | undefined): readonly Episode[] {
  const chapters = episodes.flatMap(({ chapter }) => chapter ?? []);
  const position = episodes.findIndex(({ items }) => current !== undefined && items.includes(current));
  const isFinished =
    position > episodes.findLastIndex(({ chapter }) => chapter !== undefined) && chapters.every(({ end }) => current!.event > (end ?? 0));
  if (chapters.length === 0 || !isFinished) return episodes;
  return [{ title: 'The story', items: [], chapter: chapters[0]! }, ...episodes.filter(({ chapter }) => chapter === undefined)];
}

/** Whether the episodes are the story's chapters alone, with enough distance between them for a pointer. */
const isPlainStory = (episodes: readonly Episode[], room: number): boolean =>
  episodes.every(({ chapter }) => chapter !== undefined) && room + GAP >= episodes.length * ITEM_WIDTH;

const sumTitleWidths = (episodes: readonly Episode[]): number => episodes.reduce((sum, episode) => sum + titleWidthOf(episode), 0);

/** Whether the chapters have no room for their own titles, so that the bar shows only the current one. */
export const sharesOneTitle = (episodes: readonly Episode[], room: number): boolean =>
  isPlainStory(episodes, room) && sumTitleWidths(episodes) > room;

const place = (episode: Episode, width: number): PlacedEpisode => ({
  ...episode,
  width,
  form: episode.items.length > 0 && width >= itemsWidthOf(episode) ? 'full' : 'compact',
});

/** The widths depend neither on the steps nor on the playhead, so they stay while the story plays. */
function fitChapters(episodes: readonly Episode[], room: number): PlacedEpisode[] {
  const spare = room - sumTitleWidths(episodes);
  return episodes.map((episode) => place(episode, spare < 0 ? room / episodes.length : titleWidthOf(episode) + spare / episodes.length));
}

/**
 * Outside the story's chapters, gives room to the current episode's title, the main titles, the current episode's steps, the other titles
 * and the other steps, in this order. The main titles are those of the chapters and, outside a chapter, first those of the nearest other
 * episodes. Nearer episodes come first. The first episodes without room for a title become slivers, and the rest are left out.
 */
export function fitEpisodes(episodes: readonly Episode[], current: SequenceItem | undefined, room: number): PlacedEpisode[] {
  const own = episodes.find(({ items }) => current !== undefined && items.includes(current)) ?? episodes[0];
  if (own === undefined) return [];
  if (isPlainStory(episodes, room) || (own.chapter !== undefined && sumTitleWidths(episodes) <= room)) return fitChapters(episodes, room);
  const distanceOf = (episode: Episode): number => Math.abs(episodes.indexOf(episode) - episodes.indexOf(own));
  const nearestFirst = episodes.filter((episode) => episode !== own).sort((a, b) => distanceOf(a) - distanceOf(b));
  const chapters = nearestFirst.filter(({ chapter }) => chapter !== undefined);
  const others = nearestFirst.filter(({ chapter }) => chapter === undefined);

  const budget = new WidthBudget(room, [own, ...chapters, ...others]);
  budget.growUpTo(own, titleWidthOf(own));
  if (own.chapter === undefined && chapters.length > 0) budget.growWhileFitting(others.slice(0, MAIN_NEIGHBORS), titleWidthOf);
  budget.growWhileFitting(chapters, titleWidthOf);
  budget.growUpTo(own, itemsWidthOf(own));
  budget.growWhileFitting(others, titleWidthOf);
  budget.growWhileFitting(
    nearestFirst.filter((episode) => budget.widths.has(episode)),
    itemsWidthOf,
  );

  const slivers = budget.listSlivers();
  return episodes.flatMap((episode): PlacedEpisode[] => {
    const width = budget.widths.get(episode);
    if (width === undefined) return slivers.includes(episode) ? [{ ...episode, width: SLIVER_WIDTH, form: 'sliver' }] : [];
    return [place(episode, width)];
  });
}

/** Hands out the bar's width, and always keeps enough for the slivers. */
class WidthBudget {
  /** The episodes that show their title. */
  readonly widths = new Map<Episode, number>();
  private readonly totalWidth: number;
  private readonly byPriority: readonly Episode[];

  constructor(room: number, byPriority: readonly Episode[]) {
    this.totalWidth = room;
    this.byPriority = byPriority;
  }

  growUpTo(episode: Episode, width: number): void {
    this.widths.set(episode, Math.max(this.widths.get(episode) ?? ITEM_WIDTH, Math.min(width, this.roomFor(episode))));
  }

  growWhileFitting(episodes: readonly Episode[], widthOf: (episode: Episode) => number): void {
    for (const episode of episodes) {
      if (widthOf(episode) > this.roomFor(episode)) return;
      this.growUpTo(episode, widthOf(episode));
    }
  }

  listSlivers(except?: Episode): Episode[] {
    return this.byPriority.filter((episode) => episode !== except && !this.widths.has(episode)).slice(0, MAX_SLIVERS);
  }

  private roomFor(episode: Episode): number {
    const taken = [...this.widths].reduce((sum, [other, width]) => (other === episode ? sum : sum + width), 0);
    return this.totalWidth - taken - this.listSlivers(episode).length * SLIVER_WIDTH;
  }
}
