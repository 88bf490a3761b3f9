// Decides where the board shows a value that has just arrived: as a chip in its cell, with a ring around the node and around its row.
import type { NodeId, Slot } from '../../../base/index.ts';
import type { BallotViewModel } from '../frame.ts';
import { isKnownChosen } from '../labels.ts';
import type { BoardScene } from './board-scene.ts';
import { hides } from './conclusions.ts';
import { boardLogOf, cellAt, shownCellAt, withoutOutdatedTakeover } from './log-content.ts';
import { findLogSubject, MAX_RINGED_SLOTS } from './log-subject.ts';
import { easeBetween, type ValueMove } from './value-moves.ts';

export interface Arrival {
  readonly node: NodeId;
  readonly ballot: BallotViewModel | null;
  /** The opacity of both rings. They fade at the end of a landing, unless the step is about it. */
  readonly opacity: number;
}

export type CellMove = Extract<ValueMove, { readonly slot: Slot }>;

/** The share of a move's time after which its chip lies in the cell. */
const LANDED = 0.5;
/** In a larger cluster, only the step's own nodes get rings. */
const MAX_NODES_WITH_PASSING_RINGS = 5;

/** Returns the moves into the cells that the log shows. At a takeover, it has the reports and the proposals instead of the disks and Chosen. */
export function listCellMoves({ moves = [], step }: BoardScene): CellMove[] {
  const takeover = step?.takeover;
  return moves.filter((move): move is CellMove => {
    switch (move.kind) {
      case 'sent':
        return false;
      case 'written':
        return takeover === undefined;
      case 'chosen':
        return (takeover?.proposals.length ?? 0) === 0;
      case 'proposed':
        return takeover?.proposals.some(({ slot }) => slot === move.slot) === true;
    }
  });
}

/** Null is the last row. */
const targetRowOf = (move: CellMove): NodeId | null => (move.kind === 'written' ? move.node : null);

/** Returns the cells that the moves draw. The rest of the log depends on the moves only through these. */
export const listMoveTargets = (scene: BoardScene): (readonly [row: NodeId | null, slot: Slot])[] =>
  listCellMoves(scene).map((move) => [targetRowOf(move), move.slot]);

export const isMovingInto = (scene: BoardScene, row: NodeId | null, slot: Slot): boolean =>
  listCellMoves(scene).some((move) => targetRowOf(move) === row && move.slot === slot);

/** A value that the step is about stays a chip until it is synced. */
function holdsChip(scene: BoardScene, node: NodeId, slot: Slot): boolean {
  const { slots } = findLogSubject(scene);
  if (scene.isPrinted === true || hides(scene, 'decisions') || scene.step?.takeover !== undefined) return false;
  if (slots.length > MAX_RINGED_SLOTS || !slots.includes(slot)) return false;
  const cell = shownCellAt(scene, boardLogOf(scene), node, slot);
  return cell.isUnsynced === true && cell.text !== '';
}

/** Returns the share of its way into a cell that a chip has covered, or undefined if the cell has no chip. */
export function findLanding(scene: BoardScene, node: NodeId, slot: Slot): number | undefined {
  const move = listCellMoves(scene).findLast((each) => targetRowOf(each) === node && each.slot === slot);
  if (move !== undefined) return easeBetween(0, LANDED, move.progress);
  return holdsChip(scene, node, slot) ? 1 : undefined;
}

/** Returns at most one arrival for each node. */
export function listArrivals(given: BoardScene): Arrival[] {
  const scene = withoutOutdatedTakeover(given);
  const { slots, rows } = findLogSubject(scene);
  const isPointedAt = (scene.highlight?.nodes.length ?? 0) > 0;
  const moves = scene.frame.nodes.length > MAX_NODES_WITH_PASSING_RINGS ? [] : listCellMoves(scene);
  const ballotAt = (node: NodeId, slot: Slot): BallotViewModel | null => shownCellAt(scene, boardLogOf(scene), node, slot).ballot;
  return (isPointedAt ? [] : scene.frame.nodes).flatMap(({ id: node }) => {
    const slot = rows.includes(node) ? slots.find((each) => holdsChip(scene, node, each)) : undefined;
    if (slot !== undefined) return { node, ballot: ballotAt(node, slot), opacity: 1 };
    // An arrival in a slot that is already chosen decides nothing, and a ring would distract from the step.
    const move = moves.findLast((each) => targetRowOf(each) === node && !isKnownChosen(cellAt(boardLogOf(scene), null, each.slot)));
    return move === undefined ? [] : { node, ballot: ballotAt(node, move.slot), opacity: 1 - easeBetween(0.7, 1, move.progress) };
  });
}
