// A text box for a whole table, which the user can correct before the text replaces the grid.
import { useState } from 'react';
import { Button } from '../../../ui/kit/Button.tsx';
import { TextArea } from '../../../ui/kit/Field.tsx';
import { importTableText, setPastedText } from '../state/table-editor.ts';

export function PasteForm({ text }: { readonly text: string }) {
  const [error, setError] = useState('');
  const submit = (): void => {
    const problem = importTableText(text);
    setError(problem);
    if (problem === '') setPastedText(null);
  };
  return (
    <div className="log-table-paste">
      <TextArea
        label="Spreadsheet cells, a Markdown or LaTeX table, or one line for each node"
        rows={6}
        wrap="off"
        spellCheck={false}
        autoFocus
        value={text}
        onChange={(event) => setPastedText(event.target.value)}
      />
      {error !== '' && (
        <p className="kit-sentence" data-tone="bad" role="alert">
          {error}
        </p>
      )}
      <Button size="sm" variant="primary" disabled={text.trim() === ''} onClick={submit}>
        Replace the table
      </Button>
    </div>
  );
}
