import { describe, expect, it } from 'vitest';
import { withFiles } from './build.ts';

const SOURCE = "const FILES = '%FILES%';\nconst PAGE = '%PAGE%';\nconst VERSION = '%VERSION%';\n";
const bytes = (text: string): Buffer => Buffer.from(text);

describe('the offline service worker', () => {
  it('embeds the page, and lists every other file with its hash', () => {
    const text = withFiles(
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
      const of = (text: string): string => withFiles(SOURCE, new Map([[name, bytes(text)]])).split('\n')[2]!;
      expect(of('<svg/>')).toBe(of('<svg/>'));
      expect(of('<svg/>')).not.toBe(of('<svg />'));
    }
  });
});
