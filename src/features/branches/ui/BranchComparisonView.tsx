// Compares two branches: their common prefix, the action where they diverge, the first differing event, and their outcomes.
import { ArrowLeft } from 'lucide-react';
import { Fragment, useState } from 'react';
import {
  nodeName,
  pluralize,
  capitalize,
  formatEventNumber,
  formatInteger,
  formatTime,
  type Terms,
  formatInSlot,
} from '../../../base/index.ts';
import { showBranchEvent } from '../../../ui/state/controls/actions.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { stopBranchComparison, type BranchComparisonState } from '../state/branch-comparison.ts';
import type { DescribedEvent } from '../../../core/narration/described-event.ts';
import type { ComparedBranch, BranchComparison, RunOutcomeSummary } from '../../../runtime/host/protocol.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { Segmented } from '../../../ui/kit/ChoiceControls.tsx';
import { TableHead } from '../../../ui/kit/Lists.tsx';
import { useTerms } from '../../../ui/state/engine/run-mode.ts';

export function BranchComparisonView({ comparing }: { readonly comparing: BranchComparisonState }) {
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
  if (divergesAt !== null) return `${same} Event ${formatEventNumber(divergesAt)} is the first that differs.`;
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
      {events.map((event, i) => {
        const gap = i === 0 ? 0 : event.event - events[i - 1]!.event - 1;
        const mark = event.event === divergesAt ? 'parts' : event.event === differs ? 'differs' : undefined;
        return (
          <Fragment key={event.event}>
            {gap > 0 && <p className="compared-gap">{pluralize(gap, 'identical event')}</p>}
            {mark === 'differs' && <p className="compared-mark">First difference in behavior:</p>}
            <EventLine event={event} branch={branch} {...(mark && { mark })} />
          </Fragment>
        );
      })}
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

function EventLine({ event, branch, mark }: { readonly event: DescribedEvent; readonly branch: number; readonly mark?: string }) {
  return (
    <button
      type="button"
      className="compared-event"
      data-mark={mark}
      data-event={event.event}
      aria-label={`${formatTime(event.at)} ${event.text} Go to event ${formatEventNumber(event.event)}.`}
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

/** Table of two branches' outcomes, at a common time or at each branch's end. Differences are marked with text as well as color. */
function OutcomeTable({ comparison }: { readonly comparison: BranchComparison }) {
  const t = useTerms();
  const { sides, until, slot } = comparison;
  const [when, setWhen] = useState<'meanwhile' | 'end'>('meanwhile');
  const times = { meanwhile: `Both at ${formatTime(until)} ms`, end: 'End of each branch' };
  const unequal = sides[0].end.at !== sides[1].end.at;
  const rows = buildOutcomeRows(sides[0][when], sides[1][when], t);
  if (when === 'end' && slot !== null && sides[0].end.chosenValue === undefined)
    rows.push({ label: `${capitalize(t.choose.participle)} ${formatInSlot(slot.slot, t)} (first difference)`, sides: slot.chosen });
  return (
    <section className="kit-stack outcomes" aria-label="Outcome of each branch">
      <div className="kit-row-wrap outcomes-head">
        <h3>Outcome of each branch</h3>
        {unequal && <Segmented bare label="Compare at" value={when} options={times} onChange={setWhen} />}
      </div>
      <table className="kit-table">
        <TableHead columns={[null, ...sides.map((s) => s.name)]} />
        <tbody>
          {rows.map(({ label, sides: [a, b] }) => (
            <tr key={label} data-differs={a !== b || undefined}>
              <th scope="row">
                {label}
                {a !== b && <span className="outcomes-mark">differs</span>}
              </th>
              <td>{a}</td>
              <td>{b}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface OutcomeRow {
  readonly label: string;
  readonly sides: readonly [string, string];
}

/** Builds one table row per outcome field, formatted the same way for both branches. */
export function buildOutcomeRows(a: RunOutcomeSummary, b: RunOutcomeSummary, t: Terms): OutcomeRow[] {
  const row = (label: string, format: (o: RunOutcomeSummary) => string): OutcomeRow => ({ label, sides: [format(a), format(b)] });
  const nodes = [...new Set([...a.nodes, ...b.nodes].map((n) => n.node))].sort((x, y) => x - y);
  const logRows = [
    row('Leader', (o) =>
      o.leader === null ? 'none' : `${nodeName(o.leader.node)} ${t.ballotPreposition} ${t.nameBallot(o.leader.ballot)}`,
    ),
    row(`${capitalize(t.choose.participle)} up to`, (o) => (o.chosen === 0 ? 'nothing' : `${t.slot.singular} ${formatInteger(o.chosen)}`)),
    row('Client replies', (o) => formatInteger(o.acknowledged)),
    row('Elections', (o) => formatInteger(o.elections)),
  ];
  return [
    row('Last event', (o) => `${formatTime(o.at)} ms, after ${pluralize(o.event, 'event')}`),
    ...(a.chosenValue === undefined ? logRows : [row('Chosen value', (o) => o.chosenValue ?? 'none')]),
    row('Messages', (o) => formatInteger(o.messages)),
    ...nodes.map((node) => row(nodeName(node), (o) => describeNode(o, node, t))),
    row('Invariants', (o) => (o.violation === '' ? 'all hold' : o.violation)),
  ];
}

function describeNode({ nodes, chosenValue }: RunOutcomeSummary, node: number, t: Terms): string {
  const n = nodes.find((candidate) => candidate.node === node);
  if (n === undefined) return 'not in the cluster';
  const promised = n.promised === '' ? t.promised.none : `${t.promised.label} ${n.promised}`;
  if (n.status === 'crashed' || chosenValue !== undefined) return `${n.status}; ${promised}`;
  const applied = n.applied === 0 ? 'nothing applied' : `applied up to ${t.slot.singular} ${formatInteger(n.applied)}, digest ${n.digest}`;
  return `${n.status === 'up' ? '' : `${n.status}; `}${promised}; ${applied}`;
}
