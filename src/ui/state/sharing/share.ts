// The one way to copy a link. The rest of sharing loads on demand, but the clipboard write starts at once, within the user gesture.
import { create } from 'zustand';
import type { EventNumber } from '../../../base/index.ts';
import type { PrivateContent } from '../../../core/scenario/student-copy.ts';
import { chooseCopy, needsPrompt } from './audience-prompt.ts';
import { findLectureStart } from '../lecture/bookmark-queries.ts';
import type { SharedCopy } from './shared-copy.ts';
import { writeToClipboard } from './clipboard.ts';
import { useRunState, type NoticeAction } from '../engine/run-state.ts';
import { shareRunAsFile } from '../runs/save-run.ts';

export interface LinkContent {
  readonly title: string;
  /** The URL fragment that opens the item, without its `#`. */
  readonly fragment: string;
  /** What a standalone page embeds, if it cannot just open the link: a trace or '', the event to show, and a fragment to open then. */
  readonly page?: { readonly trace: string; readonly event: EventNumber | null; readonly fragment: string };
  /** Whether the item can be shown without the header and the instruction panels. */
  readonly supportsEmbedMode?: boolean;
  /** An assignment has no embed code, because some browsers would not let students work in the frame. */
  readonly isAssignment?: boolean;
  /** Replaces the item's description, if the chosen copy opens something else. */
  readonly description?: string;
  /** Says which steps and answers a run contains. */
  readonly summary?: string;
  readonly includesCode?: boolean;
}

export interface SharedItem {
  /** Names the item in a sentence, such as `run`. */
  readonly subject: string;
  /** True if the item is the run that the page displays. */
  readonly isOpenRun?: boolean;
  /** A sentence about what the link contains or opens. */
  readonly description: string;
  /** Lists what only the teacher copy contains. If there is anything, the user chooses a copy. */
  readonly listPrivateContent?: () => readonly PrivateContent[] | Promise<readonly PrivateContent[]>;
  readonly build: (copy: SharedCopy) => LinkContent | Promise<LinkContent>;
  /** Saves the item in its own file format. */
  readonly saveFile?: NoticeAction;
}

export interface BuiltLink extends SharedItem, Omit<LinkContent, 'description'> {
  readonly copy: SharedCopy;
}

/** The link that the link dialog shows. */
export const useLinkDialog = create<{ readonly link: BuiltLink | null; readonly isCopyDenied: boolean }>()(() => ({
  link: null,
  isCopyDenied: false,
}));

/** Copies a link to the run at the playhead, or to a lecture at its start. */
export const copyRunLink = (): Promise<void> =>
  copyShareLink({
    subject: 'run',
    isOpenRun: true,
    description: `The link contains the run, and opens a copy of it at ${findLectureStart(useRunState.getState().run) ? 'the lecture’s start' : 'the same event'}.`,
    listPrivateContent: async () => (await import('./share-link.ts')).listPrivateLinkContent(),
    build: async (copy) => (await import('./share-link.ts')).buildRunLink(copy),
    saveFile: { label: 'Save the run as a file', run: () => void shareRunAsFile({ isForOthers: true }) },
  });

export const copyShareLink = (item: SharedItem): Promise<void> => copyLink(buildLinkOrAsk(item));

/** Resolves to null if the user must choose a copy first. That click then starts another clipboard write. */
async function buildLinkOrAsk(item: SharedItem): Promise<BuiltLink | null> {
  const privateContent = (await item.listPrivateContent?.()) ?? [];
  const { isOpenRun = false } = item;
  if (!needsPrompt({ privateContent, isOpenRun })) return buildLink(item, { audience: 'students', privateContent });
  const title = `Copy a link to this ${item.subject}`;
  await chooseCopy({ title, confirmLabel: 'Copy the link', privateContent, isOpenRun, share: (copy) => copyLink(buildLink(item, copy)) });
  return null;
}

async function copyLink(link: Promise<BuiltLink | null>): Promise<void> {
  const actions = import('./share-actions.ts');
  const url = link.then(async (built) => {
    if (built === null) throw new Error('No copy has been chosen yet.');
    return (await actions).getCopyableUrl(built);
  });
  const isCopied = await writeToClipboard(url);
  await (await actions).reportCopy(link, isCopied);
}

export async function buildLink(item: SharedItem, copy: SharedCopy): Promise<BuiltLink> {
  const content = await item.build(copy);
  return { ...item, ...content, copy: content.includesCode ? { ...copy, includesCode: true } : copy };
}
