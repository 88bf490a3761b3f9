// The board during a question. The page, the projector, slides, video and print all draw the scene that `withoutAnswers` returns.
import type { Frame, NodeViewModel } from '../frame.ts';
import { NO_DIAGNOSIS } from '../load/load-frame.ts';
import type { BoardScene } from './board-scene.ts';
import type { Step } from './step.ts';
import { CONCLUSIONS, type Conclusion } from '../../history/question-conclusions.ts';

/**
 * Removes the given conclusions, and with any of them the harms, the named limit of the load, and the brackets, which tell who leads, what it has
 * proposed, and whether its next write needs a Prepare. Roles, logs and disks always stay, because questions start from them.
 */
export function withoutAnswers(scene: BoardScene, hidden: readonly Conclusion[] = CONCLUSIONS): BoardScene {
  const { frame } = scene;
  const { board, sides } = frame;
  const hidesQuorums = hidden.includes('quorums');
  return {
    ...scene,
    hidesAnswers: hidden.length > 0,
    hidden,
    ...(hidden.length > 0 && { moves: [] }),
    frame: {
      ...frame,
      leader: hidesQuorums ? null : frame.leader,
      ...(hidden.length > 0 && { brackets: undefined, answers: frame.answers.map((answer) => ({ ...answer, harm: undefined })) }),
      nodes: frame.nodes.map((node) => nodeWithoutAnswers(node, hidden)),
      ...(hidesQuorums && sides && { sides: sides.map((side) => ({ ...side, quorums: null })) }),
      ...(board?.load && hidden.length > 0 && { board: { ...board, load: { ...board.load, diagnosis: NO_DIAGNOSIS } } }),
    },
    ...(hidden.includes('decisions') && withoutDecisions(scene)),
  };
}

function nodeWithoutAnswers(node: NodeViewModel, hidden: readonly Conclusion[]): NodeViewModel {
  const { values, firstQueued, ...rest } = node;
  // That a request is queued is also the leader's decision about it.
  const hidesQueue = hidden.includes('waiting') || hidden.includes('decisions');
  return {
    ...rest,
    ...(values && !hidden.includes('state') && { values }),
    ...(firstQueued && !hidesQueue && { firstQueued }),
    ...(node.oneValue && {
      oneValue: {
        ...node.oneValue,
        ...(hidden.includes('state') && { decision: null }),
        ...(hidden.includes('decisions') && { proposed: null }),
        ...(hidden.includes('quorums') && { votes: null }),
      },
    }),
    ...(hidden.includes('timers') && { timeout: null }),
    ...(hidden.includes('waiting') && { disk: { ...node.disk, held: [], heldCount: 0 } }),
  };
}

/**
 * A new leader proposes in the event of its election, so every step of that event has the proposals in its state. The plain state cannot
 * hide the messages that carry them, so a step takes its place.
 */
function withoutDecisions({ frame, step }: BoardScene): Pick<BoardScene, 'step' | 'newLeader'> {
  const electionStep = findElectionStep(frame);
  const shown = step ?? electionStep;
  if (shown === null) return { step: null };
  const { takeover } = shown;
  const newLeader = takeover?.leader ?? (electionStep === null ? undefined : electionStep.nodes[0]);
  const messages = (shown.messages ?? []).filter(({ fate }) => newLeader === undefined || fate !== 'sent');
  return {
    step: { ...shown, captions: {}, messages, ...(takeover && { takeover: { ...takeover, proposals: [] } }) },
    ...(newLeader !== undefined && { newLeader }),
  };
}

/** Returns the frame's step if its event elects a leader. */
function findElectionStep({ event, board }: Frame): Step | null {
  if (board?.recentStep?.event !== event) return null;
  return [...board.earlier, board.recentStep].some((step) => step.event === event && step.role === 'election') ? board.recentStep : null;
}
