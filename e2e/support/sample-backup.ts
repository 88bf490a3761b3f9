// A backup that is large enough for a test to interrupt its restore.
import { readFileSync } from 'node:fs';
import { jsonChecksum } from '../../src/base/index.ts';

export const BACKUP_RUNS = 20;

interface RunRecord {
  readonly head: object;
  readonly about: object;
}

/** Returns a backup of version 2 with numbered runs, three lessons, and a lecture of three parts. */
export function makeBackup(): string {
  const released = readFileSync('src/features/runs/state/testdata/backup-0.6.0.json', 'utf8');
  const template = (JSON.parse(released) as { runs: { data: RunRecord }[] }).runs[0]!.data;
  const runs = Array.from({ length: BACKUP_RUNS }, (_, i) => {
    const token = String(i + 1).padStart(16, '0');
    const [head, about] = [
      { ...template.head, session: `00000001-${token}` },
      { ...template.about, title: `Run ${i}`, notes: `Notes ${i}` },
    ];
    return { ...template, id: `synod %2F 2026-01-01T000000000 ${token}`, head, about };
  });
  const items = [
    ...[1, 2, 3].map((i) => [`lesson/own-${i}`, { name: `l${i}`, text: `# Lesson ${i}\n\n## One\n\nText.\n`, imported: true }]),
    ['lecture/1', { site: '/', title: 'Big lecture', parts: runs.slice(1, 4).map(({ id }) => id), created: 1 }],
  ];
  const withSums = (entries: readonly unknown[]): unknown[] => entries.map((data) => ({ sum: jsonChecksum(data), data }));
  return JSON.stringify({ format: 'synod-backup', version: 2, preferences: {}, items: withSums(items), runs: withSums(runs) });
}
