// Tree of exploration results: each open slot with the values that it can still hold. Each leaf has a shortest history, which can be played
// as a branch.
import { Download, OctagonAlert, Play } from 'lucide-react';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { invariantNameOf } from '../../../protocols/help.ts';
import { playExploredPath, raiseExplorationBound, type ExplorationStartPoint, type ExplorationState } from '../state/exploration.ts';
import type { ExplorationReport, ExploredPath } from '../job/explore-types.ts';
import { downloadText } from '../../../ui/state/download.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { renumberEvents, formatInteger, formatTime, capitalize, pluralize } from '../../../base/index.ts';
import { closeDrawerOnPhone } from '../../../ui/kit/layout-mode.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import {
  describeNoViolation,
  describeSearchEnd,
  describeUnconfirmedOutcome,
  describeUnexplored,
  describeUnreachedCondition,
  isExhaustive,
  LIMITATION_TEXTS,
  listBoundsToRaise,
  describeSlotWithoutEntry,
} from '../model/verdict.ts';
import { TextList } from '../../../ui/kit/Lists.tsx';

/** A link can ask for any slot bound. */
const MAX_LISTED_SLOTS = 1_000;

interface ExplorationResultsProps {
  readonly from: ExplorationStartPoint;
  readonly frame: ExplorationReport;
}

export function ExplorationResults({ from, frame }: ExplorationResultsProps) {
  const { histories, firstSlot, bounds } = frame;
  const slots = Array.from({ length: Math.min(bounds.slots - firstSlot + 1, MAX_LISTED_SLOTS) }, (_, i) => firstSlot + i);
  const violation = histories.find((h) => h.kind === 'violation');
  const answer = histories.find((h) => h.kind === 'condition');
  const top = useRef<HTMLElement>(null);
  // Scroll into view, because the form above may fill a small drawer.
  useEffect(() => {
    top.current?.scrollIntoView({ block: 'start' });
  }, []);
  return (
    <section ref={top} className="kit-form explore-found" aria-label="Possible outcomes">
      <p className="explore-end" data-end={frame.end ?? 'busy'} data-proven={isExhaustive(frame) && frame.unconfirmed.length === 0}>
        <b>{describeSearchEnd(frame)}</b> {formatInteger(frame.states)} states
      </p>
      {frame.warnings.length > 0 && <p className="kit-sentence">Warning: {renumberEvents(frame.warnings.join(' '))}</p>}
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
          <ResultGroup
            label={answer === undefined ? describeUnreachedCondition(frame, frame.condition) : `Can “${frame.condition}” still happen?`}
          >
            {answer !== undefined && (
              <ResultItem history={answer} name={frame.condition}>
                Yes
              </ResultItem>
            )}
          </ResultGroup>
        )}
        <ResultGroup label={violation === undefined ? describeNoViolation(frame) : 'An invariant can be violated'}>
          {violation !== undefined && (
            <ResultItem history={violation} name={exploredBranchName(violation, frame)}>
              <span className="explore-broken">
                <OctagonAlert className="kit-icon" aria-hidden />
                {invariantNameOf(violation.invariant)}: {violation.text}
              </span>
            </ResultItem>
          )}
        </ResultGroup>
      </ul>
      {frame.unconfirmed.map((outcome, i) => (
        <p key={i} className="kit-sentence">
          {describeUnconfirmedOutcome(outcome, protocolUiTextsOf(frame))}
        </p>
      ))}
      {frame.end !== null && frame.end !== 'violation' && <SearchGaps frame={frame} />}
    </section>
  );
}

function SearchGaps({ frame }: { readonly frame: ExplorationReport }) {
  const bounds = listBoundsToRaise(frame, protocolUiTextsOf(frame));
  return (
    <ul className="explore-gaps" aria-label="Limits of the search">
      {bounds.map(({ name, text, raised }) => (
        <li key={name}>
          <span>{text}</span>
          {raised !== null && (
            <Button
              size="sm"
              aria-label={`Raise to ${formatInteger(raised)}: ${text}`}
              onClick={() => void raiseExplorationBound(name, raised)}
            >
              Raise to {formatInteger(raised)}
            </Button>
          )}
        </li>
      ))}
      {frame.limitations.map((name) => (
        <li key={name}>{LIMITATION_TEXTS[name]}</li>
      ))}
      <li>{describeUnexplored(frame)}</li>
    </ul>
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
          tooltip="Plays a shortest execution with this outcome as a new branch. The current branch is kept."
          onClick={() => void playAsBranch()}
        >
          Play
        </Button>
      </div>
      <details>
        <summary>{describeStepCount(history.steps.length)}</summary>
        <TextList as="ol" className="explore-steps" items={history.steps} />
      </details>
      {history.scenario !== null && (
        <Button size="sm" icon={Download} onClick={() => downloadText(`${history.invariant}-is-violated.txt`, history.scenario!)}>
          Save as a scenario
        </Button>
      )}
    </li>
  );
}

/** Status text for screen readers. It changes only when the exploration enters another phase. */
export function describeExplorationStatus({ stage, frame, stopping }: ExplorationState): string {
  if (stopping) return 'Stopping.';
  if (stage === 'going') return 'Loading the run.';
  if (stage === 'exploring') return 'Trying every order.';
  return stage === 'done' ? `${describeSearchEnd(frame!)} Found ${pluralize(frame!.histories.length, 'outcome')}.` : '';
}

const describeExplorationStart = ({ event, at }: ExplorationStartPoint): string =>
  `From event ${formatInteger(event)}, at ${formatTime(at)} ms`;

function describeSlotOutcomes(slot: number, entries: number, frame: ExplorationReport): string {
  const position = `${capitalize(protocolUiTextsOf(frame).slot)} ${slot}`;
  return entries > 0 ? `${position} can still hold` : describeSlotWithoutEntry(frame, position, slot);
}

const describeStepCount = (n: number): string => (n === 0 ? 'Already true' : `after ${pluralize(n, 'step')}`);

const exploredBranchName = ({ kind, slot, text, invariant }: ExploredPath, frame: ExplorationReport): string =>
  kind === 'chosen'
    ? `${capitalize(protocolUiTextsOf(frame).slot)} ${slot}: ${text}`
    : kind === 'violation'
      ? `${invariantNameOf(invariant)} is violated`
      : text;
