// Cluster controls: membership, live settings, and settings that need a new world (size, election, seed, leases, rule switches). All but
// membership are generated from the field table.
import type { FieldName } from '../../../core/sim/config.ts';
import { Section } from '../../kit/Panel.tsx';
import { BreakRules } from './BreakRules.tsx';
import { plainOf } from './field-values.ts';
import { LiveFields } from './LiveFields.tsx';
import { Members } from './Members.tsx';
import { NewWorld } from './NewWorld.tsx';
import { DraftField, NEW_WORLD, Parts } from './Parts.tsx';

/** The seed is last because it is meaningful only once the other settings are fixed. */
const SIZE_AND_ELECTION: readonly FieldName[] = [...plainOf('cluster', false).filter((name) => name !== 'seed'), 'seed'];

export function ClusterControls() {
  return (
    <>
      <Section title="Size and election" note={NEW_WORLD}>
        {SIZE_AND_ELECTION.map((name) => (
          <DraftField key={name} name={name} />
        ))}
      </Section>
      <Members />
      <LiveFields title="Timing and window" fields={plainOf('cluster', true)} />
      <Parts group="cluster" live={true} />
      <Parts group="cluster" live={false} />
      <BreakRules />
      <NewWorld />
    </>
  );
}
