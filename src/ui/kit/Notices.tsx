// Dismissible notice cards. app/shell/LiveRegion.tsx announces new ones to screen readers.
import { useEffect, useRef, useState } from 'react';
import { CircleAlert, Info, TriangleAlert, X } from 'lucide-react';
import { Button, IconButton } from './Button.tsx';
import './notices.css';

export interface ShownNotice {
  readonly id: string;
  readonly tone: 'info' | 'warning' | 'error';
  readonly title: string;
  readonly text: string;
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
}

interface NoticesProps {
  readonly notices: readonly ShownNotice[];
  /** Shows only the newest notice and, unless it is an error, dismisses it after its reading time. */
  readonly passing?: boolean;
  readonly onDismiss: (id: string) => void;
}

/** Reading time, set generously for slow readers. */
const READ_MILLIS = 5_000;
const READ_MILLIS_A_CHARACTER = 80;

const ICONS = { info: Info, warning: TriangleAlert, error: CircleAlert } as const;

export function Notices({ notices, passing = false, onDismiss }: NoticesProps) {
  return (
    <section className="kit-notices" aria-label="Notices">
      {notices.map((notice) => (
        <NoticeCard
          key={notice.id}
          notice={notice}
          passes={passing && notice.tone !== 'error' && notice === notices.at(-1)}
          onDismiss={() => onDismiss(notice.id)}
        />
      ))}
    </section>
  );
}

interface NoticeCardProps {
  readonly notice: ShownNotice;
  readonly passes?: boolean;
  readonly onDismiss?: (() => void) | undefined;
}

export function NoticeCard({ notice, passes = false, onDismiss }: NoticeCardProps) {
  const { tone, title, text, action } = notice;
  const [whole, setWhole] = useState(false);
  // Keep the latest callback in a ref, so that a new callback does not restart the timer.
  const goes = useRef(onDismiss);
  useEffect(() => {
    goes.current = onDismiss;
  });
  // Allow extra time for a warning or an action button.
  const millis = (READ_MILLIS + text.length * READ_MILLIS_A_CHARACTER) * (tone === 'info' && action === undefined ? 1 : 3);
  useEffect(() => {
    if (!passes || whole) return undefined;
    const timer = setTimeout(() => goes.current?.(), millis);
    return () => clearTimeout(timer);
  }, [passes, whole, text, millis]);
  const Icon = ICONS[tone];
  return (
    <article className="kit-notice" data-tone={tone} data-whole={whole || undefined}>
      <Icon className="kit-icon" aria-hidden />
      <div className="kit-notice-text">
        <h3>{title}</h3>
        {/* Phones show only the first line. A tap expands the notice and cancels auto-dismiss. */}
        <p onClick={() => setWhole(!whole)}>{text}</p>
        {action !== undefined && (
          <Button
            size="sm"
            onClick={() => {
              action.run();
              onDismiss?.();
            }}
          >
            {action.label}
          </Button>
        )}
      </div>
      {onDismiss !== undefined && (
        <IconButton icon={X} label={`Dismiss: ${title}`} tooltip="Dismiss" look="quiet" size="sm" onClick={onDismiss} />
      )}
    </article>
  );
}
