// Starts a run from a table of each acceptor's promise and vote, as found in exams and incident reports.
import { useState } from 'react';
import { Play } from 'lucide-react';
import { openAndPlayScenario } from '../../state/actions.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { Segmented } from '../../kit/Segmented.tsx';
import { Status } from '../../kit/Status.tsx';
import { closeDrawerOnPhone } from '../../kit/layout-mode.ts';
import {
  EMPTY_ACCEPTOR_ROW,
  EXAMPLE_ACCEPTOR_ROWS,
  validateAcceptorRows,
  acceptorRowsToScenario,
  type AcceptorStateRow,
} from './votes-table.ts';
import './votes.css';

const SIZES = [3, 5, 7];
const COLUMNS: readonly { readonly field: keyof AcceptorStateRow; readonly name: string; readonly example: string }[] = [
  { field: 'promised', name: 'Promised ballot', example: '3.n1' },
  { field: 'ballot', name: 'Vote ballot', example: '3.n1' },
  { field: 'value', name: 'Vote value', example: 'x' },
];

export function VotesDialog({ onClose }: { readonly onClose: () => void }) {
  const [rows, setRows] = useState<readonly AcceptorStateRow[]>(() => Array.from({ length: 5 }, () => EMPTY_ACCEPTOR_ROW));
  const isEmpty = rows.every((row) => Object.values(row).join('') === '');
  const errorMessage = validateAcceptorRows(rows);
  const setCell = (rowIndex: number, field: keyof AcceptorStateRow, text: string): void =>
    setRows(rows.map((row, i) => (i === rowIndex ? { ...row, [field]: text } : row)));
  const begin = async (): Promise<void> => {
    const opened = await openAndPlayScenario('Votes from a table', acceptorRowsToScenario(rows));
    if (!opened.ok) return;
    onClose();
    closeDrawerOnPhone();
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title="Start from a table of votes"
      text="Enter each node’s promise and vote for slot 1. Write a ballot as a round and a node, such as 3.n1. Leave a field empty if the node has no promise or no vote."
      actions={
        <>
          <Button variant="quiet" onClick={() => setRows(EXAMPLE_ACCEPTOR_ROWS)}>
            Fill in an example
          </Button>
          <Button variant="primary" icon={Play} disabled={isEmpty || errorMessage !== ''} onClick={() => void begin()}>
            Start
          </Button>
        </>
      }
    >
      <Segmented
        label="Nodes"
        value={String(rows.length)}
        options={SIZES.map((n) => ({ value: String(n), label: String(n) }))}
        onChange={(n) => setRows(Array.from({ length: Number(n) }, (_, i) => rows[i] ?? EMPTY_ACCEPTOR_ROW))}
      />
      <table className="votes">
        <thead>
          <tr>
            <th scope="col">Node</th>
            {COLUMNS.map(({ field, name }) => (
              <th key={field} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <tr key={i}>
              <th scope="row">n{i + 1}</th>
              {COLUMNS.map(({ field, name, example }) => (
                <td key={field}>
                  <input
                    className="kit-input mono"
                    aria-label={`n${i + 1}, ${name.toLowerCase()}`}
                    placeholder={example}
                    autoComplete="off"
                    spellCheck={false}
                    value={row[field]}
                    onChange={(e) => setCell(i, field, e.target.value)}
                  />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <Status className="kit-sentence" data-tone={errorMessage === '' ? undefined : 'bad'}>
        {errorMessage}
      </Status>
    </Dialog>
  );
}
