// Says that this frame is only for watching, and offers a tab of its own. The page cannot tell whether the frame may open a tab, so the
// dialog also shows the address, and stays open after the click.
import { ExternalLink } from 'lucide-react';
import { useEffect, useState } from 'react';
import { errorMessageOf, errorResult, ok, withFragment, type Result } from '../../base/index.ts';
import { Button } from '../../ui/kit/Button.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { CopyField } from './CopyField.tsx';
import { buildNewTabFragment } from './new-tab-link.ts';
import { closeNewTabPrompt } from './new-tab-prompt.ts';

export function NewTabDialog() {
  const [fragment, setFragment] = useState<Result<string> | null>(null);
  useEffect(() => {
    void buildNewTabFragment()
      .then(ok, (error: unknown) => errorResult(errorMessageOf(error)))
      .then(setFragment);
  }, []);
  const url = fragment?.ok === true ? withFragment(location.href, fragment.value) : undefined;
  return (
    <Dialog
      title="Work in a new tab"
      text="Your browser would not keep your work in this embedded page. Here you can only play and step."
      watchable
      onClose={closeNewTabPrompt}
      actions={
        <>
          <Button onClick={closeNewTabPrompt}>Watch here</Button>
          {url !== undefined && (
            <a className="kit-button" data-look="primary" href={url} target="_blank" rel="noopener">
              <ExternalLink className="kit-icon" aria-hidden />
              Open in a new tab
            </a>
          )}
        </>
      }
    >
      <div className="kit-stack-tight">
        {fragment?.ok === false && <p role="alert">The address for a new tab could not be created. {fragment.error}</p>}
        {url !== undefined && (
          <>
            <CopyField label="Address" value={url} />
            <p className="kit-sentence">If no tab opens, paste this address into one.</p>
          </>
        )}
      </div>
    </Dialog>
  );
}
