// Shows either the log or the space-time diagram, as selected in the header. The choice is persisted, but a lesson that highlights the log
// overrides it.
import { lazy, useEffect, useRef, useState } from 'react';
import { showBeside, useChoices, type Choices } from '../../state/choices.ts';
import { PanelBoundary } from '../../kit/Boundaries.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { Segmented } from '../../kit/Segmented.tsx';
import { LogGrid } from './LogGrid.tsx';

const SpaceTime = lazy(async () => ({ default: (await import('../space-time/SpaceTime.tsx')).SpaceTime }));

export function LogPanel() {
  const beside = useChoices((c) => (c.lit?.panel === 'log' ? 'log' : c.beside));
  const [chosen, setChosen] = useState(false);
  const heading = <Which value={beside} chosen={chosen} onChosen={setChosen} />;
  if (beside === 'log') return <LogGrid heading={heading} />;
  return (
    <PanelBoundary loading={<div className="kit-panel" aria-hidden />} onClose={() => showBeside('log')}>
      <SpaceTime heading={heading} />
    </PanelBoundary>
  );
}

interface WhichProps {
  readonly value: Choices['beside'];
  /** Whether the user has just switched views with this control. */
  readonly chosen: boolean;
  readonly onChosen: (chosen: boolean) => void;
}

/** Switching views remounts this control along with the panel header, so it restores its own focus. */
function Which({ value, chosen, onChosen }: WhichProps) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!chosen) return;
    box.current?.querySelector<HTMLElement>('[data-state=checked]')?.focus();
    onChosen(false);
  }, [chosen, onChosen]);
  return (
    <div ref={box} className="log-which">
      <Segmented
        bare
        label="What is shown here"
        value={value}
        options={[
          { value: 'log', label: 'Log' },
          {
            value: 'space-time',
            label: (
              <>
                Space–time <KeyHint of="diagram" />
              </>
            ),
          },
        ]}
        onChange={(next) => {
          showBeside(next);
          onChosen(true);
        }}
      />
    </div>
  );
}
