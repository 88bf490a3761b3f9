// Dismissible notice cards. app/shell/LiveRegion.tsx announces new ones to screen readers.
import type { ReactNode } from 'react';
import { CircleAlert, Info, TriangleAlert, X } from 'lucide-react';
import { Button, ToolButton } from './Button.tsx';
import type { NoticeAction, PageNotice } from '../state/engine/run-state.ts';
import { warnsOfLoss } from '../state/page/notices.ts';
import './notices.css';

interface NoticeListProps {
  readonly notices: readonly PageNotice[];
  readonly onDismiss: (id: string) => void;
}

const ICONS = { info: Info, warning: TriangleAlert, error: CircleAlert } as const;

export const listNoticeActions = ({ action, otherActions = [] }: PageNotice): readonly NoticeAction[] =>
  action === undefined ? otherActions : [action, ...otherActions];

/** Shows each notice in full, for a dialog or a panel. */
export function NoticeList({ notices, onDismiss }: NoticeListProps) {
  return (
    <section className="kit-notices" data-watchable aria-label="Notices">
      {notices.map((notice) => (
        <NoticeCard key={notice.id} notice={notice} onDismiss={() => onDismiss(notice.id)} />
      ))}
    </section>
  );
}

interface NoticeCardProps {
  readonly notice: PageNotice;
  readonly onDismiss: () => void;
  /** Stands before the button that dismisses the notice. */
  readonly children?: ReactNode;
}

export function NoticeCard({ notice, onDismiss, children }: NoticeCardProps) {
  const { tone = 'info', title, text, progress } = notice;
  const Icon = ICONS[tone];
  return (
    <article className="kit-notice" data-tone={tone} data-loss={warnsOfLoss(notice) || undefined}>
      <Icon className="kit-icon" aria-hidden />
      <div className="kit-notice-text">
        <h3>{title}</h3> <p>{text}</p>
      </div>
      <div className="kit-notice-actions">
        {progress && <progress aria-label={title} {...(progress.total > 0 && { value: progress.done, max: progress.total })} />}
        {listNoticeActions(notice).map(({ label, run }) => (
          <Button key={label} size="sm" onClick={() => (run(), onDismiss())}>
            {label}
          </Button>
        ))}
      </div>
      <div className="kit-notice-tools">
        {children}
        <ToolButton icon={X} label={`Dismiss: ${title}`} tooltip="Dismiss" onClick={onDismiss} />
      </div>
    </article>
  );
}
