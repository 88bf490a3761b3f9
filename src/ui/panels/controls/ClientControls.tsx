// Controls for the client workload.
import type { FieldName } from '../../../core/sim/config.ts';
import { useRunState } from '../../state/run-state.ts';
import { plainOf } from './field-values.ts';
import { LiveFields } from './LiveFields.tsx';
import { Parts } from './Parts.tsx';

/** Field that does not apply to each load model. */
const OTHER_KIND = { closed: 'openPerSecond', open: 'thinkMicros' } as const satisfies Record<string, FieldName>;

export function ClientControls() {
  const load = useRunState((s) => s.frame?.config.load ?? 'closed');
  return (
    <>
      <LiveFields title="What clients send" fields={plainOf('clients', true).filter((name) => name !== OTHER_KIND[load])} />
      <Parts group="clients" live />
    </>
  );
}
