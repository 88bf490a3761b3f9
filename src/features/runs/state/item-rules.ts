// Says for each kind of content item whether it belongs to a site's work, and how a restore brings it into this site.
import {
  contentItemsOfKind,
  type ContentItem,
  type ContentItemKind,
  type ContentItemMap,
} from '../../../ui/state/content/content-items.ts';
import { restoreCopy } from './copy-rules.ts';
import { findItemIn, type RestoreDraft } from './restore-draft.ts';
import { restoreLecture } from './restore-lectures.ts';
import { isLessonOnSite, restoreLesson, restoreLessonPosition } from './restore-lessons.ts';
import type { SiteWork } from './site-work.ts';

interface SiteContent {
  readonly site: string;
  readonly items: ContentItemMap;
  readonly runs: ReadonlySet<string>;
}

interface ItemRule<Kind extends ContentItemKind> {
  readonly isOfSite: (id: string, item: ContentItem<Kind>, content: SiteContent) => boolean;
  readonly restore: (id: string, item: ContentItem<Kind>, draft: RestoreDraft) => void;
}

/** The record of an assignment's draft has no run. Like the draft, it belongs to all sites. */
const isOfDraft = (id: string): boolean => id.startsWith('assignment-');

const hasOwner = (id: string, { site, items, runs }: SiteContent): boolean =>
  runs.has(id) ||
  findItemIn(items, 'lecture', id)?.site === site ||
  (findItemIn(items, 'lesson', id) !== undefined && isLessonOnSite(items, id, site));

const LESSON_ID = /^own-\w+/;

const isOfLessonOnSite = (id: string, _item: unknown, { site, items }: SiteContent): boolean =>
  isLessonOnSite(items, LESSON_ID.exec(id)?.[0] ?? '', site);

const withLessonId = (id: string, { storedIds }: RestoreDraft): string =>
  id.replace(LESSON_ID, (lesson) => storedIds.get(lesson) ?? lesson);

/** For an item that refers to no site and no run. Its ID may start with that of a lesson. */
const merged = <Kind extends ContentItemKind>(kind: Kind): ItemRule<Kind> => ({
  isOfSite: isOfLessonOnSite,
  restore: (id, item, draft) => draft.import(kind, withLessonId(id, draft), item),
});

const omitted = { isOfSite: (): boolean => false, restore: (): void => undefined };

/** A restore applies the rules in this order, so lessons get their IDs before their progress needs them. */
const ITEM_RULES: { readonly [Kind in ContentItemKind]: ItemRule<Kind> } = {
  lecture: { isOfSite: (_id, lecture, { site }) => lecture.site === site, restore: restoreLecture },
  lesson: { isOfSite: isOfLessonOnSite, restore: restoreLesson },
  copy: {
    isOfSite: (id, _copy, content) => isOfDraft(id) || hasOwner(id, content),
    // The record of a run, a lecture or a lesson is restored together with it.
    restore: (id, copy, draft) => {
      if (isOfDraft(id)) restoreCopy({ from: id, id, outcome: 'unchanged', isDuplicate: false, takesVersion: false, copy }, draft);
    },
  },
  position: {
    isOfSite: isOfLessonOnSite,
    restore: (id, position, draft) => restoreLessonPosition(withLessonId(id, draft), position, draft),
  },
  progress: merged('progress'),
  recall: merged('recall'),
  practice: merged('practice'),
  code: merged('code'),
  mark: merged('mark'),
  gradebook: merged('gradebook'),
  restoring: omitted,
};

const KINDS = Object.keys(ITEM_RULES) as ContentItemKind[];

/** `runs` has the IDs of the site's runs. */
export function listItemsOfSite(items: ContentItemMap, site: string, runs: ReadonlySet<string>): SiteWork['items'] {
  const listKind = <Kind extends ContentItemKind>(kind: Kind): SiteWork['items'] =>
    contentItemsOfKind(items, kind)
      .filter(([id, item]) => ITEM_RULES[kind].isOfSite(id, item, { site, items, runs }))
      .map(([id, item]) => [`${kind}/${id}`, item]);
  return KINDS.flatMap(listKind);
}

export function restoreItems(draft: RestoreDraft): void {
  const restoreKind = <Kind extends ContentItemKind>(kind: Kind): void => {
    for (const [id, item] of contentItemsOfKind(draft.theirs, kind)) ITEM_RULES[kind].restore(id, item, draft);
  };
  for (const kind of KINDS) restoreKind(kind);
}
