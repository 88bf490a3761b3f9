// A table of a comparison report. A cell with an associated run has a button that opens it.
import { Play } from 'lucide-react';
import type { ReportCell, ComparisonTable } from '../model/comparison.ts';
import { openScenarioAtTime } from '../../../ui/state/run-files.ts';
import { IconButton } from '../../../ui/kit/Button.tsx';

export function ReportTable({ table: { title, head, rows } }: { readonly table: ComparisonTable }) {
  // ARIA roles preserve the table semantics on phones, where CSS displays the rows as cards.
  return (
    <table className="kit-table protocols-table" role="table" data-wordy={head.length <= 4 || undefined}>
      <caption>{title}</caption>
      <thead role="rowgroup">
        <tr role="row">
          {head.map((name) => (
            <th key={name} scope="col" role="columnheader">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody role="rowgroup">
        {rows.map(([first, ...cells]) => (
          <tr key={first!.text} role="row">
            <th scope="row" role="rowheader">
              <CellContent cell={first!} />
            </th>
            {cells.map((cell, i) => (
              <td key={i} role="cell" data-column={head[i + 1]}>
                <CellContent cell={cell} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function CellContent({ cell: { text, details = [], tone, run } }: { readonly cell: ReportCell }) {
  return (
    <>
      <span className="protocols-cell" data-tone={tone}>
        {text}
        {run !== undefined && (
          <IconButton
            icon={Play}
            size="sm"
            variant="quiet"
            label={`Open the run “${run.title}”`}
            onClick={() => void openScenarioAtTime(run.title, run.scenario, run.at)}
          />
        )}
      </span>
      {details.map((line) => (
        <small key={line}>{line}</small>
      ))}
    </>
  );
}
