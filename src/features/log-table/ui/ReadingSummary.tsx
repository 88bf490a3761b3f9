// Lists how the table differs from the text that it was read from.
import { pluralize } from '../../../base/format.ts';
import { describeReading, type TableReading } from '../../../core/table/table-text.ts';

export function ReadingSummary({ reading }: { readonly reading: TableReading }) {
  const sentences = describeReading(reading);
  if (sentences.length + reading.ignoredLines.length === 0) return null;
  return (
    <div className="log-table-reading" role="group" aria-label="How the text was read" tabIndex={0}>
      <strong>How the text was read</strong>
      {reading.ignoredLines.length > 0 && ` (${pluralize(reading.ignoredLines.length, 'ignored line')})`}
      <ul>
        {sentences.map((sentence, i) => (
          <li key={i}>{sentence}</li>
        ))}
        {reading.ignoredLines.map(({ line, text }, i) => (
          <li key={`line ${i}`}>
            Ignored line {line}: <code>{text}</code>
          </li>
        ))}
      </ul>
    </div>
  );
}
