// Recognizes a table or a sequence of messages without loading the table editor.
import { MAX_SCENARIO_CHARACTERS } from '../../../base/index.ts';
import { classifyText, mayBeTable, opensInTableEditor } from '../../../runtime/files/file-kinds.ts';
import { decodeTextStart } from '../../../runtime/files/decode-text.ts';

export async function isTableOrSequence(file: File): Promise<boolean> {
  // The general reader reports a file that cannot be read.
  const start = await file
    .slice(0, MAX_SCENARIO_CHARACTERS)
    .arrayBuffer()
    .catch(() => new ArrayBuffer(0));
  const text = decodeTextStart(new Uint8Array(start)) ?? '';
  const kind = classifyText(text);
  return kind === null ? mayBeTable(text) : opensInTableEditor(kind);
}
