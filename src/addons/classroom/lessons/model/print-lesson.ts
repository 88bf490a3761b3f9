// Writes the blocks of a parsed lesson back as Markdown, with only what the lesson shows or runs.
import { capitalize } from '../../../../base/index.ts';
import { markupKeyOf, parseBlockMarkdown, parseInlineMarkdown } from '../../../../core/markdown/markup.ts';
import { BLOCK_SEPARATOR, MarkdownPrinter, printCodeBlock, printListItem, printQuote } from '../../../../core/markdown/print-markdown.ts';
import { listDirectiveLines } from '../../../../core/scenario/parse-scenario.ts';
import { DiagnosticCollector } from './diagnostics.ts';
import { readLessonBlocks, type LessonBlock } from './lesson-blocks.ts';
import { isMarkdownField, LESSON_FIELD_LABELS, splitFieldList } from './lesson-fields.ts';
import { COURSE_QUESTIONS } from './questions.ts';

/** Returns the lesson's blocks without the parts that have no effect. */
export function readShownBlocks(text: string): readonly LessonBlock[] {
  const sections: LessonBlock[][] = [[]];
  for (const block of readLessonBlocks(text, new DiagnosticCollector(), false)) {
    if (block.kind === 'stop') sections.push([]);
    sections.at(-1)!.push(block);
  }
  return sections.flatMap((blocks) => {
    const hasQuestion = blocks.some((block) => block.kind === 'question' && block.type !== 'recall');
    return blocks.flatMap((block) => toShownBlock(block, hasQuestion) ?? []);
  });
}

function toShownBlock(block: LessonBlock, hasQuestion: boolean): LessonBlock | null {
  if (block.kind === 'scenario')
    return {
      ...block,
      text: listDirectiveLines(block.text)
        .map((lines) => lines.join('\n'))
        .join('\n\n'),
    };
  if (block.kind !== 'field') return block;
  if (block.field === 'worksheet text') return hasQuestion ? block : null;
  if (block.field !== 'teaches') return block;
  const tags = splitFieldList(block.text).filter((tag) => COURSE_QUESTIONS.some(({ id }) => id === tag));
  return tags.length === 0 ? null : { ...block, text: tags.join(', ') };
}

/** Returns a key that is equal for blocks that play the same. */
export function blockKeyOf(block: LessonBlock): string {
  const inline = (): string => markupKeyOf(parseInlineMarkdown(block.text));
  switch (block.kind) {
    case 'title':
    case 'stop':
      return `${block.kind} ${block.hasOwnId ? block.id : ''} ${block.text}`;
    case 'scenario':
      return `scenario ${block.text}`;
    case 'field':
      return `field ${block.field} ${isMarkdownField(block.field) ? inline() : block.text}`;
    case 'question':
      return `question ${block.type} ${inline()}`;
    case 'option':
      return `option ${block.right} ${inline()}`;
    default:
      return `${block.kind} ${markupKeyOf(parseBlockMarkdown(block.text))}`;
  }
}

/** `separatesProse` keeps each block of prose from merging with its neighbors, at the cost of a less readable text. */
export function printLessonBlocks(blocks: readonly LessonBlock[], separatesProse = false): string {
  const markdown = new MarkdownPrinter();
  const keys = blocks.flatMap(({ frontMatterKey: key, text }) =>
    key === undefined ? [] : `${key.replaceAll(' ', '-')}: ${JSON.stringify(text)}\n`,
  );
  const body = blocks.filter(({ frontMatterKey }) => frontMatterKey === undefined);
  const parts = body.map((block, i) => {
    const before = body[i - 1];
    if (before === undefined) return printBlock(block, markdown);
    const isSeparated = separatesProse && [before, block].some(({ kind }) => kind === 'prose');
    return (isSeparated ? `\n\n${BLOCK_SEPARATOR}\n\n` : continuesList(before, block) ? '\n' : '\n\n') + printBlock(block, markdown);
  });
  const sections = [keys.length === 0 ? '' : `---\n${keys.join('')}---`, parts.join(''), markdown.printDefinitions()];
  return `${sections.filter((section) => section !== '').join('\n\n')}\n`;
}

const continuesList = (before: LessonBlock, { kind }: LessonBlock): boolean =>
  (kind === 'field' && before.kind === 'field') ||
  (kind === 'reply' && before.kind === 'option') ||
  (kind === 'option' && ['option', 'reply'].includes(before.kind));

function printBlock(block: LessonBlock, markdown: MarkdownPrinter): string {
  switch (block.kind) {
    case 'title':
    case 'stop': {
      const title = markdown.printInline(block.markdown, false).replaceAll('\\\n', ' ');
      return `${block.kind === 'title' ? '#' : '##'} ${title}${block.hasOwnId ? ` {#${block.id}}` : ''}`;
    }
    case 'scenario':
      return printCodeBlock('scenario', block.text === '' ? '' : `${block.text}\n`);
    case 'field': {
      const value = isMarkdownField(block.field) ? markdown.printInline(block.text) : block.text;
      return printListItem('-', `${LESSON_FIELD_LABELS[block.field]}${block.field === 'look at' ? '' : ':'} ${value}`);
    }
    case 'question':
      return `### ${capitalize(block.type)}: ${markdown.printInline(block.text)}`;
    case 'option':
      return printListItem(block.bullet, `[${block.mark}] ${markdown.printInline(block.text)}`);
    case 'reply':
      return printQuote(markdown.printBlocks(block.text)).replace(/^/gm, '  ');
    default:
      return markdown.printBlocks(block.text);
  }
}
