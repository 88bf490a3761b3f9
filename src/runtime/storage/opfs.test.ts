// Tests the file access against the behavior of Chromium in a private window, where errors are returned as byte counts.
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openBackupJournal } from './backup-journal.ts';
import { openOpfs } from './opfs.ts';

const NOT_FOUND = -4;
const NO_SPACE = -8;

const makeHandle = (errorCode = 0) => ({
  getSize: vi.fn(() => (errorCode === 0 ? 0 : 2 ** 64 + errorCode)),
  read: () => errorCode >>> 0,
  write: () => errorCode >>> 0,
  close: vi.fn(),
});

/** Each attempt to open a file gets the next handle. */
async function openFolder(...handles: ReturnType<typeof makeHandle>[]) {
  const file = { createSyncAccessHandle: async () => handles.shift() };
  const folder = { getDirectoryHandle: async (): Promise<unknown> => folder, getFileHandle: async () => file };
  vi.stubGlobal('FileSystemFileHandle', { prototype: file });
  vi.stubGlobal('navigator', { storage: { getDirectory: async () => folder } });
  return (await openOpfs('run'))!;
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

it('creates the files again if the browser has discarded them', async () => {
  const folder = await openFolder(...[NOT_FOUND, 0, NOT_FOUND, 0, NOT_FOUND, 0].map((code) => makeHandle(code)));
  expect((await openBackupJournal(folder)).found).toBeNull();
});

it('releases every file if one cannot be read', async () => {
  const handles = [{ ...makeHandle(NOT_FOUND), getSize: vi.fn(() => 10) }, makeHandle(), makeHandle()];
  await expect(openBackupJournal(await openFolder(...handles))).rejects.toThrow('no longer gives access');
  for (const { close } of handles) expect(close).toHaveBeenCalledOnce();
});

it.each([
  [NOT_FOUND, 'no longer gives access'],
  [NO_SPACE, 'is full'],
])('explains the error code %i of a write', async (code, message) => {
  const file = await (await openFolder({ ...makeHandle(), write: makeHandle(code).write })).open('a');
  expect(() => file.write(new Uint8Array(4), 0)).toThrow(message);
});

it('keeps an open file from being idle for ten minutes', async () => {
  const handle = makeHandle();
  const file = await (await openFolder(handle)).open('a');
  handle.getSize.mockClear();
  vi.advanceTimersByTime(5 * 60_000);
  expect(handle.getSize).toHaveBeenCalled();
  file.close();
  expect(vi.getTimerCount()).toBe(0);
});
