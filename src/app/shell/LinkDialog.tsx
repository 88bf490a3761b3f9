// Shows a link and its embed code, and sets the course's address. It opens above the dialog from which the link was copied.
import { useState } from 'react';
import { FileCode, TriangleAlert } from 'lucide-react';
import { Button } from '../../ui/kit/Button.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { TextField } from '../../ui/kit/Field.tsx';
import { parseCourseAddress } from '../../ui/state/sharing/link-address.ts';
import { useLinkDialog, type BuiltLink } from '../../ui/state/sharing/share.ts';
import {
  describeChatLinkLimits,
  MAX_LINK_LENGTH,
  describeExcessLength,
  describeLimitedReach,
  formatEmbedCode,
  isPageLocal,
  LOCAL_LINK_ADVICE,
  saveLinkAsWebPage,
  urlOf,
} from '../../ui/state/sharing/share-actions.ts';
import { describeCopy } from '../../ui/state/sharing/shared-copy.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { CopyField } from './CopyField.tsx';
import './link-dialog.css';

const close = (): void => useLinkDialog.setState({ link: null });

export function LinkDialog({ link }: { readonly link: BuiltLink }) {
  const url = useUiState(({ courseAddress }) => urlOf(link, courseAddress));
  const [firstUrl] = useState(url);
  const reach = describeLimitedReach(url);
  const isCopyDenied = useLinkDialog((state) => state.isCopyDenied);
  const savePage = (): void => {
    close();
    void saveLinkAsWebPage(link);
  };
  return (
    <Dialog
      title={`Link to this ${link.subject}`}
      text={[link.description, describeCopy(link.copy), describeChatLinkLimits(url.length)].filter(Boolean).join(' ')}
      onClose={close}
      actions={
        <Button icon={FileCode} onClick={savePage}>
          Save as a web page
        </Button>
      }
    >
      {isPageLocal() && <CourseAddressField isFirst={!isCopyDenied} />}
      {reach !== null && (
        <p className="kit-row link-warning">
          <TriangleAlert className="kit-icon" aria-hidden />
          {`The link ${reach}. ${LOCAL_LINK_ADVICE}`}
        </p>
      )}
      {url.length > MAX_LINK_LENGTH ? (
        <p role="alert">{describeExcessLength(url)}</p>
      ) : (
        <div key={url} className="kit-stack">
          <CopyField label={url === firstUrl ? 'Link' : 'New link (copy it again)'} value={url} startsDenied={isCopyDenied} />
          {link.isAssignment !== true && <CopyField label="Embed code" value={formatEmbedCode(link, url)} />}
        </div>
      )}
    </Dialog>
  );
}

function CourseAddressField({ isFirst }: { readonly isFirst: boolean }) {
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
        data-first={isFirst || undefined}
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
