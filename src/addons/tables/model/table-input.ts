// Decides from the whole text whether it is a table of logs, rows of messages or a sequence. docs/development/tables.md has the rules.
import { errorResult, ok, type Result } from '../../../base/index.ts';
import { splitLines, startsWithChart, SUPPORTED_FORMS_ADVICE, surveyLines } from '../../../core/syntax/detect-sequence.ts';
import { isOnlyProse } from '../../../core/table/prose.ts';
import { readTableText, type PastedTable } from './text/table-text.ts';
import { looksLikeMessageRows, findMessageRowLines, readMessageRows } from './messages/message-rows.ts';
import type { ProtocolName } from '../../../core/sim/protocol/protocol-registry.ts';
import { messagesOutweighRows } from '../../../core/table/weigh-messages.ts';
import type { TextReader } from './text-reader.ts';
import { isGridEmpty } from './edit-grid.ts';
import { readAnySequence, RAFT_MESSAGE_PATTERN } from '../../diagrams/model/index.ts';

/** Messages stay text, which may still have errors, because the editor edits them as text. */
export type TableInput = (PastedTable & { readonly tableText: string }) | { readonly messageText: string };

/** The reader of tables could take these lines of a sequence for a name and its values. */
const SEQUENCE_STATEMENT =
  /^\s*(?:(?:participant|actor|note|loop|alt|else|opt|par|end|(?:de)?activate)\b|(?:\d+[.)] )?[\p{L}\d_]+(?: \d)?(?: ?(?:<?[-=]{1,2}>|--?[x)]|<-|[→←])| (?:wants|restarts|recovers|accepts|rejects|promises|replies)\b))/iu;
/** The same holds for the size of the cluster, as in `3 acceptors` or `| Quorum | 2 |`. */
const CLUSTER_SIZE =
  /^\W*(?:\d+ (?:acceptor|proposer|learner|node|server)s?|(?:acceptors|proposers|learners|nodes|servers|quorum|majority)\W+\d+)\W*$/i;
/** A row whose remark is a message has a name, an entry and then a separator. A numbered message, such as `t1 P1 -> …`, does not. */
const CELLS_BEFORE_MESSAGE = /^[^>→\w]*\w+[^>→\w]+[\w–-][^>→]*([\t|&;(#]|,(?! )| {2})[^>→]*([>→]|-x| sends )/;

/** Words such as `p1` and `a1A` are also valid values, even in rows whose names or markup the reader of messages refuses. */
const hasMessagesAsValues = ({ assumesBallots, grid }: PastedTable): boolean =>
  assumesBallots && grid.cells.some((row) => /\bp(repare)?\(?\d.* a(ccept)?\(?\d/i.test(row.join(' ')));

/** The readers ignore a title, so they would take the arrows and numbers of a Mermaid chart for messages and logs. */
export const describeChart = (text: string): string | null =>
  startsWithChart(text) ? `The text is a Mermaid chart other than a sequenceDiagram. ${SUPPORTED_FORMS_ADVICE}` : null;

/** Messages are not read yet. `readAs` overrides the choice of the reader. */
export function readTableInput(text: string, protocol: ProtocolName, readAs: TextReader | null = null): Result<TableInput> {
  const chart = readAs === null ? describeChart(text) : null;
  if (chart !== null) return errorResult(chart);
  if ((readAs ?? chooseReader(text, protocol)) !== 'table') return ok({ messageText: text });
  const table = readTableText(text, protocol);
  const hasLogs = table.ok && table.value.cellError === null && !isGridEmpty(table.value.grid);
  // An error about a row or a cell would not help with a text that has no table.
  if (!hasLogs && readAs === null && isOnlyProse(text))
    return errorResult(`The text looks like prose, which Synod does not read. ${SUPPORTED_FORMS_ADVICE}`);
  return table.ok ? ok({ ...table.value, tableText: text }) : table;
}

export function chooseReader(text: string, protocol: ProtocolName): TextReader {
  const { hasDiagram, messageLines, rowLines } = surveyLines(text);
  if (hasDiagram) return 'sequence';
  const whole = findRows(text, protocol);
  const lines = splitLines(text);
  // The reader of sequences explains what to do with Raft messages.
  const hasNoRows = whole.lines.length + rowLines.length === 0;
  if (hasNoRows && lines.some((line) => RAFT_MESSAGE_PATTERN.test(line) && SEQUENCE_STATEMENT.test(line.slice(0, 200)))) return 'sequence';
  if (messageLines.length === 0) return whole.reader;
  // Rows such as `S1: p1 a1A` are never part of a sequence.
  if (whole.reader === 'rows' && rowLines.some((line) => /^\s*\w+: +p\d/.test(lines[line - 1]!))) return 'rows';
  const sequence = readAnySequence(text);
  if (!sequence.ok && messageLines.every((line) => CELLS_BEFORE_MESSAGE.test(lines[line - 1]!.slice(0, 200)))) return whole.reader;
  const events = sequence.ok ? sequence.value.events : [];
  const messages = new Set([...messageLines, ...events.flatMap(({ kind, line }) => (kind === 'message' ? line : []))]);
  const isRow = (line: number): boolean => {
    const written = lines[line - 1]?.slice(0, 200) ?? '';
    return !SEQUENCE_STATEMENT.test(written) && !CLUSTER_SIZE.test(written) && (!messages.has(line) || CELLS_BEFORE_MESSAGE.test(written));
  };
  // A line of notes can pass for a single row, and a list of the actors for empty rows.
  const outweighsMessages = (rows: readonly number[], minRows = 2): boolean =>
    rows.length >= minRows && !messagesOutweighRows(text, [...messages], rows);
  const isSubject = (found: FoundRows): boolean =>
    (!found.isEmpty || messages.size === 1) && outweighsMessages(found.lines.filter(isRow), rowLines.length === 1 ? 1 : 2);
  // An invalid table also wins, because the user must see its error, and not a verdict about its remarks.
  const withoutMessages = lines.map((line, i) => (messages.has(i + 1) ? '' : line)).join('\n');
  return isSubject(whole) || outweighsMessages(rowLines.filter(isRow)) || isSubject(findRows(withoutMessages, protocol))
    ? whole.reader
    : 'sequence';
}

interface FoundRows {
  readonly reader: 'table' | 'rows';
  /** The line of each node's row. There are none if the text is invalid. */
  readonly lines: readonly number[];
  /** Whether no row has an entry or a message. */
  readonly isEmpty: boolean;
}

function findRows(text: string, protocol: ProtocolName): FoundRows {
  const table = readTableText(text, protocol);
  const valid = table.ok && table.value.cellError === null ? table.value : null;
  if ((table.ok && hasMessagesAsValues(table.value)) || looksLikeMessageRows(text, valid?.assumesBallots === false ? valid.reading : null))
    return { reader: 'rows', lines: readMessageRows(text).ok ? findMessageRowLines(text) : [], isEmpty: false };
  return { reader: 'table', lines: valid?.rowLines ?? [], isEmpty: valid === null || isGridEmpty(valid.grid) };
}
