// Renders a lesson's Markdown. Emphasis marks the definition of a term.
import { memo } from 'react';
import { parseBlockMarkdown, parseInlineMarkdown, withoutLinks } from '../../../core/markdown/markup.ts';
import { Markup } from '../../../ui/kit/Markup.tsx';
import './prose.css';

export function LessonProse({ paragraphs }: { readonly paragraphs: readonly string[] }) {
  return (
    <div className="lesson-prose lesson-markdown">
      {paragraphs.map((text, i) => (
        <BlockMarkdown key={i} source={text} />
      ))}
    </div>
  );
}

/** Renders block-level Markdown. The parent element must have the CSS class `lesson-markdown`. */
export const BlockMarkdown = memo(function BlockMarkdown({ source }: { readonly source: string }) {
  return <Markup nodes={parseBlockMarkdown(source)} emphasis="dfn" />;
});

/** Renders inline Markdown. With `inButton`, links are rendered as plain text. */
export const InlineMarkdown = memo(function InlineMarkdown({
  source,
  inButton = false,
}: {
  readonly source: string;
  readonly inButton?: boolean;
}) {
  const nodes = parseInlineMarkdown(source);
  return <Markup nodes={inButton ? withoutLinks(nodes) : nodes} emphasis="dfn" />;
});
