// Result cards of a violation search: the violation with its facts, minimized size and actions, or a report that nothing was found.
import { CircleCheck, Copy, Download, OctagonAlert, Play, SkipBack } from 'lucide-react';
import { useState } from 'react';
import { formatInteger } from '../../../../base/index.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { reveal } from '../../../../ui/kit/focus.ts';
import { closeDrawerOnPhone } from '../../../../ui/kit/layout-mode.ts';
import { TableHead, TextList } from '../../../../ui/kit/Lists.tsx';
import { ErrorMessage } from '../../../../ui/kit/Status.tsx';
import type { FailingSeedSummary, ReplayableRun } from '../job/search-findings.ts';
import type { RandomSearchResult, ViolationSearchRequest } from '../job/search.ts';
import {
  playCounterexample,
  downloadCounterexample,
  copyCounterexample,
  MAX_RANDOM_SEARCH_SEED,
  updateRandomSearchRequest,
  startRandomSearch,
} from '../state/search.ts';
import {
  counterexampleSizeRows,
  describeFailingSeed,
  describeNoViolationCaveat,
  describeNoViolationFound,
  toFuzzCommand,
} from './describe-search.ts';

export function ViolationCard({ result }: { readonly result: Extract<RandomSearchResult, { found: object }> }) {
  const { found, small, stopped, play } = result;
  const shown = small ?? found;
  return (
    <section ref={reveal} className="kit-stack search-found" aria-label={describeFailingSeed(found)}>
      <h3>
        <OctagonAlert className="kit-icon" aria-hidden />
        {describeFailingSeed(found)}
      </h3>
      <p>{shown.message}</p>
      {shown.facts.length > 0 && <TextList as="ol" className="kit-stack search-facts" items={shown.facts} />}
      {shown.illegalAction !== '' && <p>{shown.illegalAction}</p>}
      <table className="kit-table-compact search-sizes">
        <TableHead columns={['Size of the run', 'Original', small !== null && (stopped ? 'Partly minimized' : 'Minimized')]} />
        <tbody>
          {counterexampleSizeRows(found.size, small?.size ?? null).map(([name, before, after]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{before}</td>
              {small !== null && <td>{after}</td>}
            </tr>
          ))}
        </tbody>
      </table>
      <ViolationActions play={play} found={found} />
    </section>
  );
}

function ViolationActions({ play, found }: { readonly play: ReplayableRun; readonly found: FailingSeedSummary }) {
  const [errorMessage, setErrorMessage] = useState('');
  const open = async (from: 'before' | 'start'): Promise<void> => {
    const opened = await playCounterexample(from);
    setErrorMessage(opened.ok ? '' : opened.error);
    if (opened.ok) closeDrawerOnPhone();
  };
  const caveat = describeCaveat(play, found);
  const tooltip = play.scenario === null ? 'Opens the run at its end.' : 'Opens the run just before the violation and plays it.';
  return (
    <>
      {caveat !== '' && <p className="kit-sentence">{caveat}</p>}
      <div className="kit-actions">
        <Button variant="primary" icon={Play} data-key-target="found" tooltip={tooltip} onClick={() => void open('before')}>
          {play.scenario === null ? 'Open the run' : 'Play the run'}
        </Button>
        {play.scenario !== null && (
          <Button icon={SkipBack} tooltip="Plays the run from its first event." onClick={() => void open('start')}>
            From the start
          </Button>
        )}
        <Button icon={Download} tooltip="Saves a text file that reproduces this run." onClick={downloadCounterexample}>
          Save
        </Button>
        {play.scenario !== null && (
          <Button icon={Copy} onClick={() => void copyCounterexample()}>
            Copy
          </Button>
        )}
      </div>
      <ErrorMessage text={errorMessage} />
      {play.scenario !== null && (
        <details className="search-text">
          <summary>Scenario</summary>
          <pre tabIndex={0} aria-label="The scenario">
            {play.scenario}
          </pre>
        </details>
      )}
    </>
  );
}

/** Returns a warning to show before the user opens the counterexample, or '' if none is needed. */
function describeCaveat({ stops, scenario, whyNot }: ReplayableRun, { kind }: FailingSeedSummary): string {
  if (kind === 'stuck') return 'No invariant is violated, but the cluster stalls although a quorum is healthy.';
  if (kind === 'illegal') return 'No invariant is violated, so the simulator does not stop at the illegal action.';
  if (kind === 'code-error') return 'The run halts just before this call.';
  if (kind === 'failed') return 'The simulator halts with an error at the end of this run.';
  if (scenario === null) return `The run cannot be written as a scenario${whyNot === '' ? '.' : `: ${whyNot}`} You can still open it.`;
  return stops
    ? ''
    : 'No invariant stops this run, but its client history is not linearizable. To see why, open Linearizability under Invariants.';
}

export function NoViolationCard({ result, query }: { readonly result: RandomSearchResult; readonly query: ViolationSearchRequest }) {
  const { progress, stopped } = result;
  const from = stopped ? query.first + progress.seeds : query.last + 1;
  const to = Math.min(MAX_RANDOM_SEARCH_SEED, stopped ? query.last : from + query.last - query.first);
  const commandWords = toFuzzCommand(query).split(' ');
  const searchNextRange = (): void => {
    updateRandomSearchRequest({ ...query, first: from, last: to });
    startRandomSearch();
  };
  return (
    <section className="kit-stack search-nothing" aria-label="No failure found">
      <h3>
        <CircleCheck className="kit-icon" aria-hidden />
        No failure found
      </h3>
      <p>{describeNoViolationFound(progress, stopped)}</p>
      <p className="kit-sentence">{describeNoViolationCaveat(query, stopped)}</p>
      {from <= to && (
        <Button size="sm" onClick={searchNextRange}>
          Continue with seeds {formatInteger(from)} to {formatInteger(to)}
        </Button>
      )}
      {query.rules === undefined && (
        <p className="kit-sentence">
          To run this test in a checkout of Synod’s source:{' '}
          <code>{commandWords.flatMap((word, i) => [' ', <span key={i}>{word}</span>])}</code>
        </p>
      )}
    </section>
  );
}
