// Classifies the Markdown blocks of a lesson as titles, fields, scenarios, questions, options, replies or prose.
import { normalizeImportedText, NON_LF_LINE_ENDINGS } from '../../../../core/scenario/clean-text.ts';
import { truncateForDiagnostic, type DiagnosticCollector } from './diagnostics.ts';
import {
  isFieldAllowedIn,
  isMarkdownField,
  LESSON_HEADER_FIELDS,
  listAllowedFields,
  parseLessonField,
  parseLessonSpeed,
  type LessonField,
  type LessonSection,
} from './lesson-fields.ts';
import { titleToLessonId } from '../../../../base/index.ts';
import { isScenarioCode } from './lesson-scenarios.ts';
import { indentOf, outdent, prepareLessonSource } from './lesson-source.ts';
import {
  listUnescapedTexts,
  MarkdownLimitError,
  parseBlockTokens,
  appendLinkDefinitions,
  parseBlockStructure,
  visitMarkdownTokens,
  type LinkDefinitions,
  type MarkdownTokenNode,
} from '../../../../core/markdown/markdown-parser.ts';
import { inlineToPlainText, isEmbeddedImage, isSafeLink } from '../../../../core/markdown/markup.ts';
import { parseOptionItem, parseQuestionHeading, splitHeading, type QuestionKind, type SourceLine } from './lesson-lines.ts';
import { readFrontMatter } from './front-matter.ts';

interface HeadingBlock {
  readonly kind: 'title' | 'stop';
  readonly id: string;
  /** True if the heading ends with `{#id}`. */
  readonly hasOwnId: boolean;
  /** The inline Markdown, of which `text` is the plain text. */
  readonly markdown: string;
}

export type LessonBlock = SourceLine & { readonly frontMatterKey?: string } & (
    | HeadingBlock
    | { readonly kind: 'question'; readonly type: QuestionKind }
    /** `bullet` is `-` or a number such as `1.`, and `mark` the character in the checkbox. */
    | { readonly kind: 'option'; readonly right: boolean; readonly bullet: string; readonly mark: string }
    | { readonly kind: 'field'; readonly field: LessonField }
    /** An `example` is a code block with scenario lines that is displayed rather than executed. */
    | { readonly kind: 'scenario' | 'reply' | 'prose' | 'subheading' | 'example' }
  );

/** Each Markdown block gets a copy of the link definitions that it uses. This limits the total length of the copies. */
const MAX_DEFINITION_CHARACTERS = 2_000_000;

export const splitLessonLines = (text: string): readonly string[] =>
  text
    .replace(/^\ufeff/, '')
    .replace(NON_LF_LINE_ENDINGS, '\n')
    .split('\n');

/** Returns no blocks if the text exceeds a limit of the Markdown parser. Only the warnings about markup need the inline content parsed. */
export function readLessonBlocks(text: string, diagnostics: DiagnosticCollector, checksMarkup = true): readonly LessonBlock[] {
  const lines = splitLessonLines(text.replaceAll('\u00a0', ' '));
  const { length, values } = readFrontMatter(lines, diagnostics);
  const source = prepareLessonSource(lines, length, diagnostics);
  try {
    return withFrontMatter(new Classifier(diagnostics, checksMarkup).classify(source), values);
  } catch (error) {
    if (!(error instanceof MarkdownLimitError)) throw error;
    diagnostics.error(source[error.index]?.line ?? 1, error.message);
    return [];
  }
}

function withFrontMatter(body: readonly LessonBlock[], values: ReadonlyMap<string, SourceLine>): readonly LessonBlock[] {
  const title = values.get('title');
  const blocks = [...body];
  if (title !== undefined && !body.some((b) => b.kind === 'title'))
    blocks.unshift({ kind: 'title', ...title, id: titleToLessonId(title.text), hasOwnId: false, markdown: '', frontMatterKey: 'title' });
  const fields = LESSON_HEADER_FIELDS.flatMap((field): LessonBlock[] => {
    const frontMatterKey = field === 'language' && !values.has(field) ? 'lang' : field;
    const value = values.get(frontMatterKey);
    return value === undefined ? [] : [{ kind: 'field', field, ...value, frontMatterKey }];
  });
  const index = blocks.findIndex((b) => b.kind === 'title');
  if (index >= 0) blocks.splice(index + 1, 0, ...fields);
  return blocks;
}

type Lines = readonly SourceLine[];

const joinLines = (lines: Lines): string => lines.map((l) => l.text).join('\n');
const linesOf = ({ token }: MarkdownTokenNode, lines: Lines): Lines => lines.slice(...token.map!);
const isList = (node: MarkdownTokenNode | undefined): boolean => node?.token.type.endsWith('_list_open') === true;

/** The inline source of a paragraph or heading. Wrapped lines are joined; hard line breaks stay. */
const inlineSource = (node: MarkdownTokenNode): string =>
  node.children[0]!.token.content.split('\n')
    .map((line) => line.trim() + (line.endsWith('  ') ? '  \n' : line.endsWith('\\') ? '\n' : ' '))
    .join('')
    .trim();

const itemText = ({ children: [first] }: MarkdownTokenNode): string => (first?.token.type === 'paragraph_open' ? inlineSource(first) : '');

function blockSource(node: MarkdownTokenNode, lines: Lines): string {
  const joined = node.token.type === 'paragraph_open' ? inlineSource(node) : null;
  return joined === null || joined.includes('\n') ? joinLines(linesOf(node, lines)).trimEnd() : joined;
}

/** Whether the Markdown node is a checkbox list with quoted feedback under an item, which is valid only under a question. */
const hasReplies = (list: MarkdownTokenNode | undefined): boolean =>
  isList(list) &&
  list!.children.some((item) => parseOptionItem(itemText(item)) !== null && item.children[1]?.token.type === 'blockquote_open');

class Classifier {
  private readonly diagnostics: DiagnosticCollector;
  private readonly checksMarkup: boolean;
  private readonly blocks: LessonBlock[] = [];
  private readonly references: LinkDefinitions = {};
  private definitionCharacters = 0;
  private section: LessonSection = 'header';
  private question: 'none' | 'heading' | 'options' = 'none';
  /** True if the lesson uses `#` headings. An underlined (setext) heading then does not start a lesson stop. */
  private usesHashHeadings = false;

  constructor(diagnostics: DiagnosticCollector, checksMarkup: boolean) {
    this.diagnostics = diagnostics;
    this.checksMarkup = checksMarkup;
  }

  classify(lines: Lines): readonly LessonBlock[] {
    const nodes = this.parse(lines);
    this.usesHashHeadings = ['#', '##'].every((marks) => nodes.some(({ token }) => token.markup === marks));
    if (this.checksMarkup) warnAboutMarkup(nodes, lines, this.diagnostics);
    this.addAll(nodes, lines);
    return this.blocks;
  }

  private parse(lines: Lines): readonly MarkdownTokenNode[] {
    return (this.checksMarkup ? parseBlockTokens : parseBlockStructure)(joinLines(lines), this.references);
  }

  private fragment(markdown: string): string {
    const complete = appendLinkDefinitions(markdown, this.references);
    this.definitionCharacters += complete.length - markdown.length;
    if (this.definitionCharacters > MAX_DEFINITION_CHARACTERS)
      throw new MarkdownLimitError(
        0,
        `The links and images are too long in total; expected at most ${MAX_DEFINITION_CHARACTERS} characters.`,
      );
    return complete;
  }

  private addAll(nodes: readonly MarkdownTokenNode[], lines: Lines): void {
    nodes.forEach((node, i) => {
      const { type, info, content, map } = node.token;
      const { line } = lines[map![0]]!;
      if (type === 'heading_open') this.addHeading(node, lines, nodes[i + 1]);
      else if (isList(node)) this.addList(node, lines);
      else if (type === 'blockquote_open' && this.question === 'options') this.addReply(linesOf(node, lines));
      else if (type === 'fence' && info === 'scenario') {
        this.question = 'none';
        this.blocks.push({ kind: 'scenario', line: line + 1, text: normalizeImportedText(content.replace(/\n$/, '')) });
      } else if (type !== 'hr' || this.question === 'none') {
        const kind = type === 'fence' && isScenarioCode(content.split('\n')) ? 'example' : 'prose';
        this.blocks.push({ kind, line, text: this.fragment(blockSource(node, lines)) });
      }
    });
  }

  private addHeading(node: MarkdownTokenNode, lines: Lines, next: MarkdownTokenNode | undefined): void {
    const { tag, markup, map } = node.token;
    const { line } = lines[map![0]]!;
    const { text, id, hasOwnId } = splitHeading(inlineSource(node));
    const strayUnderline = this.usesHashHeadings && !markup.startsWith('#');
    const question = parseQuestionHeading(text);
    this.question = 'none';
    if (tag <= 'h2' && !strayUnderline) {
      this.section = tag === 'h1' ? 'header' : 'stop';
      const markdown = this.fragment(text);
      const title = inlineToPlainText(markdown).replace(NON_LF_LINE_ENDINGS, ' ');
      this.blocks.push({ kind: tag === 'h1' ? 'title' : 'stop', line, id, hasOwnId, markdown, text: title });
    } else if (!strayUnderline && (question !== null || hasReplies(next))) {
      if (question === null || question.text === '')
        this.diagnostics.error(
          line,
          `Found “${truncateForDiagnostic(text)}”; expected “### Predict: …”, “### Question: …” or “### Recall: …”, followed by the question.`,
        );
      this.question = 'heading';
      this.blocks.push({ kind: 'question', line, type: question?.type ?? 'question', text: this.fragment(question?.text ?? text) });
    } else {
      if (strayUnderline)
        this.diagnostics.warn(
          line,
          'This underlined text is shown as a subheading. Write “## Title” for a step, or add a blank line before a horizontal rule.',
        );
      this.blocks.push({ kind: 'subheading', line, text: this.fragment(blockSource(node, lines)) });
    }
  }

  private addReply(quote: Lines): void {
    const lines = quote.map(({ line, text }) => ({ line, text: text.replace(/^\s*> ?/, '') }));
    const blocks = this.parse(lines).map((node) => blockSource(node, lines));
    this.blocks.push({ kind: 'reply', line: lines[0]!.line, text: this.fragment(blocks.join('\n\n')) });
  }

  /** Markdown merges adjacent lists, so one list can hold both prose and lesson fields such as `- Speed: …`. */
  private addList(list: MarkdownTokenNode, lines: Lines): void {
    const hasGoal = list.children.some((item) => parseLessonField(itemText(item))?.field === 'goal');
    const classified = list.children.map((item) => this.classifyItem(item, lines[item.token.map![0]]!.line, hasGoal));
    const hasFields = classified.some((block) => block?.kind === 'field');
    if (this.question === 'none' && hasReplies(list))
      this.diagnostics.error(lines[list.token.map![0]]!.line, 'Found options without a question; expected “### Question: …” above them.');
    let proseStart: number | null = null;
    list.children.forEach((item, i) => {
      const block = classified[i]!;
      const [start, end] = item.token.map!;
      if (block === null) {
        this.warnAboutItem(itemText(item), lines[start]!.line, hasFields);
        proseStart ??= start;
        if (classified[i + 1] === null) return;
        const prose = lines.slice(proseStart, end);
        this.blocks.push({ kind: 'prose', line: lines[proseStart]!.line, text: this.fragment(joinLines(prose).trimEnd()) });
        proseStart = null;
        return;
      }
      this.blocks.push(block);
      if (block.kind === 'option') this.question = 'options';
      const rest = lines.slice(item.children[1]?.token.map![0] ?? end, end);
      const width = indentOf(rest[0]?.text ?? '');
      const nested = rest.map(({ line, text }) => ({ line, text: outdent(text, width) }));
      if (nested.length > 0) this.addAll(this.parse(nested), nested);
    });
  }

  /** Returns null for a list item that is plain prose. */
  private classifyItem(item: MarkdownTokenNode, line: number, hasGoal: boolean): LessonBlock | null {
    const text = itemText(item);
    const option = this.question === 'none' ? null : parseOptionItem(text);
    const bullet = item.token.info === '' ? '-' : `${item.token.info}.`;
    if (option !== null) return { kind: 'option', line, bullet, ...option, text: this.fragment(option.text) };
    const found = /[-*+]/.test(item.token.markup) ? parseLessonField(text) : null;
    if (found === null || !isFieldAllowedIn(this.section, found.field)) return null;
    const { field, exact } = found;
    const isTaskText = field === 'try' || field === 'done';
    // A list item such as “Try this: …” counts as a task field only if it is next to a goal field.
    if (isTaskText && !exact && !hasGoal) return null;
    return { kind: 'field', line, field, text: isMarkdownField(field) ? this.fragment(found.text) : literalValue(found.text) };
  }

  /** A misspelled lesson field or a misplaced answer option is valid Markdown, so it would go unnoticed without a warning. */
  private warnAboutItem(text: string, line: number, nextToFields: boolean): void {
    const value = /^\p{L}[\p{L}\d ]{0,30}:(?!\/)(.*)$/u.exec(text)?.[1];
    if (this.question === 'none' && parseOptionItem(text)?.right === true)
      this.diagnostics.warn(line, 'Students will see this item as checked. If it is an option, put “### Question: …” above the list.');
    else if (parseLessonField(text)?.exact === true || (value !== undefined && (nextToFields || parseLessonSpeed(value) !== null)))
      this.diagnostics.warn(
        line,
        `“${truncateForDiagnostic(text)}” is shown as a list item. The fields allowed here are ${listAllowedFields(this.section)}.`,
      );
  }
}

/** The value of a field that is not Markdown, without enclosing backticks or the escapes that formatters add. */
const literalValue = (value: string): string => /^`([^`]+)`$/.exec(value)?.[1] ?? value.replace(/\\([*_])/g, '$1').replaceAll('\n', ' ');

/** An author who escapes such a mark wants it shown, so these apply only to unescaped text. */
const TEXT_WARNINGS: readonly (readonly [pattern: RegExp, warning: string])[] = [
  [/%%/, 'Students will see the text between “%%” marks. To hide a note, write “<!-- note -->”.'],
  [/<!(?:[–—]|-(?!-))/, 'Students will see this comment. Start it with “<!--”, using two plain hyphens.'],
  [/\$\$|\$[^\s$](?:[^$]*[^\s$])?\$(?!\d)/, 'Formulas are not typeset: students will see the dollar signs and the LaTeX source.'],
  [/<\/[a-z]+>|<(?:br|img|hr)\b/i, 'HTML is shown as text. Use Markdown for formatting.'],
];

/** Each warning names the first line of its paragraph, heading or table row. */
function warnAboutMarkup(nodes: readonly MarkdownTokenNode[], lines: readonly SourceLine[], diagnostics: DiagnosticCollector): void {
  let line = 1;
  let previous = '';
  const warn = (message: string): void => diagnostics.warn(line, message);
  visitMarkdownTokens(nodes, (token) => {
    if (token.map !== null) line = lines[token.map[0]]?.line ?? line;
    const url = String(token.attrGet('href') ?? token.attrGet('src') ?? '');
    if (token.type === 'link_open' && !isSafeLink(url))
      warn(`The link to “${truncateForDiagnostic(url)}” is shown as text. Links must start with https://, http:// or mailto:.`);
    if (token.type === 'image' && !isEmbeddedImage(url))
      warn(
        `The image “${truncateForDiagnostic(url)}” is replaced by its description. Only PNG, JPEG, GIF and WebP images in a data: URL are shown.`,
      );
    if (token.type === 'em_open' && /\d/.test(previous))
      warn('An asterisk after a number starts emphasis here. For multiplication, write “\\*” or use backticks.');
    for (const [pattern, warning] of TEXT_WARNINGS) if (listUnescapedTexts(token).some((text) => pattern.test(text))) warn(warning);
    previous = token.type === 'text' ? token.content.slice(-1) : '';
  });
}
