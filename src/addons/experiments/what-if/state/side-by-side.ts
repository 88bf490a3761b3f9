// Opens the what-if dialog with a given comparison. Separate from what-if.ts, so that the page can load that module on demand.
import { closeComparison } from '../../../../features/side-by-side/state/open-comparison.ts';
import { openDialog } from '../../../../ui/state/ui-state.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { setUrlParam } from '../../../../ui/state/sharing/url-params.ts';
import { DEFAULT_PROTOCOL, PROTOCOL_NAMES } from '../../../../core/sim/protocol/protocol-registry.ts';

/** Opens the comparison that a `what-if` URL parameter describes. model/comparison-spec.ts defines the syntax. */
export function openWhatIfLink(spec: string): boolean {
  if (spec === '') return false;
  closeComparison();
  setUrlParam('what-if', spec);
  openDialog('what-if');
  return true;
}

/** Replays the run's actions on the other protocol. */
export function openProtocolWhatIf(): void {
  const current = useRunState.getState().frame?.config.protocol ?? DEFAULT_PROTOCOL;
  openWhatIfLink(`protocol=${PROTOCOL_NAMES.find((name) => name !== current)!}`);
}
