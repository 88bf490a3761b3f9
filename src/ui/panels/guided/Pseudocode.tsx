// The rule of a step as pseudocode, with the executed lines and their actual values. A line that safety depends on can be broken.
import { Suspense, useState } from 'react';
import { ruleOfStep, type StepRule } from '../../../core/rules/rule-of-step.ts';
import { isAtViolation } from '../../../core/view/board/board-frame.ts';
import { Button } from '../../kit/Button.tsx';
import { FeatureSlot } from '../../kit/FeatureSlot.tsx';
import { TranslatableText } from '../../kit/TranslatableText.tsx';
import { openRulesDialog } from '../../state/ui-state.ts';
import './pseudocode.css';
import type { AnyRuleSwitch } from '../../../core/sim/protocol/protocol-registry.ts';
import { ruleCatalogOf } from '../../../protocols/rules.ts';
import { pausePlayback } from '../../state/playback/playback.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { captionKeyOf } from './explain-frame.ts';
import { observeSize } from '../../kit/observe-size.ts';
import { lazyComponent } from '../../state/page/lazy-component.ts';
import { offerToContinueOldRun } from '../../state/runs/old-run.ts';
import { ViolatedInvariant } from './ViolatedInvariant.tsx';
import { usePermission } from '../../state/page/permissions.ts';

const CodeRule = lazyComponent(async () => (await import('./CodeRule.tsx')).CodeRule);

/** Shows the rule of the step that the caption describes. A substep without a rule of its own shows that of its whole step. */
export function Pseudocode() {
  const frame = useRunState((s) => s.frame);
  const isReadOnly = !usePermission('offersEditors');
  if (frame === null) return null;
  const { config, board } = frame;
  if (config.rules !== undefined)
    return (
      <Suspense>
        <CodeRule source={config.rules.source} step={board?.recentStep ?? null} isReadOnly={isReadOnly} />
      </Suspense>
    );
  const { claims = [], wholeClaims = [] } = board?.recentStep ?? {};
  const catalog = ruleCatalogOf(config);
  const rule = ruleOfStep(claims, config, catalog) ?? ruleOfStep(wholeClaims, config, catalog);
  const isViolation = isAtViolation(board);
  const canBreak = rule?.lines.some(({ ruleSwitch }) => ruleSwitch !== null) === true;
  return (
    <div key={captionKeyOf(frame)} className="pseudocode" role="group" aria-label="Rule">
      {rule !== null && <RuleLines rule={rule} isReadOnly={isReadOnly} />}
      {rule === null && !isViolation && <p>No rule belongs to this step.</p>}
      <ViolatedInvariant />
      {!canBreak && !isViolation && !isReadOnly && (
        <p className="pseudocode-note">To break a line, go to a step such as a wait for fsync.</p>
      )}
    </div>
  );
}

/** The result appears below the lines, which may be beyond the edge of the rule's panel. It grows when the search ends. */
function keepInView(element: HTMLElement | null): (() => void) | undefined {
  if (element === null) return undefined;
  return observeSize([element], () => element.scrollIntoView({ block: 'nearest' }));
}

function RuleLines({ rule: { title, codes, heading, lines }, isReadOnly }: { readonly rule: StepRule; readonly isReadOnly: boolean }) {
  const [broken, setBroken] = useState<AnyRuleSwitch | null>(null);
  const toggleLine = async (ruleSwitch: AnyRuleSwitch): Promise<void> => {
    if (offerToContinueOldRun()) return;
    // The search starts from the playhead, and the next step would close its result.
    if (useRunState.getState().playing) await pausePlayback();
    setBroken(ruleSwitch === broken ? null : ruleSwitch);
  };
  return (
    <div>
      <div className="pseudocode-title">
        <TranslatableText text={title} />
      </div>
      <code>{heading}</code>
      <ol>
        {lines.map(({ code, values, isRemoved, ruleSwitch }) => (
          <li key={code} data-taken={values !== null || undefined}>
            <code>{isRemoved ? <del>{code}</del> : code}</code>
            {values !== null && <span className="unseen"> (executed) </span>}
            {values !== null && values !== '' && <b translate="no">{values}</b>}
            {isRemoved && <i>removed in this run</i>}
            {ruleSwitch !== null && !isReadOnly && (
              <span className="pseudocode-actions">
                <FeatureSlot slot="EditRuleButton" ruleSwitch={ruleSwitch} />
                {!isRemoved && (
                  <Button size="sm" aria-expanded={ruleSwitch === broken} onClick={() => void toggleLine(ruleSwitch)}>
                    {ruleSwitch === broken ? 'Cancel' : 'Break this line'}
                    <span className="unseen">: {code}</span>
                  </Button>
                )}
              </span>
            )}
          </li>
        ))}
      </ol>
      {broken !== null && (
        <div key={broken} ref={keepInView}>
          <FeatureSlot slot="BrokenLineResult" ruleSwitch={broken} />
        </div>
      )}
      {codes.length > 0 && !isReadOnly && (
        <Button size="sm" variant="quiet" onClick={() => openRulesDialog(codes)}>
          Specification: {codes.length === 1 ? 'rule' : 'rules'} {codes.join(', ')}
        </Button>
      )}
    </div>
  );
}
