// The Share dialog's rare options for a link.
import { useState } from 'react';
import { TextField } from '../../ui/kit/Field.tsx';
import { parseCourseAddress } from '../../ui/state/sharing/link-address.ts';
import { formatEmbedCode, urlOf } from '../../ui/state/sharing/share-actions.ts';
import type { BuiltLink } from '../../ui/state/sharing/share.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { CopyField } from '../shell/CopyField.tsx';

export function EmbedCodeField({ link }: { readonly link: BuiltLink }) {
  const url = useUiState(({ courseAddress }) => urlOf(link, courseAddress));
  return <CopyField key={url} label="Embed code" value={formatEmbedCode(link, url)} />;
}

export function CourseAddressField() {
  const [typed, setTyped] = useState(useUiState.getState().courseAddress);
  const parsed = parseCourseAddress(typed);
  const change = (text: string): void => {
    const address = parseCourseAddress(text);
    setTyped(text);
    useUiState.setState({ courseAddress: address.ok ? address.value : '' });
  };
  return (
    <div className="kit-stack-tight">
      <TextField
        label="Course address"
        inputMode="url"
        spellCheck={false}
        placeholder="https://example.edu/course/"
        value={typed}
        error={parsed.ok ? '' : parsed.error}
        onChange={(event) => change(event.target.value)}
      />
      <p className="kit-sentence">
        Where you have published Synod. All links that you copy here will lead there, so try one. See “Publish a course” in the user guide.
      </p>
    </div>
  );
}
