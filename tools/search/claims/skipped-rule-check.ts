// Checks the claim that a missing rule would have helped at an event, by replaying the run from its start with the rule restored.
import type { EventNumber } from '../../../src/base/units.ts';
import { Moment } from '../../../src/core/history/moment.ts';
import type { AnyEventRecord } from '../../../src/core/sim/events.ts';
import { ensure, ensureEqual } from './ensure.ts';
import type { RunRecord } from './run-record.ts';
import { typeOf, type Checks } from './scene.ts';

const MAX_EVENTS_TO_VIOLATION = 1_025;
const EVENTS_PAST_VIOLATION = 64;

/** Executes `events` events, with the switch off from event `from` on. Inputs after `lastInput` are left out. */
function replay(
  { header, journal }: RunRecord,
  ruleSwitch: string,
  from: EventNumber,
  events: EventNumber,
  lastInput = events,
): { readonly records: readonly AnyEventRecord[]; readonly failure: EventNumber | null } {
  const { world, checks } = Moment.first(header);
  const inputs = new Map(journal.filter((e) => e.event <= lastInput).map((e) => [e.event, e]));
  const records: AnyEventRecord[] = [];
  try {
    for (let n = 0; n < events; n++) {
      if (n === from) {
        world.config = { ...world.config, switches: world.config.switches.filter((name) => name !== ruleSwitch) };
        world.applySettings();
      }
      const entry = inputs.get(n);
      const record = entry ? world.apply(entry.input, Math.max(world.now, Math.min(entry.at, world.nextAt() ?? entry.at))) : world.step();
      if (record === null) break;
      records.push(record);
      if (checks.observe(record, world) !== null) return { records, failure: n };
    }
  } catch {
    return { records, failure: world.events };
  }
  return { records, failure: null };
}

const refuses = ({ sent }: AnyEventRecord): boolean =>
  sent.some(
    ({ message: m }) => m.type === 'Reject' || (m.type === 'Vote' && !m.granted) || (m.type === 'AppendReply' && m.refused !== null),
  );

export const SKIPPED_RULE_CHECK: Checks<'rule-skipped'> = {
  'rule-skipped'(claim, scene) {
    const { ruleSwitch, node, received, unsent } = claim;
    const { run, event } = scene;
    ensureEqual(claim.events, [event.number], 'events');
    ensureEqual(claim.protocol, scene.config.protocol, 'protocol');
    ensure(scene.config.switches.includes(ruleSwitch), 'the switch is off');
    ensureEqual(node, scene.nodes.some((n) => n.id === event.actor) ? event.actor : null, 'node');
    if (received !== null) scene.ensureHandled([received]);
    const violation = replay(run, ruleSwitch, Infinity, event.number + MAX_EVENTS_TO_VIOLATION).failure;
    ensure(violation !== null && violation >= event.number, 'no violation follows');
    const restoredAt = (from: EventNumber) => replay(run, ruleSwitch, from, violation + EVENTS_PAST_VIOLATION + 1, violation);
    const { records, failure } = restoredAt(event.number);
    ensure(failure === null, 'the rule does not help at this event');
    ensure(restoredAt(event.number + 1).failure !== null, 'the rule would still help after this event');
    const withRule = records[event.number]!;
    scene.ensureSent(unsent, (m) => !withRule.sent.some((f) => typeOf(f.message) === typeOf(m.message)));
    ensure(!claim.wouldRefuse || (refuses(withRule) && !refuses(event)), 'the rule does not make the node refuse');
  },
};
