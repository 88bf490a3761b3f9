// This browser's content items as a restore will leave them, and the IDs that the restored runs, lectures and lessons have here.
import { sameJson } from '../../../base/index.ts';
import type { Copy } from '../../../core/documents/copy.ts';
import type { CopyState, SavedState } from '../../../core/documents/lineage.ts';
import { moveRunId } from '../../../core/documents/run-ids.ts';
import {
  applyContentImport,
  isValidContentItem,
  type ContentItem,
  type ContentItemKind,
  type ContentItemMap,
} from '../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../ui/state/content/content.ts';
import type { CarryLessonWork } from '../../../ui/state/feature-registry.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';
import type { RunMatch } from '../job/plan-restore.ts';
import { originOf, type WorkSource } from '../model/restore-match.ts';
import { getBrowserId } from './browser-id.ts';
import type { SiteWork } from './site-work.ts';

export type ItemEdit = readonly [key: string, before: unknown, after: unknown];

export function findItemIn<Kind extends ContentItemKind>(items: ContentItemMap, kind: Kind, id: string): ContentItem<Kind> | undefined {
  const value = items.get(`${kind}/${id}`);
  return isValidContentItem(`${kind}/${id}`, value) ? (value as ContentItem<Kind>) : undefined;
}

export class RestoreDraft {
  readonly site = currentSite();
  readonly source: WorkSource;
  /** The items to restore, under the IDs that they have on their site. */
  readonly theirs: Map<string, unknown>;
  readonly before = contentStore.items;
  readonly ours = new Map(this.before);
  readonly runs: readonly RunMatch[];
  readonly storedIds: Map<string, string>;
  readonly carryLessonWork: CarryLessonWork | undefined;
  readonly #storedRuns: ReadonlySet<string>;
  readonly #here: WorkSource = { site: this.site, browser: getBrowserId() };

  constructor(work: SiteWork, runs: readonly RunMatch[], storedRuns: ReadonlySet<string>, carryLessonWork: CarryLessonWork | undefined) {
    this.source = work;
    this.theirs = new Map(work.items);
    // A run's second match has only its earlier work.
    this.runs = runs.filter((match) => match === runs.find(({ from }) => from === match.from));
    this.storedIds = new Map(this.runs.map(({ from, id }) => [from, id]));
    this.#storedRuns = storedRuns;
    this.carryLessonWork = carryLessonWork;
  }

  /** Backups of versions 1 and 2 also have the lessons of other sites' courses, which stay with those sites. */
  siteOf(copy: Copy | undefined): string {
    return copy?.item === undefined || copy.site === this.source.site ? this.site : copy.site;
  }

  /** A run that the backup lacks gets the ID that it would have. */
  runIdOf(from: string): string {
    return this.storedIds.get(from) ?? moveRunId(from, this.site);
  }

  hasRun(id: string): boolean {
    return this.#storedRuns.has(id) || this.runs.some((match) => match.id === id);
  }

  /** Converts only the session ID that the run `from` has in the backup. An outdated session ID stays unchanged. */
  sessionOf(from: string, session: string): string {
    const [theirs, ours] = this.runs.find((match) => match.from === from)?.sessions ?? [];
    return session === theirs ? ours! : session;
  }

  find<Kind extends ContentItemKind>(kind: Kind, id: string): ContentItem<Kind> | undefined {
    return findItemIn(this.ours, kind, id);
  }

  set<Kind extends ContentItemKind>(kind: Kind, id: string, item: ContentItem<Kind>): void {
    this.ours.set(`${kind}/${id}`, item);
  }

  /** Adds an item, or merges it by the rule of its kind in `applyContentImport`. */
  import<Kind extends ContentItemKind>(kind: Kind, id: string, item: ContentItem<Kind>): void {
    applyContentImport(this.ours, `${kind}/${id}`, item);
  }

  ourState(id: string, work: CopyState['work']): CopyState {
    return { copy: this.find('copy', id), work, origin: originOf(this.#here, id) };
  }

  theirState(from: string, work: CopyState['work']): SavedState {
    return { copy: findItemIn(this.theirs, 'copy', from), work, origin: originOf(this.source, from), savedAt: this.source.savedAt ?? 0 };
  }

  listEdits(): ItemEdit[] {
    return [...this.ours].flatMap(([key, after]) =>
      sameJson(this.before.get(key), after) ? [] : [[key, this.before.get(key) ?? null, after]],
    );
  }
}
