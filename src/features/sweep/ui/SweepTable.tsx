// Sweep results as an accessible, exportable table. Each row can open the simulation that produced it.
import { formatDuration } from '../../../base/format.ts';
import { ClipboardCopy, Download, Link, Play } from 'lucide-react';
import { describeHowToRemeasure } from '../model/measurement-link.ts';
import { formatSweepUrlHash } from '../model/sweep-link.ts';
import { copyMeasurementLink } from '../state/measurement-links.ts';
import { downloadText } from '../../../ui/state/run-files.ts';
import { highlightSweepValue, type SweepResult } from '../state/sweep-store.ts';
import { showNotice } from '../../../ui/state/run-state.ts';
import type { SettingValue, SweepPoint } from '../model/sweep.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { formatInteger } from '../../../base/units.ts';
import { formatRate } from '../../../ui/panels/numbers/model-comparison.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { configFieldLabel } from '../../../core/narration/describe-input.ts';
import { sweepToCsv } from './csv.ts';
import { formatSweepValue } from './values.ts';
import { copyWithNotice } from '../../../ui/state/clipboard.ts';

interface SweepTableProps {
  readonly measured: SweepResult;
  readonly highlightedValue: SettingValue | null;
  readonly onOpen: (value: SettingValue) => void;
}

const rate = (n: number | null): string => (n === null ? '–' : formatRate(n));
const span = (n: number | null): string => (n === null ? '–' : formatDuration(n));

const columnsFor = (
  t: ProtocolUiStrings,
): readonly { readonly header: string; readonly model?: true; readonly of: (p: SweepPoint) => string }[] => [
  { header: 'Answers per second', of: (p) => rate(p.perSecond) },
  { header: 'model', model: true, of: (p) => rate(p.model.perSecond) },
  { header: 'Half within', of: (p) => span(p.p50Micros) },
  { header: 'model', model: true, of: (p) => span(p.model.latencyMicros) },
  { header: '99 % within', of: (p) => span(p.p99Micros) },
  { header: `${t.phase1} messages`, of: (p) => rate(p.phase1) },
  { header: `${t.phase2} messages`, of: (p) => rate(p.phase2) },
  { header: 'model', model: true, of: (p) => rate(p.model.phase2) },
  { header: 'Other messages', of: (p) => rate(p.others) },
  { header: `${t.phase1} share`, of: (p) => (p.phase1Share === null ? '–' : `${rate(p.phase1Share * 100)} %`) },
  { header: 'Elections started', of: (p) => formatInteger(p.candidacies) },
  { header: 'Elected', of: (p) => formatInteger(p.elections) },
  { header: 'A crash takes, records', of: (p) => rate(p.unsynced) },
  { header: 'Answered, and gone', of: (p) => formatInteger(p.gone) },
];

export function SweepTable({ measured, highlightedValue: looked, onOpen }: SweepTableProps) {
  const { sweep, points } = measured;
  const t = protocolUiTextsOf(sweep.base);
  const columns = columnsFor(t);
  const label = configFieldLabel(sweep.field, t);
  const short = points.filter((p) => p.spanMicros < sweep.spanMicros);
  const fragment = formatSweepUrlHash(sweep);
  const saveWithLink = (): void =>
    downloadText('measured.txt', `${sweepToCsv(measured)}\n${describeHowToRemeasure(fragment)}\n`, 'text/plain');
  return (
    <section className="measure-figures" aria-label="Figures">
      <div className="kit-row-wrap measure-figures-head">
        <h3>Figures</h3>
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
          CSV, decimal comma
        </Button>
      </div>
      <div className="kit-table-frame measure-table" tabIndex={0} role="group" aria-label="Figures, table">
        <table className="kit-table-compact">
          <caption className="unseen">{label}, and what was measured at each value</caption>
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
                data-looked={p.value === looked || undefined}
                onPointerEnter={() => highlightSweepValue(p.value)}
                onPointerLeave={() => highlightSweepValue(null)}
                onFocus={() => highlightSweepValue(p.value)}
              >
                <th scope="row">
                  <Button
                    size="sm"
                    variant="quiet"
                    icon={Play}
                    aria-label={`Open the world with ${formatSweepValue(sweep.field, p.value)}`}
                    onClick={() => onOpen(p.value)}
                  >
                    {formatSweepValue(sweep.field, p.value)}
                  </Button>
                </th>
                {columns.map(({ of, model }, i) => (
                  <td key={i} className="mono" data-model={model}>
                    {of(p)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {short.map((p) => (
        <p key={p.value} className="kit-sentence">
          {formatSweepValue(sweep.field, p.value)} was measured for {formatDuration(p.spanMicros)} only: so much happened that it was
          enough.
        </p>
      ))}
    </section>
  );
}

async function copyCsv(measured: SweepResult): Promise<void> {
  const hint = 'One row a value, as CSV: a spreadsheet takes them.';
  if (await copyWithNotice(sweepToCsv(measured), 'copied', 'The figures are copied', hint)) return;
  const text = 'The browser does not let the page write to the clipboard. Save them as a file instead.';
  showNotice({ id: 'copied', tone: 'error', title: 'The figures were not copied', text });
}
