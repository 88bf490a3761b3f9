import { OneWayLinkControls } from './OneWayLinkControls.tsx';
import { unsectionedFields } from './field-values.ts';
import { LiveFields } from './LiveFields.tsx';
import { PartitionControls } from './PartitionControls.tsx';
import { FieldSections } from './FieldSections.tsx';
import { RegionControls } from './RegionControls.tsx';

export function NetworkControls() {
  return (
    <>
      <PartitionControls />
      <LiveFields title="Messages" fields={unsectionedFields('network', true)} />
      <RegionControls />
      <FieldSections group="network" live />
      <OneWayLinkControls />
    </>
  );
}
