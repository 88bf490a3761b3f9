// The progress and result of "Break this line". The search runs while this component is mounted.
import { useEffect, useState } from 'react';
import { pluralize } from '../../../../base/index.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { reveal } from '../../../../ui/kit/focus.ts';
import { Status } from '../../../../ui/kit/Status.tsx';
import { TranslatableText } from '../../../../ui/kit/TranslatableText.tsx';
import { openBrokenRun, searchBrokenLine, type BrokenLineOutcome } from '../state/break-line.ts';
import './broken-line.css';
import type { AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';

export function BrokenLineResult({ ruleSwitch }: { readonly ruleSwitch: AnyRuleSwitch }) {
  const [attempts, setAttempts] = useState(0);
  const [result, setResult] = useState<BrokenLineOutcome | { readonly error: string } | null>(null);
  useEffect(() => {
    const search = new AbortController();
    searchBrokenLine(ruleSwitch, { signal: search.signal, onProgress: setAttempts }).then(
      (outcome) => setResult(outcome ?? { error: 'The search is not available for this assignment.' }),
      (error: unknown) => search.signal.aborted || setResult({ error: `The search failed: ${(error as Error).message}` }),
    );
    return () => search.abort();
  }, [ruleSwitch]);
  if (result === null)
    return (
      <Status key="progress" as="div" className="broken-line" progress>
        Searching for a way in which this run goes wrong… {attempts > 0 && pluralize(attempts, 'attempt')}
      </Status>
    );
  if ('error' in result)
    return (
      <div className="broken-line" role="alert">
        {result.error}
      </div>
    );
  const { whyExample, steps, harm } = result;
  const headline = whyExample ?? `Without this line, this run can go wrong in ${pluralize(steps, 'more step')}.`;
  return (
    <div className="broken-line" data-found={whyExample === null || undefined} ref={reveal}>
      <Status as="div">
        <b>{headline}</b>{' '}
        <TranslatableText text={whyExample === null ? harm : `A stored example goes wrong in ${pluralize(steps, 'step')}. ${harm}`} />
      </Status>
      <Button size="sm" variant="primary" onClick={() => void openBrokenRun(result)}>
        {whyExample === null ? 'Show me how' : 'Show the example'}
      </Button>{' '}
      <small>Opens as a new run. This one is kept.</small>
    </div>
  );
}
