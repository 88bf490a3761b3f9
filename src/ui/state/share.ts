// The run at hand, an assignment or a lesson, given away as a link: made, put into the clipboard, or shown where there is none. What makes the link is loaded when it is
// first wanted; the clipboard is asked at once, while the press that allows it still counts.
import { useChoices } from './choices.ts';
import { EngineLost } from './engine.ts';
import { save } from './files.ts';
import type { Link } from './link.ts';
import { MAX_LINK, whoRefuses } from './link-length.ts';
import { showNotice } from './run-state.ts';

const grouped = (n: number): string => n.toLocaleString('en');

/** What is given away: how it is called, what one has of the link, and the way out where it does not fit. */
export interface Given {
  readonly what: string;
  readonly copied: string;
  readonly save: { readonly label: string; readonly run: () => void };
}

const RUN: Given = {
  what: 'run',
  copied: 'hold the whole run: whoever opens it has the same run at the same moment, and a copy of their own.',
  save: { label: 'Save the run as a file', run: () => void save() },
};

/** Copies a link to the run and the moment shown. */
export const copyLink = (): Promise<void> => copyAddress(async (page) => (await import('./link.ts')).makeLink(page), RUN);

/** Copies a link that carries the lesson’s text. */
export const copyLessonLink = (text: Promise<string>, saveLesson: () => void): Promise<void> =>
  copyAddress(async (page) => (await import('./link.ts')).makeLessonLink(page, await text), {
    what: 'lesson',
    copied: 'hold the whole lesson: whoever opens it can take it at once, and has a copy of their own.',
    save: { label: 'Save the lesson as a file', run: saveLesson },
  });

export async function copyAddress(make: (page: string) => Promise<Link>, given: Given): Promise<void> {
  if (location.protocol === 'file:') return sayOnlyHere(given);
  const page = location.href.replace(/#.*/s, '');
  const making = make(page);
  const address = making.then((link) => (link.ok ? link.address : Promise.reject(new Error('The link is too long.'))));
  const copied = toClipboard(address);
  try {
    const link = await making;
    if (!link.ok) sayTooLong(link, given);
    else if (await copied) sayCopied(link.address, given);
    else showLink(link.address);
  } catch (error) {
    if (error instanceof EngineLost) return;
    showNotice({ id: 'link', tone: 'error', title: 'No link was made', text: error instanceof Error ? error.message : String(error) });
  }
}

/** Whether the text is in the clipboard. Browsers ask to be told within the press, and wait for the text. */
async function toClipboard(text: Promise<string>): Promise<boolean> {
  try {
    const blob = text.then((t) => new Blob([t], { type: 'text/plain' }));
    blob.catch(() => undefined); // told by whoever makes the link; here it may come when nobody waits for it any more
    // Firefox has it from version 127 on.
    if (typeof ClipboardItem === 'undefined') await navigator.clipboard.writeText(await text);
    else await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    return true;
  } catch {
    // Missing (a page without https), refused by the person or by policy, or no link to copy.
    return false;
  }
}

function sayCopied({ length }: string, given: Given): void {
  const refused = whoRefuses(length);
  showNotice({
    id: 'link',
    tone: 'info',
    title: 'The link is copied',
    text: `Its ${grouped(length)} characters ${given.copied} Nothing is sent to a server. ${refused}`.trimEnd(),
    action: refused === '' ? undefined : given.save,
  });
}

/** A page opened from a file has an address that means nothing elsewhere. */
function sayOnlyHere({ what, save: action }: Given): void {
  showNotice({
    id: 'link',
    tone: 'info',
    title: 'A link would lead to this computer only',
    text: `This page was opened from a file, which nobody else has at its address. Give the file itself away, or the ${what} saved as a file.`,
    action,
  });
}

function sayTooLong({ length }: Extract<Link, { ok: false }>, { what, save: action }: Given): void {
  showNotice({
    id: 'link',
    tone: 'warning',
    title: `The ${what} does not fit into a link`,
    text: `The link would have ${grouped(length)} characters; more than ${grouped(MAX_LINK)} do not pass everywhere. A file has room for any ${what}.`,
    action,
  });
}

function showLink(address: string): void {
  useChoices.setState((c) => {
    c.link = address;
    c.dialog = 'link';
  });
}
