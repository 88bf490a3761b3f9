// Decides which rows of a table are nodes. Any other row is ignored if it is a remark, and refused if it has entries.
import { isProse, REMARK_ADVICE } from '../../../../core/table/prose.ts';
import { isBlankCell, splitUnnumberedVote } from '../table-grid.ts';
import { isEntry, isName, NODE_NAME, plainName, splitNumberedName, type TextRow } from './table-source.ts';
import { quote, refuse, type SourceLine } from '../../../../core/syntax/source-line.ts';

interface NodeRows {
  readonly nodes: readonly TextRow[];
  readonly hasNames: boolean;
  /** A sentence for each node that could also be a remark. */
  readonly notes: readonly string[];
}

const ROLE = /^(old|new)?(leader|follower|candidate|primary|backup|master|l)$/;
/** Such as `7`, `- 7 -` or `7/12`. */
export const PAGE_NUMBER = /^([-–—] ?\d{1,4} ?[-–—]|\d{1,4}( ?(\/|of) ?\d{1,4})?)$/;
const MAX_PAGE_NUMBERS = 2;
const MAX_NAME_CHARACTERS = 24;

const nameOf = ({ cells }: TextRow): string => cells[0]!;
const otherCellsOf = ({ cells }: TextRow): string[] => cells.slice(1).filter((cell) => cell !== '');
const isDatum = (cell: string): boolean => /[\d[{]|^\?$/.test(cell) || isBlankCell(cell) || splitUnnumberedVote(cell) !== null;
export const isPageNumber = (row: TextRow): boolean => nameOf(row) !== '' && PAGE_NUMBER.test(row.cells.join(' ').trim());
export const canBeName = (name: string): boolean =>
  name.length <= MAX_NAME_CHARACTERS && name.split(' ').length <= 3 && !/^(total|sum)$|[:：].|\d \d|^[^\p{L}\d(]/iu.test(name);

/** True if the cells after the first hold entries, with at most `extraWords` more words than entries. */
export function hasEntries(row: TextRow, extraWords = 0): boolean {
  const cells = otherCellsOf(row);
  return cells.length > 0 && cells.length - 2 * cells.filter(isDatum).length <= extraWords;
}

/** Names such as S1 and S2, or (a) and (b), belong to one family. Returns null for any other name. */
export function familyOf(name: string): string | null {
  if (!canBeName(name)) return null;
  const prefix = splitNumberedName(name)?.prefix;
  if (prefix !== undefined) return `${prefix}1`;
  return /^(\p{L}+ )?\(?[a-z]\)?:?$/iu.test(name) ? `${plainName(name).slice(0, -1)}a` : null;
}

export const isRole = (name: string): boolean => ROLE.test(plainName(name));

/** Refuses a line that would be a node's row if it had the table's separators. */
export function checkIsRemark({ line, text }: SourceLine): void {
  const [name = '', ...others] = text.split(/[\s,;:|[\]]+/).filter((word) => word !== '');
  if (others.every(isEntry) && (others.length > 1 || (NODE_NAME.test(name) && /\d/.test(text))))
    refuse(line, quote(text), 'the same separators as in the other rows');
}

/** The heading of the first column. Under `name`, the cells are names even if they are numbers. */
type FirstHeading = 'none' | 'name' | 'other';

export function selectNodeRows(rows: readonly TextRow[], heading: FirstHeading): NodeRows {
  const named = rows.filter((row) => (isName(nameOf(row)) || (heading === 'name' && nameOf(row) !== '')) && !isRemark(row));
  const unnamed = rows.filter((row) => !isName(nameOf(row)) && !isRemark(row) && !named.includes(row));
  const counted = named.filter((row) => hasEntries(row)).length > 1 ? unnamed.filter((row) => !isPageNumber(row)) : unnamed;
  const hasNames = named.some((row) => NODE_NAME.test(nameOf(row))) || named.length > counted.length;
  const notes: string[] = [];
  const nodes = hasNames ? selectNamedRows(rows, named, heading, notes) : selectUnnamedRows(rows);
  for (const row of rows) if (!nodes.includes(row) && otherCellsOf(row).length === 0) checkIsRemark(row);
  const merged = nodes.find(({ mergedCell }) => mergedCell !== undefined && !isBlankCell(mergedCell));
  if (merged !== undefined) refuse(merged.line, `${quote(merged.mergedCell!)} in a merged cell`, 'one cell for each node and slot');
  return { nodes, hasNames, notes };
}

/** True for a row that is prose in any table. */
export function isRemark(row: TextRow): boolean {
  const [first = ''] = row.cells.filter((cell) => cell !== '');
  if ((isEntry(first) && !isName(first)) || isBlankCell(first) || first === '?' || isPageNumber(row)) return false;
  return otherCellsOf(row).length === 0 ? !canBeName(first) : !hasEntries(row, first.includes(' ') ? 0 : 1);
}

function noteDoubt(row: TextRow, notes: string[]): true {
  notes.push(`${quote(nameOf(row))} in line ${row.line} is read as a node. Remove the line if it is not one.`);
  return true;
}

/** Refuses a line that could be a node's row or a remark. Either reading may be wrong, and the number of nodes decides every answer. */
function refuseAmbiguousRow({ line, text, cells }: TextRow): never {
  const row = [...cells.filter((cell) => cell !== ''), '-'].join(' ');
  return refuse(line, `${quote(text)}, which could be a node or a remark`, `- in an empty slot, as in ${quote(row)}. ${REMARK_ADVICE}`);
}

/** True for the names C and B, which follow each other in the alphabet. */
const areAdjacentLetters = (a: string, b: string): boolean =>
  Math.abs(plainName(a).charCodeAt(plainName(a).length - 1) - plainName(b).charCodeAt(plainName(b).length - 1)) === 1;

function selectUnnamedRows(rows: readonly TextRow[]): TextRow[] {
  const nodes = rows.filter((row) => !isRemark(row) && (!isName(nameOf(row)) || hasEntries(row)));
  // A last log of one entry, whose term no other log comes close to, could be a page number.
  const [last, others] = [nodes.at(-1), nodes.slice(0, -1).flatMap(({ cells }) => cells)];
  const isFarAbove = others.length > 0 && others.every((cell) => Number(cell) + 1 < Number(nameOf(last!)));
  if (isFarAbove && isPageNumber(last!)) refuseAmbiguousRow(last!);
  return nodes;
}

/** Whether the row may be a title such as `Lecture 2`, which also looks like a node with one log entry. */
const couldBeTitle = (row: TextRow): boolean =>
  (row.spans === undefined ? otherCellsOf(row).length === 0 && /^\p{L}+\d*$/u.test(nameOf(row)) : /^\p{L}+ ?\d*$/u.test(row.text.trim())) &&
  !NODE_NAME.test(nameOf(row)) &&
  !isRole(nameOf(row));

/** Compares a possible title with the rows below it, and refuses it if it fits them neither as a title nor as a log. */
function isTitle(row: TextRow, below: readonly TextRow[]): boolean {
  if (below.length < 2) return false;
  const hasNumber = otherCellsOf(row).length > 0;
  const isSetApart = below[0]!.line - row.line > below[1]!.line - below[0]!.line;
  const hasOtherForm = ({ text, cells }: TextRow): boolean => /^[^\s,;]+:\s|\[/.test(text) || (hasNumber && !/^(\d+|-)$/.test(cells[1]!));
  if ((isSetApart && !row.text.includes('|')) || isProse(row.text) || below.every(hasOtherForm)) return true;
  if (hasNumber && below.some(({ cells }) => cells[1] === row.cells[1]) && below.every((other) => familyOf(nameOf(other)) === null))
    return false;
  if (below.every(couldBeTitle)) return false;
  return refuse(
    row.line,
    `${quote(row.text)}, which could be a title or a log`,
    `“# ” before a title, a colon after a node’s name, or - for an empty log`,
  );
}

function selectNamedRows(rows: readonly TextRow[], named: readonly TextRow[], heading: FirstHeading, notes: string[]): TextRow[] {
  const filled = named.filter((row) => hasEntries(row, 1) && !isPageNumber(row));
  const familyRows = (row: TextRow): TextRow[] => {
    const family = familyOf(nameOf(row));
    return family === null ? [] : named.filter((other) => other !== row && familyOf(nameOf(other)) === family);
  };
  const isInFamily = (row: TextRow): boolean => familyRows(row).length > 0;
  const example = named.find((row) => isInFamily(row) && !isPageNumber(row));
  const expected = `a row that starts with a node name, such as ${quote(example === undefined ? 'S1' : nameOf(example))}`;
  const pageNumbers = rows.filter(isPageNumber);
  const doubt = (row: TextRow): true => noteDoubt(row, notes);
  /** A name without entries is a node only if its numbering or the table's layout shows that. */
  const isEmptyNode = (row: TextRow): boolean => {
    const name = nameOf(row);
    const isLetter = familyOf(name)?.endsWith('a') === true;
    if (familyRows(row).some((other) => !isLetter || areAdjacentLetters(name, nameOf(other)))) return true;
    if (!named.includes(row) || !canBeName(name)) return false;
    const mayBeTitle = row === named[0] && heading === 'none' && couldBeTitle(row) && example === undefined;
    if (mayBeTitle && isTitle(row, filled)) return false;
    const isBetweenRows = (heading !== 'none' || row !== named[0]) && row !== named.at(-1);
    // Several words before the first node or after the last one are a title.
    const isPlainName =
      !name.includes(' ') || isBetweenRows || /:\s*$/.test(row.text) || filled.every((other) => nameOf(other).includes(' '));
    const hasEmptyList = /\]\s*$/.test(row.text);
    const mayBeNode = hasEmptyList || isRole(name) || isInFamily(row) || (example === undefined ? isPlainName : /^\S+\d$/.test(name));
    const isLikeOthers = example === undefined || isRole(name) || isInFamily(row);
    const hasEmptyCells = isLikeOthers && (/[|&]/.test(row.text) || (row.cells.length > 1 && isBetweenRows));
    // A text without any entry may be no table at all, which the caller reports.
    return mayBeNode && (hasEmptyList || (hasEmptyCells && !mayBeTitle) || filled.length === 0 || refuseAmbiguousRow(row));
  };
  const isNode = (row: TextRow): boolean => {
    const name = nameOf(row);
    if (row.cells.every(isBlankCell)) return false;
    if (pageNumbers.includes(row)) {
      if (familyRows(row).some((other) => Math.abs(Number(nameOf(other)) - Number(name)) === 1)) return row !== rows.at(-1) || doubt(row);
      return (filled.length === 0 || pageNumbers.length > MAX_PAGE_NUMBERS) && refuse(row.line, quote(row.text), expected);
    }
    const isAlone = otherCellsOf(row).length === 0;
    // A footnote may begin with the name of a node that has its own row.
    const isRepeated = filled.some((other) => other !== row && plainName(nameOf(other)) === plainName(name));
    if (isRepeated && !isAlone && !hasEntries(row)) return false;
    if (isRepeated && !isRole(name)) refuse(row.line, `${quote(name)} in two rows`, 'one row for each node');
    if (isAlone) return isEmptyNode(row);
    // A first row such as `Knoten 1 2 3` or `Server 0 1 2` could hold headings.
    const countsUp = row === filled[0] && row.cells.length > 2 && otherCellsOf(row).every((cell, i) => cell === String(i + 1));
    if (isInFamily(row)) return !(countsUp && row.spans !== undefined && name.endsWith(' 0')) || doubt(row);
    const others = filled.filter((other) => other !== row);
    if (row === named[0] && heading === 'none' && couldBeTitle(row)) return !isTitle(row, others) && doubt(row);
    if (isRemark(row) || !hasEntries(row, example === undefined ? 1 : 0)) return false;
    if (!named.includes(row) || !canBeName(name)) return refuse(row.line, quote(row.text), expected);
    if (isRole(name)) return true;
    if (example !== undefined && familyOf(name) === null) return refuse(row.line, quote(row.text), expected);
    // The last row, such as `Points 10`, could be a page number or a remark, unless another log is like it.
    const isOneNumber = ({ spans, cells, text }: TextRow): boolean => spans?.length === 2 && /^\d+$/.test(cells[1]!) && !text.includes('[');
    const isUnlikeOthers = example !== undefined || (others.every(({ cells }) => cells[1] !== row.cells[1]) && !others.every(isOneNumber));
    if (row === filled.at(-1) && isOneNumber(row) && isUnlikeOthers) refuseAmbiguousRow(row);
    return (example === undefined && (!countsUp || NODE_NAME.test(name))) || doubt(row);
  };
  return rows.filter(isNode);
}
