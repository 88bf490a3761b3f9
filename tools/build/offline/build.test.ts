import { describe, expect, it } from 'vitest';
import { renderServiceWorker } from './build.ts';

const SOURCE = "const FILES = '%FILES%';\nconst PAGE = '%PAGE%';\nconst VERSION = '%VERSION%';\n";
const bytes = (text: string): Buffer => Buffer.from(text);

describe('the offline service worker', () => {
  it('embeds the page, and lists every other file with its hash', () => {
    const text = renderServiceWorker(
      SOURCE,
      new Map([
        ['assets/a.js', bytes('a')],
        ['index.html', bytes('<p>$& “page”</p>')],
      ]),
    );
    expect(text.split('\n').slice(0, 2)).toEqual([
      'const FILES = {"assets/a.js":"sha256-ypeBEsobvcr6wjGzmiPcTaeG7/gUfE5yuYB3ha/uSLs="};',
      'const PAGE = "<p>$& “page”</p>";',
    ]);
  });

  it('changes its version exactly when a file changes', () => {
    for (const name of ['icon.svg', 'index.html']) {
      const versionOf = (text: string): string => renderServiceWorker(SOURCE, new Map([[name, bytes(text)]])).split('\n')[2]!;
      expect(versionOf('<svg/>')).toBe(versionOf('<svg/>'));
      expect(versionOf('<svg/>')).not.toBe(versionOf('<svg />'));
    }
  });
});
