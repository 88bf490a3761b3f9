// Inline editor for a branch or run name. Enter or blur commits; Escape cancels.
import { useState, type KeyboardEvent } from 'react';
import { cleanTypedLine } from '../../../core/scenario/typed-text.ts';
import './timeline.css';

interface RenameFieldProps {
  readonly name: string;
  readonly subject?: 'branch' | 'run';
  readonly onDone: (name: string | null) => void;
}

const MAX_NAME_LENGTH = { branch: 60, run: 200 } as const;

export function RenameField({ name, subject = 'branch', onDone }: RenameFieldProps) {
  const [text, setText] = useState(name);
  const typed = cleanTypedLine(text).trim();
  const done = (): void => onDone(typed === '' || typed === name ? null : typed);
  const onKey = (event: KeyboardEvent): void => {
    // Keep keys from reaching an enclosing tree or dialog, which has its own shortcuts.
    event.stopPropagation();
    if (event.key === 'Enter') done();
    if (event.key === 'Escape') onDone(null);
  };
  return (
    <input
      className="branch-rename"
      aria-label={`New name of the ${subject} “${name}”`}
      value={text}
      maxLength={MAX_NAME_LENGTH[subject]}
      ref={(input) => input?.focus()}
      onFocus={(e) => e.currentTarget.select()}
      onChange={(e) => setText(e.target.value)}
      onKeyDown={onKey}
      onBlur={done}
    />
  );
}
