// Invisible buttons over the cells of the board's log. They are one tab stop, and the arrow keys move between them.
import { useState, type KeyboardEvent } from 'react';
import type { BoardCell } from '../../../core/view/board/draw-log.ts';
import { useProtocolTexts } from '../../state/protocol-texts.ts';
import { askWhy, useWhyQuestion } from '../../state/why-question.ts';

export function CellTargets({ cells }: { readonly cells: readonly BoardCell[] }) {
  const t = useProtocolTexts();
  const asked = useWhyQuestion(({ open }) => (open?.isAway === false ? open.question : null));
  const [focused, setFocused] = useState(0);
  const columns = cells.filter((cell) => cell.node === null).length;
  const move = (event: KeyboardEvent<HTMLElement>): void => {
    const offset = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns }[event.key];
    if (offset === undefined) return;
    event.preventDefault();
    event.currentTarget.parentElement!.querySelectorAll('button')[focused + offset]?.focus();
  };
  return (
    <div role="toolbar" aria-label="Ask about a cell of the log" data-own-keys>
      {cells.map(({ node, slot, ...box }, i) => (
        <button
          key={i}
          type="button"
          className="board-target board-why"
          aria-label={`Why? ${t.slot} ${slot}, ${node === null ? 'global view' : `n${node}`}`}
          data-selected={(asked?.kind === 'slot' && asked.slot === slot && asked.node === node) || undefined}
          tabIndex={i === Math.min(focused, cells.length - 1) ? 0 : -1}
          style={box}
          onFocus={() => setFocused(i)}
          onKeyDown={move}
          onClick={(event) => void askWhy({ kind: 'slot', slot, node }, event.detail === 0 ? event.currentTarget : null)}
        />
      ))}
    </div>
  );
}
