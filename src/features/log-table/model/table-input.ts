// Decides whether a text is a table of logs or a text of messages.
import { ok, type Result } from '../../../base/index.ts';
import { looksLikeSequence } from '../../../core/syntax/detect-sequence.ts';
import { readTableText, type PastedTable } from '../../../core/table/table-text.ts';
import { looksLikeMessageRows } from './messages/message-rows.ts';
import type { ProtocolName } from '../../../core/sim/protocol-registry.ts';

/** Messages stay text, which may still have errors, because the editor edits them as text. */
export type TableInput = PastedTable | { readonly messageText: string };

/** Words such as `p1` and `a1A` are also valid values, even in rows whose names or markup the reader of messages refuses. */
const hasMessagesAsValues = ({ assumesBallots, grid }: PastedTable): boolean =>
  assumesBallots && grid.cells.some((row) => /\bp(repare)?\(?\d.* a(ccept)?\(?\d/i.test(row.join(' ')));

export function readTableInput(text: string, protocol: ProtocolName): Result<TableInput> {
  if (looksLikeSequence(text)) return ok({ messageText: text });
  const table = readTableText(text, protocol);
  if (table.ok && hasMessagesAsValues(table.value)) return ok({ messageText: text });
  return looksLikeMessageRows(text, table.ok && table.value.cellError === null && !table.value.assumesBallots ? table.value.reading : null)
    ? ok({ messageText: text })
    : table;
}
