// Decodes a file as plain text, or explains why it is not text. The page and the CLI read every scenario, challenge and trace through this
// module. Callers validate the content.
import { ok, refuse, type Result } from '../../base/result.ts';
import { RUN_ELEMENT } from '../../core/trace/stand-alone.ts';
import { looksLikeLesson, looksLikeScenario } from '../../core/scenario/looks-like.ts';
import { cleanText, LINE_ENDS, withoutColours } from '../../core/scenario/clean-text.ts';
import { looksLikeOtherLog } from '../../core/trace/other-log.ts';

interface Kind {
  /** The file's leading bytes, as characters. */
  readonly begins: string;
  /** A substring that must occur near the start of the file. */
  readonly holds?: string;
  readonly is: string;
  readonly instead: string;
}

const ZIP = 'PK\u0003\u0004';
const SAVE_PLAIN = 'plain text. Save it as “Plain text (.txt)”';
/** Known non-text formats. The first match wins. */
const KINDS: readonly Kind[] = [
  { begins: ZIP, holds: '[Content_Types].xml', is: 'an Office document', instead: SAVE_PLAIN },
  { begins: ZIP, holds: 'vnd.oasis.opendocument', is: 'an Office document', instead: SAVE_PLAIN },
  { begins: ZIP, is: 'a ZIP archive', instead: 'a file from it. Unpack it first' },
  { begins: '\u001f\u008b', is: 'a compressed file', instead: 'the file in it. Unpack it first' },
  { begins: '\u00d0\u00cf\u0011\u00e0', is: 'an Office document', instead: SAVE_PLAIN },
  { begins: '{\\rtf', is: 'formatted text (RTF)', instead: SAVE_PLAIN },
  { begins: 'Rar!', is: 'a RAR archive', instead: 'a file from it. Unpack it first' },
  { begins: '7z\u00bc\u00af', is: 'a 7z archive', instead: 'a file from it. Unpack it first' },
  { begins: '%PDF-', is: 'a PDF', instead: 'the text that it was made from' },
  { begins: '\u0089PNG', is: 'a picture', instead: 'a text' },
  { begins: '\u00ff\u00d8\u00ff', is: 'a picture', instead: 'a text' },
];
/** Number of leading characters inspected to detect a file's type. */
const HEAD = 4_000;

function kindOf(bytes: Uint8Array): Kind | undefined {
  const head = String.fromCharCode(...bytes.subarray(0, HEAD));
  return KINDS.find((k) => head.startsWith(k.begins) && head.includes(k.holds ?? ''));
}

/** Names a known format that is not plain text, such as "a PDF", from a file's first bytes. */
export const binaryKindOf = (bytes: Uint8Array): string | null => kindOf(bytes)?.is ?? null;

/** Returns an error message if the leading bytes identify a non-text format, otherwise null. */
export function whyNoText(bytes: Uint8Array, name: string): string | null {
  const kind = kindOf(bytes);
  return kind === undefined ? null : `${name} is ${kind.is}; expected ${kind.instead}.`;
}

/** Decodes and cleans a file's text. `name` is used in error messages. */
export function textOfFile(bytes: Uint8Array, name: string): Result<string> {
  const why = whyNoText(bytes, name);
  if (why !== null) return refuse(why);
  const encoding = encodingOf(bytes);
  const text = decoded(bytes, encoding);
  if (text !== null) return textFrom(text, name);
  const line = lineOf('\ufffd', new TextDecoder(encoding).decode(bytes));
  return refuse(
    `${name}, line ${line}: found bytes that are no text in ${encoding.toUpperCase()}; expected UTF-8. Save it again with that encoding.`,
  );
}

/** Returns null if the bytes are invalid in this encoding. */
function decoded(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Cleans and checks text that is already decoded, such as pasted text. */
export function textFrom(text: string, name: string): Result<string> {
  if (looksLikeOtherLog(text)) return ok(text.replace(LINE_ENDS, '\n'));
  const isLesson = looksLikeLesson(withoutColours(text));
  // A lesson is prose, so its parser cleans only the scenarios inside it.
  const plain = isLesson ? withoutColours(text) : cleanText(text);
  const head = plain.slice(0, HEAD).trimStart();
  if (head === '') return refuse(`${name} is empty; expected a text.`);
  if (plain.includes('\0')) return refuse(`${name}, line ${lineOf('\0', plain)}: found a NUL, which no text has; expected plain text.`);
  if (isLesson) return ok(plain);
  if (holdsLink(head))
    return refuse(`${name} holds a link; expected the run itself. Open the link in a browser, and save the run there as a file.`);
  if (isOneLine(head))
    return refuse(
      `${name} is one line, and all of it a title; expected a line for each thing that the scenario says. Its line breaks are lost.`,
    );
  if (!head.startsWith('<')) return ok(plain);
  return refuse(
    plain.includes(`id="${RUN_ELEMENT}"`)
      ? `${name} is a page that plays a run; expected the run itself. Open the page in a browser, and save the run there as a file.`
      : `${name} is a page or a picture (HTML or XML); expected plain text.`,
  );
}

// Detects the encoding from the BOM. Without one, relies on the first character being ASCII, which has a zero byte in UTF-16.
export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : 'utf-8';
}

const lineOf = (found: string, text: string): number => text.slice(0, text.indexOf(found)).split(/\r\n?|\n/).length;

/** Detects a scenario whose line breaks were lost, so that the `cluster` line is part of the title. */
const isOneLine = (head: string): boolean => /^title [^\n]* cluster (n1|[1-9])\b[^\n]*$/.test(head.trimEnd());

/** Detects a URL on its own or in a sentence, or a Windows or macOS shortcut file. */
const holdsLink = (head: string): boolean =>
  /^(\[InternetShortcut\]|https?:\/\/|<\?xml[^]*<key>URL<)/i.test(head) ||
  (!head.startsWith('{') && !looksLikeScenario(head) && /[#&]trace=/.test(head));
