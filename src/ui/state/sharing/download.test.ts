import { expect, it, vi } from 'vitest';
import { withNotation } from '../../../base/index.ts';
import { writeToClipboard } from './clipboard.ts';
import { downloadText, downloadUserText } from './download.ts';

const GUARDED = withNotation({ names: 'S1' }, () => 'n2');

it('saves generated text without guards, and a user’s text as it is', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const link = { download: '', click: vi.fn(), remove: vi.fn() };
  vi.stubGlobal('document', { createElement: () => link, body: { append: vi.fn() } });
  const createUrl = vi.spyOn(URL, 'createObjectURL');
  downloadUserText('rules.js', GUARDED);
  downloadText(GUARDED, GUARDED);
  expect(link.download).toBe('n2');
  expect(await Promise.all(createUrl.mock.calls.map(([blob]) => (blob as Blob).text()))).toEqual(['n\u20602', 'n2']);
});

it('copies text without guards, with and without `ClipboardItem`', async () => {
  const copied: string[] = [];
  const write = async ([item]: Record<string, Promise<Blob>>[]) => copied.push(await (await item!['text/plain']!).text());
  vi.stubGlobal('navigator', { clipboard: { write, writeText: (text: string) => copied.push(text) } });
  await writeToClipboard(GUARDED);
  vi.stubGlobal('ClipboardItem', Object);
  await writeToClipboard(GUARDED);
  expect(copied).toEqual(['n2', 'n2']);
});
