// "Find a violation" drawer: the search form, progress and result. The search runs in a worker (addons/verification/search/state/search.ts).
import { Hammer, Search, Square } from 'lucide-react';
import { useState, type SyntheticEvent } from 'react';
import { capitalize, formatInteger } from '../../../../base/index.ts';
import { describeRuleSwitch, ruleSwitchesOf } from '../../../../core/sim/index.ts';
import { modeOf, oneValueMode, termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Segmented, Select } from '../../../../ui/kit/ChoiceControls.tsx';
import { TextField, validateIntegerInput } from '../../../../ui/kit/Field.tsx';
import { reveal } from '../../../../ui/kit/focus.ts';
import { Fact, TextList } from '../../../../ui/kit/Lists.tsx';
import { Section } from '../../../../ui/kit/Panel.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { formatRuleName } from '../../../../ui/panels/controls/field-values.ts';
import type { RandomSearchProgress, ViolationSearchRequest } from '../job/search.ts';
import {
  codeUnderTest,
  MAX_RANDOM_SEARCH_SEED,
  MAX_SEEDS_PER_SEARCH,
  useRandomSearch,
  isRandomSearchRunning,
  updateRandomSearchRequest,
  startRandomSearch,
  stopRandomSearch,
  type RandomSearchState,
} from '../state/search.ts';
import {
  describeFailingSeed,
  describeRandomSearchStatus,
  formatCounterexampleSize,
  formatEventsPerSecond,
  formatOccurrences,
  summarizeFuzzCoverage,
} from './describe-search.ts';
import { ViolationCard, NoViolationCard } from './ViolationCard.tsx';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import './search.css';
import { PROTOCOL_NAMES, type AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';
import { realWorldBugsOf } from '../../../../protocols/real-world-bugs.ts';

export function SearchDrawer() {
  const search = useRandomSearch();
  const { stage, result, progress, error } = search;
  return (
    <div className="kit-sections">
      <SearchForm search={search} />
      <Status className="unseen">{describeRandomSearchStatus(search)}</Status>
      {stage === 'failed' && (
        <p className="kit-stack-loose search-failed" role="alert">
          <b>Testing stopped with an error:</b> {error} The results so far are shown below. You can start again.
        </p>
      )}
      {result !== null && result.found !== null && <ViolationCard result={result} />}
      {result?.found === null && <NoViolationCard result={result} query={search.activeRequest!} />}
      {progress !== null && <SearchProgressView search={search} progress={progress} />}
    </div>
  );
}

/** Maximum number of rarely reached protocol corner cases to list. */
const MAX_RARE_CASES = 12;

function SearchProgressView({ search, progress }: { readonly search: RandomSearchState; readonly progress: RandomSearchProgress }) {
  const { activeRequest, stage, found, smaller } = search;
  const t = termsOf(activeRequest!);
  const total = activeRequest!.last - activeRequest!.first + 1;
  const rate = stage === 'seeds' ? formatEventsPerSecond(progress) : '';
  return (
    <div ref={stage === 'seeds' ? reveal : undefined} className="search-progress">
      {stage === 'smaller' && found !== null && (
        <Section title="Minimizing the run">
          <p>
            <b>{describeFailingSeed(found)}</b> {found.message}
          </p>
          <Bar label="Minimization progress" value={smaller?.attempts ?? 0} of={smaller?.maxAttempts ?? 1} />
          <p className="kit-sentence">
            {smaller === null
              ? `The run has ${formatCounterexampleSize(found.size)}.`
              : `Attempt ${formatInteger(smaller.attempts)} of at most ${formatInteger(smaller.maxAttempts)}: reduced from ${formatCounterexampleSize(found.size)} to ${formatCounterexampleSize(smaller.size)}.`}
          </p>
        </Section>
      )}
      <Section title="Tested so far" note={rate === '' ? undefined : rate}>
        {stage === 'seeds' && <Bar label="Seeds" value={progress.seeds} of={total} />}
        <dl className="search-figures">
          <Fact name="Seeds" value={`${formatInteger(progress.seeds)} of ${formatInteger(total)}`} />
          <Fact name="Events" value={formatInteger(progress.events)} />
          <Fact name="Faults and other inputs" value={formatInteger(progress.inputs)} />
          <Fact name={`${capitalize(t.entry.plural)} ${t.choose.participle}`} value={formatInteger(progress.chosen)} />
        </dl>
        {progress.marks.length > 0 && <CoverageDetails progress={progress} />}
      </Section>
    </div>
  );
}

function Bar({ label, value, of }: { readonly label: string; readonly value: number; readonly of: number }) {
  return (
    <div className="search-bar" role="progressbar" aria-label={label} aria-valuemin={0} aria-valuemax={of} aria-valuenow={value}>
      <i style={{ width: `${Math.min(100, (100 * value) / of)}%` }} />
    </div>
  );
}

/** Shows which corner cases and pairs of options the search reached. The search proves nothing about cases that it did not reach. */
function CoverageDetails({ progress }: { readonly progress: RandomSearchProgress }) {
  const pairs = progress.unexercisedPairs;
  const { reached, seldom } = summarizeFuzzCoverage(progress, MAX_RARE_CASES);
  return (
    <>
      <details className="search-corners">
        <summary>
          Corner cases reached: {reached} of {progress.marks.length}
        </summary>
        <p className="kit-sentence">These are the rarest cases. Testing says nothing about a case that was never reached.</p>
        <ul>
          {seldom.map(([mark, n]) => (
            <li key={mark}>
              <span>{mark}</span>
              <b data-never={n === 0 || undefined}>{formatOccurrences(n)}</b>
            </li>
          ))}
        </ul>
      </details>
      {pairs.length > 0 && (
        <details className="search-corners">
          <summary>Pairs of options not exercised: {pairs.length}</summary>
          <p className="kit-sentence">No run has used both options of these pairs.</p>
          <TextList items={pairs} />
        </details>
      )}
    </>
  );
}

// Form that starts and stops a violation search, given a protocol, an optional rule to disable, and a seed range.
const NONE = 'none';

interface RuleOption {
  readonly value: string;
  readonly label: string;
  readonly sentence: string;
}

const ruleOptionsOf = (mode: RandomSearchState['request'], canTestCode: boolean): readonly RuleOption[] => [
  canTestCode
    ? { value: NONE, label: 'None: test your code', sentence: 'The nodes run the code of the open run.' }
    : { value: NONE, label: 'None: every rule is on', sentence: 'No violation is expected.' },
  ...ruleSwitchesOf(mode).map((name) => ({
    value: name,
    label: formatRuleName(name),
    sentence: describeRuleSwitch(mode, name),
  })),
];

function SearchForm({ search }: { readonly search: RandomSearchState }) {
  const { stage, stopping } = search;
  const busy = isRandomSearchRunning(search);
  // The request follows the open run, which can change during a search.
  const request = busy ? search.activeRequest! : search.request;
  const [first, setFirst] = useState(String(request.first));
  const [last, setLast] = useState(String(request.last));
  const [shown, setShown] = useState(request);
  // Overwrite the fields when the range is changed from outside the form.
  if (shown.first !== request.first || shown.last !== request.last) {
    setShown(request);
    setFirst(String(request.first));
    setLast(String(request.last));
  }
  const hasRuleCode = useRunState((s) => s.frame?.config.rules !== undefined);
  const canTestCode = useRunState((s) => codeUnderTest({ ...request, switchName: null }, s.frame?.config) !== undefined);
  const hasSeveralRulesOff = useRunState((s) => (s.frame?.config.switches.length ?? 0) > 1);
  const testsCode = canTestCode && request.switchName === null;
  const errors = validateSeedRange(first, last);
  const begin = (event: SyntheticEvent): void => {
    event.preventDefault();
    if (busy || errors.any) return;
    updateRandomSearchRequest({ first: Number(first), last: Number(last) });
    startRandomSearch();
  };
  const modes = [oneValueMode(), ...PROTOCOL_NAMES.map((protocol) => modeOf({ protocol }))];
  const seedField = { className: 'search-seed', inputMode: 'numeric', disabled: busy } as const;
  return (
    <form className="kit-form" onSubmit={begin}>
      <p className="kit-sentence">
        Each seed runs random clusters with random faults{modeOf(request).hasLog && !testsCode && ', and continues from rare states'}. The
        first run that violates an invariant is minimized so that you can play it. The same seeds always give the same result.
        {hasRuleCode && !testsCode && <b> These clusters use the built-in rules. To test your code, select Paxos and no bug.</b>}
        {hasSeveralRulesOff && <b> This run has several bugs, but these clusters have only the one below.</b>}
      </p>
      <Segmented
        label="Protocol"
        value={String(modes.indexOf(modeOf(request)))}
        options={modes.map(({ terms }, i) => ({ value: String(i), label: terms.shortTitle }))}
        disabled={busy}
        onChange={(value) => updateRandomSearchRequest(modes[Number(value)]!.config)}
      />
      <Select
        label="Bug"
        value={request.switchName ?? NONE}
        options={ruleOptionsOf(request, canTestCode)}
        disabled={busy}
        onChange={(value) => updateRandomSearchRequest({ switchName: value === NONE ? null : (value as AnyRuleSwitch) })}
      />
      {testsCode ? (
        <p className="kit-sentence">The nodes run the code of the open run. To test later edits, first run them in a cluster.</p>
      ) : (
        <RuleSwitchDescription request={request} />
      )}
      <div className="kit-stack-loose search-seeds">
        <TextField {...seedField} label="First seed" value={first} error={errors.first} onChange={(e) => setFirst(e.target.value)} />
        <TextField {...seedField} label="Last seed" value={last} error={errors.last} onChange={(e) => setLast(e.target.value)} />
      </div>
      {busy ? (
        <Button icon={Square} disabled={stopping} data-key-target="search" onClick={stopRandomSearch}>
          {stopping ? 'Stopping' : stage === 'smaller' ? 'Stop minimizing' : 'Stop'}
        </Button>
      ) : (
        <Button type="submit" variant="primary" icon={Search} disabled={errors.any} data-key-target="search">
          Find a violation
        </Button>
      )}
    </form>
  );
}

function RuleSwitchDescription({ request: { switchName, ...mode } }: { readonly request: ViolationSearchRequest }) {
  if (switchName === null)
    return (
      <p className="kit-sentence">
        With every rule on, no violation is expected. Any violation is a bug in Synod, and the saved scenario reproduces it.
      </p>
    );
  const realWorldBug = realWorldBugsOf(mode)[switchName];
  return (
    <div className="kit-stack-tight search-rule">
      <p>
        <Hammer className="kit-icon" aria-hidden />
        {describeRuleSwitch(mode, switchName)}
      </p>
      {realWorldBug !== undefined && <p className="kit-sentence">{realWorldBug}</p>}
    </div>
  );
}

/** Returns an error message for each field, or '' where the field is valid. */
function validateSeedRange(first: string, last: string): { readonly first: string; readonly last: string; readonly any: boolean } {
  const firstError = validateIntegerInput(first, 1, MAX_RANDOM_SEARCH_SEED, '');
  const lastError = validateIntegerInput(last, 1, MAX_RANDOM_SEARCH_SEED, '');
  if (firstError !== '' || lastError !== '') return { first: firstError, last: lastError, any: true };
  const span = Number(last) - Number(first) + 1;
  if (span < 1) return { first: '', last: `Found ${last}; expected a seed of at least ${first}.`, any: true };
  if (span <= MAX_SEEDS_PER_SEARCH) return { first: '', last: '', any: false };
  return { first: '', last: `Found ${formatInteger(span)} seeds; expected at most ${formatInteger(MAX_SEEDS_PER_SEARCH)}.`, any: true };
}
