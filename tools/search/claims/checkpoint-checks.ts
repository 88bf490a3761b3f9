// Checks of the claims about checkpoints.
import type { NodeId, Slot } from '../../../src/base/units.ts';
import type { CheckpointClaims } from '../../../src/core/claims/checkpoint-claims.ts';
import { entryInRecord, rowsErasedIn } from './disk-checks.ts';
import { ensureLogIsRepaired } from './predictions.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, range } from './ensure.ts';
import { checkpointIn } from './executions.ts';
import { diskRowsOf, isWitness, syncedRecordsOf, voteOf, writtenRecordsOf } from './nodes.ts';
import { restarts } from './rounds.ts';
import type { RunEvent } from './run-record.ts';
import type { Checks, Scene } from './scene.ts';
import { ensureNoSyncedCheckpoint } from './setting-checks.ts';

const newestCheckpointIn = (holders: readonly object[]): Slot => Math.max(0, ...holders.map((holder) => checkpointIn(holder)?.index ?? 0));

const lostCheckpointOf = (node: NodeId, scene: Scene): Slot =>
  newestCheckpointIn(rowsErasedIn(scene.event, node, scene).map(({ record }) => record));

const savesCheckpoint = ({ actor, notes }: RunEvent, node: NodeId, slot: Slot): boolean =>
  actor === node && notes.some((note) => note.kind === 'checkpoint' && note.stage === 'saved' && note.index === slot);

export const CHECKPOINT_CHECKS: Checks<keyof CheckpointClaims> = {
  checkpoint(claim, scene) {
    const { slot } = claim;
    const now = scene.eventOf(claim, claim.node);
    const node = now.node(claim.node);
    const isSaved = [now.event.handled?.message, ...now.event.written.map((row) => row.record)].some(
      (m) => m && checkpointIn(m)?.index === slot,
    );
    ensure(!isWitness(node), 'a witness has no state to save');
    ensure(isSaved, `the event saves no checkpoint of slot ${slot}`);
    const checkpoint = writtenRecordsOf(node)
      .map(checkpointIn)
      .findLast((c) => c?.index === slot);
    ensure(checkpoint !== undefined, 'the checkpoint is not on disk');
    const values = checkpoint.state.items.flatMap(([key, value]) => (value === null ? [] : [[key, value]]));
    if (claim.values !== null) ensureEqual(claim.values, values, 'values');
    ensureEqual(claim.appliedIndex, node.appliedIndex < slot ? node.appliedIndex : undefined, 'last applied slot');
    ensureEqual(claim.isTruncated, node.state.log.floor >= slot, 'truncated');
    if (claim.notAwaited !== undefined) ensureNoSyncedCheckpoint(claim.notAwaited, slot, now);
  },
  'checkpoint-sent'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const sent = now.ensureSent(claim.messages, ({ to, message }) => to === claim.to && checkpointIn(message)?.index === claim.slot);
    ensure(sent.length > 0 && claim.to !== claim.node, 'the node sends no checkpoint');
    const { state, paxos } = now.node(claim.node);
    const floor = Math.max(state.log.floor, paxos?.installing?.index ?? 0);
    const request = now.event.handled?.message;
    ensure(
      !claim.isAsked || (request?.type === 'CatchUpRequest' && now.event.handled?.from === claim.to),
      'the node handles no such request',
    );
    const isNeeded = request?.type === 'CatchUpRequest' ? request.fromSlot <= floor : floor > 0;
    ensure(isNeeded, `n${claim.node} has the entries after slot ${floor} in its log`);
  },
  'checkpoint-installed'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const { from, message } = now.ensureHandled(claim.messages);
    ensureEqual([claim.from, claim.slot], [from, checkpointIn(message)?.index], 'checkpoint');
    const [before, after] = [now.previous.node(claim.node), now.node(claim.node)];
    ensureEqual(claim.isWitness, isWitness(after), 'is a witness');
    ensure(from !== claim.node && before.appliedIndex < claim.slot && after.appliedIndex >= claim.slot, 'the node does not install it');
  },
  'truncated-during-install'({ node, to, slot, events }, scene) {
    ensure(events.length === 2, 'the claim must cite the install and the next checkpoint');
    const [install, now] = [scene.after(events[0]!), scene.after(events[1]!)];
    const sent = install.ensureHandled();
    ensureEqual([node, to, slot], [sent.from, sent.to, checkpointIn(sent.message)?.index], 'installed checkpoint');
    ensure(install.previous.node(to).appliedIndex < slot && scene.node(to).appliedIndex === slot, `n${to} is not at that checkpoint`);
    const floorAt = (then: Scene): Slot => then.node(node).state.log.floor;
    const original = scene.run.messages.get(sent.copyOf ?? sent.id)!;
    ensure(floorAt(scene.after(original.sentIn)) <= slot && floorAt(now) > slot, `n${node} has not truncated its log again`);
    const answer = now.ensureHandled();
    ensure(answer.from === to && answer.to === node && answer.sentIn >= events[0]!, `n${node} handles no later message of n${to}`);
    const between = scene.run.events.slice(events[0], events[1]);
    ensure(!between.some(({ input }) => restarts(input, to)), `n${to} has restarted since`);
    const saving = between.find((event) => savesCheckpoint(event, to, slot));
    const { happening } = now.event;
    ensure(
      happening.kind === 'deliver' && happening.flight.sentAt <= (saving?.at ?? Infinity),
      `n${to} sent that message after the install`,
    );
  },
  'checkpoint-outdated'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensureEqual(claim.slot, checkpointIn(now.ensureHandled().message)?.index, 'slot of the checkpoint');
    for (const then of [now.previous, now]) ensureEqual(claim.appliedIndex, then.node(claim.node).appliedIndex, 'applied index');
    ensure(claim.slot <= claim.appliedIndex, 'the checkpoint has slots that the node has not applied');
  },
  'later-entries-kept'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensureEqual(claim.slot, checkpointIn(now.ensureHandled().message)?.index, 'slot of the checkpoint');
    const [before, after] = [now.previous.node(claim.node), now.node(claim.node)];
    const slots = range(claim.slot + 1, before.state.log.last());
    ensure(slots.length > 0 && after.state.log.floor <= claim.slot, 'the log has no entries directly after the checkpoint');
    for (const slot of slots) ensureEqual(voteOf(before, slot), voteOf(after, slot), `entry in slot ${slot}`);
  },
  'checkpoint-interrupted'(claim, scene) {
    const now = scene.eventOf(claim);
    ensureList(claim.nodes, 'nodes');
    for (const id of claim.nodes) {
      const before = now.previous.node(id);
      const isStopped = now.event.worldNotes.some((note) => note.kind === 'crashed' && note.node === id);
      ensure(isStopped, `the event does not stop n${id}`);
      ensureEqual(claim.slot, before.state.taking?.index, 'checkpoint in progress');
      ensure(newestCheckpointIn(diskRowsOf(before).map(({ record }) => record)) < claim.slot, `n${id} has written it`);
    }
  },
  'checkpoint-erased'(claim, scene) {
    const then = scene.eventOf(claim);
    ensure(
      then.event.worldNotes.some(({ kind }) => kind === 'crashed'),
      'the event is no crash',
    );
    ensureEqual(claim.slot, lostCheckpointOf(claim.node, then), 'lost checkpoint');
  },
  'truncated-records-lost'(claim, scene) {
    const now = scene.eventOf(claim);
    ensureList(claim.nodes, 'nodes');
    for (const id of claim.nodes) {
      const slot = lostCheckpointOf(id, now);
      ensure(slot > 0 && now.previous.node(id).state.log.floor > 0, `n${id} loses no checkpoint, or has not truncated its log`);
      const hasRecord = syncedRecordsOf(now.node(id)).some(
        (record) => record.type === 'promise' || (entryInRecord(record)?.slot ?? Infinity) <= slot,
      );
      ensure(!hasRecord, `n${id} still has a covered record`);
    }
  },
  'checkpoint-withheld'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    ensureEqual(claim.to, now.ensureHandled(claim.messages).from, 'sender');
    const last = now.sent(claim.node, claim.to).findLast(({ message }) => checkpointIn(message) !== undefined);
    ensure(last !== undefined && ['handled', 'lost'].includes(now.fateOf(last)), 'no checkpoint was sent, or it is in flight');
    ensure(now.node(claim.to).appliedIndex < now.node(claim.node).state.log.floor, 'the receiver needs no checkpoint');
    ensureLogIsRepaired(now, claim.node, claim.to, now.node(claim.node).state.log.floor);
  },
  'entry-skipped'(claim, scene) {
    const { slot, entry } = claim;
    const { state, appliedIndex } = scene.node(claim.node);
    scene.ensureSupport(claim);
    ensure(scene.isChosen(claim) && entry.type === 'commands', 'no such commands are chosen');
    ensure(Math.min(appliedIndex, newestCheckpointIn([state])) >= slot, 'the state and the checkpoint do not cover the slot');
    const lacksCommand = entry.commands.some(({ session, sequence }) => (state.machine.session(session)?.sequence ?? 0) < sequence);
    ensure(lacksCommand, 'the state includes the entry');
  },
  'checkpoint-round'(claim, scene) {
    const now = scene.eventOf(claim, claim.leader);
    const sent = now.ensureAllSent(claim.messages, ({ message }) => message.type === 'CheckpointAt' && message.index === claim.slot);
    ensure(sent.length > 0, 'the leader asks no node');
  },
  'checkpoint-round-ended'(claim, scene) {
    const { leader, slot } = claim;
    const now = scene.eventOf(claim, leader);
    const receivers = now
      .ensureAllSent(claim.messages, ({ message }) => message.type === 'Truncate' && message.index === slot)
      .map(({ to }) => to);
    ensure(receivers.length > 0 && now.node(leader).state.log.floor === slot, 'the leader ends no round at that slot');
    const lacking = receivers.filter((id) => !isWitness(now.node(id)) && newestCheckpointIn(syncedRecordsOf(now.node(id))) < slot);
    const witnesses = receivers.filter((id) => isWitness(now.node(id)) && now.node(id).state.log.floor < slot);
    ensureSameSet(claim.lacking, lacking, 'replicas without the checkpoint');
    ensureSameSet(claim.witnesses, lacking.length === 0 ? [] : witnesses, 'witnesses');
  },
};
