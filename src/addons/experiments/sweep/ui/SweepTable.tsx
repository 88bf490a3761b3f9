// Sweep results as an accessible, exportable table. Each row can open the simulation that produced it.
import { ClipboardCopy, Download, Link, Play } from 'lucide-react';
import { formatDuration, type Terms } from '../../../../base/index.ts';
import { formatSampleRange, sampleMean } from '../../../../core/metrics/seed-statistics.ts';
import { configFieldLabel } from '../../../../core/narration/describe-input.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { formatRate } from '../../../../ui/panels/numbers/model-comparison.ts';
import { copyWithNotice } from '../../../../ui/state/sharing/clipboard.ts';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { describeHowToRemeasure } from '../model/measurement-link.ts';
import { formatSweepUrlHash } from '../model/sweep-options.ts';
import type { SweepPoint } from '../model/sweep.ts';
import { copyMeasurementLink } from '../state/measurement-links.ts';
import { highlightSweepValue, openSweepValue, useSweepStore, type SweepResult } from '../state/sweep-store.ts';
import { sweepToCsv } from './csv.ts';
import { sampleOfPoint } from './sweep-metrics.ts';
import { formatSweepValue } from './values.ts';

interface Column {
  readonly header: string;
  readonly model?: true;
  readonly of: (p: SweepPoint) => number | null;
  /** Defaults to `formatRate`. */
  readonly format?: (value: number) => string;
}

const columnsFor = (t: Terms): readonly Column[] => [
  { header: 'Throughput (replies/s)', of: (p) => p.perSecond },
  { header: 'model', model: true, of: (p) => p.model.perSecond },
  { header: 'Median latency', of: (p) => p.p50Micros, format: formatDuration },
  { header: 'model', model: true, of: (p) => p.model.latencyMicros, format: formatDuration },
  { header: '99th percentile', of: (p) => p.p99Micros, format: formatDuration },
  { header: `${t.phase1} messages`, of: (p) => p.phase1 },
  { header: `${t.phase2} messages`, of: (p) => p.phase2 },
  { header: 'model', model: true, of: (p) => p.model.phase2 },
  { header: 'Other messages', of: (p) => p.others },
  { header: `${t.phase1} share`, of: (p) => p.phase1Share, format: (share) => `${formatRate(share * 100)} %` },
  { header: 'Elections started', of: (p) => p.candidacies },
  { header: 'Leaders elected', of: (p) => p.elections },
  { header: 'Unsynced records', of: (p) => p.unsynced },
  { header: 'Acknowledged writes at risk', of: (p) => p.gone },
];

/** Shows the mean over seeds, and the range if the seeds differ. */
function MetricCell({ point, column: { of, model, format = formatRate } }: { readonly point: SweepPoint; readonly column: Column }) {
  const sample = sampleOfPoint(point, of);
  return (
    <td className="mono" data-model={model}>
      {sample.length === 0 ? '–' : format(sampleMean(sample))}
      {new Set(sample.map(format)).size > 1 && <small>{`range ${formatSampleRange(sample, format)}`}</small>}
    </td>
  );
}

export function SweepTable({ measured }: { readonly measured: SweepResult }) {
  const highlighted = useSweepStore((s) => s.highlighted);
  const { sweep, points } = measured;
  const t = termsOf(sweep.base);
  const columns = columnsFor(t);
  const label = configFieldLabel(sweep.field, t);
  const short = points.filter((p) => p.spanMicros < sweep.spanMicros);
  const fragment = formatSweepUrlHash(sweep);
  const saveWithLink = (): void =>
    downloadText('measured.txt', `${sweepToCsv(measured)}\n${describeHowToRemeasure(fragment)}\n`, 'text/plain');
  return (
    <section className="measure-figures" aria-label="Results">
      <div className="kit-row-wrap measure-figures-head">
        <h3>Results</h3>
        <Button size="sm" icon={Link} onClick={() => void copyMeasurementLink(fragment, saveWithLink)}>
          Copy a link
        </Button>
        <Button size="sm" icon={ClipboardCopy} onClick={() => void copyCsv(measured)}>
          Copy as CSV
        </Button>
        <Button size="sm" icon={Download} onClick={() => downloadText('measured.csv', sweepToCsv(measured), 'text/csv')}>
          Save as CSV
        </Button>
        <Button size="sm" icon={Download} onClick={() => downloadText('measured.csv', sweepToCsv(measured, '1,5'), 'text/csv')}>
          Save as CSV (decimal comma)
        </Button>
      </div>
      <div className="kit-table-frame measure-table" tabIndex={0} role="group" aria-label="Results, table">
        <table className="kit-table-compact">
          <caption className="unseen">Mean and range over the seeds for each value of {label}</caption>
          <thead>
            <tr>
              <th scope="col">{label}</th>
              {columns.map(({ header: head, model }, i) => (
                <th key={i} scope="col" data-model={model}>
                  {head}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {points.map((p) => (
              <tr
                key={p.value}
                data-looked={p.value === highlighted || undefined}
                onPointerEnter={() => highlightSweepValue(p.value)}
                onPointerLeave={() => highlightSweepValue(null)}
                onFocus={() => highlightSweepValue(p.value)}
              >
                <th scope="row">
                  <Button
                    size="sm"
                    variant="quiet"
                    icon={Play}
                    aria-label={`Open the run with ${formatSweepValue(sweep.field, p.value)}`}
                    onClick={() => openSweepValue(p.value)}
                  >
                    {formatSweepValue(sweep.field, p.value)}
                  </Button>
                </th>
                {columns.map((column, i) => (
                  <MetricCell key={i} point={p} column={column} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {short.map((p) => (
        <p key={p.value} className="kit-sentence">
          {formatSweepValue(sweep.field, p.value)} was measured for only {formatDuration(p.spanMicros)}, because the run reached the event
          limit.
        </p>
      ))}
    </section>
  );
}

async function copyCsv(measured: SweepResult): Promise<void> {
  const hint = 'Paste them into a spreadsheet.';
  if (await copyWithNotice(sweepToCsv(measured), 'copied', 'The results are copied', hint)) return;
  const text = 'The browser blocked access to the clipboard. Save the results as a file instead.';
  showNotice({ id: 'copied', tone: 'error', title: 'The results were not copied', text });
}
