// Renders parsed Markdown as React elements. No HTML string is involved. Lessons and the user guide keep their own wording.
import { createElement, type ReactNode } from 'react';
import { isVoidElement, type MarkupNode } from '../../core/markdown/markup.ts';
import { TranslatableText } from './TranslatableText.tsx';

interface MarkupProps {
  readonly nodes: readonly MarkupNode[];
  /** The element for `*emphasis*`. */
  readonly emphasis?: 'em' | 'dfn';
}

export function Markup({ nodes, emphasis = 'em' }: MarkupProps): ReactNode {
  return nodes.map((node, key) => {
    if (typeof node === 'string') return <TranslatableText key={key} text={node} />;
    const children = isVoidElement(node) ? undefined : <Markup nodes={node.children} emphasis={emphasis} />;
    const element = createElement(node.tag === 'em' ? emphasis : node.tag, { key, ...node.attributes }, children);
    if (node.tag !== 'table') return element;
    // Focusable, so that a wide table can be scrolled with the keyboard.
    return (
      <div key={key} className="markup-table" role="group" aria-label="Table" tabIndex={0}>
        {element}
      </div>
    );
  });
}
