// Cluster controls: membership, settings that apply immediately, and settings that need a new simulation (size, election, seed, leases,
// disabled safety rules). All but membership are generated from `CONFIG_FIELDS`.
import type { ConfigFieldName } from '../../../core/sim/config.ts';
import { Section } from '../../kit/Panel.tsx';
import { RuleSwitches } from './RuleSwitches.tsx';
import { unsectionedFields } from './field-values.ts';
import { LiveFields } from './LiveFields.tsx';
import { MembershipControls } from './MembershipControls.tsx';
import { NewWorldBar } from './NewWorldBar.tsx';
import { DraftConfigField, REQUIRES_NEW_RUN_HINT, FieldSections } from './FieldSections.tsx';

/** The seed is last because it is meaningful only once the other settings are fixed. */
const SIZE_AND_ELECTION: readonly ConfigFieldName[] = [...unsectionedFields('cluster', false).filter((name) => name !== 'seed'), 'seed'];

export function ClusterControls() {
  return (
    <>
      <Section title="Size and election" note={REQUIRES_NEW_RUN_HINT}>
        {SIZE_AND_ELECTION.map((name) => (
          <DraftConfigField key={name} name={name} />
        ))}
      </Section>
      <MembershipControls />
      <LiveFields title="Timing and window" fields={unsectionedFields('cluster', true)} />
      <FieldSections group="cluster" live={true} />
      <FieldSections group="cluster" live={false} />
      <RuleSwitches />
      <NewWorldBar />
    </>
  );
}
