// Checks the claim that a missing rule would have helped at an event, by replaying the run from its start with the rule restored.
import type { EventNumber } from '../../../src/base/units.ts';
import { Moment } from '../../../src/core/history/moment.ts';
import type { AnyEventRecord } from '../../../src/core/sim/events.ts';
import { ensure, ensureEqual, isEqual } from './ensure.ts';
import type { RunRecord } from './run-record.ts';
import { typeOf, ballotOf, entriesIn, includesEntry, votesWrittenIn, type Checks, type Scene } from './scene.ts';
import type { UnsafeAction } from '../../../src/core/claims/run-claims.ts';
import type { SlotEntry } from '../../../src/core/claims/parts.ts';
import { hasRole, isSameBallot, knownEntryOf } from './nodes.ts';
import { restarts, startsCampaign } from './rounds.ts';
import { checkpointIn } from './executions.ts';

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

function takesAction(action: UnsafeAction, scene: Scene): boolean {
  const { event } = scene;
  if (action.type === 'restart') return restarts(event.input, event.actor);
  const [before, after] = [scene.previous.node(event.actor), scene.node(event.actor)];
  switch (action.type) {
    case 'retry-fsync':
      return after.sim.disk.unwritten.length > before.sim.disk.unwritten.length;
    case 'support': {
      const { from } = scene.ensureHandled();
      const isSecondVote = isSameBallot(before.promised, after.promised) && ![0, from].includes(before.votedFor);
      return (
        action.isSecondVote === isSecondVote &&
        scene.responsesTo(from).some((m) => m.type === 'Promise' || (m.type === 'Vote' && m.granted))
      );
    }
    case 'campaign':
      return startsCampaign(event, after.id) && isSameBallot(after.ballot, action.ballot);
    case 'lead':
      return hasRole(after, 'leader', action.ballot) && !hasRole(before, 'leader', action.ballot);
    case 'checkpoint':
      return [before.state.taking, after.state.taking, ...event.written.map((row) => checkpointIn(row.record))].some(
        (x) => x?.index === action.slot,
      );
    case 'propose': {
      const proposed = [...votesWrittenIn(event), ...event.messages.flatMap(({ message }) => entriesIn(message))];
      return hasRole(after, 'leader') && action.entries.every((entry) => includesEntry(proposed, entry));
    }
    case 'apply':
      return action.entries.every(
        ({ slot, entry }) => slot > before.appliedIndex && slot <= after.appliedIndex && isEqual(knownEntryOf(after, slot) ?? entry, entry),
      );
    case 'store': {
      const { message } = scene.ensureHandled();
      const isStored = (entry: SlotEntry): boolean =>
        includesEntry(votesWrittenIn(event), entry) && entriesIn(message).some((sent) => isEqual(sent.entry, entry.entry));
      const keepsPromise = action.promised === undefined || isSameBallot(before.promised, after.promised);
      return action.entries.every(isStored) && keepsPromise && isSameBallot(action.promised ?? ballotOf(message), after.promised);
    }
    case 'send':
      return event.messages.includes(scene.message(action.message));
    case 'reply':
      return scene.repliesTo(scene.command(action.command));
  }
}

export const SKIPPED_RULE_CHECK: Checks<'rule-skipped'> = {
  'rule-skipped'(claim, scene) {
    const { ruleSwitch, node, received, unsent } = claim;
    const { run, event } = scene;
    ensureEqual(claim.events, [event.number], 'events');
    ensureEqual(claim.protocol, scene.config.protocol, 'protocol');
    ensure(scene.config.switches.includes(ruleSwitch), 'the switch is off');
    ensureEqual(node, scene.nodes.some((n) => n.id === event.actor) ? event.actor : null, 'node');
    if (received !== null) scene.ensureHandled([received]);
    ensure(claim.action === undefined || takesAction(claim.action, scene), `the node does not ${claim.action?.type} in this way`);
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
