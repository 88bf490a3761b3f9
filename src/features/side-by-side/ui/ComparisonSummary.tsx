// The whole verdict of a comparison, and its folded sections.
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { TableHead, TextList } from '../../../ui/kit/Lists.tsx';
import type { ComparisonSection, ComparisonTexts } from '../state/open-comparison.ts';
import { setSummaryOpen } from '../state/shown-comparison.ts';
import '../../../ui/kit/more-options.css';

export const hasSummary = ({ verdict = [], sections = [] }: ComparisonTexts): boolean => verdict.length > 1 || sections.length > 0;

export function ComparisonSummary({ texts: { verdict = [], sections = [] } }: { readonly texts: ComparisonTexts }) {
  return (
    <Dialog title="Summary" width="wide" onClose={() => setSummaryOpen(false)}>
      {verdict.length > 0 && <TextList className="comparison-verdict" items={verdict} />}
      {sections.map((section, i) => (
        <FoldedSection key={i} {...section} isOpen={verdict.length === 0 && sections.length === 1} />
      ))}
    </Dialog>
  );
}

function FoldedSection({ title, table, sentences = [], isOpen }: ComparisonSection & { readonly isOpen: boolean }) {
  return (
    <details className="kit-more comparison-section" open={isOpen}>
      <summary>{title}</summary>
      {table !== undefined && (
        <table className="kit-table kit-table-ruled">
          <TableHead columns={table.columns} />
          <tbody>
            {table.rows.map(([heading, ...cells], row) => (
              <tr key={row}>
                <th scope="row">{heading}</th>
                {cells.map((cell, column) => (
                  <td key={column}>{cell}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {sentences.map((sentence, i) => (
        <p key={i}>{sentence}</p>
      ))}
    </details>
  );
}
