// Edits rows of received messages as text, and shows how each row is read.
import { nodeNameIn, verbatim } from '../../../base/index.ts';
import { Chip } from '../../../ui/kit/Chip.tsx';
import { TextArea } from '../../../ui/kit/Field.tsx';
import type { MessageRows } from '../model/messages/message-rows.ts';
import { deliveriesByRow, describeDelivery } from '../model/messages/print-messages.ts';
import { typeMessageText } from '../state/table-editor.ts';

interface MessageEditorProps {
  readonly text: string;
  /** Null while the text is invalid, or while the acceptors' replies would give away an answer. */
  readonly messages: MessageRows | null;
  readonly hintId: string;
}

export function MessageEditor({ text, messages, hintId }: MessageEditorProps) {
  return (
    <div className="log-table-paste">
      <TextArea
        label="The messages that each acceptor receives, in order"
        aria-describedby={hintId}
        rows={Math.min(12, Math.max(4, text.split('\n').length + 1))}
        wrap="off"
        autoCapitalize="off"
        spellCheck={false}
        value={text}
        onChange={(event) => typeMessageText(event.target.value)}
      />
      {messages !== null && (
        <table className="log-table-grid log-table-messages" aria-label="Received messages">
          <tbody>
            {deliveriesByRow(messages).map((row, i) => (
              <tr key={i}>
                <th scope="row">{verbatim(nodeNameIn(messages.notation, i + 1))}</th>
                <td>
                  {row.map((delivery) => (
                    <Chip
                      key={delivery.column}
                      tone={delivery.outcome === 'rejected' ? 'bad' : delivery.outcome === 'voted' ? 'ok' : 'plain'}
                    >
                      {verbatim(describeDelivery(delivery))}
                    </Chip>
                  ))}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}
