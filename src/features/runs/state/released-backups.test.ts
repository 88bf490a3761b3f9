// A backup that a release wrote is restored completely, and its runs open where they were left.
import 'fake-indexeddb/auto';
import { readdirSync, readFileSync } from 'node:fs';
import { IDBFactory } from 'fake-indexeddb';
import { afterEach, expect, it, vi } from 'vitest';
import type { RunAnnotations } from '../../../core/history/run-annotations.ts';
import { listReplacedKeys } from '../../../core/documents/migrations/released-items.ts';
import { readBackup } from './backup-file.ts';
import { convertReleasedRuns } from '../job/convert-runs.ts';
import { serveJobsInProcess } from '../../../runtime/jobs/testing.ts';
import { makeHost } from '../../../runtime/host/host.ts';
import { FakeBrowserStorage, HostTestPage } from '../../../runtime/host/testing.ts';
import { openBrowserRunLibrary } from '../../../runtime/storage/browser.ts';
import { exportRuns, parseRunRecord, writeRuns } from '../../../runtime/storage/run-backup.ts';
import type { StorageCommitPoint } from '../../../runtime/storage/run-database.ts';
import { unwrapOrReject } from '../../../runtime/host/rejected-error.ts';
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';

interface BackupJson {
  readonly preferences: object;
  readonly drafts?: readonly { readonly data: unknown }[];
  readonly items: readonly { readonly data: [string, unknown] }[];
  readonly runs: readonly { readonly data: { readonly id: string; readonly about: RunAnnotations; readonly cut: StorageCommitPoint } }[];
}

const FOLDER = new URL('testdata/', import.meta.url);

serveJobsInProcess({ convertRuns: () => Promise.resolve(convertReleasedRuns) });

afterEach(() => void vi.unstubAllGlobals());

it.each(readdirSync(FOLDER))('restores %s', async (name) => {
  const text = readFileSync(new URL(name, FOLDER), 'utf8');
  vi.stubGlobal('indexedDB', new IDBFactory());
  // Without BroadcastChannel, every other tab is treated as closed.
  vi.stubGlobal('BroadcastChannel', undefined);
  const saved = JSON.parse(text) as BackupJson;
  const runs = saved.runs.map(({ data }) => data);
  const backup = unwrapOrReject(await readBackup(new Blob([text])));
  expect(backup).toMatchObject({ damaged: 0, preferences: saved.preferences });
  const items = new Map(saved.items.map(({ data }) => data));
  for (const key of listReplacedKeys(items)) items.delete(key);
  expect(backup.items).toEqual(expect.arrayContaining([...items]));
  expect(backup.drafts).toEqual(saved.drafts?.map(({ data }) => data) ?? []);

  // A run's ID includes the folder of its site, and changes if the run is restored in another folder.
  const home = decodeURIComponent(runs[0]!.id.split(' ')[1]!);
  const library = openBrowserRunLibrary(home);
  expect(
    await writeRuns(
      library,
      backup.runs.map((run, i) => ({ ...parseRunRecord(run, i), replaces: null })),
    ),
  ).toEqual([]);
  for (const run of runs) expect((await exportRuns(library, run.id)).records).toMatchObject([run]);

  const page = await HostTestPage.open(new FakeBrowserStorage(), { home, fresh: true }, (deps) =>
    makeHost({ ...deps, openLibrary: openBrowserRunLibrary }),
  );
  for (const { id, about, cut } of runs) {
    await page.request('open-run', { run: id });
    expect(await page.request('digest')).toMatchObject({ event: cut.event, disksMatchStore: true });
    expect(page.frame.frame.at).toBe(cut.at);
    expect(page.run.storyId).toBe(BUILT_IN_SCENARIOS.find(({ title }) => title === page.run.title)?.text.match(/^story (.*)/m)?.[1]);
    const { introduction, ...shown } = about;
    expect(page.run).toMatchObject(shown);
    expect(page.run.suggestions).toEqual(introduction?.suggestions);
  }
});
