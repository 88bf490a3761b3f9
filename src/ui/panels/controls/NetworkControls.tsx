import { Links } from './Links.tsx';
import { plainOf } from './field-values.ts';
import { LiveFields } from './LiveFields.tsx';
import { Partition } from './Partition.tsx';
import { Parts } from './Parts.tsx';
import { Regions } from './Regions.tsx';

export function NetworkControls() {
  return (
    <>
      <Partition />
      <LiveFields title="Messages" fields={plainOf('network', true)} />
      <Regions />
      <Parts group="network" live />
      <Links />
    </>
  );
}
