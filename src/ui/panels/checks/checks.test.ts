import { describe, expect, test } from 'vitest';
import type { HistoryOperation, LinearizabilityReport } from '../../../runtime/host/protocol.ts';
import {
  layoutOperationBars,
  formatOperationLabel,
  describeCheckedOperations,
  formatHistoryResult,
  operationTimeRange,
} from './history-report.ts';
import { paxosTerms } from '../../../protocols/paxos/terms.ts';

const CLEAN_REPORT: LinearizabilityReport = {
  event: 1200,
  operations: 40,
  unknown: 0,
  stale: 0,
  keys: 4,
  forgotten: 0,
  undecided: [],
  window: null,
};
const operation = (invokedAt: number, answeredAt: number | null): HistoryOperation => ({
  client: 101,
  command: 'c1#1',
  text: '',
  operation: 'x=1',
  told: answeredAt === null ? '' : 'version 1',
  invoked: 1,
  invokedAt,
  answered: answeredAt === null ? null : 2,
  answeredAt,
  wrong: false,
});

describe('history check result', () => {
  test('has a short label', () => {
    const window = { key: 'x', says: '', facts: ['', ''] as const, operations: [operation(0, 1)] };
    expect(formatHistoryResult(CLEAN_REPORT)).toBe('Linearizable');
    expect(formatHistoryResult({ ...CLEAN_REPORT, window })).toBe('Not linearizable');
    expect(formatHistoryResult({ ...CLEAN_REPORT, undecided: ['x'] })).toBe('Undecided');
    expect(formatHistoryResult({ ...CLEAN_REPORT, operations: 0 })).toBe('No client requests yet');
  });

  test('describes what was and was not checked', () => {
    expect(describeCheckedOperations(CLEAN_REPORT, paxosTerms())).toBe('40 operations on 4 keys, up to event 1,200.');
    const all = describeCheckedOperations({ ...CLEAN_REPORT, unknown: 1, stale: 2, forgotten: 5, undecided: ['y'] }, paxosTerms());
    expect(all).toContain('One has no reply');
    expect(all).toContain('2 stale reads were skipped');
    expect(all).toContain('5 older operations are no longer stored');
    expect(all).toContain('too many concurrent operations on y');
  });
});

describe('operation bars', () => {
  test('share one time axis, and are open-ended without a response', () => {
    const operations = [operation(1000, 3000), operation(2000, null), operation(3000, 5000)];
    expect(layoutOperationBars({ operations }, { from: 1000, until: 5000 })).toEqual([
      { left: 0, width: 50, isPending: false },
      { left: 25, width: 75, isPending: true },
      { left: 50, width: 50, isPending: false },
    ]);
    expect(operationTimeRange({ operations })).toEqual({ from: 840, until: 5160 });
    expect(operations.map(formatOperationLabel)).toEqual(['c1 x=1 → version 1', 'c1 x=1 → unknown', 'c1 x=1 → version 1']);
  });

  test('have a minimum width and stay within the range', () => {
    const operations = [operation(0, 1_000_000), operation(999_999, 1_000_000)];
    for (const { left, width } of layoutOperationBars({ operations }, operationTimeRange({ operations }))) {
      expect(width).toBeGreaterThanOrEqual(2);
      expect(left + width).toBeLessThanOrEqual(100.1);
    }
  });
});
