// A saved web page's content store is only in memory. The page keeps a lesson's answers and step in localStorage, under the checksum of the lesson's text.
import { jsonChecksum } from '../../../../base/index.ts';
import { applyContentEdit, isValidContentItem } from '../../../../ui/state/content/content-items.ts';
import { watchItems } from '../../../../ui/state/content/item-access.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { positionWithoutRun } from './progress.ts';

/** Restores the progress of a lesson that the page has just added, and stores its changes. */
export function keepProgressInSavedPage(id: string, text: string): void {
  const keyOf = (kind: string): string => `synod.page.${kind}.${jsonChecksum(text)}`;
  for (const kind of ['progress', 'position']) {
    const stored = read(keyOf(kind));
    if (isValidContentItem(`${kind}/${id}`, stored)) contentStore.edit(`${kind}/${id}`, null, stored);
  }
  watchItems('position', (now, before) => {
    const stop = now[id]?.at.stop;
    if (stop !== undefined && stop !== before[id]?.at.stop) write(keyOf('position'), positionWithoutRun(stop));
  });
  watchItems('progress', (now, before) => {
    const progress = now[id];
    if (progress === undefined || progress === before[id]) return;
    // Another tab with this page may have stored other answers.
    const items = new Map([[`progress/${id}`, read(keyOf('progress'))]]);
    applyContentEdit(items, `progress/${id}`, before[id] ?? null, progress);
    write(keyOf('progress'), items.get(`progress/${id}`));
  });
}

function read(key: string): unknown {
  try {
    return JSON.parse(localStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

function write(key: string, value: unknown): void {
  try {
    localStorage.setItem(key, JSON.stringify(value));
  } catch {
    showNotice({
      id: 'content-storage',
      tone: 'warning',
      title: 'Your answers cannot be stored',
      text: 'Finish the lesson and press “Submit answers” before you close this page.',
    });
  }
}
