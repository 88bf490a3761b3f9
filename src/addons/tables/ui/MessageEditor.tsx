// Edits messages as text with line numbers, and shows how they are read.
import { useEffect, useId, useRef, type ClipboardEvent } from 'react';
import { nodeNameIn, phrase } from '../../../base/index.ts';
import { Chip } from '../../../ui/kit/Chip.tsx';
import type { ParsedMessages } from '../model/message-text.ts';
import { listLineReadings, type MessageRows, type LogSequence, type Sequence } from '../../diagrams/model/index.ts';
import { deliveriesByRow, describeDelivery } from '../model/messages/print-messages.ts';
import { importTableText, typeMessageText } from '../state/table-editor.ts';

interface MessageEditorProps {
  readonly text: string;
  readonly isSequence: boolean;
  /** Null while the text is invalid, or while the acceptors' replies would give away an answer. */
  readonly messages: ParsedMessages | null;
  /** The first line that breaks a rule. */
  readonly markedLine: number | null;
  readonly hintId: string;
}

const LINE_HEIGHT_REM = 1.25;
const PLACEHOLDER = ['P1 -> A1, A2: Prepare(1)', 'A1 -> P1: Promise(1, none)', 'P1 -> A1, A2: Accept(1, X)'].join('\n');

export function MessageEditor({ text, isSequence, messages, markedLine, hintId }: MessageEditorProps) {
  const id = useId();
  const mark = useRef<HTMLDivElement>(null);
  const lineCount = text.split(/\r\n|[\r\n]/).length;
  useEffect(() => {
    const box = mark.current?.parentElement;
    if (box && !box.contains(document.activeElement)) box.scrollTop = mark.current!.offsetTop - box.clientHeight / 2;
  }, [markedLine]);
  // A text that replaces everything may also be a table of logs.
  const paste = (event: ClipboardEvent<HTMLTextAreaElement>): void => {
    const { selectionStart, selectionEnd, value } = event.currentTarget;
    if (selectionEnd - selectionStart === value.length && importTableText(event.clipboardData.getData('text/plain')) === '')
      event.preventDefault();
  };
  return (
    <div className="log-table-paste">
      <label htmlFor={id} className="kit-choose-label">
        {isSequence ? 'The messages in time order' : 'The messages that each acceptor receives, in order'}
      </label>
      <div className="log-table-lines" style={{ lineHeight: `${LINE_HEIGHT_REM}rem` }}>
        {markedLine !== null && (
          <div
            ref={mark}
            className="log-table-marked-line"
            data-line={markedLine}
            style={{ marginTop: `${(markedLine - 1) * LINE_HEIGHT_REM}rem` }}
          />
        )}
        <pre aria-hidden>{Array.from({ length: lineCount }, (_, i) => i + 1).join('\n')}</pre>
        <textarea
          id={id}
          aria-describedby={hintId}
          rows={Math.max(isSequence ? 7 : 4, lineCount + 1)}
          wrap="off"
          autoCapitalize="off"
          autoFocus={text === ''}
          spellCheck={false}
          placeholder={PLACEHOLDER}
          value={text}
          onPaste={paste}
          onChange={(event) => typeMessageText(event.target.value)}
        />
      </div>
      {messages !== null && ('rows' in messages ? <ReceivedMessages messages={messages} /> : <LineReadings sequence={messages} />)}
    </div>
  );
}

function ReceivedMessages({ messages }: { readonly messages: MessageRows }) {
  return (
    <table className="log-table-grid log-table-messages" aria-label="Received messages">
      <tbody>
        {deliveriesByRow(messages).map((row, i) => (
          <tr key={i}>
            <th scope="row">{nodeNameIn(messages.notation, i + 1)}</th>
            <td>
              {row.map((delivery) => (
                <Chip key={delivery.column} tone={delivery.outcome === 'rejected' ? 'bad' : delivery.outcome === 'voted' ? 'ok' : 'plain'}>
                  {describeDelivery(delivery)}
                </Chip>
              ))}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function LineReadings({ sequence }: { readonly sequence: Sequence | LogSequence }) {
  return (
    <details className="log-table-line-readings">
      <summary>How each line was read</summary>
      <ol className="mono">
        {listLineReadings(sequence).map(({ line, text }, i) => (
          <li key={i} value={line}>
            {text}
          </li>
        ))}
      </ol>
    </details>
  );
}

export function MessageHint({ isSequence }: { readonly isSequence: boolean }) {
  return isSequence ? (
    <>
      Paste a Mermaid sequence diagram, or write lines such as <code>P1 -&gt; A2: Prepare(3)</code>, <code>P1 -x A2: Accept(3, X)</code> for
      a lost message, <code>P2 wants Y</code> and <code>A2 crashes</code>. Replies are optional. For Multi-Paxos, add the slot:{' '}
      <code>Accept(3, slot=2, X)</code>.
    </>
  ) : (
    <>
      Write <code>p1</code> for a Prepare with {phrase('ballot')} 1, and <code>a1A</code> for an Accept with {phrase('ballot')} 1 and the
      value A. Write <code>a1?</code> to ask for the value. A row may also have <code>dA</code> for a decision, <code>crash</code> and{' '}
      <code>reboot</code>.
    </>
  );
}
