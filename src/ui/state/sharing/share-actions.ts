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
import { chooseCopy } from './audience-prompt.ts';
import { describeCopy, fileNameOfCopy } from './shared-copy.ts';
import { downloadFile } from './download.ts';
import { EngineLostError } from '../engine/engine-client.ts';
import { findLinkReach } from './link-address.ts';
import { showNotice } from '../page/notices.ts';
import { useOpenDialogs } from '../page/open-dialogs.ts';
import type { NoticeAction, PageNotice } from '../engine/run-state.ts';
import { buildLink, useLinkDialog, type BuiltLink, type SharedItem } from './share.ts';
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
export const urlOf = ({ fragment, page }: BuiltLink, courseAddress = useUiState.getState().courseAddress): string =>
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
  `The link would have ${formatInteger(length)} characters, and the limit is ${formatInteger(MAX_LINK_LENGTH)}. Send a file instead.`;

/** Completes “The link …”. Returns null for a public address. */
export const describeLimitedReach = (url: string): string | null =>
  ({ computer: 'works only on this computer', network: 'works only in this network', public: null })[findLinkReach(url)];

export const LOCAL_LINK_ADVICE = 'To reach others, set the address of your published course, or send them a web page as one file.';

export function formatEmbedCode({ title, supportsEmbedMode = false }: BuiltLink, url: string): string {
  const [source, height] = supportsEmbedMode ? [`${url}&embed`, 540] : [url, 720];
  return `<iframe src="${escapeHtml(source)}" title="${escapeHtml(title)}" width="100%" height="${height}" allowfullscreen></iframe>`;
}

/** A notice about the page's link must not move into a later dialog, where it would seem to describe that dialog's result. */
const notify = (notice: Omit<PageNotice, 'id'>): void =>
  showNotice({ id: 'link', showsInDialog: useOpenDialogs.getState().closers.length > 0, ...notice });

function notifyFailure(title: string, error: unknown): void {
  if (!(error instanceof EngineLostError)) notify({ tone: 'error', title, text: errorMessageOf(error) });
}

export async function reportCopy(pending: Promise<BuiltLink | null>, isCopied: boolean): Promise<void> {
  const link = await pending.catch((error: unknown) => notifyFailure('Could not create a link', error));
  if (link === undefined || link === null) return;
  const url = urlOf(link);
  const savePage = { label: 'Save as a web page', run: () => void saveLinkAsWebPage(link) };
  if (url.length > MAX_LINK_LENGTH) {
    const title = `The ${link.subject} is too large for a link`;
    return notify({ tone: 'warning', title, text: describeExcessLength(url), action: link.saveFile, otherActions: [savePage] });
  }
  if (isCopied) notifyCopied(link, url, savePage);
  else useLinkDialog.setState({ link, isCopyDenied: true });
}

function notifyCopied(link: BuiltLink, url: string, savePage: NoticeAction): void {
  const openDialog = (label: string): NoticeAction => ({ label, run: () => useLinkDialog.setState({ link, isCopyDenied: false }) });
  const embed = link.isAssignment === true ? [] : [openDialog('Embed…')];
  const reach = describeLimitedReach(url);
  if (reach !== null) {
    const otherActions = [openDialog('Set the course address…'), savePage, ...embed];
    return notify({
      tone: 'warning',
      title: `Link copied, but it ${reach}`,
      text: [LOCAL_LINK_ADVICE, describeCopy(link.copy), link.summary].filter(Boolean).join(' '),
      otherActions,
    });
  }
  const chatWarning = describeChatLinkLimits(url.length);
  const address = isPageLocal() ? `It leads to ${url.replace(/#.*/, '')}, your course address.` : '';
  notify({
    tone: 'info',
    title: 'Link copied',
    text: [describeCopy(link.copy), link.description, link.summary, address, chatWarning].filter(Boolean).join(' '),
    action: chatWarning === '' ? undefined : link.saveFile,
    otherActions: [...embed, isPageLocal() ? openDialog('Change the address…') : savePage],
  });
}

/** Downloads a standalone page that opens the item. */
export async function saveAsWebPage(item: SharedItem): Promise<void> {
  await chooseCopy({
    title: `Save the ${item.subject} as a web page`,
    confirmLabel: 'Save',
    privateContent: (await item.listPrivateContent?.()) ?? [],
    share: (copy) => saveLinkAsWebPage(buildLink(item, copy)),
  });
}

/** The page holds the same copy as the link. */
export async function saveLinkAsWebPage(link: BuiltLink | Promise<BuiltLink>): Promise<void> {
  try {
    const { title, fragment, page, subject, copy, includesCode, summary } = await link;
    const { trace = '', event = null, fragment: opened = fragment } = page ?? {};
    const name = fileNameOfCopy(`${titleToFileName(title, subject)}.html`, copy);
    downloadFile(name, await makeStandalonePage(trace, title, { event, includesCode, fragment: withPageNotation(opened) }));
    const text = `The file opens the ${subject} in a browser, without a server or a network.${copy.audience === 'students' ? ' Send it, or upload it to your learning platform.' : ''}`;
    notify({ tone: 'info', title: `Saved as ${name}`, text: [describeCopy(copy), text, summary].filter(Boolean).join(' ') });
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
