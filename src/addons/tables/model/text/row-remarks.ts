// Removes the remarks within a row, such as `(crashed)` or `← old leader`, and lists them.
import { formatWordList, groupBy, truncateText } from '../../../../base/index.ts';
import { isComment, isProse, mentionsStatus, isMessageRemark } from '../../../../core/table/prose.ts';
import { isEntry, NODE_NAME, parseHeading, plainName, type CellGrid, type CellSyntax, type TextRow } from './table-source.ts';
import type { SourceLine } from '../../../../core/syntax/source-line.ts';

type WithRemarks<T> = T & { readonly remarks: readonly string[] };

interface RemarkSyntax extends CellSyntax {
  /** The names that only their parentheses tell apart, such as `dc` for `DC (east)` and `DC (west)`. */
  readonly sharedNames: ReadonlySet<string>;
}

/** A remark after a node's name, as in `S1 (leader)` or `leader for term 8`, or the time that Go's logger prints before a line. */
const INLINE_REMARK =
  /(?<=[\p{L}\d][*`$]{0,2}) ?\((?:(?:old|new) )?(?:leader|follower|candidate|crashed|down|dead|failed)\)|(?<=^[\s|"]{0,20}(?:\*\*)?(?:old |new )?leader) \(?(?:(?:for|of|in) )?term \d{1,9}\)?|^\d{4}\/\d\d\/\d\d [\d:.]{8,15}/giu;
/** Any words in parentheses after the name that starts a line or fills the first cell, as in `A2 (in both quorums): 1:x`. */
const REMARK_AFTER_NAME = /(?<=^[ *`•-]{0,8}\p{L}[\p{L}\d_-]{0,20}(?: \d{1,2})?[*`]{0,2}) ?\(\p{L}{2}[^()]{0,80}\)/u;
const REMARK_START =
  /(?<=[\s\]|])(?:(?<comment>#{1,3}|\/\/|%) |(?<arrow>[←⟵⇐→⇒]|<[-=]{1,5}|[-=]{1,5}>)|(?<dash>--?|[–—]) |\() {0,2}(?=\p{L})|(?=[\p{L}✓✔✗✘✅❌])(?<=\] {1,40}|\d {2,40})/gu;
/** Further cells may follow one of these separators. */
const CELL_SEPARATOR = /[\t|│]|[,;]\S/;
const MAX_REMARK_CHARACTERS = 200;
const MAX_LISTED_REMARKS = 20;

/** True for `S1 1 1 4   leader`. After only one number, the word could be a vote for the node “leader”. */
const isStatusAfterTerms = (before: string, words: string): boolean =>
  /\s\d+ \d+ +$/.test(before) && /^\p{Ll}+( \p{Ll}+)*$/u.test(words) && mentionsStatus(words);

/** After a log in brackets, a single word or a variable could also be a further cell. */
const isUnmarkedRemark = (words: string): boolean =>
  !/^\w+[=:]/.test(words) && (mentionsStatus(words) || /^[✓✔✗✘✅❌]|^\p{L}+,? \p{Ll}{2}/u.test(words));

/** True within a quoted cell, or within a cell that quotes a message. Such a cell must stay whole until its column is judged. */
function isWithinCell(before: string, remark: string): boolean {
  const cellStart = /[\t,;]([^\t,;]*)$/.exec(before)?.[1];
  return (
    (/[\t,;]"[^"]*$/.test(before) && remark.endsWith('"')) ||
    (cellStart !== undefined && /^\S/.test(cellStart) && isMessageRemark(cellStart + remark))
  );
}

/** Returns the offset of the remark that ends the text, or the length of the text. */
function findTrailingRemark(text: string, { isData, splitsWords }: CellSyntax): number {
  // A value of a log may begin with `#`, but a message cannot.
  const comment = text.search(splitsWords ? /(?=(#|\/\/) [^\t|,;]{1,200}$)(?<=[\d\]] +)/ : /(?=#|\/\/)(?<=\w\S{0,9}( \|)? +)/);
  if (comment >= 0) return comment;
  for (const { 0: mark, index, groups = {} } of text.matchAll(REMARK_START)) {
    if (text.length - index > MAX_REMARK_CHARACTERS) continue;
    const [before, remark] = [text.slice(Math.max(0, index - MAX_REMARK_CHARACTERS), index), text.slice(index).trimEnd()];
    const words = remark.slice(mark.length);
    if (before.trim() === '' || CELL_SEPARATOR.test(remark) || /[[({][^\])}]*$/.test(before)) continue;
    if (isWithinCell(before, remark)) continue;
    if (groups['comment'] !== undefined) return index;
    const followsLog = before.trimEnd().endsWith(']');
    if (mark === '' && !(followsLog ? isUnmarkedRemark(words) : isStatusAfterTerms(before, words))) continue;
    if (!/\p{L}{3}|\p{Lo}{2}|^[✓✔✗✘✅❌]/u.test(words) || isData(mark.startsWith('(') ? remark : words)) continue;
    // Directly after a name, the words may stand for the row's content.
    if (NODE_NAME.test(before.replace(/[`*$]/g, '').trim()) && !mentionsStatus(words) && !/empty|nothing/i.test(words)) continue;
    // One word after an Accept could be its value.
    if (!splitsWords && !words.includes(' ') && !mentionsStatus(words) && /\ba\w*\W{0,2}[\d.]+\W*$/i.test(before)) continue;
    const isEvident = isProse(words) || mentionsStatus(words) || followsLog;
    if (mark.startsWith('(')) {
      // In `3 (add)`, the word is the value of an entry.
      const couldBeValue = splitsWords && (/(?<!\b\d+ +)\b\d[\d.]* $/.test(before) || /\(\p{L}/u.test(before) || !/\d/.test(before));
      if (/^[^()]*\)$/.test(words) && (isEvident || !couldBeValue)) return index;
    } else if (groups['arrow'] !== undefined) {
      // `x ← one` is an assignment, and `put → get` a log.
      if (isEvident || !splitsWords || !/\p{L} $/u.test(before) || /^[←⟵⇐<]\W*\p{L}+ \p{L}/u.test(remark)) return index;
    } else if (isEvident && (groups['dash'] === undefined || followsLog || /\s\d\S*\s+$/.test(before) || !splitsWords)) return index;
  }
  return text.length;
}

/** Spaces replace a remark, so that the cells after it stay under their headings. */
function removeRemarks(
  text: string,
  syntax: CellSyntax,
  mayEndWithRemark: (rest: string) => boolean,
): WithRemarks<{ readonly text: string }> {
  const start = findTrailingRemark(text, syntax);
  const end = start < text.length && mayEndWithRemark(text.slice(0, start)) ? start : text.length;
  const inline: string[] = [];
  const rest = text.slice(0, end).replace(INLINE_REMARK, (remark, index: number) => {
    const isData = remark.trim().startsWith('(') && syntax.isData(remark.trim()) && text[index + remark.length] !== ':';
    if (isData) return remark;
    inline.push(remark.trim());
    return ' '.repeat(remark.length);
  });
  return end === text.length ? { text: rest, remarks: inline } : { text: rest.trimEnd(), remarks: [...inline, text.slice(end).trim()] };
}

export function findSharedNames(lines: readonly SourceLine[]): Set<string> {
  const starts = lines.map(({ text }) => text.slice(0, MAX_REMARK_CHARACTERS).replace(/^[|" ]+/, ''));
  const names = starts.flatMap((text) => (REMARK_AFTER_NAME.test(text) ? plainName(text.split('(')[0]!) : []));
  return new Set([...groupBy(names, (name) => name)].flatMap(([name, { length }]) => (length > 1 ? name : [])));
}

/** `follows` tests the text after the remark. The words stay if they are data, or if they name a column or a part of one. */
function removeRemarkAfterName(
  { text, remarks }: WithRemarks<{ readonly text: string }>,
  { isData, sharedNames }: RemarkSyntax,
  follows: RegExp,
): WithRemarks<{ readonly text: string }> {
  const match = REMARK_AFTER_NAME.exec(text);
  if (match === null) return { text, remarks };
  const [name, remark, rest] = [text.slice(0, match.index), match[0].trim(), text.slice(match.index + match[0].length)];
  const hasHeading = [name, remark.slice(1, -1)].some((part) => parseHeading(part) !== null);
  if (hasHeading || sharedNames.has(plainName(name)) || isData(remark) || !follows.test(rest)) return { text, remarks };
  return { text: name + ' '.repeat(match[0].length) + rest, remarks: [...remarks, remark] };
}

/** Runs before the line is split, because the commas of a remark are not separators. A title or a sentence keeps its end. */
export function removeLineRemarks({ line, text }: SourceLine, syntax: RemarkSyntax): WithRemarks<SourceLine> {
  const isRow = (rest: string): boolean => /[\d∞\]|:]/.test(rest) || NODE_NAME.test(rest.trim().split(/[\s,;]/)[0]!);
  if (isComment(text)) return { line, text, remarks: [] };
  return { line, ...removeRemarkAfterName(removeRemarks(text, syntax, isRow), syntax, /^:? +(?:[\d[-]|[pa]\d)|^: /) };
}

/** Removes the remarks from the name and from the last cell of a row with separators. */
export function removeCellRemarks(row: TextRow, syntax: RemarkSyntax): WithRemarks<TextRow> {
  const last = row.cells.findLastIndex((cell) => cell !== '');
  if (row.spans !== undefined || row.cells.length < 2) return { ...row, remarks: [] };
  const cells = row.cells.map((text, i) => {
    if (i > 0 && i === last && /^([←⟵⇐]|<-+|#|\/\/) ?\p{L}|^\(\p{L}{3}[\p{L} ]*\)$/u.test(text) && !syntax.isData(text) && !isEntry(text))
      if (!text.startsWith('(') || isProse(text) || mentionsStatus(text)) return { text: '', remarks: [text] };
    if (i === 0)
      return removeRemarkAfterName(
        removeRemarks(text, syntax, (rest) => NODE_NAME.test(rest.trim())),
        syntax,
        /^:?$/,
      );
    return removeRemarks(text, syntax, () => i === last && parseHeading(text) === null);
  });
  return { ...row, cells: cells.map(({ text }) => text.trim()), remarks: cells.flatMap(({ remarks }) => remarks) };
}

/** Lists the remarks in a sentence, except those in lines that are ignored as a whole. */
export function describeRemarks({ remarks }: CellGrid, ignored: readonly SourceLine[]): string[] {
  const ignoredLines = new Set(ignored.map(({ line }) => line));
  const texts = new Set(remarks.flatMap(({ line, text }) => (ignoredLines.has(line) ? [] : `“${truncateText(text, 80)}”`)));
  return texts.size === 0 ? [] : [`Ignored remarks: ${formatWordList([...texts], MAX_LISTED_REMARKS)}.`];
}
