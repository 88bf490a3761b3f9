// Says that a measured cluster has a rule turned off, because its figures would otherwise pass for those of the protocol.
import type { WorldConfig } from '../../../../core/sim/index.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { nameBugs } from '../../../../ui/panels/controls/field-values.ts';

export function BugWarning({ config }: { readonly config: WorldConfig }) {
  if (config.switches.length === 0) return null;
  return (
    <p className="measure-bugs">
      {`The measured clusters have ${nameBugs(config.switches)}, so they are not ${termsOf(config).family}. The model assumes that every rule is on.`}
    </p>
  );
}
