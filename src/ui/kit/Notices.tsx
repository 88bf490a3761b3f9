// Dismissible notice cards. app/shell/LiveRegion.tsx announces new ones to screen readers.
import { useEffect, useEffectEvent, useState } from 'react';
import { CircleAlert, Info, TriangleAlert, X } from 'lucide-react';
import { Button, ToolButton } from './Button.tsx';
import type { PageNotice } from '../state/engine/run-state.ts';
import './notices.css';

interface NoticeListProps {
  readonly notices: readonly PageNotice[];
  /** Dismisses each notice that is neither a warning nor an error after the estimated time needed to read it. */
  readonly transient?: boolean;
  readonly onDismiss: (id: string) => void;
}

/** Reading time, set generously for slow readers. */
const BASE_READ_MS = 5_000;
const READ_MS_PER_CHARACTER = 80;

const ICONS = { info: Info, warning: TriangleAlert, error: CircleAlert } as const;

export function NoticeList({ notices, transient = false, onDismiss }: NoticeListProps) {
  return (
    <section className="kit-notices" aria-label="Notices">
      {notices.map((notice) => (
        <NoticeCard
          key={notice.id}
          notice={notice}
          autoDismiss={transient && (notice.tone ?? 'info') === 'info'}
          onDismiss={() => onDismiss(notice.id)}
        />
      ))}
    </section>
  );
}

interface NoticeCardProps {
  readonly notice: PageNotice;
  readonly autoDismiss: boolean;
  readonly onDismiss: () => void;
}

function NoticeCard({ notice, autoDismiss, onDismiss }: NoticeCardProps) {
  const { tone = 'info', title, text, action, otherActions = [] } = notice;
  const actions = action === undefined ? otherActions : [action, ...otherActions];
  // A notice stays while the pointer or the focus is on it.
  const [isHeld, setHeld] = useState(false);
  const dismiss = useEffectEvent(onDismiss);
  // Allow extra time for an action button.
  const timeoutMs = (BASE_READ_MS + text.length * READ_MS_PER_CHARACTER) * (actions.length === 0 ? 1 : 3);
  useEffect(() => {
    if (!autoDismiss || isHeld) return undefined;
    const timer = setTimeout(() => dismiss(), timeoutMs);
    return () => clearTimeout(timer);
  }, [autoDismiss, isHeld, text, timeoutMs]);
  const Icon = ICONS[tone];
  return (
    <article
      className="kit-notice"
      data-tone={tone}
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={() => setHeld(true)}
      onBlur={() => setHeld(false)}
    >
      <Icon className="kit-icon" aria-hidden />
      <div className="kit-notice-body">
        <div className="kit-notice-text">
          <h3>{title}</h3> <p>{text}</p>
        </div>
        {actions.map(({ label, run }) => (
          <Button key={label} size="sm" onClick={() => (run(), onDismiss())}>
            {label}
          </Button>
        ))}
      </div>
      <ToolButton icon={X} label={`Dismiss: ${title}`} tooltip="Dismiss" onClick={onDismiss} />
    </article>
  );
}
