// Tree of exploration results: each open slot with the values that it can still hold. Each leaf has a shortest history, which can be played
// as a branch.
import { OctagonAlert, Play } from 'lucide-react';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { playHistory, type ExploreAsk, type From } from '../state/exploring.ts';
import type { ExploringFrame, HistoryFrame } from '../job/explore-protocol.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { formatCount } from '../../../ui/kit/format.ts';
import { uncoverStage } from '../../../ui/kit/layout-mode.ts';
import { branchName, sayChecks, sayCondition, sayEnd, sayFrom, saySlot, saySteps, sayUnconfirmed } from './explore-words.ts';

interface FuturesProps {
  readonly from: From;
  readonly frame: ExploringFrame;
  readonly asked: ExploreAsk;
}

export function Futures({ from, frame, asked }: FuturesProps) {
  const { histories, firstSlot, lastSlot } = frame;
  const slots = Array.from({ length: lastSlot - firstSlot + 1 }, (_, i) => firstSlot + i);
  const violation = histories.find((h) => h.kind === 'violation');
  const answer = histories.find((h) => h.kind === 'condition');
  const top = useRef<HTMLElement>(null);
  // Scroll into view, because the form above may fill a small drawer.
  useEffect(() => {
    top.current?.scrollIntoView({ block: 'start' });
  }, []);
  return (
    <section ref={top} className="explore-found" aria-label="What can still happen">
      <p className="explore-end" data-end={frame.end ?? 'busy'}>
        <b>{sayEnd(frame)}</b> {formatCount(frame.states)} states
      </p>
      <p className="explore-root">{sayFrom(from)}</p>
      <ul className="explore-tree">
        {slots.map((slot) => {
          const entries = histories.filter((h) => h.kind === 'chosen' && h.slot === slot);
          return (
            <Twig key={slot} says={saySlot(slot, entries.length, frame)}>
              {entries.map((h) => (
                <Leaf key={h.text} history={h} name={branchName(h, frame)}>
                  <span className="explore-entry mono">{h.text}</span>
                </Leaf>
              ))}
            </Twig>
          );
        })}
        {frame.condition !== null && (
          <Twig says={sayCondition(frame.condition, answer !== undefined, frame.end)}>
            {answer !== undefined && (
              <Leaf history={answer} name={frame.condition}>
                Yes
              </Leaf>
            )}
          </Twig>
        )}
        <Twig says={sayChecks(violation !== undefined, frame.end)}>
          {violation !== undefined && (
            <Leaf history={violation} name={branchName(violation, frame)}>
              <span className="explore-broken">
                <OctagonAlert className="kit-icon" aria-hidden />
                {violation.invariant}: {violation.text}
              </span>
            </Leaf>
          )}
        </Twig>
      </ul>
      {frame.unconfirmed > 0 && <p className="kit-sentence">{sayUnconfirmed(frame.unconfirmed)}</p>}
      {frame.end === 'every' && Object.values(asked.faults).every((n) => n === 0) && (
        <p className="kit-sentence">Time-outs and crashes were left out: with one of them, more may be possible.</p>
      )}
    </section>
  );
}

function Twig({ says, children }: { readonly says: string; readonly children: ReactNode }) {
  return (
    <li>
      <p>{says}</p>
      <ul>{children}</ul>
    </li>
  );
}

function Leaf({ history, name, children }: { readonly history: HistoryFrame; readonly name: string; readonly children: ReactNode }) {
  const [busy, setBusy] = useState(false);
  const show = async (): Promise<void> => {
    setBusy(true);
    if (await playHistory(history, name)) uncoverStage();
    setBusy(false);
  };
  return (
    <li className="explore-leaf">
      <div className="explore-leaf-head">
        <span className="explore-what">{children}</span>
        <Button
          size="sm"
          icon={Play}
          disabled={busy}
          aria-label={`Play: ${name}`}
          tooltip="Plays a shortest history as a new branch. What had happened stays."
          onClick={() => void show()}
        >
          Play
        </Button>
      </div>
      <details>
        <summary>{saySteps(history.steps.length)}</summary>
        <ol className="explore-steps">
          {history.steps.map((step, i) => (
            <li key={i}>{step}</li>
          ))}
        </ol>
      </details>
    </li>
  );
}
