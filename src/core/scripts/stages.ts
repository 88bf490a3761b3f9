// The form of a script, and the stages that several scripts share.
import type { NodeId } from '../../base/index.ts';
import type { Rehearsal } from './rehearsal.ts';
import { findWorkingLeader } from '../sim/working-leader.ts';

/**
 * Applies an input or waits for an effect, and returns whether it succeeded. After an interruption the stage runs again from its
 * beginning, so a stage must not wait after an input that it cannot repeat.
 */
export type Stage = (rehearsal: Rehearsal) => boolean;

export interface Script {
  readonly setUp: Stage;
  /** The last stage verifies the script's point. */
  readonly stages: readonly Stage[];
  /** Tells the user what did not happen if a stage fails. */
  readonly failureMessage: string;
}

/** Returns a stage that acts on the working leader, and fails if there is none. */
export function withLeader(act: (rehearsal: Rehearsal, leader: NodeId) => boolean): Stage {
  return (rehearsal) => {
    const leader = findWorkingLeader(rehearsal.world);
    return leader !== undefined && act(rehearsal, leader);
  };
}

export const isNodeDown: Stage = ({ world, node }) => world.node(node).status === 'crashed';

/** Crashes the script's node, unless the user has done so. No unsynced record survives. */
export const crashNode: Stage = (rehearsal) => isNodeDown(rehearsal) || rehearsal.apply({ kind: 'crash', node: rehearsal.node, keeps: 0 });

export const restartNode: Stage = (rehearsal) => !isNodeDown(rehearsal) || rehearsal.apply({ kind: 'restart', node: rehearsal.node });
