// Tree of exploration results: each open slot with the values that it can still hold. Each leaf has a shortest history, which can be played
// as a branch.
import { Download, OctagonAlert, Play } from 'lucide-react';
import { useState } from 'react';
import { formatInteger, formatTime, pluralize } from '../../../../base/index.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { closeDrawerOnPhone } from '../../../../ui/kit/layout-mode.ts';
import { TextList } from '../../../../ui/kit/Lists.tsx';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import type { ExplorationReport } from '../job/explore.ts';
import {
  describeNoViolation,
  describeSearchEnd,
  describeSlotWithoutEntry,
  describeUnconfirmedOutcome,
  describeUnexplored,
  describeUnreachedCondition,
  isExhaustive,
  LIMITATION_TEXTS,
  listBoundsToRaise,
  nameSlot,
  describeSlotWithEntries,
} from '../model/verdict.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { toSmallCluster } from '../model/suggested-bounds.ts';
import {
  exploreNewCluster,
  playExploredPath,
  raiseExplorationBound,
  type ExplorationStart,
  type ExplorationState,
} from '../state/exploration.ts';
import { invariantNameOf } from '../../../../core/view/labels.ts';
import { formatSpelledEntry } from '../../../../consensus/index.ts';
import { formatConditionText } from '../../../../core/scenario/condition.ts';

/** A link can ask for any slot bound. */
const MAX_LISTED_SLOTS = 1_000;

// The form above the results may fill a small drawer.
const scrollToTop = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'start' });

/** A tree of each open slot with the values that it can still hold. Each leaf has a shortest path, which can be played as a branch. */
export function ExplorationResults({ from, report }: { readonly from: ExplorationStart; readonly report: ExplorationReport }) {
  const { shown, firstSlot, bounds } = report;
  const condition = report.condition && formatConditionText(report.condition);
  const t = termsOf(report);
  const slots = Array.from({ length: Math.min(bounds.slots - firstSlot + 1, MAX_LISTED_SLOTS) }, (_, i) => firstSlot + i);
  const violations = shown.filter(({ what }) => what.kind === 'violation');
  const answers = shown.filter(({ what }) => what.kind === 'condition');
  const isProven = isExhaustive(report) && report.unconfirmed.length === 0;
  return (
    <section ref={scrollToTop} className="kit-form explore-found" aria-label="Possible outcomes">
      <p className="explore-end" data-end={report.end ?? 'busy'} data-proven={isProven}>
        <b>{describeSearchEnd(report)}</b> {formatInteger(report.states)} states
      </p>
      {(report.end === null || report.end === 'states' || report.end === 'asked') && <SmallClusterOffer />}
      {report.warnings.length > 0 && <p className="kit-sentence">Warning: {report.warnings.join(' ')}</p>}
      <p className="explore-root">{`From event ${formatInteger(from.event)}, at ${formatTime(from.at)} ms`}</p>
      <ul className="explore-tree">
        {slots.map((slot) => {
          const entries = shown.filter(({ what }) => what.kind === 'chosen' && what.slot === slot);
          const position = nameSlot(report, t, slot);
          const label = entries.length > 0 ? describeSlotWithEntries(report, position) : describeSlotWithoutEntry(report, position, slot);
          return <ResultGroup key={slot} label={label} paths={entries} subject={position} />;
        })}
        {condition !== null && (
          <ResultGroup
            label={answers.length > 0 ? `Can “${condition}” still happen?` : describeUnreachedCondition(report, condition)}
            paths={answers}
            subject={condition}
          />
        )}
        <ResultGroup
          label={violations.length > 0 ? 'An invariant can be violated' : describeNoViolation(report)}
          paths={violations.slice(0, 1)}
        />
      </ul>
      {report.unconfirmed.map((outcome, i) => (
        <p key={i} className="kit-sentence">
          {describeUnconfirmedOutcome(outcome, t)}
        </p>
      ))}
      {report.end !== null && report.end !== 'violation' && <SearchGaps report={report} />}
    </section>
  );
}

function SmallClusterOffer() {
  const config = useRunState((s) => s.frame?.config);
  const small = config === undefined ? null : toSmallCluster(config);
  if (small === null) return null;
  return (
    <div className="kit-stack-tight">
      <p className="kit-sentence">Each node multiplies the states, so a search of {config!.nodes} nodes can take very long.</p>
      <Button size="sm" onClick={() => void exploreNewCluster(small)}>
        Search a new cluster of {small.nodes} nodes
      </Button>
    </div>
  );
}

function SearchGaps({ report }: { readonly report: ExplorationReport }) {
  const bounds = listBoundsToRaise(report, termsOf(report));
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
      {report.limitations.map((name) => (
        <li key={name}>{LIMITATION_TEXTS[name]}</li>
      ))}
      <li>{describeUnexplored(report)}</li>
    </ul>
  );
}

type ExploredPath = ExplorationReport['shown'][number];

/** `subject` is the slot or the condition that the paths are about. */
function ResultGroup({
  label,
  paths,
  subject = '',
}: {
  readonly label: string;
  readonly paths: ExploredPath[];
  readonly subject?: string;
}) {
  return (
    <li>
      <p>{label}</p>
      <ul>
        {paths.map((path, i) => (
          <ResultItem key={i} path={path} subject={subject} />
        ))}
      </ul>
    </li>
  );
}

function ResultItem({ path: { what, steps, replayed, scenario }, subject }: { readonly path: ExploredPath; readonly subject: string }) {
  const [busy, setBusy] = useState(false);
  const invariant = what.kind === 'violation' ? what.violation.invariant : '';
  const name =
    what.kind === 'violation'
      ? `${invariantNameOf(invariant)} is violated`
      : what.kind === 'chosen'
        ? `${subject}: ${formatSpelledEntry(what.entry)}`
        : subject;
  const playAsBranch = async (): Promise<void> => {
    setBusy(true);
    if (await playExploredPath(replayed, name)) closeDrawerOnPhone();
    setBusy(false);
  };
  return (
    <li className="explore-leaf">
      <div className="explore-leaf-head">
        <span className="explore-what">
          {what.kind === 'chosen' && <span className="explore-entry mono">{formatSpelledEntry(what.entry)}</span>}
          {what.kind === 'condition' && 'Yes'}
          {what.kind === 'violation' && (
            <span className="explore-broken">
              <OctagonAlert className="kit-icon" aria-hidden />
              {invariantNameOf(invariant)}: {what.violation.says}
            </span>
          )}
        </span>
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
        <summary>{steps.length === 0 ? 'Already true' : `after ${pluralize(steps.length, 'step')}`}</summary>
        <TextList as="ol" className="explore-steps" items={steps} />
      </details>
      {scenario !== null && (
        <Button size="sm" icon={Download} onClick={() => downloadText(`${invariant}-is-violated.txt`, scenario)}>
          Save as a scenario
        </Button>
      )}
    </li>
  );
}

/** Status text for screen readers. It changes only when the exploration enters another phase. */
export function describeExplorationStatus({ stage, report, isStopping }: ExplorationState): string {
  if (isStopping) return 'Stopping.';
  if (stage === 'loading') return 'Loading the run.';
  if (stage === 'exploring') return 'Trying every order.';
  return stage === 'done' ? `${describeSearchEnd(report!)} Found ${pluralize(report!.shown.length, 'outcome')}.` : '';
}
