// Compares two branches: their common prefix, the action where they diverge, the first differing event, and their outcomes.
import { ArrowLeft } from 'lucide-react';
import { pluralize } from '../../../base/format.ts';
import { showBranchEvent } from '../../../ui/state/actions.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { stopBranchComparison, type BranchComparisonState } from '../state/branch-comparison.ts';
import type { DescribedEvent } from '../../../core/narration/described-event.ts';
import type { ComparedBranch, BranchComparison } from '../../../runtime/host/protocol.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { formatInteger, formatTime } from '../../../base/units.ts';
import { OutcomeTable } from './OutcomeTable.tsx';

type ActiveComparison = Exclude<BranchComparisonState, { state: 'idle' }>;

export function BranchComparisonView({ comparing }: { readonly comparing: ActiveComparison }) {
  return (
    <>
      <div className="compared-back">
        <Button icon={ArrowLeft} variant="quiet" size="sm" onClick={stopBranchComparison}>
          {comparing.state === 'working' ? 'Cancel comparison' : 'Back to the tree'}
        </Button>
      </div>
      {comparing.state === 'working' && <ComparisonProgress done={comparing.done} total={comparing.total} />}
      {comparing.state === 'failed' && <p role="alert">{comparing.why}</p>}
      {comparing.state === 'done' && <ComparisonResult comparison={comparing.comparison} />}
    </>
  );
}

function ComparisonProgress({ done, total }: { readonly done: number; readonly total: number }) {
  return (
    <Status as="div" progress className="compared-working">
      <p>
        {total === 0
          ? 'Replaying both branches.'
          : `Compared ${formatInteger(done)} of ${formatInteger(total)} events after the action. No difference so far.`}
      </p>
      <progress aria-label="Events compared" {...(total === 0 ? {} : { value: done, max: total })} />
    </Status>
  );
}

function ComparisonResult({ comparison }: { readonly comparison: BranchComparison }) {
  const { sides, common } = comparison;
  return (
    <div className="compared">
      <p className="compared-lead">{describeDivergence(comparison)}</p>
      {common.last.length > 0 && (
        <section className="compared-common" aria-label="Last shared events">
          {common.last.map((event) => (
            <EventLine key={event.event} event={event} branch={sides[0].branch} />
          ))}
        </section>
      )}
      <div className="kit-stack-loose compared-sides">
        {sides.map((side) => (
          <BranchColumn key={side.branch} side={side} divergesAt={comparison.parts} />
        ))}
      </div>
      <OutcomeTable comparison={comparison} />
    </div>
  );
}

function describeDivergence({ parts: divergesAt, common, sides: [a, b] }: BranchComparison): string {
  const same = `“${a.name}” and “${b.name}” share their first ${formatInteger(common.events)} events (digest ${common.digest}).`;
  if (divergesAt !== null) return `${same} Event ${formatInteger(divergesAt)} is the first that differs.`;
  const [shorter, longer] = a.end.event <= b.end.event ? [a, b] : [b, a];
  return shorter.end.event === longer.end.event
    ? `${same} Both end there.`
    : `${same} “${shorter.name}” ends there, and “${longer.name}” continues.`;
}

function BranchColumn({ side, divergesAt }: { readonly side: ComparedBranch; readonly divergesAt: number | null }) {
  const { name, branch, acts, actCount, events, differs } = side;
  return (
    <section className="compared-side" aria-label={name}>
      <h3>{name}</h3>
      <p className="compared-acts">
        {actCount === 0
          ? 'No actions on this branch.'
          : `Actions: ${acts.map((a) => a.text).join(', ')}${actCount > acts.length ? `, and ${formatInteger(actCount - acts.length)} more` : ''}.`}
      </p>
      {events.length === 0 && <p className="compared-none">This branch ends at the fork.</p>}
      {events.map((event, i) => (
        <SideEventLine key={event.event} event={event} before={events[i - 1]} side={side} divergesAt={divergesAt} />
      ))}
      {differs === null && events.length > 0 && divergesAt !== null && (
        <p className="compared-none">No other differences before the shorter branch ends.</p>
      )}
      {divergesAt !== null && (
        <Button size="sm" onClick={() => jumpToEvent(branch, divergesAt + 1)}>
          Open this branch at the fork
        </Button>
      )}
    </section>
  );
}

interface SideEventLineProps {
  readonly event: DescribedEvent;
  readonly before: DescribedEvent | undefined;
  readonly side: ComparedBranch;
  readonly divergesAt: number | null;
}

function SideEventLine({ event, before, side, divergesAt }: SideEventLineProps) {
  const gap = before === undefined ? 0 : event.event - before.event - 1;
  const mark = event.event === divergesAt ? 'parts' : event.event === side.differs ? 'differs' : undefined;
  return (
    <>
      {gap > 0 && <p className="compared-gap">{pluralize(gap, 'identical event')}</p>}
      {mark === 'differs' && <p className="compared-mark">First difference in behavior:</p>}
      <EventLine event={event} branch={side.branch} {...(mark === undefined ? {} : { mark })} />
    </>
  );
}

function EventLine({ event, branch, mark }: { readonly event: DescribedEvent; readonly branch: number; readonly mark?: string }) {
  return (
    <button
      type="button"
      className="compared-event"
      data-mark={mark}
      data-event={event.event}
      aria-label={`Event ${formatInteger(event.event)}: ${event.text} Go to this event.`}
      onClick={() => jumpToEvent(branch, event.event + 1)}
    >
      <span className="mono">{formatTime(event.at)}</span>
      <span>{event.text}</span>
    </button>
  );
}

/** Closes the dialog so that the event is visible in the cluster view. */
function jumpToEvent(branch: number, event: number): void {
  closeDialog();
  void showBranchEvent(branch, event);
}
