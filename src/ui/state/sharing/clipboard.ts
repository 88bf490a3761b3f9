import { showNotice } from '../page/notices.ts';

/** Returns whether the copy succeeded. Browsers require the write to start within the user gesture, but accept a promise for the text. */
export async function writeToClipboard(text: string | Promise<string>): Promise<boolean> {
  try {
    const blob = Promise.resolve(text).then((t) => new Blob([t], { type: 'text/plain' }));
    blob.catch(() => undefined); // The caller reports the error. This only prevents an unhandled rejection.
    // Firefox supports `ClipboardItem` from version 127.
    if (typeof ClipboardItem === 'undefined') await navigator.clipboard.writeText(await text);
    else await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    return true;
  } catch {
    // The clipboard is unavailable (no HTTPS), the user or a policy denied access, or there is no text to copy.
    return false;
  }
}

/** Copies text and shows a notice. Returns whether the copy succeeded. */
export async function copyWithNotice(content: string, id: string, title: string, text: string): Promise<boolean> {
  const isCopied = await writeToClipboard(content);
  if (isCopied) showNotice({ id, title, text });
  return isCopied;
}
