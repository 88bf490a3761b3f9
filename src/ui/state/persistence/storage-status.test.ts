import { expect, it } from 'vitest';
import { isWebKit, storageStatusOf, type FrameWindow, type StorageEnvironment } from './storage-status.ts';

const SYNOD = 'https://synod.example.edu';
const PLATFORM = 'https://moodle.example.edu';

/** Returns Synod's window inside the windows of these origins, from the top-level one down. */
function nestIn(origins: readonly string[]): FrameWindow {
  let parent: FrameWindow | undefined;
  for (const origin of [...origins, SYNOD]) {
    const outer = parent;
    parent = {
      get origin(): string {
        if (origin !== SYNOD) throw new DOMException('Blocked', 'SecurityError');
        return origin;
      },
      get parent(): FrameWindow {
        return outer ?? this;
      },
    };
  }
  return parent!;
}

const statusIn = (origins: readonly string[], change: Partial<StorageEnvironment> = {}) =>
  storageStatusOf({ page: nestIn(origins), isWebKit: false, isStandalone: false, isRunInMemory: false, startedInMemory: false, ...change });

it.each([
  ['a tab of its own', [], 'stored', 'stored', 'memory'],
  ['a frame of its own site', [SYNOD], 'stored', 'stored', 'memory'],
  ['a frame of another origin', [PLATFORM], 'partitioned', 'temporary', 'temporary'],
  ['its own frame inside another origin', [PLATFORM, SYNOD], 'partitioned', 'temporary', 'temporary'],
  ['another origin inside its own site', [SYNOD, PLATFORM], 'partitioned', 'partitioned', 'temporary'],
])('decides the storage status in %s', (_, origins, inChromium, inWebKit, withoutStorage) => {
  expect(statusIn(origins)).toBe(inChromium);
  expect(statusIn(origins, { isWebKit: true })).toBe(inWebKit);
  expect(statusIn(origins, { isRunInMemory: true, startedInMemory: true })).toBe(withoutStorage);
  expect(statusIn(origins, { isRunInMemory: true })).toBe('memory');
  expect(statusIn(origins, { isStandalone: true, isWebKit: true, isRunInMemory: true })).toBe('standalone');
});

it('knows that a credentialless frame discards its storage, even on its own site', () =>
  expect(statusIn([], { page: { origin: SYNOD, parent: nestIn([]), credentialless: true } })).toBe('temporary'));

const ENGINE = 'AppleWebKit/605.1.15 (KHTML, like Gecko)';

it.each([
  ['Safari', 'Apple Computer, Inc.', `Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) ${ENGINE} Version/18.0 Safari/605.1.15`, true],
  ['Chrome on an iPhone', 'Google Inc.', `Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) ${ENGINE} CriOS/130.0`, true],
  ['an app on an iPad', '', `Mozilla/5.0 (iPad; CPU OS 18_0 like Mac OS X) ${ENGINE} Mobile/15E148`, true],
  ['Chrome on a Mac', 'Google Inc.', 'Mozilla/5.0 (Macintosh) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/130.0 Safari/537.36', false],
  ['Firefox', '', 'Mozilla/5.0 (X11; Linux x86_64; rv:130.0) Gecko/20100101 Firefox/130.0', false],
])('recognizes the engine of %s', (_, vendor, userAgent, expected) => expect(isWebKit({ vendor, userAgent })).toBe(expected));
