// Recognizes Paxos messages in time order without loading their reader.

const SNIFF_LENGTH = 100_000;
const MERMAID_HEADER = /^[\s>]*sequenceDiagram\b/i;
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
/** A lesson may show a diagram, and a scenario or a remark below rows of messages may quote a message. */
const OTHER_FORMAT_LINE =
  /^(?:(?:```|~~~)+ ?scenario|(?:cluster|about|try|run|holds|engine) \w|[-*] \[[ x]\] |\w+: p\d[\d.]*(?: [pa]\d|$))/;

/** True for a Mermaid sequence diagram, also within Markdown, and for lines such as `P1 -> A2: Prepare(3)`. */
export function looksLikeSequence(text: string): boolean {
  const lines = text
    .slice(0, SNIFF_LENGTH)
    .split(/[\r\n]+/)
    .map((line) => line.trim().slice(0, 200).replace(/\s+/g, ' '));
  if (/^\s*[{[]\s*["{]/.test(text) || lines.some((line) => OTHER_FORMAT_LINE.test(line))) return false;
  return lines.some((line) => MERMAID_HEADER.test(line) || MESSAGE_LINES.some((pattern) => pattern.test(line)));
}
