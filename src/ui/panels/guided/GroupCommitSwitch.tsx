// Switches between the two safe fsync policies. With an unsafe one, the switch is off and says so.
import type { WorldConfig } from '../../../core/sim/types.ts';
import { ToggleSwitch } from '../../kit/ChoiceControls.tsx';
import { changeSettingsAndPlay } from '../../state/controls/change-settings.ts';

export function GroupCommitSwitch({ policy }: { readonly policy: WorldConfig['syncPolicy'] }) {
  return (
    <ToggleSwitch
      label="Group commit"
      note={policy === 'group' || policy === 'each' ? undefined : `unsafe: ${policy}`}
      checked={policy === 'group'}
      needs="syncPolicy"
      onChange={(isOn) => void changeSettingsAndPlay([{ kind: 'set', field: 'syncPolicy', value: isOn ? 'group' : 'each' }])}
    />
  );
}
