// The slider for the load of the simulated clients. Releasing it changes the running cluster.
import { useShallow } from 'zustand/react/shallow';
import { listLoadInputs, type LoadSettings } from '../../../core/sim/config/client-load.ts';
import { Slider } from '../../kit/Slider.tsx';
import { useDraftValue } from '../../kit/use-draft-value.ts';
import { changeSettingsAndPlay } from '../../state/controls/change-settings.ts';
import { useRunState, type RunState } from '../../state/engine/run-state.ts';
import './cluster-settings.css';
import { describeLoad, formatLoad, isClosedLoop, listLoadStops, loadValueOf } from './load-scale.ts';

function selectLoad({ frame }: RunState): LoadSettings | null {
  if (frame === null) return null;
  const { clients, load, openPerSecond, readPercent } = frame.config;
  return { clients, load, openPerSecond, readPercent };
}

async function applyLoad(wanted: LoadSettings): Promise<void> {
  const current = selectLoad(useRunState.getState());
  if (current !== null) await changeSettingsAndPlay(listLoadInputs(current, wanted));
}

export function LoadControl() {
  const current = useRunState(useShallow(selectLoad));
  const { draft, commitSoon, flush } = useDraftValue(applyLoad);
  if (current === null) return null;
  const stops = listLoadStops(current);
  const shown = draft ?? current;
  const position = stops.findLastIndex((stop) => loadValueOf(stop) <= loadValueOf(shown));
  // The run can change its load, and with it the stops, during a drag.
  const stopAt = (index: number): LoadSettings => stops[index] ?? stops.at(-1)!;
  return (
    <div className="load" data-closed-loop={isClosedLoop(current) || undefined} onPointerUp={flush} onBlur={flush}>
      <Slider
        label="load"
        value={position}
        min={0}
        max={stops.length - 1}
        format={(index) => formatLoad(stopAt(index))}
        describe={(index) => describeLoad(stopAt(index))}
        needs={['clients', 'load', 'openPerSecond', 'readPercent']}
        onCommit={(index) => commitSoon(stopAt(index))}
      />
    </div>
  );
}
