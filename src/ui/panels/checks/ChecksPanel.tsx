// Shows which invariants hold at the playhead, and the facts of a violation.
import { Check, CircleDashed, OctagonAlert } from 'lucide-react';
import { formatAddress, formatEventNumber, formatInteger, pluralize } from '../../../base/index.ts';
import type { Violation } from '../../../core/sim/types.ts';
import type { InvariantCheckViewModel } from '../../../core/view/frame.ts';
import { violatedInvariantName } from '../../../core/view/labels.ts';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { HiddenByQuestion } from '../../kit/HiddenByQuestion.tsx';
import { closeDrawerOnPhone } from '../../kit/layout-mode.ts';
import { Section } from '../../kit/Panel.tsx';
import { selectItem } from '../../state/controls/actions.ts';
import { useRunState, isOldRun } from '../../state/engine/run-state.ts';
import { useShownViolation } from '../../state/engine/shown-violation.ts';
import { goToViolation } from '../../state/playback/step-playback.ts';
import { HistoryCheck } from './HistoryCheck.tsx';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { useMode, useTerms } from '../../state/engine/run-mode.ts';
import '../timeline/timeline.css';
import './checks.css';

export function ChecksPanel() {
  const frame = useRunState((s) => s.frame);
  const isOld = useRunState(isOldRun);
  const violation = useShownViolation();
  if (frame === null || frame.checks.length === 0)
    return (
      <EmptyState
        icon={CircleDashed}
        title="Nothing has been checked yet"
        text="The invariants are checked after every event. Press Play to begin."
      />
    );
  const { checks } = frame;
  const verdict = frame.violation === null ? 'hold' : 'held before this event';
  const tried = checks.reduce((sum, c) => sum + c.tried, 0);
  return (
    <HiddenByQuestion source="checks">
      {violation !== null && <ViolationDetails violation={violation} name={violatedInvariantName(frame)} at={frame.event} />}
      {modeOf(frame.config).hasClients && <HistoryCheck at={frame.event} />}
      <Section
        title={violation === null ? `All ${checks.length} invariants ${verdict}` : 'All invariants'}
        note={pluralize(tried, 'check')}
      >
        <p className="kit-sentence">
          The checks read messages, disks and replies, not a node’s memory.
          {!isOld && ' Play pauses at the first event that violates an invariant.'}
        </p>
        {/* Focusable, so that the drawer can be scrolled by keyboard. */}
        <ul className="checks" aria-label="Invariants" tabIndex={0}>
          {checks.map((c) => (
            <CheckRow key={c.id} check={c} broken={violation?.invariant === c.id} />
          ))}
        </ul>
      </Section>
    </HiddenByQuestion>
  );
}

function CheckRow({ check, broken }: { readonly check: InvariantCheckViewModel; readonly broken: boolean }) {
  const state = broken ? 'broken' : check.tried === 0 ? 'untried' : 'holds';
  const Icon = { broken: OctagonAlert, untried: CircleDashed, holds: Check }[state];
  const statusText = {
    broken: 'violated',
    untried: 'not checked yet',
    holds: check.tried === 1 ? 'checked once' : `checked ${formatInteger(check.tried)} times`,
  }[state];
  return (
    <li className="checks-row" data-state={state}>
      <Icon className="kit-icon" aria-hidden />
      <span className="checks-id mono">{check.id}</span>
      <span className="checks-title">{check.title === check.id ? '' : check.title}</span>
      <span className="checks-tried">{statusText}</span>
    </li>
  );
}

function ViolationDetails({ violation, name, at }: { readonly violation: Violation; readonly name: string; readonly at: number }) {
  const t = useTerms();
  const { invariant, event, nodes, says, facts } = violation;
  const slot = useMode().hasLog ? violation.slot : null;
  const where = [
    `event ${formatEventNumber(event)}`,
    ...(nodes.length === 0 ? [] : [nodes.map(formatAddress).join(', ')]),
    ...(slot === null ? [] : [`${t.slot.singular} ${slot}`]),
  ];
  const inspectSlot = (node: number | null): void => {
    if (slot !== null) selectItem({ kind: 'slot', slot, node });
    closeDrawerOnPhone();
  };
  const showViolation = (): void => {
    void goToViolation(violation);
    inspectSlot(nodes[0] ?? null);
  };
  return (
    <section className="kit-stack checks-broken" aria-label={`${name} is violated`}>
      <h3>
        <OctagonAlert className="kit-icon" aria-hidden />
        {`${name} is violated`}
      </h3>
      <p>{says}</p>
      <p className="kit-sentence">{where.join(' · ')}</p>
      <ol className="kit-stack checks-facts">
        {facts.map((fact, i) => (
          <li key={i}>
            <span aria-hidden>{i === 0 ? 'Fact 1' : 'Fact 2'}</span>
            {fact}
          </li>
        ))}
      </ol>
      {(invariant === 'I10' || invariant === 'I11') && (
        <p className="kit-sentence">
          This invariant is checked when a node sends a reply, so it can fail before the client receives the reply. The linearizability
          check below uses only replies that clients have received.
        </p>
      )}
      <div className="kit-actions">
        <Button
          size="sm"
          disabled={at === event + 1}
          tooltip={at === event + 1 ? 'You are viewing this event.' : 'Go to the event that violated the invariant'}
          onClick={showViolation}
        >
          {at === event + 1 ? 'Currently shown' : 'Go to the violation'}
        </Button>
        {slot !== null && (
          <Button size="sm" onClick={() => inspectSlot(null)}>
            Inspect {t.slot.singular} {slot}
          </Button>
        )}
      </div>
    </section>
  );
}
