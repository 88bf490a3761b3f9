// The part of a question that precedes its prompt: the setup and the table of logs.
import { TranslatableText } from '../../../../ui/kit/TranslatableText.tsx';
import type { ExamQuestion } from '../model/question.ts';
import { toTableGrid } from '../model/table-grid.ts';
import './exam.css';

/** A table that `mayOverflow` takes the focus, so that the keyboard can scroll it. */
export function QuestionStem({
  question,
  mayOverflow = false,
}: {
  readonly question: Pick<ExamQuestion, 'setup' | 'table'>;
  readonly mayOverflow?: boolean;
}) {
  const { stateHeadings, slotHeading, slots, rows } = toTableGrid(question.table);
  return (
    <div className="kit-form question-stem">
      <p>
        <TranslatableText text={question.setup} />
      </p>
      <div className="question-table-scroll" tabIndex={mayOverflow ? 0 : undefined}>
        <table className="question-table" aria-label="Table of logs">
          <thead>
            <tr>
              <th scope="col" rowSpan={2}>
                <span className="unseen">Node</span>
              </th>
              {stateHeadings.map((heading) => (
                <th key={heading} scope="col" rowSpan={2}>
                  {heading}
                </th>
              ))}
              <th scope="colgroup" colSpan={slots.length}>
                {slotHeading}
              </th>
            </tr>
            <tr>
              {slots.map((slot) => (
                <th key={slot} scope="col">
                  {slot}
                </th>
              ))}
            </tr>
          </thead>
          <tbody translate="no">
            {rows.map(({ node, state, cells }) => (
              <tr key={node}>
                <th scope="row">{node}</th>
                {state.map((text, index) => (
                  <td key={stateHeadings[index]}>{text}</td>
                ))}
                {cells.map((cell, index) => (
                  <td key={index} className="question-cell" data-empty={cell === null ? '' : undefined}>
                    {cell !== null && <b>{cell.value ?? cell.ballot}</b>}
                    {cell !== null && cell.value !== null && <small>{` in ${cell.ballot}`}</small>}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </div>
  );
}
