// Fallback when the clipboard is unavailable: shows the link preselected for manual copying.
import { isMeasurementUrl } from '../../features/compare/state/measurement-url.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { describeChatLinkLimits } from '../../ui/state/link-length.ts';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { formatInteger } from '../../base/units.ts';
import './link-dialog.css';

export function LinkDialog() {
  const link = useUiState((c) => c.link);
  const subject = isMeasurementUrl(link) ? 'measurement' : 'run';
  const close = (): void => {
    useUiState.setState((c) => {
      c.dialog = null;
      c.link = '';
    });
  };
  return (
    <Dialog
      open
      onClose={close}
      title={`Link to this ${subject}`}
      text={`The browser does not let the page copy. The link is selected: copy it with Ctrl C or ⌘ C. It has ${formatInteger(link.length)} characters, which hold the whole ${subject}. ${describeChatLinkLimits(link.length)}`.trimEnd()}
    >
      <textarea
        className="link-field"
        aria-label="The link"
        readOnly
        rows={6}
        value={link}
        ref={(field) => {
          // Wait until the dialog has moved focus to itself.
          requestAnimationFrame(() => field?.select());
        }}
        onFocus={(e) => e.currentTarget.select()}
      />
    </Dialog>
  );
}
