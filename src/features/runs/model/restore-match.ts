// What a restore knows about its two sides, and what it decides for each run, lecture and lesson.
import { jsonChecksum } from '../../../base/index.ts';
import type { Copy } from '../../../core/documents/copy.ts';

/** The site and the browser from which work was read, and when. Backups of versions 1 and 2 name neither the browser nor the time. */
export interface WorkSource {
  readonly site: string;
  /** A random ID of the browser's profile. */
  readonly browser?: string | undefined;
  /** Milliseconds since 1970. */
  readonly savedAt?: number | undefined;
}

/** Returns the `origin` of a `CopyState`. */
export const originOf = ({ browser, site }: WorkSource, id: string): string =>
  browser === undefined ? '' : jsonChecksum([browser, site, id]);

export interface Match {
  /** The ID in the backup. */
  readonly from: string;
  /** The ID on this site. */
  readonly id: string;
  readonly outcome: 'added' | 'changed' | 'unchanged';
  /** Whether it is stored beside this browser's own state of the same copy. */
  readonly isDuplicate: boolean;
  /** Whether it has the backup's version of its document afterwards. */
  readonly takesVersion: boolean;
  /** The record to merge into this browser's. It still has the backup's site and IDs. */
  readonly copy: Copy | undefined;
}

/** Returns the ID that a lecture or a lesson gets on `site` if another site of the origin already uses its own ID. */
export const idOnSite = (id: string, site: string): string => `${rootOf(id)}_${jsonChecksum(site)}`;

/** Returns the part of such an ID that is the same on all sites. */
export const rootOf = (id: string): string => id.replace(/_[0-9a-f]{14}$/, '');
