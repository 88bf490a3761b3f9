// Turns a shared item into a URL, embed code or a standalone page, and tells the user whom a copied link works for.
import {
  encodeReadableUrlValue,
  errorMessageOf,
  formatFragment,
  formatInteger,
  titleToFileName,
  withFragment,
  isDefaultNotation,
  printNotation,
} from '../../../base/index.ts';
import { escapeHtml } from '../../../core/trace/standalone-page.ts';
import { describeCopy, fileNameOfCopy, type SharedCopy } from './shared-copy.ts';
import { downloadFile } from './download.ts';
import { EngineLostError } from '../engine/engine-client.ts';
import { findLinkReach } from './link-address.ts';
import { showNotice } from '../page/notices.ts';
import type { PageNotice } from '../engine/run-state.ts';
import {
  closeShareDialog,
  findOnlyCopy,
  openShareDialog,
  useShareChoices,
  useShareDialog,
  type BuiltLink,
  type LinkedItem,
  type PageContent,
  type ShareRequest,
} from './share.ts';
import { makeStandalonePage } from './standalone-export.ts';
import { useUiState } from '../ui-state.ts';
import { inheritedNotation } from '../page/other-run-notation.ts';

export const isPageLocal = (): boolean => findLinkReach(location.href) !== 'public';

/** For an item that cannot store a notation itself, unlike a trace. */
function withPageNotation(fragment: string): string {
  const notation = inheritedNotation();
  return isDefaultNotation(notation)
    ? fragment
    : `${fragment}&${formatFragment({ notation: printNotation(notation) }, encodeReadableUrlValue)}`;
}

/** A page on a local address links to the course's address, if the user has set one. */
export const urlOf = (
  { fragment, page }: Pick<BuiltLink, 'fragment' | 'page'>,
  courseAddress = useUiState.getState().courseAddress,
): string =>
  withFragment(
    isPageLocal() && courseAddress !== '' ? courseAddress : location.href,
    page === undefined ? withPageNotation(fragment) : fragment,
  );

/** Throws if the link is too long. */
export function getCopyableUrl(link: BuiltLink): string {
  const url = urlOf(link);
  if (url.length > MAX_LINK_LENGTH) throw new Error(describeExcessLength(url));
  return url;
}

export const describeExcessLength = ({ length }: string): string =>
  `The link would have ${formatInteger(length)} characters, and the limit is ${formatInteger(MAX_LINK_LENGTH)}. Send a web page or a file instead.`;

/** Completes “The link …”. Returns null for a public address. */
export const describeLimitedReach = (url: string): string | null =>
  ({ computer: 'works only on this computer', network: 'works only in this network', public: null })[findLinkReach(url)];

export function formatEmbedCode({ title, supportsEmbedMode = false }: BuiltLink, url: string): string {
  const [source, height] = supportsEmbedMode ? [`${url}&embed`, 540] : [url, 720];
  return `<iframe src="${escapeHtml(source)}" title="${escapeHtml(title)}" width="100%" height="${height}" allowfullscreen></iframe>`;
}

/** A notice about the page's link must not move into a later dialog, where it would seem to describe that dialog's result. */
const notify = (notice: Omit<PageNotice, 'id'>): void =>
  showNotice({ id: 'link', showsInDialog: useUiState.getState().dialog !== null || useShareDialog.getState().request !== null, ...notice });

export function notifyFailure(title: string, error: unknown): void {
  if (!(error instanceof EngineLostError)) notify({ tone: 'error', title, text: errorMessageOf(error) });
}

export async function reportCopy(pending: Promise<BuiltLink | null>, isCopied: boolean, request: ShareRequest): Promise<void> {
  const link = await pending.catch((error: unknown) => notifyFailure('Could not create a link', error));
  if (link === undefined || link === null) return;
  const url = urlOf(link);
  const wasInDialog = useShareDialog.getState().request !== null;
  if (!isCopied) {
    // The dialog says that the link is too long, or shows it for copying by hand.
    if (!wasInDialog) openShareDialog(request);
    return useShareDialog.setState({ isCopyDenied: url.length <= MAX_LINK_LENGTH });
  }
  closeShareDialog();
  const reach = describeLimitedReach(url);
  const address = isPageLocal() && reach === null ? `It leads to ${url.replace(/#.*/, '')}, your course address.` : '';
  const choices = wasInDialog ? useShareChoices.getState() : {};
  const sentences = [describeCopy(link.copy), link.description ?? link.item.description, address, describeChatLinkLimits(url.length)];
  notify({
    tone: reach === null ? 'info' : 'warning',
    title: reach === null ? 'Link copied' : `Link copied, but it ${reach}`,
    text: sentences.filter(Boolean).join(' '),
    action: { label: 'Other ways to share…', run: () => openShareDialog(request.item ? { item: request.item } : {}, choices) },
  });
}

/** Downloads a standalone page that opens the item, or opens the dialog if the user must choose a copy. */
export async function saveAsWebPage(item: LinkedItem): Promise<void> {
  const copy = await findOnlyCopy(item, { item, action: 'page' });
  if (copy !== null) await saveCopyAsWebPage(item, copy);
}

async function buildPageContent(item: LinkedItem, copy: SharedCopy): Promise<PageContent> {
  if (item.buildPage !== undefined) return item.buildPage(copy);
  const link = await item.build(copy);
  return { ...link, page: link.page ?? { trace: '', event: null, fragment: link.fragment } };
}

/** With `embed`, the page has only the guided view. */
export async function saveCopyAsWebPage(item: LinkedItem, copy: SharedCopy, { embed = false } = {}): Promise<void> {
  try {
    const { title, page, includesCode = false, description } = await buildPageContent(item, copy);
    const name = fileNameOfCopy(`${titleToFileName(title, item.subject)}.html`, copy);
    const options = { event: page.event, embed, includesCode, fragment: withPageNotation(page.fragment) };
    downloadFile(name, await makeStandalonePage(page.trace, title, options));
    closeShareDialog();
    const text = `The file opens the ${item.subject} in a browser, without a server or a network.`;
    notify({
      tone: 'info',
      title: `Saved as ${name}`,
      text: [describeCopy({ ...copy, includesCode }), text, description].filter(Boolean).join(' '),
    });
  } catch (error) {
    notifyFailure('The web page was not saved', error);
  }
}

/** RFC 9110 §4.1 recommends supporting URLs of 8,000 characters. Browsers accept more, but link rewriters often do not. */
export const MAX_LINK_LENGTH = 8_000;

/** Message length limits of chat apps. Longer messages are rejected or split, which breaks a link. */
const CHAT_LIMITS = [
  { name: 'Discord', maxLength: 2_000 },
  { name: 'Telegram', maxLength: 4_096 },
] as const;

/** Returns a warning that lists the chat apps whose limit the link exceeds, or '' if there are none. */
export function describeChatLinkLimits(length: number): string {
  const exceeded = CHAT_LIMITS.filter((c) => c.maxLength < length);
  if (exceeded.length === 0) return '';
  const limitList = exceeded.map((c, i) => `${c.name} allows ${formatInteger(c.maxLength)}${i === 0 ? ' characters' : ''}`).join(', ');
  return `Some chat apps truncate or reject a link this long (${limitList}). Send a file instead.`;
}
