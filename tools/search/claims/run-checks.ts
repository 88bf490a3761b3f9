// Checks of the claims about the run as a whole.
import type { RunClaims } from '../../../src/core/claims/run-claims.ts';
import type { Violation } from '../../../src/core/sim/events.ts';
import { highestLogSlot } from '../../../src/core/sim/protocol/reader.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet } from './ensure.ts';
import { checkpointIn } from './executions.ts';
import {
  electoratesOf,
  hasRole,
  isAbove,
  isQuorum,
  isWitness,
  quorumsIntersect,
  repliesBeforeSync,
  valuesOf,
  knownEntryOf,
  type NodeView,
} from './nodes.ts';
import type { Checks, Scene } from './scene.ts';
import { USER_CLIENT_ID } from '../../../src/base/units.ts';
import type { SlotEntry } from '../../../src/core/claims/parts.ts';

export function violationOf(claim: { readonly events: readonly number[] }, scene: Scene): Violation {
  const { number } = scene.eventOf(claim).event;
  const { violation } = scene.run;
  ensure(violation?.event === number, 'the event violates no invariant');
  return violation;
}

function isFenced(leader: NodeView, scene: Scene): boolean {
  const nodes = scene.nodes.filter((n) => !isAbove(n.promised, leader.ballot)).map((n) => n.id);
  return !isQuorum({ nodes, electorates: electoratesOf(leader, 'proposal', leader.commitIndex + 1) });
}

export const RUN_CHECKS: Checks<Exclude<keyof RunClaims, 'rule-skipped'>> = {
  conditions(claim, scene) {
    const { lossPpm, duplicatePpm, nodeSyncMicros } = scene.run.header.config;
    const clients = new Set(scene.world.sessions.map(({ client }) => client).filter((client) => client !== USER_CLIENT_ID)).size;
    scene.ensureSupport(claim);
    ensureEqual([claim.lossPpm, claim.duplicatePpm, claim.clients], [lossPpm, duplicatePpm, clients], 'rates and clients');
    ensureSameSet(
      claim.witnesses,
      scene.nodes.filter(isWitness).map((n) => n.id),
      'witnesses',
    );
    ensureEqual(claim.hasLeases, scene.config.leaseMicros > 0, 'leases');
    for (const { node, micros } of claim.disks) ensureEqual(micros, nodeSyncMicros[node - 1], `fsync latency of n${node}`);
  },
  unsafe(claim, scene) {
    const { config } = scene;
    scene.ensureSupport(claim);
    ensureEqual(claim.protocol, config.protocol, 'protocol');
    const settings = [
      ...(repliesBeforeSync(config) ? ['replies-before-sync'] : []),
      ...(quorumsIntersect(config) ? [] : ['disjoint-quorums']),
    ];
    ensureEqual(claim.causes.toSorted(), [...config.switches, ...settings].sort(), 'causes');
    ensureList(claim.causes, 'causes');
  },
  routine({ events, slots, commands, isChosen }, scene) {
    const decided = events.flatMap((n) => {
      const entries = scene.run.events[n]!.decided.filter((e) => slots.includes(e.slot));
      ensure(entries.length > 0, `no leader decides on one of the slots in event ${n}`);

      return entries;
    });
    const wasEarly = events.some((n) => scene.run.events[n]!.decided.some((e) => !scene.after(n).isChosen(e)));
    ensure(isChosen ? decided.every((e) => scene.isChosen(e)) : wasEarly, `really chosen: found ${!isChosen}`);
    const bySlot = new Map(decided.map((e) => [e.slot, e.entry]));
    ensureSameSet(slots, bySlot.keys(), 'slots');
    const counts = [...bySlot.values()].map((entry) => (entry.type === 'commands' ? entry.commands.length : 0));
    ensureEqual(
      commands,
      counts.reduce((a, b) => a + b, 0),
      'commands',
    );
    ensure(commands > 0, 'the slots hold no command');
  },
  'time-passes'(claim, scene) {
    const [first, ...others] = claim.events;
    scene.ensureSupport({ events: others });
    ensureEqual(claim.micros, scene.event.at - scene.run.events[first!]!.at, 'time');
  },
  summary(claim, scene) {
    scene.ensureSupport(claim);
    const { journal } = scene.run;
    const script = journal.findLast((entry) => entry.event < scene.count)?.script;
    if (claim.endsChapter === true) ensure(script?.isChapter === true && script.stageEnds.at(-1) === scene.count, 'no chapter ends here');
    else
      ensure(
        journal.every((entry) => entry.event < scene.count),
        'the run has a later input',
      );
    const leaders = scene.nodes.filter((n) => !scene.config.oneValue && !scene.config.rules && n.status === 'up' && hasRole(n, 'leader'));
    const highest = leaders.find((n) => leaders.every((other) => !isAbove(other.ballot, n.ballot)));
    ensureEqual(
      claim.leader,
      highest === undefined || isFenced(highest, scene) ? null : { node: highest.id, ballot: highest.ballot },
      'leader',
    );
    const harms = [...scene.siblings('diverged').map(({ kind }) => kind), ...scene.siblings('past-harm').map(({ harm }) => harm.kind)];
    ensure(claim.harm === undefined || claim.harm === harms[0], 'the step describes no such harm');
    ensure(claim.awaitsDelivery !== true || scene.world.flights().some(({ waits }) => waits === true), 'no message waits for delivery');
    if (claim.chosen !== undefined) {
      ensure(
        claim.chosen.every((entry) => scene.isChosen(entry)),
        'an entry is not chosen',
      );
      const { afterSlot = 0 } = claim;
      const checkpoints = (scene.run.header.disks ?? []).flat().map(({ record }) => checkpointIn(record)?.index ?? 0);
      ensureEqual(afterSlot, Math.max(0, ...checkpoints), 'initial checkpoint');
      const slots = Array.from({ length: highestLogSlot(scene.world) }, (_, i) => i + 1).slice(afterSlot);
      const chosenSlots = slots.filter((slot) => scene.run.choices.chosen(slot, scene.count).length > 0);
      ensureSameSet(
        claim.chosen.map(({ slot }) => slot),
        chosenSlots,
        'chosen slots',
      );
    }
    if (claim.endsChapter === true) return; // The next chapter may follow at once.
    if (scene.siblings('run-ended').some(({ violation }) => violation !== null)) return; // Such a summary does not say that the run has settled.
    const change = scene.undisturbedFuture.find(
      ({ before, after, decided }) => decided.length > 0 || after.some((n, i) => hasRole(n, 'leader') !== hasRole(before[i], 'leader')),
    );
    ensure(change === undefined, `“has settled”: the leader or the log changes in event ${change?.number}`);
  },
  agreed(claim, scene) {
    const { nodes, slot, values } = claim;
    scene.ensureSupport(claim);
    if (slot === 0)
      ensure(!scene.nodes.some((n) => n.status === 'up' && !isWitness(n) && n.appliedIndex > 0), 'a running node has applied an entry');
    else ensureList(nodes, 'nodes');
    for (const node of nodes.map((id) => scene.node(id))) {
      ensure(node.status === 'up' && node.appliedIndex === slot, `n${node.id} is ${node.status} and has applied ${node.appliedIndex}`);
      ensure(!isWitness(node), `n${node.id} is a witness`);
      if (values !== null) ensureEqual(values, valuesOf(node), `values of n${node.id}`);
    }
  },
  'passed-over'(claim, scene) {
    const node = scene.node(claim.node);
    scene.ensureSupport(claim);
    ensureEqual(claim.entry, knownEntryOf(node, claim.slot), 'entry');
    const isExecuted = scene.run.executions.onNode(node.id, scene.count).some(({ slot }) => slot === claim.slot);
    ensure(node.appliedIndex > claim.slot && !isExecuted, 'the node has not skipped the slot');
  },
  'not-current'(claim, scene) {
    const { behind, stopped } = claim;
    scene.ensureSupport(claim);
    ensureList([...behind, ...stopped], 'nodes');
    const furthest = Math.max(...scene.nodes.filter((n) => n.status === 'up').map((n) => n.appliedIndex));
    for (const id of behind) ensure(scene.node(id).status === 'up' && scene.node(id).appliedIndex < furthest, `n${id} is not behind`);
    for (const id of stopped) ensure(scene.node(id).status !== 'up', `n${id} is up`);
  },
  pending(claim, scene) {
    const commands = claim.commands.map((ref) => scene.command(ref));
    scene.ensureSupport(claim, ({ number }) => commands.some((c) => c.requests.some((m) => m.sentIn === number)));
    ensureList(
      commands.map((c) => `${c.session} ${c.sequence}`),
      'commands',
    );
    ensure(!commands.some((c) => scene.isAnswered(c)), 'a command has its reply');
  },
  'went-on'({ invariant, slot, events }, { run, count }) {
    ensure(run.violation !== null && run.violation.event < count, 'the run has violated no invariant yet');
    ensureEqual([invariant, slot, events], [run.violation.invariant, run.violation.slot, [run.violation.event]], 'violation');
  },
  violation(claim, scene) {
    ensureEqual([claim.violation, claim.events], [scene.run.violation, [claim.violation.event]], 'violation');
    if (claim.unchosen !== undefined) {
      const command = scene.command(claim.unchosen);
      const hasCommand = ({ entry }: SlotEntry): boolean =>
        entry.type === 'commands' && entry.commands.some((x) => scene.run.command(x) === command);
      ensure(scene.repliesTo(command) && scene.event.actor === claim.violation.nodes[0], 'the node does not answer that command');
      ensure(!scene.run.choices.all().some((proposal) => hasCommand(proposal) && scene.isChosen(proposal)), 'the command is chosen');
      const { slot } = claim.unchosen;
      ensure(
        slot === undefined || scene.run.choices.all().some((p) => p.slot === slot && hasCommand(p)),
        'the command is not proposed there',
      );
    }
    if (claim.repeated === undefined) return;
    const command = scene.command(claim.repeated);
    const state = scene.run.executions.onNode(scene.event.actor, scene.count).filter((x) => scene.run.command(x) === command);
    const isRepeated = state.length > 1 && state.some(({ slot }) => slot === claim.violation.slot);
    ensure(claim.violation.invariant === 'I8' && isRepeated, 'that command is not repeated');
  },
};
