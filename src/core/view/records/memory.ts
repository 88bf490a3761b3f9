// What a node has in memory, in words. During a recovery, it is what the node has restored so far.
import { nodeName, phrase } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { isNodeDown, type BoardScene } from '../board/board-scene.ts';
import { hides } from '../board/conclusions.ts';
import { formatPromise, listValueWordings, type Label } from '../board/draw-cell.ts';
import { replayOf, withRestoredMemory } from '../board/replay-state.ts';
import type { StoredPromise } from '../disk-contents.ts';
import type { NodeViewModel } from '../frame.ts';
import { toBallotViewModel } from '../labels.ts';
import { shownVoteOf } from '../one-value/draw-table.ts';

/** Returns the lines of a node's memory. The first ones matter most, and what a recovery has just restored is bold. */
export function wordMemory(scene: BoardScene, node: NodeViewModel): Label[] {
  const { colors: c, hidesBallots = false } = scene;
  const replay = replayOf(scene, node.id);
  if (replay === undefined && isNodeDown(node))
    return [{ wordings: [node.status === 'crashed' ? 'lost' : 'stopped'], color: c.bad, isBold: true }];
  const promise = hidesBallots ? [] : wordPromise(scene, node);
  const state = node.oneValue === undefined ? wordAppliedState(scene, node) : wordOneValueState(scene, node);
  const lines = replay?.cursor?.action === 'promise' ? [...promise, ...state] : [...state.slice(0, 1), ...promise, ...state.slice(1)];
  return lines.length > 0 ? lines : [{ wordings: ['empty'], color: c.ink3 }];
}

function findPromise(scene: BoardScene, { id, promised, votedFor }: NodeViewModel): StoredPromise | null {
  const replay = replayOf(scene, id);
  if (replay === undefined) return promised && { ballot: promised, ...(votedFor !== undefined && { votedFor }) };
  const { promise } = replay.memory;
  const ballot = promise && toBallotViewModel(promise.ballot);
  return ballot && { ...promise, ballot };
}

function wordPromise(scene: BoardScene, node: NodeViewModel): Label[] {
  const promise = findPromise(scene, node);
  if (promise === null) return [];
  const { ballot, votedFor } = promise;
  const terms = termsOf(scene.frame.config);
  const isProposer = (node.oneValue?.role ?? node.membership) === 'proposer';
  const full = votedFor
    ? `${ballot.text}, voted ${nodeName(votedFor)}`
    : `${isProposer ? terms.ballot.singular : terms.promised.label} ${ballot.text}`;
  const isBold = replayOf(scene, node.id)?.cursor?.action === 'promise';
  return [{ wordings: [full, formatPromise(promise), ballot.text], color: isBold ? scene.colors.ink : scene.colors.ink2, isBold }];
}

function wordAppliedState(scene: BoardScene, node: NodeViewModel): Label[] {
  const { frame, colors: c } = scene;
  if (hides(scene, 'state')) return [{ wordings: ['?'], color: c.ink3 }];
  if (node.witness === true) return [{ wordings: ['no state', 'none'], color: c.ink3 }];
  const replay = replayOf(scene, node.id);
  const { values, appliedIndex } = withRestoredMemory(scene, node);
  const isRestored = replay?.cursor?.action === 'apply' || replay?.cursor?.action === 'checkpoint';
  const { slot } = termsOf(frame.config);
  return [
    values === undefined || values.count === 0
      ? { wordings: ['no values'], color: c.ink3 }
      : { wordings: listValueWordings(values.first, values.count), color: c.ink, isBold: isRestored },
    ...(appliedIndex === 0 ? [] : [{ wordings: [`up to ${slot.singular} ${appliedIndex}`, `up to ${appliedIndex}`], color: c.ink2 }]),
  ];
}

function wordOneValueState(scene: BoardScene, node: NodeViewModel): Label[] {
  const replay = replayOf(scene, node.id);
  if (replay !== undefined) return [];
  const { decision, wanted, role } = node.oneValue!;
  const { text, ballot } = shownVoteOf(scene, node);
  const vote = role === 'acceptor' && ballot !== null && text;
  const lines = [
    decision && [`${decision} is chosen`, `${decision} chosen`],
    vote && [`${phrase('voted for')} ${vote}`, `${termsOf(scene.frame.config).voted} ${vote}`, vote],
    wanted && [`wants ${wanted}`],
  ];
  return lines.flatMap((wordings) => (wordings ? [{ wordings, color: scene.colors.ink }] : []));
}
