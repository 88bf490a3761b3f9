// Exports sweep results as CSV: one row per value and seed, with plain numbers in the units named in the header.
import { CONFIG_FIELDS } from '../../../../core/sim/config/fields.ts';
import { configFieldLabel } from '../../../../core/narration/describe-input.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { nthSweepSeed, runsOfPoint, type SweepPoint } from '../model/sweep.ts';
import type { SweepResult } from '../state/sweep-store.ts';
import { formatCsv, type CsvDecimalStyle } from '../../../../ui/kit/csv.ts';

type Column = readonly [head: string, of: (p: SweepPoint) => number | string | null];

const COLUMNS: readonly Column[] = [
  ['throughput (replies/s)', (p) => p.perSecond],
  ['throughput, model (replies/s)', (p) => p.model.perSecond],
  ['latency p50 (µs)', (p) => p.p50Micros],
  ['latency p50, model (µs)', (p) => p.model.latencyMicros],
  ['latency p99 (µs)', (p) => p.p99Micros],
  ['Phase 1 messages per command', (p) => p.phase1],
  ['Phase 1 messages per command, model', (p) => p.model.phase1],
  ['Phase 2 messages per command', (p) => p.phase2],
  ['Phase 2 messages per command, model', (p) => p.model.phase2],
  ['other messages per command', (p) => p.others],
  ['Phase 1 share', (p) => p.phase1Share],
  ['elections started', (p) => p.candidacies],
  ['leaders elected', (p) => p.elections],
  ['unsynced records', (p) => p.unsynced],
  ['acknowledged writes at risk', (p) => p.gone],
  ['replies', (p) => p.answered],
  ['warm-up (µs)', (p) => p.warmUpMicros],
  ['measured (µs)', (p) => p.spanMicros],
  ['events', (p) => p.events],
  ['digest', (p) => p.digest],
];

export function sweepToCsv({ sweep: { field, base, seeds = 1 }, points }: SweepResult, decimals: CsvDecimalStyle = '1.5'): string {
  const spec = CONFIG_FIELDS[field];
  const unit = spec.type === 'number' && spec.unit !== '' ? ` (${spec.unit})` : '';
  const header = [`${configFieldLabel(field, termsOf(base))}${unit}`, ...COLUMNS.map(([name]) => name), ...(seeds > 1 ? ['seed'] : [])];
  const rows = points.flatMap((point) =>
    runsOfPoint(point).map((run, i) => [run.value, ...COLUMNS.map(([, of]) => of(run)), ...(seeds > 1 ? [nthSweepSeed(base, i)] : [])]),
  );
  return formatCsv([header, ...rows], decimals, decimals === '1,5');
}
