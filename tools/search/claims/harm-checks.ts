// Checks of the claims about harms. They use the checker's own record of executions, choices and roles.
import type { Slot } from '../../../src/base/units.ts';
import type { Command } from '../../../src/consensus/entry.ts';
import type { HarmClaims } from '../../../src/core/claims/harm-claims.ts';
import type { Decision, Harm, HarmFields } from '../../../src/core/harm/harm.ts';
import { isSameCommand } from './client-checks.ts';
import { ensure, ensureEqual, ensureSameSet, isEqual } from './ensure.ts';
import type { Execution } from './executions.ts';
import { isKnownResult, lastWriteTo, missesResult, precedes } from './missed-writes.ts';
import { hasRole, isAlive, isWitness, valuesOf } from './nodes.ts';
import type { CommandRecord } from './run-record.ts';
import { includesEntry, type Checks, type Scene } from './scene.ts';

function recordOf(command: Command, scene: Scene): CommandRecord {
  const record = scene.run.command(command);
  ensure(record !== undefined, 'the command has not been sent');
  ensureEqual(command.operation, record.operation, 'operation');
  return record;
}

function ensureMissedWrite(harm: Harm<'missed-write'>, scene: Scene): void {
  const [read, earlier] = [recordOf(harm.read, scene), recordOf(harm.earlier, scene)];
  ensure(read.operation.op === 'get' && read.answer?.event === harm.event, 'no read gets its first reply in this event');
  const { message } = read.answer.reply;
  ensure(message.type === 'Reply' && message.mode !== 'stale', 'the read mode allows a stale result');
  ensureEqual([harm.result, harm.mode], [read.answer.result, message.mode], 'result');
  ensure(earlier.operation.key === read.operation.key, 'the keys differ');
  ensure(isKnownResult(earlier, scene) && precedes(earlier, read), 'no client knew of the write before the read');
  const known = 'value' in earlier.operation ? earlier.operation.value : (earlier.answer!.result.value ?? null);
  ensureEqual(harm.missedValue, known, 'missed value');
  ensure(missesResult(read, earlier, scene), 'the result reflects the write');
  if (!harm.isLost) return;
  const executions = scene.nodes.filter(isAlive).flatMap(({ id }) => scene.run.executions.onNode(id, scene.count));
  ensure(earlier.operation.op !== 'get' && !executions.some((e) => isSameCommand(e, earlier)), 'a running node has executed the write');
}

function ensureDiverged({ slot, key, groups }: HarmFields['diverged'], scene: Scene): void {
  const replicas = scene.nodes.filter((n) => n.status === 'up' && !isWitness(n) && n.appliedIndex === slot);
  ensureSameSet(
    groups.flatMap(({ nodes }) => nodes),
    replicas.map(({ id }) => id),
    'nodes',
  );
  ensure(new Set(groups.map(({ value }) => value)).size > 1, 'the nodes agree');
  for (const { nodes, value } of groups)
    for (const id of nodes) ensureEqual(value, new Map(valuesOf(scene.node(id))).get(key) ?? null, `value on n${id}`);
}

/** Returns what the node had executed before the second execution. */
function ensureRanTwice({ command, node, first, second }: Harm<'ran-twice'>, scene: Scene): Execution[] {
  const state = scene.run.executions.onNode(node, scene.count);
  const matches = (e: Execution, { slot, result }: typeof first): boolean =>
    isSameCommand(e, command) && isEqual([e.slot, e.result, e.operation], [slot, result, command.operation]);
  const position = state.findLastIndex((e) => matches(e, second));
  const isNew = !scene.run.executions.onNode(node, scene.count - 1).includes(state[position]!);
  ensure(position >= 0 && isNew, 'the node does not execute the command in this event');
  const earlier = state.slice(0, position);
  ensure(command.operation.op !== 'get' && first.result.ok !== false, 'the first execution changed nothing');
  ensure(
    earlier.some((e) => matches(e, first)),
    'there is no such earlier execution',
  );
  return earlier;
}

/** Returns the events that have made the decision. */
function ensureDecided(slot: Slot, { entry, ballot, declaredBy }: Decision, scene: Scene): number[] {
  const events =
    declaredBy === null
      ? scene.run.choices.chosen(slot, scene.count).flatMap((p) => (isEqual([p.entry, p.ballot], [entry, ballot]) ? p.chosenIn! : []))
      : scene.past
          .filter(({ actor, decided }) => actor === declaredBy && includesEntry(decided, { slot, entry }))
          .filter(({ before, after }) => [before, after].some((nodes) => hasRole(nodes[declaredBy - 1], 'leader', ballot)))
          .map(({ number }) => number);
  ensure(events.length > 0, declaredBy === null ? 'the entry is not chosen in that ballot' : 'the node has not declared the entry chosen');
  return events;
}

function ensureTwoChosen({ slot, first, second }: Harm<'two-chosen'>, scene: Scene): void {
  ensure(!isEqual(first.entry, second.entry), 'the entries are equal');
  const [firstEvents, secondEvents] = [ensureDecided(slot, first, scene), ensureDecided(slot, second, scene)];
  const isDeclaredNow = includesEntry(scene.event.decided, { slot, entry: second.entry });
  ensure(isDeclaredNow || secondEvents.includes(scene.event.number), 'the event does not decide the second entry');
  ensure(Math.min(...firstEvents) <= scene.event.number, 'the first entry comes later');
}

function ensureTwoLeaders({ ballot, nodes: [first, second] }: Harm<'two-leaders'>, { event, past }: Scene): void {
  const isElected = hasRole(event.after[second - 1], 'leader', ballot) && !hasRole(event.before[second - 1], 'leader', ballot);
  ensure(isElected, 'the second node is not elected in this event');
  ensure(
    first !== second && past.some(({ before }) => hasRole(before[first - 1], 'leader', ballot)),
    'the first node has not led that term',
  );
}

function ensureHarm({ harm, overwritten, events }: HarmClaims['harm'] & { readonly events: readonly number[] }, now: Scene): void {
  ensureEqual(events, [harm.event], 'event');
  const scene = now.after(harm.event);
  switch (harm.kind) {
    case 'missed-write':
      return ensureMissedWrite(harm, scene);
    case 'diverged':
      return ensureDiverged(harm, scene);
    case 'ran-twice': {
      const previous = lastWriteTo(harm.command.operation.key, ensureRanTwice(harm, scene));
      return overwritten && ensureEqual(overwritten, previous?.operation, 'overwritten write');
    }
    case 'two-chosen':
      return ensureTwoChosen(harm, scene);
    case 'two-leaders':
      return ensureTwoLeaders(harm, scene);
  }
}

export const HARM_CHECKS: Checks<keyof HarmClaims> = {
  harm(claim, scene) {
    ensureHarm(claim, scene);
    if (claim.harm.kind === 'diverged') ensureDiverged(claim.harm, scene);
  },
  'past-harm': ensureHarm,
  diverged(claim, scene) {
    scene.ensureSupport(claim);
    ensureDiverged(claim, scene);
  },
};
