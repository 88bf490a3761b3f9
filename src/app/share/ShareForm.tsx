// The Share dialog of one item: the choice of a copy, and the ways to pass it on.
import { useState, type ReactNode } from 'react';
import { TriangleAlert } from 'lucide-react';
import type { ExportEntry } from '../../features/export/ui/export-formats.ts';
import { Button } from '../../ui/kit/Button.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { MoreOptions } from '../../ui/kit/MoreOptions.tsx';
import { ToggleSwitch } from '../../ui/kit/ChoiceControls.tsx';
import { AudienceField } from '../../ui/panels/AudienceField.tsx';
import { useLatestReply } from '../../ui/state/engine/use-reply.ts';
import {
  describeExcessLength,
  describeLimitedReach,
  isPageLocal,
  MAX_LINK_LENGTH,
  notifyFailure,
  saveCopyAsWebPage,
  urlOf,
} from '../../ui/state/sharing/share-actions.ts';
import {
  buildLink,
  closeShareDialog,
  copyLink,
  useShareDialog,
  type LinkedItem,
  type ShareAction,
  type SharedItem,
  type ShareRequest,
} from '../../ui/state/sharing/share.ts';
import { describeCopy, type CopyChoice, type SharedCopy } from '../../ui/state/sharing/shared-copy.ts';
import { openDialog, useUiState } from '../../ui/state/ui-state.ts';
import { CopyField } from '../shell/CopyField.tsx';
import { CourseAddressField, EmbedCodeField } from './LinkOptions.tsx';
import './share.css';

export interface ShareSubject {
  /** Changes whenever the item has another content. */
  readonly key: string;
  readonly item: SharedItem;
  /** Replaces the item's subject in the dialog's title. */
  readonly name?: string;
  /** The title, the starting point and the like. */
  readonly fields?: ReactNode;
  readonly exports?: readonly ExportEntry[];
}

interface ShareFormProps {
  readonly request: ShareRequest;
  readonly subject: ShareSubject;
  /** The choice among several subjects. */
  readonly children?: ReactNode;
}

const hasLink = (item: SharedItem): item is LinkedItem => item.build !== undefined;

const ACTION_LABELS: Readonly<Record<ShareAction, string>> = { link: 'Copy a link', page: 'Save as a web page', file: 'Save as a file' };

/** The web page comes first if others cannot open the link. */
function listActions(item: SharedItem, isLinkPublic: boolean): readonly ShareAction[] {
  const linked = !hasLink(item) ? [] : isLinkPublic ? (['link', 'page'] as const) : (['page', 'link'] as const);
  return item.saveFile === undefined ? linked : [...linked, 'file'];
}

export function ShareForm({ request, subject, children }: ShareFormProps) {
  const { key, item, name = item.subject, fields, exports = [] } = subject;
  const [choice, setChoice] = useState<CopyChoice>({ audience: 'students' });
  const [embed, setEmbed] = useState(false);
  const [isSaving, setSaving] = useState(false);
  const { reply: read, error: readError } = useLatestReply(key, async () => ({
    key,
    privateContent: (await item.listPrivateContent?.()) ?? [],
  }));
  // A button does not wait until the dialog has read the item.
  const readCopy = async (): Promise<SharedCopy> => {
    const privateContent = read?.key === key ? read.privateContent : ((await item.listPrivateContent?.()) ?? []);
    return privateContent.length === 0 ? { audience: 'students', privateContent } : { ...choice, privateContent };
  };
  const { reply: link, error: linkError } = useLatestReply(JSON.stringify([read?.key, choice]), async () =>
    hasLink(item) && read !== null ? buildLink(item, await readCopy()) : null,
  );
  const error = readError || linkError;
  const copy = { ...choice, privateContent: read?.privateContent ?? [], includesCode: link?.includesCode === true };
  const url = useUiState(({ courseAddress }) => urlOf(link ?? { fragment: '' }, courseAddress));
  const isCopyDenied = useShareDialog((state) => state.isCopyDenied);
  const isTooLong = url.length > MAX_LINK_LENGTH;
  const reach = hasLink(item) ? describeLimitedReach(url) : null;
  const actions = listActions(item, reach === null);
  const recommended = request.action === 'file' ? 'file' : isTooLong ? 'page' : actions[0];
  const perform = async (action: ShareAction): Promise<void> => {
    if (hasLink(item) && action === 'link')
      return copyLink(
        readCopy().then((chosen) => buildLink(item, chosen)),
        request,
      );
    if (hasLink(item) && action === 'page') return saveCopyAsWebPage(item, await readCopy(), { embed });
    await item.saveFile!(await readCopy());
    closeShareDialog();
  };
  const start = (action: ShareAction): void => {
    if (isSaving || (action === 'link' && isTooLong)) return;
    setSaving(true);
    void perform(action)
      .catch((thrown: unknown) => notifyFailure(`The ${item.subject} was not saved`, thrown))
      .finally(() => setSaving(false));
  };
  return (
    <Dialog
      title={`Share this ${name}`}
      onClose={closeShareDialog}
      actions={actions.map((action) => (
        <Button
          key={action}
          className="share-action"
          variant={action === recommended ? 'primary' : 'plain'}
          data-first={action === request.action || undefined}
          aria-disabled={(action === 'link' && isTooLong) || undefined}
          onClick={() => start(action)}
        >
          {ACTION_LABELS[action]}
        </Button>
      ))}
    >
      <div className="share kit-form">
        {children}
        {fields}
        {item.description !== '' && <p className="kit-sentence">{item.description}</p>}
        <AudienceField copy={copy} onChange={setChoice} />
        {copy.privateContent.length === 0 && copy.includesCode && <p className="kit-sentence">{describeCopy(copy)}</p>}
        {error !== '' && <p role="alert">{error}</p>}
        {(isTooLong || reach !== null) && (
          <p className="kit-row kit-note share-warning">
            <TriangleAlert className="kit-icon" aria-hidden />
            {isTooLong ? describeExcessLength(url) : `A link ${reach}. To reach others, send the web page, which works offline.`}
          </p>
        )}
        {isCopyDenied && link !== null && !isTooLong && <CopyField key={url} label="Link" value={url} startsDenied />}
        {exports.length > 0 && <ExportButtons entries={exports} />}
        {hasLink(item) && (isPageLocal() || link?.isAssignment !== true) && (
          <MoreOptions>
            {isPageLocal() && <CourseAddressField />}
            {link !== null && link.isAssignment !== true && !isTooLong && <EmbedCodeField link={link} />}
            {link?.supportsEmbedMode === true && (
              <ToggleSwitch
                label="Guided view only"
                checked={embed}
                sentence="The web page has no header and no menus, for a slide or another page."
                onChange={setEmbed}
              />
            )}
          </MoreOptions>
        )}
        {isSaving && <progress className="share-progress" aria-label="Preparing the copy" />}
      </div>
    </Dialog>
  );
}

function ExportButtons({ entries }: { readonly entries: readonly ExportEntry[] }) {
  const open = async ({ formats }: ExportEntry): Promise<void> => {
    (await import('../../features/export/state/export-state.ts')).updateExportOptions({ format: formats[0]!.id });
    closeShareDialog();
    openDialog('export');
  };
  return (
    <div className="share-exports" role="group" aria-labelledby="share-exports">
      <span id="share-exports" className="kit-choose-label">
        Export as
      </span>
      <div className="kit-actions-tight">
        {entries.map((entry) => (
          <Button key={entry.title} size="sm" onClick={() => void open(entry)}>
            {entry.title}
          </Button>
        ))}
      </div>
    </div>
  );
}
