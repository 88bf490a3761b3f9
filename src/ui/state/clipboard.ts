import { showNotice } from './run-state.ts';

/** Copies text and shows a notice. Returns false if the user denied permission, or the page is not in a secure context. */
export async function copyWithNotice(content: string, id: string, title: string, text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(content);
  } catch {
    return false;
  }
  showNotice({ id, tone: 'info', title, text });
  return true;
}
