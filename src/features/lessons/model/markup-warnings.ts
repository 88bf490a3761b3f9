// Warns about valid Markdown that will probably not look as its author expects.
import type { DiagnosticCollector } from './diagnostics.ts';
import { truncateForDiagnostic } from './lesson-fields.ts';
import type { SourceLine } from './lesson-lines.ts';
import { visitMarkdownTokens, type MarkdownTokenNode } from '../../../core/markdown/markdown-parser.ts';
import { isEmbeddedImage, isSafeLink } from '../../../core/markdown/markup.ts';

const TEXT_WARNINGS: readonly (readonly [pattern: RegExp, warning: string])[] = [
  [/%%/, 'Students will see the text between “%%” marks. To hide a note, write “<!-- note -->”.'],
  [/<!(?:[–—]|-(?!-))/, 'Students will see this comment. Start it with “<!--”, using two plain hyphens.'],
  [/\$\$|\$[^\s$](?:[^$]*[^\s$])?\$(?!\d)/, 'Formulas are not typeset: students will see the dollar signs and the LaTeX source.'],
  [/<\/[a-z]+>|<(?:br|img|hr)\b/i, 'HTML is shown as text. Use Markdown for formatting.'],
];

/** Each warning names the first line of its paragraph, heading or table row. */
export function warnAboutMarkup(nodes: readonly MarkdownTokenNode[], lines: readonly SourceLine[], diagnostics: DiagnosticCollector): void {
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
    if (token.type === 'text') for (const [pattern, warning] of TEXT_WARNINGS) if (pattern.test(token.content)) warn(warning);
    previous = token.type === 'text' ? token.content.slice(-1) : '';
  });
}
