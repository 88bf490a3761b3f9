// Divides the step of a restart or a power failure into the substeps of recovery.
import type { NodeId } from '../../../base/index.ts';
import type { CoreClaim } from '../../claims/claim.ts';
import type { RecoveryAction } from '../../claims/recovery-claims.ts';
import type { ReplayCursor } from '../../claims/replay-progress.ts';
import { nodeStateReaderOf } from '../../sim/index.ts';
import { claim, withSubsteps, type Claims, type StepContext } from '../step-context.ts';
import { EMPTY_MEMORY, listRecoveryStages, type RecoveryStage } from './recovery-stages.ts';
import { hasAlwaysBeenSafe } from './sync-doubts.ts';

/** The actions in the order of a recovery, each with the cursor that the board draws for it. */
const CURSOR_ACTIONS: Readonly<Record<RecoveryAction, ReplayCursor['action'] | null>> = {
  'tail-cut': 'cut',
  'damage-found': 'damage',
  'disk-found-empty': null,
  'checkpoint-loaded': 'checkpoint',
  'promise-restored': 'promise',
  'promise-misread': 'promise',
  'entries-replayed': 'apply',
  'entries-restored': 'read',
  'entries-skipped': 'skip',
};

/** `done` of the node's stages are complete. If `isActive`, the last of them is the subject of the substep. */
function claimProgress(c: StepContext, node: NodeId, stages: readonly RecoveryStage[], done: number, isActive: boolean): CoreClaim {
  const stage = stages[done - 1];
  const action = isActive ? CURSOR_ACTIONS[stage!.action] : null;
  return claim(c, 'replay-progress', {
    node,
    cursor: action && { action, lsns: stage!.lsns },
    isTailCut: stages.slice(isActive ? done - 1 : done).every((later) => later.action !== 'tail-cut'),
    memory: stage?.memory ?? EMPTY_MEMORY,
  });
}

/** Says why entries are applied. The stages are those of one node, or one of each node. */
function claimMarkedChosen(c: StepContext, stages: readonly RecoveryStage[]): Claims {
  const replays = stages.flatMap((stage) => (stage.action === 'entries-replayed' ? stage.fields : []));
  // Under other rules, a node can apply entries that no record marks as chosen.
  if (replays.length === 0 || !hasAlwaysBeenSafe(c)) return [];
  const { node, first } = replays[0]!;
  return replays.every((replay) => replay.node === node)
    ? [claim(c, 'marked-chosen', { node, first, last: replays.at(-1)!.last })]
    : [claim(c, 'each-marked-chosen', { ends: replays.map((replay) => ({ node: replay.node, last: replay.last })) })];
}

function claimVoidCauses(c: StepContext, stages: readonly RecoveryStage[]): Claims {
  const causes = [...new Set(stages.flatMap(({ voidCauses = [] }) => voidCauses))];
  return causes.length === 0 ? [] : [claim(c, 'void-causes', { nodes: stages.map(({ fields }) => fields.node), causes })];
}

const withRecovery = (c: StepContext, claims: Claims, substeps: readonly Claims[]): Claims =>
  withSubsteps(claims, substeps, { isPlayed: c.world.header.subject === 'recovery' });

/** Adds the stages of the recovery as substeps to `claims`, which explain the restart of the node. */
export function withRestartSubsteps(c: StepContext, node: NodeId, claims: Claims): Claims {
  const stages = listRecoveryStages(c, node, nodeStateReaderOf(c.world).common(c.record).notes, false);
  const firstReplay = stages.find((stage) => stage.action === 'entries-replayed');
  const substeps = stages.map((stage, i) => [
    claim(c, stage.action, { ...stage.fields, ...(i === 0 && { isFirst: true }) }),
    ...(stage === firstReplay ? claimMarkedChosen(c, stages) : []),
    ...claimVoidCauses(c, [stage]),
    claimProgress(c, node, stages, i + 1, true),
  ]);
  return withRecovery(c, claims, substeps);
}

/** Returns the claim for the same action of one or more nodes. */
function claimCommonAction(c: StepContext, stages: readonly RecoveryStage[]): CoreClaim {
  const { action, fields } = stages[0]!;
  if (stages.length === 1) return claim(c, action, fields);
  const isSafe = hasAlwaysBeenSafe(c) && stages.every((stage) => stage.action !== 'tail-cut' || stage.fields.isHarmless);
  return claim(c, 'nodes-recover', { action, nodes: stages.map((stage) => stage.fields.node), isSafe });
}

/** `claims` are the step of a power failure. All nodes recover side by side, with one substep for each kind of action. */
export function withPowerFailureSubsteps(c: StepContext, claims: Claims): Claims {
  const { notes, noteActors } = nodeStateReaderOf(c.world).common(c.record);
  const recoveries = c.world.nodes.map(({ id }) => {
    const own = notes.filter((_, i) => noteActors![i] === id);
    return { node: id, stages: listRecoveryStages(c, id, own, true) };
  });
  const actions = Object.keys(CURSOR_ACTIONS) as RecoveryAction[];
  const substeps = actions.flatMap((action, order): Claims[] => {
    const active = recoveries.flatMap(({ stages }) => stages.filter((stage) => stage.action === action));
    // A sentence about entries that are not known to be chosen would be false for a witness.
    const named = active.filter((stage) => stage.action !== 'entries-restored' || !stage.fields.isWitness);
    if (named.length === 0) return [];
    const progress = recoveries.map(({ node, stages }) => {
      const done = stages.filter((stage) => actions.indexOf(stage.action) <= order).length;
      return claimProgress(c, node, stages, done, named.includes(stages[done - 1]!));
    });
    return [[claimCommonAction(c, named), ...claimMarkedChosen(c, named), ...claimVoidCauses(c, named), ...progress]];
  });
  const opening = [claim(c, 'power-restored', {}), ...recoveries.map(({ node, stages }) => claimProgress(c, node, stages, 0, false))];
  return withRecovery(c, claims, substeps.length === 0 ? [] : [opening, ...substeps]);
}
