// Tells from its content what kind of text or binary format a file holds, so that the page and every command can say where a misplaced file
// belongs, or how to turn it into a file that Synod reads.
import { unzipSync } from 'fflate';
import { MAX_SCENARIO_CHARACTERS } from '../../base/index.ts';
import { isChallengeFileText } from '../../core/scenario/challenge.ts';
import { normalizeImportedText, stripAnsiColors } from '../../core/scenario/clean-text.ts';
import { isDirective } from '../../core/scenario/directive.ts';
import { firstContentLine, looksLikeLesson, looksLikeScenario } from '../../core/syntax/detect-format.ts';
import { startsWithChart, SUPPORTED_FORMS_ADVICE, surveyLines } from '../../core/syntax/detect-sequence.ts';
import { looksLikeVectorClockLog } from '../../core/trace/external-log.ts';
import { EMBEDDED_RUN_ELEMENT_ID } from '../../core/trace/standalone-page.ts';
import { RULE_FUNCTION_NAMES } from '../../consensus/rule-code.ts';
import { messagesOutweighRows } from '../../core/table/weigh-messages.ts';
import { hasRuleCode } from '../../core/syntax/has-rule-code.ts';

const REPLAY_ADVICE = 'For a file that Synod replays, choose Share > Save the run as a file in the page.';
const VIEW_PICTURE = 'Open it in a browser or an image viewer.';
const PLAY_VIDEO = 'Open it in a browser or a video player.';

const FILE_KINDS = {
  trace: { label: 'a saved run', advice: 'Open it in the page, or use “synod show”. For “synod check”, export it with “--format events”.' },
  scenario: {
    label: 'a scenario',
    advice: 'Open it in the page, or use “synod run”. For “synod check”, export it with “--format events”.',
  },
  challenge: { label: 'an assignment', advice: 'Open it in the page, or give it to “synod grade” as the first file.' },
  lesson: { label: 'a lesson', advice: 'Open it in the page, or use “synod lesson” or “synod handout”.' },
  code: { label: 'rule code', advice: 'Paste it into the editor of Build Paxos, or use “synod test”.' },
  backup: { label: 'a backup', advice: 'To restore it, choose Restore under My runs in the page.' },
  answers: { label: 'a file of lesson answers', advice: 'To see it, add it under Teach > Grade submissions in the page.' },
  events: { label: 'a file of event lines', advice: 'Check it on the command line with “synod check”.' },
  history: { label: 'a client history', advice: 'Check it on the command line with “synod check”.' },
  json: {
    label: 'JSON in a format that Synod does not read',
    advice:
      'To check another system’s trace, convert it to event lines (docs/reference/event-lines.md) or a client history, and use “synod check”.',
  },
  log: { label: 'the log of another program', advice: 'To draw it, open it in the page, or use “synod export --format svg”.' },
  table: { label: 'a table of logs', advice: 'Paste it into the page, or use “synod table”.' },
  gradebook: { label: 'a gradebook', advice: 'Add it under Teach > Grade submissions in the page, or use “synod grade --gradebook”.' },
  csv: { label: 'CSV', advice: 'Synod reads CSV as a table of logs (“synod table”), or as a gradebook or marks (“synod grade”).' },
  chrome: { label: 'a Perfetto timeline', advice: `Open it at ui.perfetto.dev or in chrome://tracing. ${REPLAY_ADVICE}` },
  itf: { label: 'an ITF trace', advice: `Open it in a tool that reads Apalache’s Informal Trace Format. ${REPLAY_ADVICE}` },
  mermaid: {
    label: 'a Mermaid diagram',
    advice: `If it shows Paxos or Multi-Paxos, paste it into the page, or use “synod table”. To draw it, paste it at mermaid.live. ${REPLAY_ADVICE}`,
  },
  sequence: { label: 'a sequence of Paxos messages', advice: 'Paste it into the page, or use “synod table”.' },
  chart: { label: 'a Mermaid chart other than a sequenceDiagram', advice: SUPPORTED_FORMS_ADVICE },
  asciiArt: { label: 'a diagram in ASCII art', advice: 'Write one message on each line instead, as in “P1 -> A1, A2: Prepare(3)”.' },
  intervals: {
    label: 'a history drawn as intervals',
    advice:
      'For “synod check”, write a line where each operation starts, as in {:process 1, :type :invoke, :f :write, :value 4}, and one with :type :ok where it ends.',
  },
  tlc: {
    label: 'a list of TLC states',
    advice: 'Write the messages instead, as in “P1 -> A2: Prepare(3)”, or the votes of one state, as in “A1: 3:x”.',
  },
  metrics: { label: 'a table of metrics', advice: `Open it in a spreadsheet program. ${REPLAY_ADVICE}` },
  tikz: { label: 'a TikZ figure', advice: 'Include it in a LaTeX document with \\input.' },
  svg: { label: 'an SVG picture', advice: VIEW_PICTURE },
  moodle: { label: 'a Moodle XML file', advice: 'Import it into a question bank in Moodle.' },
  page: { label: 'a web page saved by Synod', advice: 'Open it in a browser. To get its run as a file, save the run there.' },
} as const;

export type FileKind = keyof typeof FILE_KINDS;

/** These kinds have no format tag or keyword, so a message must not claim that the file is one. */
const GUESSED_KINDS: readonly FileKind[] = ['lesson', 'log', 'table', 'gradebook', 'csv', 'sequence', 'asciiArt', 'intervals', 'tlc'];

/** The size of the cluster is not known yet, so a first directive may name any node. */
const ANY_NODE_COUNT = 99;
const FORMAT_TAG = /["“”]format["“”]\s*:\s*["“”]synod-(trace|scenario|backup|answers|events)["“”]/;
const RULE_DECLARATION = new RegExp(`^(export )?(function|const) (${RULE_FUNCTION_NAMES.join('|')}) ?[(=]`, 'm');
const SCENARIO_FENCE = /^[ \t]*(`{3,9}|~{3,9}) ?scenario/im;
/** The heading of a lesson's question, and an option below it. */
const LESSON_QUESTION = /^[ \t]*### +(Predict|Question|Recall)\b[^#]{0,1000}\n[ \t]*[-*] \[[ x]\] /im;
const RUN_DIRECTIVES = /^[ \t]*(cluster ([A-Za-z]*\d|A)\b(?! \w+ )|run (until \w|[\d.]+ ?[mµu]?s\b)|holds [A-Za-z]+\d |engine \d+\s*$)/gm;
const LEADING_COMMENTS = /^(?:\s*(?:# |;|\/\/).*\n)*\s*/;
/** Fields of a trace or JSON scenario that has lost its format tag. Its own parser names the damage. */
const SYNOD_FIELDS = /"synod-|"(steps|digest)"\s*:/;
/** An invocation in EDN, in JSON or in Jepsen's text log. */
export const HISTORY_INVOCATION_PATTERN = /:type\s+:invoke\b|"type"\s*:\s*"invoke"|\d\s+:invoke\s+:/;
const NODE_NAME = String.raw`"?\$?(?:[nsa]|node|server|acceptor)[ _]?\d\b`;
/** Two adjacent lines that start with a node, or a first line with nodes as headings. */
const TABLE_LAYOUT = new RegExp(String.raw`(^|\n)[| ]*${NODE_NAME}.*\n[| ]*${NODE_NAME}|^.{0,40}([,;\t|] *${NODE_NAME}"? *){2}`, 'i');
/** A cell that holds an email address, or the first headers of Canvas or of Moodle's grading worksheet. */
const GRADEBOOK_CELLS = /[,;:\t]"?[\w.+-]+@[a-z][\w.-]*\.[a-z]{2,}"?[,;:\t]|^"?(Student\W+ID\W|Identifier\W+\w.*Maximum grade)/i;
/** Two rows of at least three cells. In prose, a space follows the comma. */
const CSV_ROWS = /^(?:[^,;\t\n]*(?:[,;\t](?! )[^,;\t\n]*){2,}\n){2}/;

/** Notations of lectures and tools that Synod does not read. Two lines must match. */
const UNSUPPORTED_NOTATIONS: readonly (readonly [FileKind, RegExp])[] = [
  ['asciiArt', /^\s*[|│X!](?=.*(?:[-─]{2}[>▶►] ?[|│]|[|│] ?[<◀◄][-─]{2}))|^\s*[|│] ?[<◀◄][-─]{2}/],
  ['intervals', /\|-+ ?(?:[WR]\w{1,3}|(?:read|write|get|put|[wr]) ?\(.{1,20}?) ?-+\|/i],
  ['tlc', /^\s*\/\\ \w+ = /],
];

function classifyUnsupportedNotation(text: string): FileKind | null {
  if (startsWithChart(text)) return 'chart';
  const lines = text.split('\n', 200).map((line) => line.slice(0, 200));
  return UNSUPPORTED_NOTATIONS.find(([, pattern]) => lines.filter((line) => pattern.test(line)).length > 1)?.[0] ?? null;
}

/** Returns an error message that shows a supported form, or null if the text is in no unsupported notation. */
export function describeUnsupportedNotation(text: string): string | null {
  const kind = surveyLines(text).hasDiagram ? null : classifyUnsupportedNotation(text);
  return kind && `The text ${describeFileKind(kind)}, which Synod does not read. ${FILE_KINDS[kind].advice}`;
}

/** How Synod's exports begin. */
const EXPORT_SIGNATURES: readonly (readonly [FileKind, RegExp])[] = [
  ['chrome', /^\{\s*("displayTimeUnit":\s*"\w+",\s*)?"traceEvents":/],
  ['itf', /^\{\s*"vars":\s*\[[^\]]*\],\s*"states":/],
  ['mermaid', /^sequenceDiagram\s/i],
  ['metrics', /^"?from_micros"?[,;\t] ?"?events\b/],
  ['tikz', /^% Add \\usepackage\{tikz\b/],
  ['svg', /^(<\?xml[^>]*>\s*)?<svg\s/],
  ['moodle', /^<\?xml[^>]*>\s*<quiz>/],
  ['page', new RegExp(`^<!doctype html>[^]*id="${EMBEDDED_RUN_ELEMENT_ID}"`, 'i')],
];

function classifyExport(text: string): FileKind | null {
  const start = text.slice(0, MAX_SCENARIO_CHARACTERS).trimStart();
  return EXPORT_SIGNATURES.find(([, signature]) => signature.test(start))?.[0] ?? null;
}

/** Returns the error message for an HTML or XML file. */
export function describeMarkupFile(text: string, name: string): string {
  const kind = classifyExport(text);
  return kind === null
    ? `${name} is a page or a picture (HTML or XML); expected plain text.`
    : `${name} ${describeFileKind(kind)}; expected plain text. ${FILE_KINDS[kind].advice}`;
}

/** Returns null if the kind is not evident. */
export function classifyText(text: string): FileKind | null {
  const exported = classifyExport(text);
  if (exported !== null) return exported;
  const start = stripAnsiColors(text.slice(0, MAX_SCENARIO_CHARACTERS));
  if (looksLikeVectorClockLog(start)) return 'log';
  if (startsWithChart(start) && !SCENARIO_FENCE.test(start)) return 'chart';
  const cleaned = normalizeImportedText(start);
  const isScenario = looksLikeScenario(cleaned) || isDirective(firstContentLine(cleaned), ANY_NODE_COUNT);
  if (!isScenario && !looksLikeLesson(start) && RULE_DECLARATION.test(start)) return 'code';
  const withMessages = classifyTextWithMessages(start, cleaned, isScenario);
  if (withMessages !== null) return withMessages;
  // The comments of a scenario or challenge can look like Markdown headings.
  if (looksLikeLesson(start) && (/^ *(```|~~~)/m.test(start) || !(isScenario || isChallengeFileText(cleaned)))) return 'lesson';
  const head = cleaned.replace(LEADING_COMMENTS, '');
  if (/^(\{|\[\s*\{)/.test(head)) return (FORMAT_TAG.exec(text)?.[1] as FileKind | undefined) ?? classifyUntaggedData(head);
  if (isChallengeFileText(head) || (isScenario && /^[^\S\n]*(from|goal|question) /m.test(head))) return 'challenge';
  // A sentence can be a directive too, such as "try this", so only a heading is evidence.
  if (isScenario) return looksLikeScenario(head) ? 'scenario' : null;
  if (HISTORY_INVOCATION_PATTERN.test(head)) return 'history';
  const unsupported = classifyUnsupportedNotation(start);
  if (unsupported !== null) return unsupported;
  if (/\\begin\{tabular/.test(head) || TABLE_LAYOUT.test(head)) return 'table';
  if (GRADEBOOK_CELLS.test(head)) return 'gradebook';
  return CSV_ROWS.test(head) ? 'csv' : null;
}

/**
 * Returns null if the text has no message, or if a lesson, scenario or challenge only quotes one. Both kinds open in the table editor,
 * where `chooseReader` makes the final choice.
 */
function classifyTextWithMessages(text: string, cleaned: string, isScenario: boolean): 'sequence' | 'table' | null {
  const { hasDiagram, messageLines, rowLines } = surveyLines(text);
  if (!hasDiagram && (messageLines.length === 0 || isChallengeFileText(cleaned))) return null;
  if (/^\s*[{[]\s*["{]/.test(text) || SCENARIO_FENCE.test(text) || hasRuleCode(text)) return null;
  const directives = text.match(RUN_DIRECTIVES)?.length ?? 0;
  if (looksLikeLesson(text) && (directives > 0 || LESSON_QUESTION.test(text))) return null;
  if (hasDiagram) return 'sequence';
  if (isScenario && directives >= messageLines.length) return null;
  return rowLines.length < 2 || messagesOutweighRows(text, messageLines, rowLines) ? 'sequence' : 'table';
}

export const opensInTableEditor = (kind: FileKind | null): boolean => kind === 'table' || kind === 'sequence' || kind === 'mermaid';

function classifyUntaggedData(head: string): FileKind | null {
  if (HISTORY_INVOCATION_PATTERN.test(head)) return 'history';
  return /^[[{\s]+"/.test(head) && !SYNOD_FIELDS.test(head) ? 'json' : null;
}

/** Completes a sentence about a file, such as “is a backup”. */
export const describeFileKind = (kind: FileKind): string =>
  `${GUESSED_KINDS.includes(kind) ? 'looks like' : 'is'} ${FILE_KINDS[kind].label}`;

/** Returns an error message if the text is evidently of another kind than those in `accepted`, otherwise null. */
export function describeWrongKind(text: string, name: string, accepted: readonly FileKind[]): string | null {
  const kind = classifyText(text);
  if (kind === null || accepted.includes(kind)) return null;
  const expected = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(accepted.map((each) => FILE_KINDS[each].label));
  return `${name} ${describeFileKind(kind)}; expected ${expected}. ${FILE_KINDS[kind].advice}`;
}

export interface BinaryFormat {
  /** The file's leading bytes, as characters. */
  readonly prefix: string;
  /** The number of bytes before `prefix`. */
  readonly offset?: number;
  /** Tells apart formats that share a container. Tested on the result of `listContents`. */
  readonly contents?: RegExp;
  /** A noun phrase, such as "a PDF". */
  readonly label: string;
  readonly expected?: string;
  /** Where the file opens, if Synod exports this format. */
  readonly advice?: string;
}

const ZIP = 'PK\u0003\u0004';
/** The container of Office files before 2007, and of encrypted Office files since. */
const COMPOUND_FILE = '\u00d0\u00cf\u0011\u00e0';
const SAVE_AS_TEXT = 'plain text. Save it as “Plain text (.txt)”';
const SAVE_AS_WORKBOOK = 'another format. Save it as .xlsx or CSV';
const SAVE_AS_ANY = 'another format. Save it as .xlsx, CSV or plain text';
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
  {
    prefix: ZIP,
    contents: /^(?=[^]*\n\[Content_Types\]\.xml)[^]*[\n/]workbook\d*\.xml(\n|$)/i,
    label: 'an Excel workbook with an unusual structure',
    expected: 'a standard one. Open it in a spreadsheet program, and save it again as .xlsx or CSV',
  },
  { prefix: ZIP, contents: /^word\/document\d*\.xml$/m, label: 'a Word document', expected: SAVE_AS_TEXT },
  { prefix: ZIP, contents: /^\[Content_Types\]\.xml/m, label: 'an Office document', expected: SAVE_AS_ANY },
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
  { prefix: COMPOUND_FILE, label: 'an Office document', expected: SAVE_AS_ANY },
  { prefix: '{\\rtf', label: 'formatted text (RTF)', expected: SAVE_AS_TEXT },
  { prefix: '\u001f\u008b', label: 'a compressed file', expected: UNPACK },
  { prefix: 'Rar!', label: 'a RAR archive', expected: UNPACK },
  { prefix: '7z\u00bc\u00af', label: 'a 7z archive', expected: UNPACK },
  { prefix: '%PDF-', label: 'a PDF', expected: 'a text file', advice: 'Open it in a PDF viewer, and copy any text that you need.' },
  { prefix: '\u0089PNG', label: 'a picture', advice: VIEW_PICTURE },
  { prefix: 'GIF89a', label: 'a picture', advice: VIEW_PICTURE },
  { prefix: 'ftypisom', offset: 4, label: 'a video', advice: PLAY_VIDEO },
  { prefix: '\u001aE\u00df\u00a3', label: 'a video', advice: PLAY_VIDEO },
  { prefix: '\u00ff\u00d8\u00ff', label: 'a picture' },
];

const HEAD_BYTES = 200;
const ZIP_FIRST_NAME_OFFSET = 30;
const COMPOUND_ENTRY = { bytes: 128, nameLengthOffset: 64, typeOffset: 66, streamType: 2 } as const;

/** `bytes` may be only the start of the file. The format of a ZIP is then less specific, unless its `paths` are given. */
export function findBinaryFormat(bytes: Uint8Array, paths: readonly string[] = []): BinaryFormat | undefined {
  const head = String.fromCharCode(...bytes.subarray(0, HEAD_BYTES));
  const candidates = BINARY_FORMATS.filter(({ prefix, offset }) => head.startsWith(prefix, offset));
  const contents = candidates.length > 1 ? [...listContents(bytes, head), ...paths].join('\n') : '';
  return candidates.find((format) => format.contents?.test(contents) ?? true);
}

/** Names a known format that is not plain text, such as "a PDF". */
export const detectBinaryFormat = (bytes: Uint8Array): string | null => findBinaryFormat(bytes)?.label ?? null;

/** Returns an error message if the file has a known format that is not text, otherwise null. */
export function describeBinaryFile(bytes: Uint8Array, name: string): string | null {
  if (isPictureArchive(bytes)) return `${name} is a ZIP archive of pictures. Unpack it, and open them in a browser or a slide program.`;
  const format = findBinaryFormat(bytes);
  return format === undefined
    ? null
    : `${name} is ${format.label}; expected ${format.expected ?? 'a text'}. ${format.advice ?? ''}`.trimEnd();
}

/** Recognizes exported slides and message pictures by their numbered file names. `bytes` must be the whole file. */
export function isPictureArchive(bytes: Uint8Array): boolean {
  if (String.fromCharCode(...bytes.subarray(0, ZIP.length)) !== ZIP) return false;
  const names = listContents(bytes, ZIP).slice(1);
  const pictures = names.filter((name) => !/^index\.(html|md)$/.test(name));
  return pictures.length > 0 && pictures.every((name) => /^\d{1,4}(-event-\d+)?\.(svg|png)$/.test(name));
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
