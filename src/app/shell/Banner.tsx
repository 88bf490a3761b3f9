// A banner that reports a state of the run, such as a violation, and can expand to its whole text.
import { ChevronDown, ChevronUp, type LucideIcon } from 'lucide-react';
import { useRef, useState, type ReactNode } from 'react';
import { Button, ToolButton } from '../../ui/kit/Button.tsx';
import { CommandButton } from '../../ui/kit/CommandButton.tsx';
import { useLightDismiss } from '../../ui/kit/use-light-dismiss.ts';
import type { CommandId } from '../../ui/state/feature-registry.ts';
import type { NoticeAction } from '../../ui/state/engine/run-state.ts';

interface BannerProps {
  readonly tone: 'info' | 'warn' | 'bad';
  readonly icon: LucideIcon;
  readonly title: string;
  /** Replaces the title and the text on a phone, so that the action fits on the same line. */
  readonly shortTitle?: string;
  readonly broken?: boolean;
  readonly action?: CommandId | NoticeAction | false | undefined;
  /** Makes a command's button the next thing to press. */
  readonly isPrimary?: boolean;
  readonly children?: ReactNode;
}

export function Banner({ tone, icon: Icon, title, shortTitle = title, broken = false, action, isPrimary = false, children }: BannerProps) {
  const ref = useRef<HTMLDivElement>(null);
  // The whole text opens over the page, so that it moves nothing.
  const [expanded, setExpanded] = useState(false);
  useLightDismiss(ref, expanded, () => setExpanded(false));
  return (
    <div ref={ref} className={`band${broken ? ' band-broken' : ''}`} data-tone={tone} data-watchable>
      <Icon className="kit-icon" aria-hidden />
      <p className="band-text" data-whole={expanded || undefined} data-short={shortTitle !== title || undefined}>
        <b>{title}</b>
        <span>{children}</span>
        {shortTitle !== title && <strong>{shortTitle}</strong>}
      </p>
      {typeof action === 'string' && (
        <CommandButton className="band-action" command={action} size="sm" variant={isPrimary ? 'primary' : 'plain'} />
      )}
      {typeof action === 'object' && (
        <Button className="band-action" size="sm" onClick={action.run}>
          {action.label}
        </Button>
      )}
      {children !== undefined && (
        <ToolButton
          icon={expanded ? ChevronUp : ChevronDown}
          className="band-more"
          label={expanded ? 'Show less' : 'Show more'}
          aria-expanded={expanded}
          onClick={() => setExpanded(!expanded)}
        />
      )}
    </div>
  );
}
