// Geographic region settings of the running simulation. Hidden if the run's engine does not support regions.
import type { WorldConfig, ConfigFieldName } from '../../../core/sim/config.ts';
import { suggestLongerTimeouts } from '../../../core/sim/deployments.ts';
import { hasRegions } from '../../../core/sim/regions.ts';
import { sendSimInputs } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import { Button } from '../../kit/Button.tsx';
import { Section } from '../../kit/Panel.tsx';
import { applyRegionPreset } from '../regions/edits.ts';
import { RegionEditor } from '../regions/RegionEditor.tsx';
import { APPLIES_IMMEDIATELY_HINT } from './LiveFields.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';

export function RegionControls() {
  const config = useRunState((s) => s.frame?.config);
  const nodes = useRunState((s) => s.frame?.nodes.length ?? 0);
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const unknown = useRunState((s) => s.frame?.unknownSettings?.includes('regions') === true);
  if (!config || unknown) return null;
  const set = (change: Partial<WorldConfig>): void => {
    const fields = (Object.keys(change) as ConfigFieldName[]).filter((field) => change[field] !== config[field]);
    void sendSimInputs(fields.map((field) => ({ kind: 'set', field, value: change[field]! })));
  };
  const longer = hasRegions(config) ? suggestLongerTimeouts(config) : {};
  return (
    <Section title="Regions" note={APPLIES_IMMEDIATELY_HINT}>
      <RegionEditor
        config={{ ...config, nodes }}
        disabled={readOnly}
        onPreset={(regions) => set(applyRegionPreset(config, regions))}
        onChange={set}
      />
      {Object.keys(longer).length > 0 && (
        <>
          <p className="kit-sentence">Some time-outs are short for these distances. Messages may be sent twice, and leaders may change.</p>
          <Button disabled={readOnly} onClick={() => set(longer)}>
            Make the time-outs longer
          </Button>
        </>
      )}
      <CommandButton command="compareLeaders" />
    </Section>
  );
}
