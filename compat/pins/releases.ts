// The records of each release are in a folder that is named after its commit. The tests enforce the records of all releases.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';

export const TEST_DATA_DIR = 'compat/pins/testdata';
const RELEASES_DIR = `${TEST_DATA_DIR}/releases`;

type RecordName = 'cli.jsonl' | 'claims.jsonl' | 'library.d.ts.txt' | 'seeds.jsonl' | 'guide.jsonl' | 'backup.json';

export const recordPath = (release: string, name: RecordName): string => `${RELEASES_DIR}/${release}/${name}`;

export const releaseNameOf = (checkout: string): string =>
  execFileSync('git', ['-C', checkout, 'rev-parse', 'HEAD'], { encoding: 'utf8' }).slice(0, 7);

export function writeRecord(release: string, name: RecordName, text: string): void {
  mkdirSync(`${RELEASES_DIR}/${release}`, { recursive: true });
  writeFileSync(recordPath(release, name), text);
}

export const toJsonLines = (values: readonly unknown[]): string => values.map((value) => `${JSON.stringify(value)}\n`).join('');

/** Skips the releases that did not have the interface yet. */
export const readRecords = (name: RecordName): { readonly release: string; readonly text: string }[] =>
  readdirSync(RELEASES_DIR)
    .filter((release) => existsSync(recordPath(release, name)))
    .map((release) => ({ release, text: readFileSync(recordPath(release, name), 'utf8') }));

export const readRecordLines = <Line>(name: RecordName): (Line & { readonly release: string })[] =>
  readRecords(name).flatMap(({ release, text }) =>
    text
      .trimEnd()
      .split('\n')
      .map((line) => ({ ...(JSON.parse(line) as Line), release })),
  );
