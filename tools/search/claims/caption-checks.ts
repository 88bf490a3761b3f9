// Checks what a story's fixed captions say beyond the claims of their steps.
import { ONE_VALUE_SLOT, valueOfEntry } from '../../../src/consensus/index.ts';
import type { ScriptMark } from '../../../src/core/sim/script-mark.ts';
import type { CaptionAssertion } from '../../../src/core/view/board/step.ts';
import type { Proposal } from './choices.ts';
import { ensure, isEqual, range } from './ensure.ts';
import { hasRole, knowsChosen, quorumSizeOf, voteOf } from './nodes.ts';
import { ballotOf, entriesIn, typeOf, type Scene } from './scene.ts';

type ScriptSubject = Pick<ScriptMark, 'node' | 'slot' | 'stageEnds'>;

const chosenIn = (scene: Scene, slot: number): readonly Proposal[] => scene.run.choices.chosen(slot, scene.count);

export const CAPTION_CHECKS: Readonly<Record<CaptionAssertion, (scene: Scene, subject: ScriptSubject) => void>> = {
  rules({ isSafe, config }) {
    ensure(isSafe && !config.battery, 'the run does not follow the rules');
    ensure(quorumSizeOf(config, config.nodes, 'both') === Math.floor(config.nodes / 2) + 1, 'a quorum is not a majority');
  },
  'all-follow'(scene) {
    const leader = scene.nodes.find((node) => hasRole(node, 'leader'))?.id ?? 0;
    for (const { id, status, state } of scene.nodes)
      ensure(status === 'up' && state.leader === leader && !scene.isCutEitherWay(leader, id), `n${id} gets no heartbeats`);
  },
  'command-applied'(scene) {
    const { message, operation } = scene.siblings('answered')[0]!;
    const { appliedIndex } = scene.node(message.from);
    const applied = range(1, appliedIndex).flatMap((slot) => chosenIn(scene, slot));
    ensure(
      applied.some(({ entry }) => entry.type === 'commands' && entry.commands.some((c) => isEqual(c.operation, operation))),
      'the sender has not applied the command',
    );
  },
  /** One leader has proposed all entries since the script’s setup, in one ballot. It has started no election since its first proposal. */
  'one-election'(scene, { stageEnds }) {
    const stepEnd = scene.claims[0]!.events.at(-1)! + 1;
    const sent = scene.run.events.slice(stageEnds[0], stepEnd).flatMap(({ messages }) => messages);
    const proposals = sent.filter(({ message }) => typeOf(message) === 'Accept' || typeOf(message) === 'AppendEntries');
    const slots = new Set(proposals.flatMap(({ message }) => entriesIn(message).map(({ slot }) => slot)));
    ensure(slots.size > 1, 'fewer than two entries have been proposed');
    const first = proposals[0]!;
    ensure(
      proposals.every(({ from, message }) => from === first.from && isEqual(ballotOf(message), ballotOf(first.message))),
      'the entries have different ballots',
    );
    const requests = sent.filter(({ message }) => message.type === 'Prepare' || message.type === 'RequestVote');
    ensure(!requests.some(({ from, sentIn }) => from === first.from && sentIn > first.sentIn), 'the leader has campaigned again');
  },
  'nothing-lost'(scene) {
    const leader = scene.nodes.filter((node) => hasRole(node, 'leader')).sort((a, b) => b.ballot.round - a.ballot.round)[0];
    ensure(leader !== undefined, 'no node leads');
    for (const slot of range(leader.state.log.floor + 1, Math.max(...scene.nodes.map(({ state }) => state.log.last())))) {
      const chosen = chosenIn(scene, slot);
      ensure(
        chosen.every(({ entry }) => isEqual(entry, chosen[0]!.entry)),
        `slot ${slot} has changed`,
      );
      ensure(
        chosen.length === 0 || knowsChosen(leader, slot) || isEqual(voteOf(leader, slot)?.entry, chosen[0]!.entry),
        `the leader lacks slot ${slot}`,
      );
    }
  },
  'only-leader-has-entry'(scene, { node, slot }) {
    const vote = voteOf(scene.node(node), slot);
    ensure(chosenIn(scene, slot).length === 0, 'the slot is chosen');
    for (const other of scene.nodes) ensure(other.id === node || !isEqual(voteOf(other, slot), vote), `n${other.id} has the entry`);
  },
  'no-op-unblocked'(scene, { slot }) {
    ensure(chosenIn(scene, slot)[0]?.entry.type === 'noop', 'no no-op is chosen');
    ensure(
      scene.nodes.some(({ appliedIndex }) => appliedIndex > slot),
      'the next slot is not applied',
    );
  },
  'other-entry-committed'(scene, { node, slot }) {
    const [old, [chosen]] = [voteOf(scene.node(node), slot), chosenIn(scene, slot)];
    ensure(old !== undefined && chosen !== undefined && !isEqual(old.ballot, chosen.ballot), 'the node has no outdated entry');
  },
  'node-down': (scene, { node }) => ensure(scene.node(node).status === 'crashed', 'the node is running'),
  'two-values-chosen'(scene) {
    ensure(new Set(chosenIn(scene, ONE_VALUE_SLOT).map(({ entry }) => valueOfEntry(entry))).size === 2, 'not two values are chosen');
  },
  'chosen-before-proposal'(scene) {
    const late = scene.past.find(({ input }) => input?.kind === 'propose' && input.value === 'milk');
    ensure(late !== undefined, 'no proposer wants milk');
    ensure(
      chosenIn(scene.after(late.number), ONE_VALUE_SLOT).some(({ entry }) => valueOfEntry(entry) === 'tea'),
      'tea was not chosen by then',
    );
  },
  'backoff-helped'(scene) {
    const choice = scene.after(Math.min(...chosenIn(scene, ONE_VALUE_SLOT).map((proposal) => proposal.chosenIn!)));
    ensure(
      choice.config.backoff && !choice.world.network.hasFaults && choice.nodes.every(({ status }) => status === 'up'),
      'backoff is off, or a fault has helped',
    );
  },
};
