// Tells from its content which of the texts that Synod opens a file holds, so that the page and every command can say where a misplaced
// file belongs.
import { MAX_SCENARIO_CHARACTERS } from '../../base/index.ts';
import { isChallengeFileText } from '../../core/scenario/challenge.ts';
import { normalizeImportedText, stripAnsiColors } from '../../core/scenario/clean-text.ts';
import { isDirective, resemblesDirective } from '../../core/scenario/directive.ts';
import { findFormatTag, firstContentLine, isScenarioFile, looksLikeLesson, looksLikeScenario } from '../../core/syntax/detect-format.ts';
import { splitLines, surveyLines, unquoteLines } from '../../core/syntax/detect-sequence.ts';
import { looksLikeVectorClockLog } from '../../core/trace/external-log.ts';
import { quoteForError } from '../../core/trace/read-lines.ts';
import { RULE_FUNCTION_NAMES } from '../../consensus/rule-code.ts';
import { messagesOutweighRows } from '../../core/table/weigh-messages.ts';
import { hasRuleCode } from '../../core/syntax/has-rule-code.ts';
import { OPENED_FILES_MESSAGE } from './opened-files.ts';

const FILE_KINDS = {
  trace: { label: 'a saved run', advice: 'Open it in the page, or use “synod show”. For “synod check”, export it with “--format events”.' },
  lecture: {
    label: 'a lecture with parts',
    advice:
      'Open it in the page, where Share also saves a single part. Or use “synod show”, or “synod export” with the format slides or html.',
  },
  scenario: {
    label: 'a scenario',
    advice: 'Open it in the page, or use “synod run”. For “synod check”, export it with “--format events”.',
  },
  challenge: { label: 'an assignment', advice: 'Open it in the page, or give it to “synod grade” as the first file.' },
  lesson: { label: 'a lesson', advice: 'Open it in the page, or use “synod lesson” or “synod handout”.' },
  code: { label: 'rule code', advice: 'Paste it into the editor of Build Paxos, or use “synod test”.' },
  backup: { label: 'a backup', advice: 'To restore it, choose Restore under My runs in the page.' },
  answers: { label: 'a file of lesson answers', advice: 'To see it, add it under Teach > Homework > Grade submissions in the page.' },
  events: { label: 'a file of event lines', advice: 'Check it on the command line with “synod check”.' },
  history: { label: 'a client history', advice: 'Check it on the command line with “synod check”.' },
  log: { label: 'the log of another program', advice: 'To draw it, open it in the page, or use “synod export --format svg”.' },
  table: { label: 'a table of logs', advice: 'Paste it into the page, or use “synod table”.' },
  gradebook: {
    label: 'a gradebook',
    advice: 'Add it under Teach > Homework > Grade submissions in the page, or use “synod grade --gradebook”.',
  },
  sequence: { label: 'a sequence of Paxos messages', advice: 'Paste it into the page, or use “synod table”.' },
} as const;

export type FileKind = keyof typeof FILE_KINDS;

/** These kinds have no format tag or keyword, so a message must not claim that the file is one. */
const GUESSED_KINDS: readonly FileKind[] = ['lesson', 'log', 'table', 'gradebook', 'sequence'];

/** The size of the cluster is not known yet, so a first directive may name any node. */
const ANY_NODE_COUNT = 99;
const RULE_DECLARATION = new RegExp(`^(export )?(function|const) (${RULE_FUNCTION_NAMES.join('|')}) ?[(=]`, 'm');
const CODE_FENCE = /^ *(```|~~~)/m;
const SCENARIO_FENCE = /^[ \t]*(`{3,9}|~{3,9}) ?scenario/im;
/** The heading of a lesson's question, and an option below it. */
const LESSON_QUESTION = /^[ \t]*### +(Predict|Question|Recall)\b[^#]{0,1000}\n[ \t]*[-*] \[[ x]\] /im;
const RUN_DIRECTIVES = /^[ \t]*(cluster ([A-Za-z]*\d|A)\b(?! \w+ )|run (until \w|[\d.]+ ?[mµu]?s\b)|holds [A-Za-z]+\d |engine \d+\s*$)/gm;
const MARKDOWN_SUBHEADING = /^#{2,6}[ \t\u00a0]+\S/m;
const LEADING_COMMENTS = /^(?:\s*(?:# |;|\/\/).*\n)*\s*/;
/** Fields of a trace or JSON scenario that has lost its format tag. */
const SYNOD_FIELDS = /"synod-|"(steps|digest)"\s*:/;
/** An invocation in EDN, in JSON or in Jepsen's text log. */
export const HISTORY_INVOCATION_PATTERN = /:type\s+:invoke\b|"type"\s*:\s*"invoke"|\d\s+:invoke\s+:/;
const NODE_NAME = String.raw`"?\$?(?:[nsa]|node|server|acceptor)[ _]?\d\b`;
/** Two adjacent lines that start with a node, or a first line with nodes as headings. */
const TABLE_LAYOUT = new RegExp(String.raw`(^|\n)[| ]*${NODE_NAME}.*\n[| ]*${NODE_NAME}|^.{0,40}([,;\t|] *${NODE_NAME}"? *){2}`, 'i');
/** A row with any name: one or two words, and then an entry after a separator. Only a capital or a colon sets it apart from a directive. */
const NAMED_ROW =
  /^(?:[|"*`\s]{0,9}\p{L}[\p{L}\d -]{0,24}["*` ]{0,9}(?:[|\t&][ \S]|[,;]\S|: +[\d[(-]|: +p\d)|[-*• ]{0,9}\p{Lu}[\p{L}\d]{0,20} +(?:[\d[(]|-\s*$))/u;
const GRID_LINE = /^\s*\|.*\||\t.*\t/;
/** A cell that holds an email address, or the first headers of Canvas or of Moodle's grading worksheet. */
const GRADEBOOK_CELLS = /[,;:\t]"?[\w.+-]+@[a-z][\w.-]*\.[a-z]{2,}"?[,;:\t]|^"?(Student\W+ID\W|Identifier\W+\w.*Maximum grade)/i;

/** Returns null if the kind is not evident. */
export function classifyText(text: string): FileKind | null {
  const start = stripAnsiColors(text.slice(0, MAX_SCENARIO_CHARACTERS));
  if (looksLikeVectorClockLog(start)) return 'log';
  const cleaned = normalizeImportedText(start);
  const isScenario = looksLikeScenario(cleaned) || isDirective(firstContentLine(cleaned), ANY_NODE_COUNT);
  if (!isScenario && !looksLikeLesson(start) && RULE_DECLARATION.test(start)) return 'code';
  const withMessages = classifyTextWithMessages(start, cleaned, isScenario);
  if (withMessages !== null) return withMessages;
  // The comments of a scenario or challenge can look like Markdown headings.
  if (looksLikeLesson(start) && (CODE_FENCE.test(start) || !(isScenario || isChallengeFileText(cleaned)))) return 'lesson';
  const head = cleaned.replace(LEADING_COMMENTS, '');
  if (/^(\{|\[\s*\{)/.test(head)) return findFormatTag(text) ?? (HISTORY_INVOCATION_PATTERN.test(head) ? 'history' : null);
  // The goal of a challenge that is too long may follow the inspected start.
  const hasGoalAndStart = isChallengeFileText(text.length > MAX_SCENARIO_CHARACTERS ? text : head);
  const hasChallengeLine = isScenario && /^[^\S\n]*(from|goal|question|hint) /m.test(head);
  if (hasGoalAndStart || hasChallengeLine) return 'challenge';
  // A sentence can be a directive too, such as "try this", so only a heading is evidence.
  if (isScenario) return looksLikeScenario(head) ? 'scenario' : null;
  if (resemblesDirective(firstContentLine(head)) && hasRunDirective(head)) return 'scenario';
  if (HISTORY_INVOCATION_PATTERN.test(head)) return 'history';
  if (/\\begin\{tabular/.test(head) || TABLE_LAYOUT.test(head)) return 'table';
  return GRADEBOOK_CELLS.test(head) ? 'gradebook' : null;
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

export const opensInTableEditor = (kind: FileKind | null): boolean => kind === 'table' || kind === 'sequence';
/** Matches a header row of slot numbers, such as `slot 1 2 3`. */
const SLOT_HEADINGS = /^\s*(?:\p{L}+\s+)?(?:0\s+)?1\s+2(?:\s+\d+)*\s*$/u;

/** Whether the reader of tables should get a text of no evident kind. Two adjacent rows suffice, because that reader names any mistake. */
export function mayBeTable(text: string): boolean {
  // A lesson without its title may contain a table.
  if (MARKDOWN_SUBHEADING.test(text.slice(0, MAX_SCENARIO_CHARACTERS)) && !text.trimStart().startsWith('#')) return false;
  const lines = splitLines(unquoteLines(text.slice(0, MAX_SCENARIO_CHARACTERS))).map((line) => line.slice(0, 200));
  const isRow = (line = ''): boolean => NAMED_ROW.test(line) || GRID_LINE.test(line);
  return lines.some((line, i) => (isRow(line) && isRow(lines[i + 1])) || (SLOT_HEADINGS.test(line) && Boolean(lines[i + 1])));
}

/** Whether a text of no evident kind is worth giving to the parsers of scenarios and traces, which then name its first mistake. */
export function mayBeRun(text: string): boolean {
  if (!isScenarioFile(text)) return /^\s*[{[]/.test(text) && SYNOD_FIELDS.test(text);
  const start = text.slice(0, MAX_SCENARIO_CHARACTERS);
  const firstLine = firstContentLine(start);
  if (looksLikeScenario(start) || isDirective(firstLine, ANY_NODE_COUNT) || hasRunDirective(start)) return true;
  return resemblesDirective(firstLine) && !MARKDOWN_SUBHEADING.test(start);
}

/** In a text with code blocks, the directives are probably quoted by a lesson. */
const hasRunDirective = (text: string): boolean => text.search(RUN_DIRECTIVES) >= 0 && !CODE_FENCE.test(text);

/** For a text of no evident kind. Markdown that starts with a title would be a lesson, so the title is what such a text lacks. */
export const describeUntitledLesson = (text: string, name: string): string | null =>
  MARKDOWN_SUBHEADING.test(text.slice(0, MAX_SCENARIO_CHARACTERS))
    ? `${name} looks like a lesson that does not start with its title. Start with a title, such as “# The leader dies”.`
    : null;

/** Completes a sentence about a file, such as “is a backup”. */
export const describeFileKind = (kind: FileKind): string =>
  `${GUESSED_KINDS.includes(kind) ? 'looks like' : 'is'} ${FILE_KINDS[kind].label}`;

export const describeUnknownText = (text: string, name: string): string =>
  describeUntitledLesson(text, name) ??
  `${name} was not recognized; it begins with ${quoteForError(text.slice(0, 1_000))}. ${OPENED_FILES_MESSAGE}`;

/** Returns an error message if the text is evidently of another kind than those in `accepted`, otherwise null. */
export function describeWrongKind(text: string, name: string, accepted: readonly FileKind[]): string | null {
  const kind = classifyText(text);
  if (kind === null) return accepted.includes('scenario') && !mayBeRun(text) ? describeUnknownText(text, name) : null;
  if (accepted.includes(kind)) return null;
  const expected = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(accepted.map((each) => FILE_KINDS[each].label));
  return `${name} ${describeFileKind(kind)}; expected ${expected}. ${FILE_KINDS[kind].advice}`;
}
