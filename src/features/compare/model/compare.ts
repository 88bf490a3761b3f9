// Comparisons use only virtual time, so a report is the same on every machine.
import { ok, errorResult, type Result } from '../../../base/result.ts';
import { plural } from '../../../base/format.ts';
import type { ProtocolComparison, ComparisonReport } from './comparison.ts';
import { measureProtocolCosts } from './cost-report.ts';
import { leaderPlacementReport } from './leader-report.ts';
import { outageReport } from './outage-report.ts';
import { UnmeasurableError, type MeasurementTask } from './trial.ts';

const REPORTS = { leader: leaderPlacementReport, costs: measureProtocolCosts, outages: outageReport };

export function* measureComparison(comparison: ProtocolComparison): MeasurementTask<Result<ComparisonReport>> {
  const { nodes } = comparison.cluster;
  if (nodes < 3) return errorResult(`The cluster has ${plural(nodes, 'node')}; a comparison needs at least 3.`);
  try {
    return ok(yield* REPORTS[comparison.topic](comparison));
  } catch (error) {
    if (error instanceof UnmeasurableError) return errorResult(error.message);
    throw error;
  }
}
