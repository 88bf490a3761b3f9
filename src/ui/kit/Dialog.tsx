// Modal dialog that is open while mounted. It traps focus and restores it on close. Use only on user request or to prevent data loss.
import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { X } from 'lucide-react';
import { Dialog as Radix } from 'radix-ui';
import type { Watchable } from '../state/controls/commands.ts';
import { dismissNotice, keepOutOfDialogs } from '../state/page/notices.ts';
import { useCloseOnBack } from '../state/page/open-dialogs.ts';
import { useRunState } from '../state/engine/run-state.ts';
import { ToolButton } from './Button.tsx';
import { captureFocusChain, restoreFocus, type FocusChain } from './focus.ts';
import { NoticeList } from './Notices.tsx';
import { closeDialog } from '../state/ui-state.ts';
import { hideTooltip } from './Tooltip.tsx';
import './dialog.css';

export interface DialogProps {
  /** By default, closes the page's current dialog. */
  readonly onClose?: () => void;
  readonly title: string;
  /** Description of the dialog, in one or two sentences. */
  readonly text?: string | undefined;
  /** 'full' fills the viewport except for a margin, and 'page' takes the place of the page. */
  readonly width?: 'narrow' | 'wide' | 'full' | 'page';
  /** Where the content works in a frame that is only for watching. The header always works. */
  readonly watchable?: Watchable;
  /** Header buttons, before Close. */
  readonly tools?: ReactNode;
  readonly children?: ReactNode;
  /** Footer buttons, safest first. */
  readonly actions?: ReactNode;
}

export function Dialog({
  onClose = closeDialog,
  title,
  text,
  width = 'narrow',
  watchable = 'demonstration',
  tools,
  children,
  actions,
}: DialogProps) {
  const returnFocus = useRef<FocusChain>([]);
  const allNotices = useRunState((s) => s.notices);
  const [earlierNotices] = useState(allNotices);
  // A dialog in the page's place also hides the page's notices, so it shows every new one.
  const notices = allNotices.filter((notice) => notice.showsInDialog === true || (width === 'page' && !earlierNotices.includes(notice)));
  useCloseOnBack(onClose);
  // The tooltip of a control behind the dialog would consume the first Escape.
  useLayoutEffect(hideTooltip, []);
  return (
    <Radix.Root open onOpenChange={(next) => !next && onClose()}>
      <Radix.Portal>
        <Radix.Overlay className="kit-scrim" data-watchable />
        <Radix.Content
          className="kit-dialog"
          data-watchable={watchable}
          data-width={width}
          onOpenAutoFocus={(event) => {
            returnFocus.current = captureFocusChain(event.currentTarget as Element);
            setInitialFocus(event);
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            restoreFocus(returnFocus.current);
            keepOutOfDialogs(notices);
          }}
          {...(text === undefined ? { 'aria-describedby': undefined } : {})}
        >
          <header className="kit-dialog-head" data-watchable>
            <Radix.Title asChild>
              <h2>{title}</h2>
            </Radix.Title>
            {tools}
            <Radix.Close asChild>
              <ToolButton icon={X} label="Close" keys="clear" />
            </Radix.Close>
          </header>
          {/* Without action buttons, the body must be focusable so that it can be scrolled by keyboard. */}
          <div className="kit-dialog-body" tabIndex={actions === undefined ? 0 : undefined}>
            {text !== undefined && <Radix.Description>{text}</Radix.Description>}
            {children}
          </div>
          {notices.length > 0 && <NoticeList notices={notices} onDismiss={dismissNotice} />}
          {actions !== undefined && <footer className="kit-dialog-foot">{actions}</footer>}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

/**
 * Focuses the `data-first` element if there is one, otherwise the dialog itself, so that its title is read first and no button is triggered
 * by accident.
 */
function setInitialFocus(event: Event): void {
  event.preventDefault();
  if (!(event.currentTarget instanceof HTMLElement)) return;
  (event.currentTarget.querySelector<HTMLElement>('[data-first]') ?? event.currentTarget).focus();
}
