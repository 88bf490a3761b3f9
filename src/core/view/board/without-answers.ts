// The board during a question.
import type { Frame, NodeViewModel } from '../frame.ts';
import { NO_DIAGNOSIS } from '../load/load-frame.ts';
import type { DiagramEvent, SpaceTimeData } from '../space-time/model.ts';
import type { BoardScene } from './board-scene.ts';
import type { Step } from './step.ts';
import { CONCLUSIONS, type Conclusion } from '../../history/question-conclusions.ts';

/**
 * Removes the given conclusions and all later events, and with any of them the named limit of the load. Roles, logs and disks always stay,
 * because questions start from them.
 */
export function withoutAnswers(scene: BoardScene, hidden: readonly Conclusion[] = CONCLUSIONS): BoardScene {
  const { frame, step } = scene;
  const { board, sides } = frame;
  const hidesQuorums = hidden.includes('quorums');
  return {
    ...scene,
    hidesAnswers: hidden.length > 0,
    hidden,
    frame: {
      ...frame,
      leader: hidesQuorums ? null : frame.leader,
      nodes: frame.nodes.map((node) => nodeWithoutAnswers(node, hidden)),
      ...(hidesQuorums && sides && { sides: sides.map((side) => ({ ...side, quorums: null })) }),
      ...(board?.spaceTime && { board: { ...board, spaceTime: diagramWithoutAnswers(board.spaceTime, frame) } }),
      ...(board?.load && hidden.length > 0 && { board: { ...board, load: { ...board.load, diagnosis: NO_DIAGNOSIS } } }),
    },
    step: step !== null && hidden.includes('decisions') ? stepWithoutDecisions(step) : step,
  };
}

function nodeWithoutAnswers(node: NodeViewModel, hidden: readonly Conclusion[]): NodeViewModel {
  const { values: _, ...withoutState } = node;
  return {
    ...(hidden.includes('state') ? withoutState : node),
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

function stepWithoutDecisions(step: Step): Step {
  const { takeover } = step;
  const messages = (step.messages ?? []).filter(({ fate }) => takeover === undefined || fate !== 'sent');
  return { ...step, captions: {}, messages, ...(takeover && { takeover: { ...takeover, proposals: [] } }) };
}

/** Markers that show a decision of the protocol instead of a fault or an election. */
const ANSWER_MARKERS: ReadonlySet<string> = new Set(['violation', 'filled', 'adopted']);

/** Removes everything after the frame, the chosen slots and the leader's decisions. */
function diagramWithoutAnswers(data: SpaceTimeData, { event, at }: Frame): SpaceTimeData {
  const to = Math.max(data.from, Math.min(data.to, at));
  const isPast = (number: number | null): boolean => number !== null && number < event;
  const toQuestion = ({ learned: _, marks = [], ...rest }: DiagramEvent): DiagramEvent => {
    const kept = marks.filter(({ kind }) => !ANSWER_MARKERS.has(kind));
    return kept.length === 0 ? rest : { ...rest, marks: kept };
  };
  return {
    ...data,
    to,
    leftOut: { ...data.leftOut, later: false },
    events: data.events.filter((e) => isPast(e.event)).map(toQuestion),
    flights: data.flights
      .filter((flight) => flight.sentAt < to)
      .map((flight) => (isPast(flight.endedBy) ? flight : { ...flight, end: 'under way', endedBy: null, endsAt: to })),
    stretches: data.stretches.filter((span) => span.from <= to).map((span) => ({ ...span, to: Math.min(span.to, to) })),
    syncs: data.syncs.map((sync) => (isPast(sync.endedBy) ? sync : { ...sync, end: 'under way', endedBy: null })),
    operations: data.operations.filter((o) => o.from <= to).map((o) => (isPast(o.answeredBy) ? o : { ...o, to: null, answeredBy: null })),
  };
}
