// Tree of exploration results: each open slot with the values that it can still hold. Each leaf has a shortest history, which can be played
// as a branch.
import { OctagonAlert, Play } from 'lucide-react';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { playExploredPath, type ExplorationStartPoint } from '../state/exploration.ts';
import type { ExplorationReport, ExploredPath } from '../job/explore-types.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { formatInteger } from '../../../base/units.ts';
import { closeDrawerOnPhone } from '../../../ui/kit/layout-mode.ts';
import {
  exploredBranchName,
  describeInvariantOutcome,
  describeConditionOutcome,
  describeExplorationEnd,
  describeExplorationStart,
  describeSlotOutcomes,
  describeStepCount,
  describeUnconfirmedFindings,
} from './explore-labels.ts';
import type { ExplorationOptions } from '../model/exploration-link.ts';

interface ExplorationResultsProps {
  readonly from: ExplorationStartPoint;
  readonly frame: ExplorationReport;
  readonly request: ExplorationOptions;
}

export function ExplorationResults({ from, frame, request }: ExplorationResultsProps) {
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
    <section ref={top} className="kit-form explore-found" aria-label="What can still happen">
      <p className="explore-end" data-end={frame.end ?? 'busy'}>
        <b>{describeExplorationEnd(frame)}</b> {formatInteger(frame.states)} states
      </p>
      <p className="explore-root">{describeExplorationStart(from)}</p>
      <ul className="explore-tree">
        {slots.map((slot) => {
          const entries = histories.filter((h) => h.kind === 'chosen' && h.slot === slot);
          return (
            <ResultGroup key={slot} label={describeSlotOutcomes(slot, entries.length, frame)}>
              {entries.map((h) => (
                <ResultItem key={h.text} history={h} name={exploredBranchName(h, frame)}>
                  <span className="explore-entry mono">{h.text}</span>
                </ResultItem>
              ))}
            </ResultGroup>
          );
        })}
        {frame.condition !== null && (
          <ResultGroup label={describeConditionOutcome(frame.condition, answer !== undefined, frame.end)}>
            {answer !== undefined && (
              <ResultItem history={answer} name={frame.condition}>
                Yes
              </ResultItem>
            )}
          </ResultGroup>
        )}
        <ResultGroup label={describeInvariantOutcome(violation !== undefined, frame.end)}>
          {violation !== undefined && (
            <ResultItem history={violation} name={exploredBranchName(violation, frame)}>
              <span className="explore-broken">
                <OctagonAlert className="kit-icon" aria-hidden />
                {violation.invariant}: {violation.text}
              </span>
            </ResultItem>
          )}
        </ResultGroup>
      </ul>
      {frame.unconfirmed > 0 && <p className="kit-sentence">{describeUnconfirmedFindings(frame.unconfirmed)}</p>}
      {frame.end === 'every' && Object.values(request.faults).every((n) => n === 0) && (
        <p className="kit-sentence">Time-outs and crashes were left out: with one of them, more may be possible.</p>
      )}
    </section>
  );
}

function ResultGroup({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <li>
      <p>{label}</p>
      <ul>{children}</ul>
    </li>
  );
}

interface ResultItemProps {
  readonly history: ExploredPath;
  readonly name: string;
  readonly children: ReactNode;
}

function ResultItem({ history, name, children }: ResultItemProps) {
  const [busy, setBusy] = useState(false);
  const playAsBranch = async (): Promise<void> => {
    setBusy(true);
    if (await playExploredPath(history, name)) closeDrawerOnPhone();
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
          onClick={() => void playAsBranch()}
        >
          Play
        </Button>
      </div>
      <details>
        <summary>{describeStepCount(history.steps.length)}</summary>
        <ol className="explore-steps">
          {history.steps.map((step, i) => (
            <li key={i}>{step}</li>
          ))}
        </ol>
      </details>
    </li>
  );
}
