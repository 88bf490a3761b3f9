// Decides how long the browser keeps the user's work. Every text about stored work depends on this status.
import type { StorageState } from '../../../runtime/host/protocol.ts';
import { useRunState, type RunState } from '../engine/run-state.ts';
import { standalonePageData } from '../sharing/standalone.ts';

/**
 * - `stored`: the work is stored on this device.
 * - `partitioned`: the page is in a frame, and the browser may store the work only for the embedding site.
 * - `temporary`: the page is in a frame whose storage the browser discards or blocks. The user can only watch (watch-only.ts).
 * - `memory`: the storage has failed, so the open run is only in memory.
 * - `standalone`: a saved web page stores nothing.
 */
export type StorageStatus = 'stored' | 'partitioned' | 'temporary' | 'memory' | 'standalone';

/** The members of `Window` that the status depends on. Reading `origin` throws if the window has another origin. */
export interface FrameWindow {
  readonly origin: string;
  readonly parent: FrameWindow;
  /** True in an `iframe` with this attribute, whose storage ends with the embedding page. */
  readonly credentialless?: boolean;
}

export interface StorageEnvironment {
  readonly page: FrameWindow;
  readonly isWebKit: boolean;
  readonly isStandalone: boolean;
  readonly isRunInMemory: boolean;
  /** Whether the page's first run was in memory. A later failure does not make a frame temporary, because it may have work by then. */
  readonly startedInMemory: boolean;
}

export function storageStatusOf({ page, isWebKit, isStandalone, isRunInMemory, startedInMemory }: StorageEnvironment): StorageStatus {
  if (isStandalone) return 'standalone';
  const foreignAncestors = listAncestors(page).map((ancestor) => !hasOrigin(ancestor, page.origin));
  // WebKit keeps a frame's storage in memory if the top-level page has another origin, even a subdomain of the same site
  // (`ScriptExecutionContext::canAccessResource`). The frames in between do not matter.
  if (page.credentialless === true || (isWebKit && foreignAncestors.at(-1) === true)) return 'temporary';
  const isForeign = foreignAncestors.includes(true);
  if (isForeign && startedInMemory) return 'temporary';
  if (isRunInMemory) return 'memory';
  return isForeign ? 'partitioned' : 'stored';
}

/** The top-level window comes last. It is its own parent. */
const listAncestors = (page: FrameWindow): readonly FrameWindow[] =>
  page.parent === page ? [] : [page.parent, ...listAncestors(page.parent)];

function hasOrigin(other: FrameWindow, origin: string): boolean {
  try {
    return other.origin === origin;
  } catch {
    return false;
  }
}

/** Safari and every browser on an iPhone or iPad use WebKit, whatever vendor they report. Chromium always reports version 537. */
export const isWebKit = ({ vendor, userAgent }: Pick<Navigator, 'vendor' | 'userAgent'> = navigator): boolean =>
  vendor.startsWith('Apple') || /AppleWebKit\/6\d\d/.test(userAgent);

let firstStorageKind: StorageState['kind'] | undefined;

export function selectStorageStatus({ run }: RunState): StorageStatus {
  firstStorageKind ??= run?.storage.kind;
  return storageStatusOf({
    page: window,
    isWebKit: isWebKit(),
    isStandalone: standalonePageData !== null,
    isRunInMemory: run?.storage.kind === 'memory',
    startedInMemory: firstStorageKind === 'memory',
  });
}

export const useStorageStatus = (): StorageStatus => useRunState(selectStorageStatus);

/** Says what happens to the work, for each status that needs a warning. */
export const STORAGE_WARNINGS: Readonly<Record<Exclude<StorageStatus, 'stored'>, string>> = {
  partitioned: 'The browser may store your work only for the site that embeds this page, or not at all.',
  temporary: 'This embedded page is only for watching. Work in a new tab.',
  memory: 'The open run is in memory only, and is lost when the tab closes.',
  standalone: 'Changes are lost when this page closes.',
};
