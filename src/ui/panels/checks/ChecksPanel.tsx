// Shows which invariants hold at the playhead, how often each was evaluated, and the two conflicting facts of a violation.
import { Check, CircleDashed, OctagonAlert } from 'lucide-react';
import { seekToEvent, selectItem } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import type { Violation } from '../../../core/sim/events.ts';
import type { InvariantCheckViewModel } from '../../../core/view/frame.ts';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { formatInteger, formatAddress } from '../../../base/units.ts';
import { Section } from '../../kit/Panel.tsx';
import { closeDrawerOnPhone } from '../../kit/layout-mode.ts';
import { useProtocolTexts } from '../../state/protocol-texts.ts';
import { capitalize } from '../../../base/format.ts';
import { HistoryCheck } from './HistoryCheck.tsx';
import './checks.css';

export function ChecksPanel() {
  const frame = useRunState((s) => s.frame);
  if (frame === null || frame.checks.length === 0)
    return (
      <EmptyState icon={CircleDashed} title="Nothing has been checked yet" text="The checks run at every event: play, and they begin." />
    );
  const { checks, violation } = frame;
  const tried = checks.reduce((sum, c) => sum + c.tried, 0);
  return (
    <>
      {violation !== null && <ViolationDetails violation={violation} at={frame.event} />}
      <HistoryCheck at={frame.event} />
      <Section title={violation === null ? `All ${checks.length} hold` : 'All of them'} note={`${formatInteger(tried)} tries`}>
        <p className="kit-sentence">
          They stand outside the protocol: they see messages, disks and replies, never what a node believes of itself. The run stops at the
          event that breaks one.
        </p>
        {/* Focusable, so that the drawer can be scrolled by keyboard. */}
        <ul className="checks" aria-label="Checks" tabIndex={0}>
          {checks.map((c) => (
            <CheckRow key={c.id} check={c} broken={violation?.invariant === c.id} />
          ))}
        </ul>
      </Section>
    </>
  );
}

function CheckRow({ check, broken }: { readonly check: InvariantCheckViewModel; readonly broken: boolean }) {
  const state = broken ? 'broken' : check.tried === 0 ? 'untried' : 'holds';
  const Icon = { broken: OctagonAlert, untried: CircleDashed, holds: Check }[state];
  const statusText = {
    broken: 'broken',
    untried: 'nothing to check so far',
    holds: check.tried === 1 ? 'tried once' : `tried ${formatInteger(check.tried)} times`,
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

function ViolationDetails({ violation, at }: { readonly violation: Violation; readonly at: number }) {
  const t = useProtocolTexts();
  const { invariant, event, nodes, slot, says, facts } = violation;
  const where = [
    `event ${formatInteger(event)}`,
    ...(nodes.length === 0 ? [] : [nodes.map(formatAddress).join(', ')]),
    ...(slot === null ? [] : [`${t.slot} ${slot}`]),
  ];
  return (
    <section className="kit-stack checks-broken" aria-label={`${invariant} does not hold`}>
      <h3>
        <OctagonAlert className="kit-icon" aria-hidden />
        {invariant} does not hold
      </h3>
      <p>{says}</p>
      <p className="kit-sentence">{where.join(' · ')}</p>
      <ol className="kit-stack checks-facts">
        {facts.map((fact, i) => (
          <li key={i}>
            <span aria-hidden>{i === 0 ? 'One fact' : 'The other'}</span>
            {fact}
          </li>
        ))}
      </ol>
      {(invariant === 'I10' || invariant === 'I11') && (
        <p className="kit-sentence">
          This check watches the answers as nodes give them, so it may speak before a client has heard one. The whole history below holds
          what clients have heard.
        </p>
      )}
      <div className="kit-actions">
        <Button
          size="sm"
          disabled={at === event + 1}
          tooltip={at === event + 1 ? 'This is the moment shown.' : 'To the moment just after that event'}
          onClick={() => {
            void seekToEvent(event + 1);
            if (slot !== null) selectItem({ kind: 'slot', slot, node: nodes[0] ?? null });
            closeDrawerOnPhone();
          }}
        >
          {at === event + 1 ? 'Shown now' : 'Show it'}
        </Button>
        {slot !== null && (
          <Button
            size="sm"
            onClick={() => {
              selectItem({ kind: 'slot', slot, node: null });
              closeDrawerOnPhone();
            }}
          >
            {capitalize(t.slot)} {slot} in detail
          </Button>
        )}
      </div>
    </section>
  );
}
