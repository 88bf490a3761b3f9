// The one way to copy a link. The rest of sharing loads on demand, but the clipboard write starts at once, within the user gesture.
import { create } from 'zustand';
import type { EventNumber } from '../../base/index.ts';
import { writeToClipboard } from './clipboard.ts';
import type { NoticeAction } from './run-state.ts';
import { saveRunAsFile } from './save-run.ts';

export interface LinkContent {
  readonly title: string;
  /** The URL fragment that opens the item, without its `#`. */
  readonly fragment: string;
  /** What a standalone page embeds, if it cannot just open the link: a trace or '', the event to show, and a fragment to open then. */
  readonly page?: { readonly trace: string; readonly event: EventNumber | null; readonly fragment: string };
  /** Whether the item can be shown without the header and the instruction panels. */
  readonly supportsEmbedMode?: boolean;
  readonly omitsPresenterNotes?: boolean;
}

export interface SharedItem {
  /** Names the item in a sentence, such as `run`. */
  readonly subject: string;
  /** A sentence about what the link contains or opens. */
  readonly description: string;
  readonly build: () => LinkContent | Promise<LinkContent>;
  /** Saves the item in its own file format. */
  readonly saveFile?: NoticeAction;
}

export interface BuiltLink extends SharedItem, LinkContent {}

/** The link that the link dialog shows. */
export const useLinkDialog = create<{ readonly link: BuiltLink | null; readonly isCopyDenied: boolean }>()(() => ({
  link: null,
  isCopyDenied: false,
}));

/** Copies a link to the run at the playhead. */
export const copyRunLink = (isTeacherCopy = false): Promise<void> =>
  copyShareLink({
    subject: 'run',
    description: 'The link contains the whole run, and opens a copy of it at the same event.',
    build: async () => (await import('./share-link.ts')).buildRunLink(isTeacherCopy),
    saveFile: { label: 'Save the run as a file', run: () => void saveRunAsFile() },
  });

export async function copyShareLink(item: SharedItem): Promise<void> {
  const [link, actions] = [buildLink(item), import('./share-actions.ts')];
  const isCopied = await writeToClipboard(link.then(async (built) => (await actions).getCopyableUrl(built)));
  await (await actions).reportCopy(link, isCopied, () => void copyRunLink(true));
}

export const buildLink = async (item: SharedItem): Promise<BuiltLink> => ({ ...item, ...(await item.build()) });
