// Row of action buttons for the selected item. Each tooltip shows the action's effect and shortcut.
import { Button } from '../../kit/Button.tsx';
import type { Act } from '../stage/acts.ts';

interface ActsProps {
  readonly label: string;
  readonly acts: readonly Act[];
  readonly disabled: boolean;
}

export function Acts({ label, acts, disabled }: ActsProps) {
  return (
    <div className="inspector-acts" role="group" aria-label={label}>
      {acts.map((act) => (
        <Button
          key={act.label}
          icon={act.icon}
          size="sm"
          look={act.look ?? 'plain'}
          keys={act.keys}
          disabled={disabled || act.off === true}
          tooltip={act.says}
          onClick={() => void act.run()}
        >
          {act.label}
        </Button>
      ))}
    </div>
  );
}
