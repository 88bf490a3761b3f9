// Inspector building blocks: a name/value list, colored ballot and node labels, a summary line, and a row of actions.
import type { ReactNode } from 'react';
import { nodeName, type EventNumber } from '../../../base/index.ts';
import type { BallotViewModel } from '../../../core/view/frame.ts';
import { Button } from '../../kit/Button.tsx';
import { Fact } from '../../kit/Lists.tsx';
import type { MenuAction } from '../../kit/Menu.tsx';
import { seekToEvent } from '../../state/controls/actions.ts';

export type PropertyEntry = readonly [name: ReactNode, value: ReactNode];

/** `short` narrows the name column for names of a few characters. */
export function PropertyList({ entries, short = false }: { readonly entries: readonly PropertyEntry[]; readonly short?: boolean }) {
  return (
    <dl className="inspector-facts" data-short={short || undefined}>
      {entries.map(([name, value], i) => (
        <Fact key={i} name={name} value={value} />
      ))}
    </dl>
  );
}

/** Shows a ballot in its owner's color. */
export function BallotLabel({ of: ballot, none = 'none' }: { readonly of: BallotViewModel | null; readonly none?: string }) {
  if (ballot === null) return <span className="inspector-none">{none}</span>;
  return (
    <b className="mono inspector-hue" data-node={ballot.node}>
      {ballot.text}
    </b>
  );
}

export function NodeName({ id }: { readonly id: number }) {
  return (
    <b className="inspector-hue" data-node={id}>
      {nodeName(id)}
    </b>
  );
}

export function InspectorSummary({ tone = 'plain', children }: { readonly tone?: 'plain' | 'warn' | 'bad'; readonly children: ReactNode }) {
  return (
    <p className="inspector-lead" data-tone={tone}>
      {children}
    </p>
  );
}

interface InspectorActionsProps {
  /** Names the row as a group for screen readers. */
  readonly label?: string;
  readonly actions: readonly MenuAction[];
  readonly disabled?: boolean;
}

export function InspectorActions({ label, actions, disabled = false }: InspectorActionsProps) {
  return (
    <div className="kit-actions-tight" role={label && 'group'} aria-label={label}>
      {actions.map((action) => (
        <Button
          key={action.label}
          icon={action.icon}
          size="sm"
          variant={action.look ?? 'plain'}
          keys={action.keys}
          disabled={disabled || action.disabled === true}
          needs={action.needs}
          tooltip={action.sentence}
          onClick={() => void action.run()}
        >
          {action.label}
        </Button>
      ))}
    </div>
  );
}

export const seekAction = (label: string, event: EventNumber, moment: string): MenuAction => ({
  label,
  sentence: `Shows the cluster just after ${moment}.`,
  run: () => seekToEvent(event + 1),
});
