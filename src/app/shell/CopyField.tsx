// A read-only text field with a button that copies its value.
import { useEffect, useRef, useState } from 'react';
import { Copy } from 'lucide-react';
import { Button } from '../../ui/kit/Button.tsx';
import { TextField } from '../../ui/kit/Field.tsx';
import { Status } from '../../ui/kit/Status.tsx';
import { writeToClipboard } from '../../ui/state/sharing/clipboard.ts';

interface CopyFieldProps {
  readonly label: string;
  readonly value: string;
  readonly startsDenied?: boolean;
}

export function CopyField({ label, value, startsDenied = false }: CopyFieldProps) {
  const [isCopied, setCopied] = useState(startsDenied ? false : null);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => void (startsDenied && field.current!.focus()), [startsDenied]);
  return (
    <div className="kit-stack-tight">
      <div className="kit-field-row">
        <TextField label={label} readOnly value={value} ref={field} onFocus={(event) => event.target.select()} />
        <Button icon={Copy} aria-label={`Copy: ${label}`} onClick={() => void writeToClipboard(value).then(setCopied)}>
          Copy
        </Button>
      </div>
      {isCopied !== null && (
        <Status className="kit-sentence">
          {isCopied ? `${label} copied.` : 'The browser blocked access to the clipboard. Select the text, and press Ctrl C or ⌘ C.'}
        </Status>
      )}
    </div>
  );
}
