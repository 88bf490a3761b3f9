// Names the format of a file that is not plain text, and says how to turn it into a file that Synod reads.
import { unzipSync } from 'fflate';

export interface BinaryFormat {
  /** The file's leading bytes, as characters. */
  readonly prefix: string;
  /** Tells apart formats that share a container. Tested on the result of `listContents`. */
  readonly contents?: RegExp;
  /** A noun phrase, such as "a PDF". */
  readonly label: string;
  readonly expected?: string;
}

const ZIP = 'PK\u0003\u0004';
/** The container of Office files before 2007, and of encrypted Office files since. */
const COMPOUND_FILE = '\u00d0\u00cf\u0011\u00e0';
const SAVE_AS_TEXT = 'plain text. Save it as “Plain text (.txt)”';
const SAVE_AS_WORKBOOK = 'another format. Save it as .xlsx or CSV';
const UNPACK = 'a file from it. Unpack it first';

export const WORKBOOK_FORMAT: BinaryFormat = {
  prefix: ZIP,
  contents: /^xl\/workbook\.xml$/m,
  label: 'an Excel workbook',
  expected: 'plain text. Synod reads a workbook only as a table of logs, a gradebook or marks',
};

/** The first match wins. */
const BINARY_FORMATS: readonly BinaryFormat[] = [
  WORKBOOK_FORMAT,
  { prefix: ZIP, contents: /^xl\/workbook\.bin$/m, label: 'a binary Excel workbook (.xlsb)', expected: SAVE_AS_WORKBOOK },
  { prefix: ZIP, contents: /^word\/document\d*\.xml$/m, label: 'a Word document', expected: SAVE_AS_TEXT },
  { prefix: ZIP, contents: /^\[Content_Types\]\.xml/m, label: 'an Office document', expected: SAVE_AS_TEXT },
  { prefix: ZIP, contents: /^mimetype.*opendocument\.spreadsheet/, label: 'an OpenDocument spreadsheet', expected: SAVE_AS_WORKBOOK },
  { prefix: ZIP, contents: /^mimetype.*opendocument/, label: 'an OpenDocument file', expected: SAVE_AS_TEXT },
  {
    prefix: ZIP,
    contents: /^Index\/.*\.iwa/m,
    label: 'a Numbers, Pages or Keynote file',
    expected: 'another format. Export it as .xlsx, CSV or plain text',
  },
  { prefix: ZIP, label: 'a ZIP archive', expected: UNPACK },
  {
    prefix: COMPOUND_FILE,
    contents: /^EncryptedPackage$/m,
    label: 'a password-protected Office file',
    expected: 'a file without a password. Remove the password, and save the file as .xlsx, CSV or plain text',
  },
  { prefix: COMPOUND_FILE, contents: /^WordDocument$/m, label: 'a Word document', expected: SAVE_AS_TEXT },
  { prefix: COMPOUND_FILE, contents: /^(Workbook|Book)$/m, label: 'an Excel 97–2003 workbook (.xls)', expected: SAVE_AS_WORKBOOK },
  { prefix: COMPOUND_FILE, label: 'an Office document', expected: 'another format. Save it as .xlsx, CSV or plain text' },
  { prefix: '{\\rtf', label: 'formatted text (RTF)', expected: SAVE_AS_TEXT },
  { prefix: '\u001f\u008b', label: 'a compressed file', expected: UNPACK },
  { prefix: 'Rar!', label: 'a RAR archive', expected: UNPACK },
  { prefix: '7z\u00bc\u00af', label: 'a 7z archive', expected: UNPACK },
  { prefix: '%PDF-', label: 'a PDF', expected: 'a text file. Copy the text from it' },
  { prefix: '\u0089PNG', label: 'a picture' },
  { prefix: '\u00ff\u00d8\u00ff', label: 'a picture' },
];

const HEAD_BYTES = 200;
const ZIP_FIRST_NAME_OFFSET = 30;
const COMPOUND_ENTRY = { bytes: 128, nameLengthOffset: 64, typeOffset: 66, streamType: 2 } as const;

/** `bytes` may be only the start of the file. The format of a ZIP is then less specific, unless its `paths` are given. */
export function findBinaryFormat(bytes: Uint8Array, paths: readonly string[] = []): BinaryFormat | undefined {
  const head = String.fromCharCode(...bytes.subarray(0, HEAD_BYTES));
  const candidates = BINARY_FORMATS.filter(({ prefix }) => head.startsWith(prefix));
  const contents = candidates.length > 1 ? [...listContents(bytes, head), ...paths].join('\n') : '';
  return candidates.find((format) => format.contents?.test(contents) ?? true);
}

/** Names a known format that is not plain text, such as "a PDF". */
export const detectBinaryFormat = (bytes: Uint8Array): string | null => findBinaryFormat(bytes)?.label ?? null;

/** Returns an error message if the file has a known format that is not text, otherwise null. */
export function describeBinaryFile(bytes: Uint8Array, name: string): string | null {
  const format = findBinaryFormat(bytes);
  return format === undefined ? null : `${name} is ${format.label}; expected ${format.expected ?? 'a text'}.`;
}

/** Lists the names in a container. For a ZIP, the list begins with the start of the first entry, which in OpenDocument is the media type. */
function listContents(bytes: Uint8Array, head: string): string[] {
  if (head.startsWith(COMPOUND_FILE)) return listCompoundStreams(bytes);
  const names = [head.slice(ZIP_FIRST_NAME_OFFSET).replaceAll(/[\r\n]/g, ' ')];
  try {
    unzipSync(bytes, {
      filter({ name }) {
        names.push(name);
        return false;
      },
    });
  } catch {
    // The directory is at the end, so it is missing from the start of a file and from a truncated download.
  }
  return names;
}

/** Directory entries are aligned to their size, so a scan finds them without following the file's sector chains. */
function listCompoundStreams(bytes: Uint8Array): string[] {
  const decoder = new TextDecoder('utf-16le');
  const names: string[] = [];
  for (let at = 0; at + COMPOUND_ENTRY.bytes <= bytes.length; at += COMPOUND_ENTRY.bytes)
    if (bytes[at + COMPOUND_ENTRY.typeOffset] === COMPOUND_ENTRY.streamType)
      names.push(decoder.decode(bytes.subarray(at, at + bytes[at + COMPOUND_ENTRY.nameLengthOffset]! - 2)));
  return names;
}
