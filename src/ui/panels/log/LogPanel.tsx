// Shows the log, the records or the space-time diagram, as selected in the header. The choice is persisted, but a lesson that
// highlights the log overrides it.
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { HardDrive } from 'lucide-react';
import { ToolButton } from '../../kit/Button.tsx';
import { PanelBoundary } from '../../kit/Boundaries.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { lazyComponent } from '../../state/page/lazy-component.ts';
import { showLogOrSpaceTimeView, useUiState, type UiState } from '../../state/ui-state.ts';
import { Segmented } from '../../kit/ChoiceControls.tsx';
import { LogGrid } from './LogGrid.tsx';
import { AcceptorPanel } from './AcceptorPanel.tsx';
import { RecordsPanel } from '../records/RecordsPanel.tsx';
import { selectBoardView, useShowsRecords } from '../../state/page/board-view.ts';
import { useMode } from '../../state/engine/run-mode.ts';

const SpaceTime = lazyComponent(async () => (await import('../space-time/SpaceTimePanel.tsx')).SpaceTimePanel);

export function LogPanel() {
  const view = useUiState((c) => (c.lessonHighlight?.panel === 'log' ? 'log' : c.beside));
  const showsRecords = useShowsRecords();
  const [chosen, setChosen] = useState<ViewSwitchProps['value'] | null>(null);
  const value = view === 'log' && showsRecords ? 'records' : view;
  const heading = <ViewSwitch value={value} wasJustUsed={chosen === value} onChosen={setChosen} />;
  if (view === 'log') return <DiskPanel heading={heading} />;
  return (
    <PanelBoundary loading={<div className="kit-panel" aria-hidden />} onClose={() => showLogOrSpaceTimeView('log')}>
      <SpaceTime heading={heading} />
    </PanelBoundary>
  );
}

/** A phone's tabs take most of the header, so one button switches to the records and back. */
export function PhoneLogPanel() {
  const showsRecords = useShowsRecords();
  const toggle = (): void => selectBoardView(showsRecords ? 'both' : 'records');
  return (
    <DiskPanel
      heading={<ToolButton className="records-toggle" icon={HardDrive} label="Records" pressed={showsRecords} onClick={toggle} />}
    />
  );
}

function DiskPanel({ heading }: { readonly heading: ReactNode }) {
  const { hasLog } = useMode();
  if (useShowsRecords()) return <RecordsPanel heading={heading} />;
  return hasLog ? <LogGrid heading={heading} /> : <AcceptorPanel heading={heading} />;
}

interface ViewSwitchProps {
  readonly value: UiState['beside'] | 'records';
  /** Whether the user has just used this control to switch to another view. */
  readonly wasJustUsed: boolean;
  readonly onChosen: (chosen: ViewSwitchProps['value'] | null) => void;
}

/** Switching views remounts this control along with the panel header, so it restores its own focus. */
function ViewSwitch({ value, wasJustUsed, onChosen }: ViewSwitchProps) {
  const { views } = useMode();
  const showsRecords = useShowsRecords();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!wasJustUsed) return;
    box.current?.querySelector<HTMLElement>('[data-state=checked]')?.focus();
    onChosen(null);
  }, [wasJustUsed, onChosen]);
  return (
    <div ref={box} className="log-which">
      <Segmented
        bare
        label="Panel view"
        value={value}
        options={[
          { value: 'log', label: views.log },
          { value: 'records', label: 'Records' },
          {
            value: 'space-time',
            label: (
              <>
                Space–time <KeyHint shortcut="diagram" />
              </>
            ),
          },
        ]}
        onChange={(next) => {
          if (next === 'records') selectBoardView('records');
          else if (next === 'log' && showsRecords) selectBoardView('both');
          showLogOrSpaceTimeView(next === 'records' ? 'log' : next);
          onChosen(next);
        }}
      />
    </div>
  );
}
