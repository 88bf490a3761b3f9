// What the person should know, one card each, until dismissed. New ones are said (app/shell/LiveRegion.tsx).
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
  /** Only the newest is in sight. Unless it is an error, it goes by itself once it can have been read. */
  readonly passing?: boolean;
  readonly onDismiss: (id: string) => void;
}

/** Slow readers have the time, too. */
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
  // Whoever has opened it reads it.
  const goes = useRef(onDismiss);
  useEffect(() => {
    goes.current = onDismiss;
  });
  // A warning, or a button, also needs time for a decision.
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
        {/* A phone shows its first line; a touch shows the rest. */}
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
