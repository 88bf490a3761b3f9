// Comparisons use only virtual time, so a report is the same on every machine.
import { ok, refuse, type Result } from '../../../base/result.ts';
import { plural } from '../../../base/words.ts';
import type { Comparison, Report } from './comparison.ts';
import { costReport } from './cost-report.ts';
import { leaderReport } from './leader-report.ts';
import { outageReport } from './outage-report.ts';
import { Unmeasurable, type Measuring } from './trial.ts';

const REPORTS = { leader: leaderReport, costs: costReport, outages: outageReport };

export function* compare(comparison: Comparison): Measuring<Result<Report>> {
  const { nodes } = comparison.cluster;
  if (nodes < 3) return refuse(`The cluster has ${plural(nodes, 'node')}; a comparison needs at least 3.`);
  try {
    return ok(yield* REPORTS[comparison.topic](comparison));
  } catch (error) {
    if (error instanceof Unmeasurable) return refuse(error.message);
    throw error;
  }
}
