// Runs until a condition holds, either a preset or one written in the scenario language. The user can jump there or watch at the current
// speed.
import { useState, type ChangeEvent } from 'react';
import { Goal, Play } from 'lucide-react';
import { toDefaultCondition } from '../../../core/scenario/condition.ts';
import { checkConditionAtPlayhead, runUntilCondition } from '../../state/playback/run-until.ts';
import { closeDialog } from '../../state/ui-state.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { TextField } from '../../kit/Field.tsx';
import { capitalize, notateProse, type Slot, type Terms } from '../../../base/index.ts';
import { protocolInfoOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import './until.css';
import { ErrorMessage } from '../../kit/Status.tsx';
import { useMode, useTerms } from '../../state/engine/run-mode.ts';

type RunUntilTarget = 'value-chosen' | 'refusal' | 'leader' | 'next' | 'slot' | 'gap' | 'unknown' | 'violation' | 'own';

interface RunUntilOption {
  readonly name: RunUntilTarget;
  readonly label: string;
  readonly description: string;
}

const VIOLATION_TARGET: RunUntilOption = {
  name: 'violation',
  label: 'An invariant is violated',
  description: 'This happens only if a safety rule is turned off or a setting is unsafe.',
};

const ONE_VALUE_TARGETS: readonly RunUntilOption[] = [
  { name: 'value-chosen', label: 'A value is chosen', description: 'A quorum has the same proposal on disk.' },
  { name: 'next', label: 'A node learns the decision', description: 'The replies of a quorum have reached it.' },
  { name: 'refusal', label: 'An acceptor rejects a request', description: 'It has made a higher promise.' },
  VIOLATION_TARGET,
  { name: 'own', label: 'Custom condition', description: 'Type a condition, such as “sent Accept”.' },
];

/** Preset targets of the "Run until" dialog, and their conditions in the scenario language. */
export const runUntilTargets = (t: Terms): readonly RunUntilOption[] => [
  { name: 'leader', label: 'A new leader is elected', description: `A candidate receives ${t.promise.plural} from a quorum.` },
  {
    name: 'next',
    label: `The next ${t.entry.singular} is ${t.choose.participle}`,
    description: `This is the first ${t.entry.singular} after the current commit index.`,
  },
  {
    name: 'slot',
    label: `A specific ${t.entry.singular} is ${t.choose.participle}`,
    description: `Some node learns that the ${t.entry.singular} you enter is ${t.choose.participle}.`,
  },
  {
    name: 'gap',
    label: 'A gap in a log',
    description: `${capitalize(t.entry.withArticle)} is known to be ${t.choose.participle} while an earlier ${t.entry.singular} is still open.`,
  },
  { name: 'unknown', label: 'A client times out', description: 'The client does not know the outcome of its request, so it retries.' },
  VIOLATION_TARGET,
  {
    name: 'own',
    label: 'Custom condition',
    description: notateProse('Type a condition, such as “leader n3”. Combine conditions with “and” and “or”.'),
  },
];

interface TargetParams {
  /** The first slot that is not known to be chosen. */
  readonly next: Slot;
  /** The slot number as typed by the user. */
  readonly slot: string;
  readonly text: string;
}

export function toRunUntilCondition(target: RunUntilTarget, { next, slot, text }: TargetParams): string {
  switch (target) {
    case 'value-chosen':
      return 'chosen 1 in fact';
    case 'leader':
      return 'election';
    case 'next':
      return `chosen ${next}`;
    case 'slot':
      return `chosen ${slot.trim()}`;
    case 'own':
      return text.trim();
    default:
      return target;
  }
}

export function RunUntilDialog() {
  const supportsLogGaps = useRunState((s) => protocolInfoOf(s.frame?.config).supportsLogGaps);
  const t = useTerms();
  const next = useRunState((s) => (s.frame?.log.commitIndex ?? 0) + 1);
  const { hasLog } = useMode();
  const targets = hasLog ? runUntilTargets(t) : ONE_VALUE_TARGETS;
  const [target, setTarget] = useState(targets[0]!.name);
  const [slot, setSlot] = useState(String(next));
  const [text, setText] = useState('');
  const [errorMessage, setErrorMessage] = useState('');
  const fieldProps = (value: string, setValue: (value: string) => void) => ({
    value,
    error: errorMessage,
    onChange: (e: ChangeEvent<HTMLInputElement>) => setValue(e.target.value),
  });
  const start = async (watch: boolean): Promise<void> => {
    const typed = toDefaultCondition(toRunUntilCondition(target, { next, slot, text }));
    if (!typed.ok) return setErrorMessage(typed.error);
    const condition = typed.value;
    const { refusal, warnings = [] } = await checkConditionAtPlayhead(condition);
    const warning = warnings.length === 0 ? '' : `${warnings.join(' ')} Press the button again to continue anyway.`;
    setErrorMessage(refusal || warning);
    if (refusal !== '' || (warning !== '' && warning !== errorMessage)) return;
    closeDialog();
    void runUntilCondition(condition, watch);
  };
  return (
    <Dialog
      title="Run until"
      actions={
        <>
          <Button onClick={closeDialog}>Cancel</Button>
          <Button icon={Play} tooltip="Plays at the current speed and pauses when the condition holds" onClick={() => void start(true)}>
            Play to there
          </Button>
          <Button
            variant="primary"
            icon={Goal}
            tooltip="Skips ahead to the first event at which the condition holds"
            onClick={() => void start(false)}
          >
            Jump to there
          </Button>
        </>
      }
    >
      <div
        className="kit-stack until"
        role="radiogroup"
        aria-label="Stop condition"
        onKeyDown={(e) => {
          if (e.key === 'Enter') void start(false);
        }}
      >
        {targets
          .filter(({ name }) => supportsLogGaps || name !== 'gap')
          .map((a) => (
            <label key={a.name} className="kit-stack until-aim">
              <input
                type="radio"
                name="until"
                checked={target === a.name}
                data-first={a.name === target || undefined}
                onChange={() => {
                  setTarget(a.name);
                  setErrorMessage('');
                }}
              />
              <span>
                {a.label}
                <small>{a.description}</small>
              </span>
            </label>
          ))}
        {target === 'slot' && <TextField label={capitalize(t.slot.singular)} inputMode="numeric" {...fieldProps(slot, setSlot)} />}
        {target === 'own' && (
          <TextField
            label="Condition"
            placeholder={hasLog ? notateProse('applied 14 everywhere and leader n3') : 'sent Accept'}
            {...fieldProps(text, setText)}
          />
        )}
        {target !== 'own' && target !== 'slot' && <ErrorMessage text={errorMessage} />}
      </div>
    </Dialog>
  );
}
