// Form for an exploration's fault budgets and optional condition.
import { Split, Square } from 'lucide-react';
import { FAULT_WORDS, type Fault } from '../../../core/search/bounds.ts';
import { askCondition, askFault, isExploring, startExploring, stopExploring, type ExploringState } from '../state/exploring.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import { Segmented } from '../../../ui/kit/Segmented.tsx';

const FIRST: readonly Fault[] = ['candidacies', 'crashes', 'commands'];
const MORE: readonly Fault[] = ['copies', 'retries', 'timers', 'waits'];
const TIMES = ['0', '1', '2', '3'] as const;

export function ExploreForm({ exploring }: { readonly exploring: ExploringState }) {
  const { ask, stopping } = exploring;
  const busy = isExploring(exploring);
  const times = (fault: Fault) => (
    <Segmented
      key={fault}
      label={FAULT_WORDS[fault].label}
      sentence={FAULT_WORDS[fault].does}
      value={String(ask.faults[fault])}
      options={TIMES.map((value) => ({ value, label: value }))}
      disabled={busy}
      onChange={(value) => askFault(fault, Number(value))}
    />
  );
  return (
    <form
      className="explore-form"
      onSubmit={(e) => {
        e.preventDefault();
        if (!busy) void startExploring();
      }}
    >
      <p className="kit-sentence">
        From the moment shown, messages arrive in every order: soon, late or never. What else may happen, and how often?
      </p>
      <div className="explore-faults">{FIRST.map(times)}</div>
      <details className="explore-more">
        <summary>More that may happen</summary>
        <div className="explore-faults">{MORE.map(times)}</div>
      </details>
      <TextField
        label="Can this still come? (if you want to ask)"
        className="explore-question"
        placeholder="leader n3"
        spellCheck={false}
        value={ask.condition}
        disabled={busy}
        onChange={(e) => askCondition(e.target.value)}
      />
      {busy ? (
        <Button icon={Square} disabled={stopping} data-key-target="explore" onClick={stopExploring}>
          {stopping ? 'Stopping' : 'Stop'}
        </Button>
      ) : (
        <Button type="submit" look="primary" icon={Split} data-key-target="explore">
          Try every order
        </Button>
      )}
    </form>
  );
}
