// The step for a change of fsync latency. Its headline is the effect on a write.
import type { Micros } from '../../../base/index.ts';
import type { Claim } from '../../claims/claim.ts';
import { isQuorum, makeTally, membersOf } from '../../claims/parts.ts';
import type { TrialOmission } from '../../claims/trial-claims.ts';
import { compareDisks } from '../../metrics/write-trial.ts';
import { hasOpenLoad } from '../../sim/config/client-load.ts';
import { syncLatencyOf } from '../../sim/config/disk-speeds.ts';
import { isUnsafeConfig, type AnyWorld, type SimulationInput, type WorldConfig } from '../../sim/index.ts';
import { modeOf } from '../../sim/protocol/protocol-catalog.ts';
import { explainConnectivity, findNodeWithQuorum, runningLeaders } from './connectivity.ts';
import { findWorkingLeader } from '../../sim/working-leader.ts';
import { claim, protocolStepsOf, type Claims, type StepContext } from '../step-context.ts';

export function explainDiskSpeed(c: StepContext, input: SimulationInput, before: WorldConfig): Claims {
  const { world, memory } = c;
  const { config } = world;
  memory.expect({ kind: 'next-command' });
  memory.expect({ kind: 'next-fsync' });
  const action = claim(c, 'input', { input });
  const quorumFsync = claimQuorumFsync(c, before);
  // A trial has no queue. It can also throw with rule code or after a violation, which must not end the run's steps.
  if (!modeOf(config).hasClients || hasOpenLoad(config) || config.rules !== undefined || memory.isPastViolation)
    return [action, ...quorumFsync];

  const node = 'node' in input ? input.node : null;
  const result = compareDisks(world, before, config);
  const unchanged = node === null ? world.nodes.map(({ id }) => id).filter((id) => syncLatencyOf(config, id) !== config.syncMicros) : [];
  const syncing = world.nodes
    .filter(({ id, disk }) => disk.sync !== null && syncLatencyOf(before, id) !== syncLatencyOf(config, id))
    .map(({ id }) => id);
  const trial = claim(c, 'write-trial', {
    node,
    micros: syncLatencyOf(config, node),
    result,
    omitted: listOmissions(c),
    unchanged,
    syncing,
  });
  const headline: Claims = [{ ...action, isImplied: true }, trial];
  if (result.outcome !== 'timed') return [...headline, ...(findNodeWithQuorum(c) === null ? explainConnectivity(c) : [])];
  // The fastest disks do not decide if they are cut off or far away, or if a thrifty leader does not use them.
  const explainsResult = (reason: Claim): boolean =>
    reason.kind === 'quorum-fsync' && Math.sign(reason.micros - reason.before) === Math.sign(result.after - result.before);
  if (quorumFsync.some(explainsResult)) return [...headline, ...quorumFsync];
  return [...headline, ...(world.network.hasFaults ? explainConnectivity(c) : [])];
}

/** Whether a write must first wait for a leader. A trial leaves that wait out. */
export const needsElection = (world: AnyWorld): boolean =>
  findWorkingLeader(world) === undefined && !protocolStepsOf(world.config).modes(world.config).isBasic;

function listOmissions({ world }: StepContext): TrialOmission[] {
  const { config } = world;
  const omitted: TrialOmission[] = [];
  if (needsElection(world)) omitted.push('election');
  if (config.clients > 0) omitted.push('clients');
  if (config.lossPpm > 0) omitted.push('losses');
  if (config.stallPpm > 0) omitted.push('stalls');
  return omitted;
}

function claimQuorumFsync(c: StepContext, before: WorldConfig): Claims {
  const { world, memory } = c;
  const electorates = c.protocol.electorates(c, runningLeaders(world)[0] ?? 1, 'phase2');
  const running = membersOf(electorates).filter((id) => world.node(id).status === 'up');
  const within = (config: WorldConfig, micros: Micros) =>
    makeTally(electorates, (id) => running.includes(id) && syncLatencyOf(config, id) <= micros);
  const fastest = (config: WorldConfig): Micros =>
    Math.min(...running.map((id) => syncLatencyOf(config, id)).filter((micros) => isQuorum(within(config, micros))));
  const micros = fastest(world.config);
  for (const id of running) if (syncLatencyOf(world.config, id) > micros) memory.expect({ kind: 'slow-disk', node: id });
  if (micros === Infinity || world.config.battery || isUnsafeConfig(world.config)) return [];
  return [claim(c, 'quorum-fsync', { micros, before: fastest(before), tally: within(world.config, micros) })];
}
