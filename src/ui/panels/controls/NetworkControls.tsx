import { OneWayLinkControls } from './Links.tsx';
import { unsectionedFields } from './field-values.ts';
import { LiveFields } from './LiveFields.tsx';
import { PartitionControls } from './Partition.tsx';
import { FieldSections } from './Parts.tsx';
import { RegionControls } from './Regions.tsx';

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
