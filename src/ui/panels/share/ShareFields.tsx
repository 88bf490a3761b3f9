// The rows in which the Share and Export dialogs name what is shared.
import { useState, type ReactNode } from 'react';
import { ANNOTATION_LIMITS } from '../../../core/history/run-annotations.ts';
import { cleanTypedLine } from '../../../core/scenario/typed-text.ts';
import { TextField } from '../../kit/Field.tsx';
import './share-fields.css';

/** A fact that the user cannot change. It lines up with the fields. */
export const ShareFact = ({ label, children }: { readonly label: string; readonly children: ReactNode }) => (
  <dl className="share-row">
    <dt className="kit-choose-label">{label}</dt>
    <dd>{children}</dd>
  </dl>
);

interface TitleFieldProps {
  readonly title: string;
  readonly onRename: (title: string) => void;
}

/** Renames with every key, so that the next click already uses the title. An empty field stands for the original title. */
export function TitleField({ title, onRename }: TitleFieldProps) {
  const [original] = useState(title);
  const [typed, setTyped] = useState(title);
  const change = (text: string): void => {
    setTyped(text);
    onRename(cleanTypedLine(text).trim() || original);
  };
  return (
    <TextField
      className="share-row"
      label="Title"
      value={typed}
      placeholder={original}
      maxLength={ANNOTATION_LIMITS.title}
      onChange={(event) => change(event.target.value)}
    />
  );
}
