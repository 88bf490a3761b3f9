// Renders a lesson's Markdown. Emphasis marks the definition of a term.
import { memo } from 'react';
import { parseBlocks, parseInline, withoutLinks } from '../../../core/markdown/markup.ts';
import { Markup } from '../../../ui/kit/Markup.tsx';
import './prose.css';

export function Prose({ paragraphs }: { readonly paragraphs: readonly string[] }) {
  return (
    <div className="lesson-prose lesson-markdown">
      {paragraphs.map((text, i) => (
        <Blocks key={i} of={text} />
      ))}
    </div>
  );
}

/** Block Markdown. The parent needs the class `lesson-markdown`. */
export const Blocks = memo(function Blocks({ of }: { readonly of: string }) {
  return <Markup nodes={parseBlocks(of)} emphasis="dfn" />;
});

/** Inline Markdown. Links become text inside a button. */
export const Spans = memo(function Spans({ of, inButton = false }: { readonly of: string; readonly inButton?: boolean }) {
  const nodes = parseInline(of);
  return <Markup nodes={inButton ? withoutLinks(nodes) : nodes} emphasis="dfn" />;
});
