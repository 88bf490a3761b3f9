// Reads a text of Paxos messages, which lists them in time order or in one row for each acceptor.
import { ok, type Notation, type Result } from '../../../base/index.ts';
import { surveyLines } from '../../../core/syntax/detect-sequence.ts';
import { printMarkdownRows } from './text/markdown-table.ts';
import type { TableReading } from './text/table-text.ts';
import { looksLikeMessageRows, readMessageRows, type ParsedRows } from './messages/message-rows.ts';
import { printMessageRows } from './messages/print-messages.ts';
import {
  describeActors,
  listLineReadings,
  readAnySequence,
  type ClusterChoices,
  type LogSequence,
  type Sequence,
} from '../../diagrams/model/index.ts';
import { chooseReader } from './table-input.ts';
import type { MessageReader, TextReader } from './text-reader.ts';
import { DEFAULT_PROTOCOL } from '../../../core/sim/protocol/protocol-registry.ts';

export type ParsedMessages = ParsedRows | Sequence | LogSequence;

export interface ReadMessages {
  readonly subject: ParsedMessages;
  readonly reading: TableReading;
  readonly notation: Notation;
}

/** A text in neither form, such as a half-typed one, counts as a sequence unless a line begins like a row. */
export function chooseMessageReader(text: string, readAs: TextReader | null): MessageReader {
  const reader = readAs ?? chooseReader(text, DEFAULT_PROTOCOL);
  if (reader !== 'table') return reader;
  if (surveyLines(text).messageLines.length > 0) return 'sequence';
  return /^\w+:/m.test(text) || looksLikeMessageRows(text, null) || readMessageRows(text).ok ? 'rows' : 'sequence';
}

export function readMessageText(text: string, reader: MessageReader, choices?: ClusterChoices): Result<ReadMessages> {
  const read = reader === 'sequence' ? readAnySequence(text, choices) : readMessageRows(text);
  if (!read.ok) return read;
  const subject = read.value;
  if ('rows' in subject) return ok({ subject, reading: subject.reading, notation: subject.notation });
  const notes = [describeActors(subject), ...subject.assumptions];
  // A sequence has the text's own names, so the reader's notation does not apply.
  return ok({
    subject,
    reading: { names: [], ignoredLines: subject.ignoredLines, notes },
    notation: { names: 'n1', ballots: '2.n5', values: 'commands' },
  });
}

/** Returns a Markdown table that shows how each message was read. */
export function printMessages(messages: ParsedMessages, notation: Notation): string {
  if ('rows' in messages) return printMessageRows(messages, notation);
  return printMarkdownRows(
    ['Line', 'Read as'],
    listLineReadings(messages).map(({ line, text }) => [String(line), text]),
  );
}
