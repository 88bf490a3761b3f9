// Decides whether a text is a table of logs or a text of messages.
import { ok, type Result } from '../../../base/index.ts';
import { looksLikeSequence } from '../../../core/syntax/detect-sequence.ts';
import { readTableText, type PastedTable } from '../../../core/table/table-text.ts';
import { looksLikeMessageRows } from './messages/message-rows.ts';
import type { ProtocolName } from '../../../core/sim/protocol-registry.ts';

/** Messages stay text, which may still have errors, because the editor edits them as text. */
export type TableInput = PastedTable | { readonly messageText: string };

export function readTableInput(text: string, protocol: ProtocolName): Result<TableInput> {
  if (looksLikeSequence(text)) return ok({ messageText: text });
  const table = readTableText(text, protocol);
  return looksLikeMessageRows(text, table.ok && table.value.cellError === null && !table.value.assumesBallots ? table.value.reading : null)
    ? ok({ messageText: text })
    : table;
}
