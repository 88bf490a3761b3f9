// What Mermaid and the CSV say about who sent which message, and when.
import { csvParse } from 'd3-dsv';
import { describe, expect, it } from 'vitest';
import { DEFAULT_FUZZ_OPTIONS, runFuzzSeed } from '../../../addons/verification/model/search/run-seed.ts';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import { drawRunFigure } from '../../print/run-figure.ts';
import { exportFlattenedRun, type ExportId } from './exports.ts';
import { exportRange, flattenScenario } from './mermaid-range-testing.ts';
import type { FlattenedRun } from './replay-events.ts';

const exportText = (run: FlattenedRun, format: ExportId): string => [...exportFlattenedRun(run, format)].map(({ text }) => text).join('');

/** Returns the arrows that start at a node between the notes of its crash and its restart. */
function listArrowsOfCrashedNodes(mermaid: string): string[] {
  const down = new Set<string>();
  return mermaid.split('\n').filter((line) => {
    const [, node, fault] = /^ {2}Note over (\w+): (crashes|restarts)/.exec(line) ?? [];
    if (fault === 'crashes') down.add(node!);
    if (fault === 'restarts') down.delete(node!);
    return down.has(/^ {2}(\w+)(?:->>|-x)/.exec(line)?.[1] ?? '');
  });
}

const isMarked = (line: string): boolean => line.includes('(sent before the crash)');

describe.each(['multi-paxos', 'raft'] as const)('Mermaid for %s', (protocol) => {
  const start = `cluster 3 exact protocol=${protocol}\ntimeout n1\nrun until leader n1\nrun 50ms\ncommand x=4 to n1`;

  it('marks the messages that arrive after their sender has crashed, and no others', () => {
    const run = flattenScenario(`${start}\nrun 15ms\ncrash n1\nrun 20ms\nrestart n1\ntimeout n1\nrun 30ms`);
    for (const mermaid of [exportText(run, 'mermaid'), exportRange(run).mermaid]) {
      expect(listArrowsOfCrashedNodes(mermaid)).toHaveLength(2);
      expect(mermaid.split('\n').filter(isMarked)).toEqual(listArrowsOfCrashedNodes(mermaid));
    }
  });

  it('names the command of a reply as the figure does, also while the reply is in flight', () => {
    for (const end of ['acknowledged x=4', 'sent Reply']) {
      const { frame, mermaid } = exportRange(flattenScenario(`${start}\nrun until ${end}`));
      expect(mermaid).toContain('n1->>you: Reply to x=4: done');
      expect(drawRunFigure(frame, { view: 'space-time', answers: 'all' }).description).toContain('Reply to x=4: done');
    }
  });

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 2, soak: 100 }))
    it(`has no unmarked arrow from a crashed node and no anonymous reply, with ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const mermaid = exportText(runFuzzSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol, maxEvents: 500 }), 'mermaid');
        expect(
          listArrowsOfCrashedNodes(mermaid).filter((line) => !isMarked(line)),
          `seed ${seed}`,
        ).toEqual([]);
        expect(mermaid, `seed ${seed}`).not.toMatch(/: Reply (?!to )/);
      }
    });
});

it('draws no request of a node that stops on a full disk as it campaigns', () => {
  const mermaid = exportText(flattenScenario('cluster 3 exact\nfill-disk n1\ntimeout n1\nrun 50ms'), 'mermaid');
  expect(mermaid).toContain('n1: crashes');
  expect(listArrowsOfCrashedNodes(mermaid)).toEqual([]);
});

describe('the CSV', () => {
  const total = (scenario: string, column: string): number =>
    csvParse(exportText(flattenScenario(scenario), 'csv')).reduce((sum, row) => sum + Number(row[column]), 0);
  const ELECTION = 'cluster 3 exact\ntimeout n1\nrun 2ms';

  it('counts a delayed message once', () => {
    expect(total(`${ELECTION}\n${'delay Prepare to n2 by 1ms\n'.repeat(3)}run 50ms`, 'messages_sent')).toBe(8);
  });

  it('counts a redirected request once', () => {
    expect(total(`${ELECTION}\nrun 50ms\ncommand x=1 to n2\nrun until acknowledged x=1`, 'requests')).toBe(1);
  });

  it.each([
    ['drop Prepare to n2', 1],
    ['power failure', 2],
  ])('counts the messages that “%s” loses', (action, lost) => {
    expect(total(`${ELECTION}\n${action}\nrun 1ms`, 'messages_lost')).toBe(lost);
  });
});
