// Finds the lines that look like Paxos messages in time order, or like the rows of a table, without loading their readers.

const SNIFF_LENGTH = 100_000;
const MERMAID_HEADER = /^[\s>]*sequenceDiagram ?($|;|%%|#|(participant|actor|autonumber|title)\b|\S+ ?--?[>x)])/i;
const MESSAGE_NAME = String.raw`(?:prepare|promise|accept(?!or)|propos(?:e|al)\b|[12][ab]\b|准备|承诺|接受)`;
const SENDER = String.raw`^(?:\w{1,6}(?: \d+[ab]?)?: )?[^:|<>→←#]{1,60}`;
const ARROW = '(?:[-–—─=]>>?|-[x)]|<-|[→←⟶⇒➜])';
/** A row of messages, such as `A1 -> Prepare(1) -> a1:X`, has no receiver. */
const RECEIVER = String.raw`(?! ?${MESSAGE_NAME})`;
const MESSAGE_LINES = [
  String.raw`${SENDER}${ARROW}${RECEIVER}[^:|>→]{1,60}[:：].{0,30}${MESSAGE_NAME}`,
  String.raw`^[^:|>→#]{1,30}${ARROW}${RECEIVER} ?\w+(?:, ?\w+)* prepare ?\(`,
  String.raw`^\w+ ?-+ ?prepare[^>]{0,30}-> ?[\w, ]+$`,
  String.raw`^(?:\d+[.)] )?\w+ sends prepare ?\(.{1,20}\) to \w`,
].map((source) => new RegExp(source, 'iu'));
/** The lines of a scenario that hold free text, which may quote a message. */
const FREE_TEXT_DIRECTIVE = /^(title|about|try) \w/;
/** A node's name and then a number or a compact message, as in `| S1 | 1.1 x |`, `Server 2: [1, 1]` or `S1: p1 a1A`. */
const NODE_ROW = /^[|"$* ]*(?:[nsa]|node|server|acceptor)[ _]?\d[|"$*,;:&[( ]+(?:\d(?![ab]\b)|p\d[\d.]*(?: [pa]\d|$))/i;
/** The same with any name, if a separator or a Prepare follows it, as in `Alice,1.1 x`. */
const DELIMITED_ROW = /^[|" ]*\p{L}[\p{L}\d-]{0,20}"?(?:(?: ?[|&] ?|[,;])"?p?\d| p\d )/u;
const NAME = String.raw`(?:(?:node|server|acceptor|proposer) )?\p{L}[\p{L}\d_-]{0,20}?`;
const MESSAGE_START = new RegExp(String.raw`^${NAME}(?:, \p{L}+\d){0,8}(?: ?-?${ARROW}| ?-+ ?prepare| sends )`, 'iu');
/** Between two numbered names, any label is a message, as in `S2 -> S3: OK`. */
const LABELED_ARROW = new RegExp(String.raw`^[A-Z]\d ?-?${ARROW} ?[A-Z]\d: \p{L}{2}`, 'u');

const QUOTATION_MARKS = /^ {0,3}>(?: ?>)* ?/gm;

/** Removes the marks of a Markdown quotation. Words keep their offsets, and so stay under their headings. */
export const unquoteLines = (text: string): string =>
  text.replace(QUOTATION_MARKS, (marks, index: number) => (/[|"]/.test(text.charAt(index + marks.length)) ? '' : ' '.repeat(marks.length)));

const toComparable = (line: string): string => line.trim().slice(0, 200).replace(/\s+/g, ' ');
const hasMessage = (line: string): boolean => MESSAGE_LINES.some((pattern) => pattern.test(line));

/** True for `S1 -> S2: Accept was lost`, but not if the cells of a row come before the sender. */
export function startsWithMessage(text: string): boolean {
  const line = toComparable(text);
  return (MESSAGE_START.test(line) && hasMessage(line)) || LABELED_ARROW.test(line);
}

/** Line numbers count from 1. */
export interface LineSurvey {
  /** Whether a line begins a Mermaid sequence diagram, also within Markdown. */
  readonly hasDiagram: boolean;
  /** Lines such as `P1 -> A2: Prepare(3)`. Any of them could also be a remark about a table. */
  readonly messageLines: readonly number[];
  readonly rowLines: readonly number[];
}

export const splitLines = (text: string): string[] => text.split(/\r\n|[\r\n]/);

export function surveyLines(text: string): LineSurvey {
  const lines = splitLines(unquoteLines(text.slice(0, SNIFF_LENGTH))).map(toComparable);
  const findLines = (test: (line: string) => boolean): number[] => lines.flatMap((line, i) => (test(line) ? i + 1 : []));
  return {
    hasDiagram: lines.some((line) => MERMAID_HEADER.test(line)),
    messageLines: findLines((line) => !FREE_TEXT_DIRECTIVE.test(line) && hasMessage(line)),
    rowLines: findLines((line) => NODE_ROW.test(line) || DELIMITED_ROW.test(line)),
  };
}

const CHART_HEADER =
  /^(?:(?:graph|flowchart)(?: (?:TB|TD|BT|LR|RL)\b|;?$)|(?:(?:state|class|er)Diagram(?:-v2)?|gantt|gitGraph|mindmap|[a-z]+-beta)$)/;

/** True if the text is a Mermaid diagram of another type. Only a fence, comments and front matter may precede its first line. */
export function startsWithChart(text: string): boolean {
  const lines = splitLines(text.slice(0, SNIFF_LENGTH))
    .map(toComparable)
    .filter((line) => !/^(?:$|%%|```|~~~)/.test(line));
  const first = lines[0] === '---' ? lines[lines.indexOf('---', 1) + 1] : lines[0];
  return CHART_HEADER.test(first ?? '') && !lines.some((line) => MERMAID_HEADER.test(line));
}

export const SUPPORTED_FORMS_ADVICE =
  'Write one row for each node’s log, as in “S1: 1:x 2:y”, or one message on each line, as in “P1 -> A1, A2: Prepare(3)”.';
