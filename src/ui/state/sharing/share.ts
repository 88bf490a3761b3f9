// The one way to share an item: at once if there is nothing to choose, and otherwise through the Share dialog. The rest of sharing loads on
// demand, but a clipboard write starts at once, within the user gesture.
import { create } from 'zustand';
import type { EventNumber } from '../../../base/index.ts';
import type { PrivateContent } from '../../../core/documents/student-copy.ts';
import { keepsDialog, scopeToRun } from '../runs/run-scope.ts';
import type { SharedCopy } from './shared-copy.ts';
import { writeToClipboard } from './clipboard.ts';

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
  readonly includesCode?: boolean;
}

export interface PageContent extends Pick<LinkContent, 'title' | 'description' | 'includesCode'> {
  readonly page: NonNullable<LinkContent['page']>;
}

export interface SharedItem {
  /** Names the item in a sentence, such as `run`. */
  readonly subject: string;
  /** A sentence about what the recipient gets. */
  readonly description: string;
  /** Lists what only the teacher copy contains. If there is anything, the user chooses a copy. */
  readonly listPrivateContent?: () => readonly PrivateContent[] | Promise<readonly PrivateContent[]>;
  /** Absent if the item is only offered as a file. */
  readonly build?: (copy: SharedCopy) => LinkContent | Promise<LinkContent>;
  /** Replaces `build` for a web page, which needs no compressed link. */
  readonly buildPage?: (copy: SharedCopy) => Promise<PageContent>;
  /** Saves the item in its own file format. */
  readonly saveFile?: (copy: SharedCopy) => unknown;
}

export type LinkedItem = SharedItem & Required<Pick<SharedItem, 'build'>>;

export interface BuiltLink extends LinkContent {
  readonly item: LinkedItem;
  readonly copy: SharedCopy;
}

export type ShareAction = 'link' | 'page' | 'file';

/** What the user has chosen for the open run. The choices last from the Share dialog into the Export dialog. */
export interface ShareChoices {
  /** Whether the open run is shared alone, instead of the lesson or the lecture that it belongs to. */
  readonly isRunAlone: boolean;
  /** Whether the displayed branch is shared, instead of a lecture on another branch. */
  readonly isDisplayedBranch: boolean;
  /** Null for the default. */
  readonly start: 'lecture' | 'displayed' | 'opening' | 'first' | null;
}

export const DEFAULT_SHARE_CHOICES: ShareChoices = { isRunAlone: false, isDisplayedBranch: false, start: null };

export const useShareChoices = create<ShareChoices>()(() => DEFAULT_SHARE_CHOICES);

export interface ShareRequest {
  /** By default, the dialog shares what the page displays. */
  readonly item?: SharedItem;
  /** The action that the user has asked for. Its button gets the focus. */
  readonly action?: ShareAction;
  /** Runs if the dialog cannot be shown. */
  readonly onError?: () => void;
}

/** The dialog opens above any other one, so it is not a registered dialog. `isCopyDenied` shows the link for copying by hand. */
export const useShareDialog = create<{ readonly request: ShareRequest | null; readonly isCopyDenied: boolean }>()(() => ({
  request: null,
  isCopyDenied: false,
}));

export function openShareDialog(request: ShareRequest = {}, choices: Partial<ShareChoices> = {}): void {
  useShareChoices.setState({ ...DEFAULT_SHARE_CHOICES, ...choices });
  useShareDialog.setState({ request, isCopyDenied: false });
}

export const closeShareDialog = (): void => useShareDialog.setState({ request: null });
scopeToRun(() => keepsDialog() || closeShareDialog());

const ONLY_COPY: SharedCopy = { audience: 'students', privateContent: [] };

/** Resolves to null after opening the dialog, if the user must choose a copy. */
export async function findOnlyCopy(item: SharedItem, request: ShareRequest): Promise<SharedCopy | null> {
  if (((await item.listPrivateContent?.()) ?? []).length === 0) return ONLY_COPY;
  openShareDialog(request);
  return null;
}

export async function saveSharedFile(item: SharedItem, onError?: () => void): Promise<void> {
  const copy = await findOnlyCopy(item, { item, action: 'file', ...(onError && { onError }) });
  if (copy !== null) await item.saveFile!(copy);
}

export function copyShareLink(item: LinkedItem): Promise<void> {
  const request = { item, action: 'link' } as const;
  return copyLink(
    findOnlyCopy(item, request).then((copy) => copy && buildLink(item, copy)),
    request,
  );
}

/** Copies a link to what the page displays, or opens the dialog if that could mean two things. */
export const copyRunLink = (): Promise<void> =>
  copyLink(
    import('./shared-run.ts').then(({ buildRunLinkOrAsk }) => buildRunLinkOrAsk()),
    { action: 'link' },
  );

/** Copies nothing if `link` resolves to null. `request` opens the dialog for the same item. */
export async function copyLink(link: Promise<BuiltLink | null>, request: ShareRequest): Promise<void> {
  const actions = import('./share-actions.ts');
  const url = link.then(async (built) => {
    if (built === null) throw new Error('No copy has been chosen yet.');
    return (await actions).getCopyableUrl(built);
  });
  const isCopied = await writeToClipboard(url);
  await (await actions).reportCopy(link, isCopied, request);
}

export async function buildLink(item: LinkedItem, copy: SharedCopy): Promise<BuiltLink> {
  const content = await item.build(copy);
  return { ...content, item, copy: content.includesCode ? { ...copy, includesCode: true } : copy };
}
