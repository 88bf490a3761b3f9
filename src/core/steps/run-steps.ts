// The steps about a run as a whole: its start, a violation, and the summary of a run that has settled.
import type { EventNumber, Slot } from '../../base/index.ts';
import { isSameCommand, type CommandId } from '../../consensus/index.ts';
import { membersOf, type SlotEntry } from '../claims/parts.ts';
import type { RunClaims } from '../claims/run-claims.ts';
import {
  configuredQuorumSize,
  describeUnsafeQuorums,
  highestLogSlot,
  nodeStateReaderOf,
  repliesBeforeSync,
  type AnyWorld,
  type Violation,
  type WorldConfig,
} from '../sim/index.ts';
import { isPlayedDiagram } from '../sim/config/directed-run.ts';
import { claimPendingCommands, claimSkippedGap } from './faults/skipped-gap.ts';
import { shownValues } from './consensus/common-note-steps.ts';
import { claimFenced, claimOutranked, explainConnectivity, findNodeWithQuorum, runningLeaders } from './delays/connectivity.ts';
import { claim, ballotOf, commandsOf, isWitnessNode, mayBeForgotten, type Claims, type StepContext } from './step-context.ts';
import { DEFAULT_PROTOCOL } from '../sim/protocol/protocol-registry.ts';
import { claimRisk, claimPastViolation, explainNewLoss } from './faults/loss-steps.ts';
import { modeOf } from '../sim/protocol/protocol-catalog.ts';
import { claimLeftBehind, listUnrepairedNodes } from './faults/blocked-repair.ts';
import { listNewHarms, summarizeHarms } from './faults/harm-steps.ts';
import { harmsOfKind } from '../harm/harm.ts';

export function claimUnsafe(config: WorldConfig, events: readonly EventNumber[]): Claims {
  const causes = [
    ...config.switches,
    ...(repliesBeforeSync(config) ? (['replies-before-sync'] as const) : []),
    ...(describeUnsafeQuorums(config) === null ? [] : (['disjoint-quorums'] as const)),
  ];
  const protocol = config.protocol ?? DEFAULT_PROTOCOL;
  return causes.length === 0 ? [] : [{ kind: 'unsafe', protocol, causes, isBrief: events.length > 0, events }];
}

function claimInitialDisks(world: AnyWorld): Claims {
  if (world.header.disks === undefined) return [];
  const lastSlot = highestLogSlot(world);
  const used = world.nodes.filter(({ node }) => (lastSlot > 0 ? node.log.last() : nodeStateReaderOf(world).promised(node).round) > 0);
  return used.length === 0 ? [] : [{ kind: 'initial-disks', nodes: used.map(({ id }) => id), lastSlot, events: [] }];
}

/** Names the settings that explain later steps. No event supports these claims. */
export function explainStart(world: AnyWorld, protocol: StepContext['protocol']): Claims {
  const { config, nodes } = world;
  const { isBasic } = protocol.modes(config);
  const { members } = nodes[0]!.node.settings;
  const { lossPpm, duplicatePpm } = config;
  const clients = modeOf(config).hasClients ? config.clients : 0;
  const election = configuredQuorumSize(config, 'phase1', members.length);
  const write = configuredQuorumSize(config, 'phase2', members.length);
  const disks = nodes.flatMap(({ id: node }) => {
    const micros = config.nodeSyncMicros[node - 1] ?? config.syncMicros;
    return micros === config.syncMicros ? [] : [{ node, micros }];
  });
  const witnesses = nodes.map((n) => n.id).filter((id) => isWitnessNode({ world, protocol }, id));
  const hasLeases = config.leaseMicros > 0;
  const isPlain = lossPpm + duplicatePpm + clients + disks.length + witnesses.length === 0 && !hasLeases;
  return [
    { kind: 'start', nodes: nodes.length, members: members.length, election, write, isBasic, events: [] },
    ...(isPlain ? [] : [{ kind: 'conditions', lossPpm, duplicatePpm, clients, disks, witnesses, hasLeases, events: [] } as const]),
    ...claimInitialDisks(world),
    ...claimUnsafe(config, []),
  ];
}

/** Returns the step for what the event violates or loses. `violation` is the run's first. */
export function explainViolationOrLoss(c: StepContext, violation: Violation | null): Claims {
  return violation?.event === c.record.number ? explainViolation(c, violation) : explainNewLoss(c);
}

function findUnchosenCommand({ world, record, history }: StepContext, id: CommandId): RunClaims['violation']['unchosen'] {
  const { notes } = nodeStateReaderOf(world).common(record);
  const slot = notes.filter((note) => note.kind === 'propose').find((note) => commandsOf([note]).some((x) => isSameCommand(x, id)))?.slot;
  const command = history.command(id)?.command;
  return command && { ...command, ...(slot !== undefined && { slot }) };
}

function explainViolation(c: StepContext, violation: Violation): Claims {
  const repetition = violation.invariant === 'I8' ? harmsOfKind(listNewHarms(c), 'ran-twice')[0] : undefined;
  const repeated = repetition?.second.slot === violation.slot ? c.history.command(repetition.command)?.command : undefined;
  const risk = repeated === undefined ? claimRisk(c, violation) : undefined;
  const isEarlyReply = violation.invariant === 'I9' && violation.slot === null && risk?.kind === 'wrong-reply';
  const unchosen = isEarlyReply ? findUnchosenCommand(c, risk) : undefined;
  const showsId = risk?.kind === 'wrong-reply' && !isEarlyReply && ['I8', 'I9'].includes(violation.invariant);
  return [
    claim(c, 'violation', { violation, ...(repeated && { repeated }), ...(unchosen && { unchosen }) }),
    ...claimUnsafe(c.world.config, [c.record.number]),
    ...(risk === undefined ? [] : [showsId ? { ...risk, showsId } : risk]),
  ];
}

/** Returns the last slot of the checkpoint with which the run starts, or 0. */
const initialCheckpointOf = ({ header, rules }: AnyWorld): Slot =>
  (header.disks ?? []).flat().reduce((slot, { record }) => Math.max(slot, rules.checkpointIn(record)), 0);

/** Returns null if the checks no longer know every entry after `afterSlot`. */
function listChosenEntries(c: StepContext, afterSlot: Slot): SlotEntry[] | null {
  if (mayBeForgotten(c, afterSlot + 1)) return null;
  const slots = Array.from({ length: highestLogSlot(c.world) - afterSlot }, (_, i) => afterSlot + i + 1);
  return slots.flatMap((slot) => {
    const entry = c.checks.chosen(slot)?.entry;
    return entry === undefined ? [] : { slot, entry };
  });
}

export function summarizeRun(c: StepContext, violation: Violation | null, endsChapter = false): Claims {
  const { world } = c;
  const [leader, deposed] = runningLeaders(world);
  const fenced = leader === undefined ? [] : claimFenced(c, leader, false);
  const running = world.nodes.filter((n) => n.status === 'up' && !isWitnessNode(c, n.id));
  const slot = Math.max(0, ...running.map((n) => n.node.appliedIndex));
  const current = running.filter((n) => n.node.appliedIndex === slot);
  const members = membersOf(c.protocol.electorates(c, leader ?? current[0]?.id ?? 1, 'phase1')).map((id) => world.node(id));
  const behind = members.filter((n) => running.includes(n) && !current.includes(n)).map((n) => n.id);
  const stopped = members.filter((n) => n.status !== 'up').map((n) => n.id);
  const unrepaired = leader === undefined ? [] : listUnrepairedNodes(c, leader);
  const isLagExplained = stopped.length === 0 && behind.every((id) => unrepaired.includes(id));
  const notCurrent = { ...claim(c, 'not-current', { behind, stopped }), ...(isLagExplained && { isImplied: true as const }) };
  const isDiagramEnd = isPlayedDiagram(world.config) && !endsChapter;
  const afterSlot = isDiagramEnd ? initialCheckpointOf(world) : 0;
  const chosen = isDiagramEnd ? listChosenEntries(c, afterSlot) : null;
  const harms = summarizeHarms(c, slot);
  const awaitsDelivery = world.flights().some(({ waits }) => waits === true);
  // A chapter, a diagram, rule code and a run that waits for the user have their own headlines.
  const headlineHarm = endsChapter || isDiagramEnd || awaitsDelivery || world.config.rules !== undefined ? undefined : harms[0];
  const digests = new Set(current.map((n) => n.node.machine.digest()));
  const values = digests.size === 1 ? shownValues(current[0]!.node.machine.contents()) : null;
  return [
    claim(c, 'summary', {
      leader: leader === undefined || fenced.length > 0 ? null : { node: leader, ballot: ballotOf(world, leader) },
      ...(endsChapter && { endsChapter }),
      ...(awaitsDelivery && { awaitsDelivery }),
      ...(chosen !== null && { chosen }),
      ...(chosen !== null && afterSlot > 0 && { afterSlot }),
      ...(headlineHarm && { harm: headlineHarm.kind === 'past-harm' ? headlineHarm.harm.kind : 'diverged' }),
    }),
    ...harms,
    ...fenced,
    ...(deposed === undefined ? [] : claimOutranked(c, deposed)),
    claim(c, 'agreed', { nodes: current.map((n) => n.id), slot, values }),
    ...(violation === null || harms.length > 0 ? [] : [claimPastViolation(c, violation)]),
    ...(behind.length + stopped.length === 0 ? [] : [notCurrent]),
    ...(leader === undefined ? [] : claimLeftBehind(c, leader, unrepaired)),
    ...(leader === undefined ? [] : claimSkippedGap(c, leader)),
    ...claimPendingCommands(c),
    ...(findNodeWithQuorum(c) === null ? explainConnectivity(c) : []),
  ];
}
