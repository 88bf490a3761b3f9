// The rule of a step as pseudocode, with the executed lines and their actual values. A line that safety depends on can be broken.
import { useState } from 'react';
import { notate } from '../../../base/index.ts';
import type { Claim } from '../../../core/claims/claim.ts';
import { ruleOfStep } from '../../../core/rules/rule-of-step.ts';
import type { WorldConfig } from '../../../core/sim/config.ts';
import { Button } from '../../kit/Button.tsx';
import { FeatureSlot } from '../../kit/FeatureSlot.tsx';
import { TranslatableText } from '../../kit/TranslatableText.tsx';
import { openRulesDialog, useUiState } from '../../state/ui-state.ts';
import './pseudocode.css';
import type { AnyRuleSwitch } from '../../../core/sim/protocol-registry.ts';
import { ruleCatalogOf } from '../../../protocols/rules.ts';

export function Pseudocode({ claims, config }: { readonly claims: readonly Claim[]; readonly config: WorldConfig }) {
  const isReadOnly = useUiState((c) => c.embed || c.lecture === 'hall' || c.lecture === 'projector');
  const [broken, setBroken] = useState<AnyRuleSwitch | null>(null);
  const { title, codes, heading, lines } = ruleOfStep(claims, config, ruleCatalogOf(config));
  return (
    <div className="pseudocode" role="group" aria-label="Rule">
      <div className="pseudocode-title">
        <TranslatableText text={title} />
      </div>
      <code>{notate(heading)}</code>
      <ol>
        {lines.map(({ code, values, isRemoved, ruleSwitch }) => (
          <li key={code} data-taken={values !== null || undefined}>
            <code>{isRemoved ? <del>{code}</del> : notate(code)}</code>
            {values !== null && <span className="unseen"> (executed) </span>}
            {values !== null && values !== '' && <b translate="no">{values}</b>}
            {isRemoved && <i>removed in this run</i>}
            {ruleSwitch !== null && !isRemoved && !isReadOnly && (
              <Button size="sm" aria-expanded={ruleSwitch === broken} onClick={() => setBroken(ruleSwitch === broken ? null : ruleSwitch)}>
                {ruleSwitch === broken ? 'Cancel' : 'Break this line'}
                <span className="unseen">: {code}</span>
              </Button>
            )}
          </li>
        ))}
      </ol>
      {broken !== null && <FeatureSlot slot="BrokenLineResult" key={broken} ruleSwitch={broken} />}
      {codes.length > 0 && !isReadOnly && (
        <Button size="sm" variant="quiet" onClick={() => openRulesDialog(codes)}>
          Specification: {codes.join(', ')}
        </Button>
      )}
    </div>
  );
}
