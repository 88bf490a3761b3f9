// Result cards of a violation search: the violation with its facts, minimized size and actions, or a report that nothing was found.
import { CircleCheck, Copy, Download, OctagonAlert, Play, SkipBack } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { changeAsk, copyFound, HIGHEST_SEED, playFound, saveFound, startSearch, type Ask } from '../state/search.ts';
import type { FoundFrame, Playable, SearchResult } from '../job/search-protocol.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { formatCount } from '../../../ui/kit/format.ts';
import { uncoverStage } from '../../../ui/kit/layout-mode.ts';
import { commandOf, sayNext, sayNothing, sayFound, sizeRows } from './search-words.ts';

export function FoundCard({ result }: { readonly result: SearchResult }) {
  const found = result.found!;
  const shown = result.small ?? found;
  const card = useRef<HTMLElement>(null);
  useEffect(() => {
    // Keep the braces: some browsers return a promise here, which React would treat as a cleanup function.
    card.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <section ref={card} className="search-found" aria-label={sayFound(found)}>
      <h3>
        <OctagonAlert className="kit-icon" aria-hidden />
        {sayFound(found)}
      </h3>
      <p>{shown.says}</p>
      {shown.facts.length > 0 && (
        <ol className="search-facts">
          {shown.facts.map((fact) => (
            <li key={fact}>{fact}</li>
          ))}
        </ol>
      )}
      <Sizes found={found} small={result.small} stopped={result.stopped} />
      {result.play !== null && <Acts play={result.play} found={found} />}
    </section>
  );
}

function Sizes({ found, small, stopped }: { readonly found: FoundFrame; readonly small: FoundFrame | null; readonly stopped: boolean }) {
  return (
    <table className="search-sizes">
      <thead>
        <tr>
          <th scope="col">Its history</th>
          <th scope="col">as found</th>
          {small !== null && <th scope="col">{stopped ? 'smaller, so far' : 'made smaller'}</th>}
        </tr>
      </thead>
      <tbody>
        {sizeRows(found.size, small?.size ?? null).map(([name, before, after]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{before}</td>
            {small !== null && <td>{after}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Acts({ play, found }: { readonly play: Playable; readonly found: FoundFrame }) {
  const [refusal, setRefusal] = useState('');
  const open = async (from: 'before' | 'start'): Promise<void> => {
    const opened = await playFound(from);
    setRefusal(opened.ok ? '' : opened.error);
    if (opened.ok) uncoverStage();
  };
  return (
    <>
      {note(play, found) !== '' && <p className="kit-sentence">{note(play, found)}</p>}
      <div className="search-acts">
        <Button
          look="primary"
          icon={Play}
          data-key-target="found"
          tooltip={
            play.scenario === null
              ? 'Opens the run at its end.'
              : 'Opens it a little before the violation and plays it at the speed chosen.'
          }
          onClick={() => void open('before')}
        >
          {play.scenario === null ? 'Open it' : 'Play it'}
        </Button>
        {play.scenario !== null && (
          <Button icon={SkipBack} tooltip="Plays it from its first event." onClick={() => void open('start')}>
            From the start
          </Button>
        )}
        <Button icon={Download} tooltip="A text that a person can read, and that gives the same again." onClick={saveFound}>
          Save
        </Button>
        {play.scenario !== null && (
          <Button icon={Copy} onClick={() => void copyFound()}>
            Copy
          </Button>
        )}
      </div>
      {refusal !== '' && (
        <p className="kit-sentence" role="alert">
          {refusal}
        </p>
      )}
      {play.scenario !== null && (
        <details className="search-text">
          <summary>Its scenario</summary>
          <pre tabIndex={0} aria-label="The scenario">
            {play.scenario}
          </pre>
        </details>
      )}
    </>
  );
}

/** A caveat to show before the result is opened. Usually ''. */
function note({ stops, scenario, whyNot }: Playable, { kind }: FoundFrame): string {
  if (kind === 'stuck') return 'No check is broken: the world is calm, and goes on without an answer.';
  if (kind === 'failed') return 'The engine halts there, and says why.';
  if (scenario === null) return `It cannot be written as a scenario${whyNot === '' ? '' : `: ${whyNot}`} The run itself can be opened.`;
  return stops
    ? ''
    : 'No check stops this run: what the clients saw, taken together, is what no order explains. Under Checks, the whole history shows it.';
}

export function Nothing({ result, asked }: { readonly result: SearchResult; readonly asked: Ask }) {
  const { progress, stopped } = result;
  const from = stopped ? asked.first + progress.seeds : asked.last + 1;
  const to = Math.min(HIGHEST_SEED, stopped ? asked.last : from + asked.last - asked.first);
  const goOn = (): void => {
    changeAsk({ ...asked, first: from, last: to });
    startSearch();
  };
  return (
    <section className="search-nothing" aria-label="Nothing was found">
      <h3>
        <CircleCheck className="kit-icon" aria-hidden />
        Nothing was found
      </h3>
      <p>{sayNothing(progress, stopped)}</p>
      <p className="kit-sentence">{sayNext(asked, stopped)}</p>
      {from <= to && (
        <Button size="sm" onClick={goOn}>
          Go on: seeds {formatCount(from)} to {formatCount(to)}
        </Button>
      )}
      <p className="kit-sentence">
        The same from the command line:{' '}
        <code>
          {commandOf(asked)
            .split(' ')
            .flatMap((word, i) => [' ', <span key={i}>{word}</span>])}
        </code>
      </p>
    </section>
  );
}
