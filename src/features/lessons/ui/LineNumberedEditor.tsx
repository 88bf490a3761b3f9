// Textarea with line numbers and error highlighting. The numbers are drawn in a copy of the text behind the field, which wraps identically.
import { memo, useEffect, type KeyboardEvent, type RefObject } from 'react';

interface LineNumberedEditorProps {
  readonly label: string;
  readonly text: string;
  /** One-based numbers of the lines with errors. */
  readonly bad: readonly number[];
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly onChange: (text: string) => void;
  readonly onCursorLine: (line: number) => void;
}

export function LineNumberedEditor({ label, text, bad, field, onChange, onCursorLine }: LineNumberedEditorProps) {
  const marked = new Set(bad);
  // React's onSelect misses a cursor that moves without a key or the mouse.
  useEffect(() => {
    const moved = (): void => {
      if (field.current !== null && document.activeElement === field.current) onCursorLine(cursorLine(field.current));
    };
    document.addEventListener('selectionchange', moved);
    return () => document.removeEventListener('selectionchange', moved);
  }, [field, onCursorLine]);
  return (
    <div className="lined">
      <div className="lined-sheet">
        <div className="lined-lines" aria-hidden>
          {text.split('\n').map((line, i) => (
            <Line key={i} number={i + 1} text={line} bad={marked.has(i + 1)} />
          ))}
        </div>
        <textarea
          ref={field}
          aria-label={label}
          aria-invalid={bad.length > 0}
          spellCheck={false}
          value={text}
          onChange={(e) => {
            onChange(e.currentTarget.value);
            onCursorLine(cursorLine(e.currentTarget));
          }}
          onKeyDown={blurOnEscape}
        />
      </div>
    </div>
  );
}

const cursorLine = ({ value, selectionStart }: HTMLTextAreaElement): number => value.slice(0, selectionStart).split('\n').length;

/** Escape blurs the field, so that keyboard navigation can continue from there. */
function blurOnEscape(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key !== 'Escape') return;
  event.stopPropagation();
  event.currentTarget.blur();
}

const Line = memo(function Line({ number, text, bad }: { readonly number: number; readonly text: string; readonly bad: boolean }) {
  return (
    <div className="lined-line" data-line={number} data-bad={bad || undefined}>
      {text === '' ? ' ' : text}
    </div>
  );
});
