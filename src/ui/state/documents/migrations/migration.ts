// What a migration is. To add one, give it the next number, and raise `LATEST_MIGRATION`.
import type { ContentItemMap } from '../../content/content-items.ts';

export const LATEST_MIGRATION = 4;

/** The data of one site, in this browser or in a backup. */
export interface OldData {
  readonly site: string;
  /** The content of all sites, with the results of the earlier migrations. */
  readonly items: ContentItemMap;
  /** The run records of a backup. Without them, the runs are those that this browser has stored for the site. */
  readonly records?: readonly unknown[];
}

export interface Conversion {
  /** The rows to add or to replace. A migration deletes none. */
  readonly items: ContentItemMap;
  /** Set if a part of the data could not be read. The results are stored, and the next start repeats the migration. */
  readonly isPartial?: boolean;
}

/** Runs once on each site. Content that all sites share may therefore have been converted already, and must then stay as it is. */
export interface Migration {
  readonly number: number;
  /** Stores nothing. If it rejects, the later migrations wait until it has succeeded. */
  readonly convert: (data: OldData) => Promise<Conversion>;
}
