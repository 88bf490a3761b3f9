// The steps about a run as a whole: its start, a violation, and the summary of a run that has settled.
import { USER_CLIENT_ID, type EventNumber } from '../../base/index.ts';
import { clientOfSession, type Command } from '../../consensus/index.ts';
import { membersOf } from '../claims/parts.ts';
import {
  configuredQuorumSize,
  describeUnsafeQuorums,
  isConfiguredWitness,
  nodeStateReaderOf,
  repliesBeforeSync,
  type AnyWorld,
  type Violation,
  type WorldConfig,
} from '../sim/index.ts';
import { findPendingCommand } from './client-steps.ts';
import { shownValues } from './common-note-steps.ts';
import { explainConnectivity, findNodeWithQuorum, runningLeaders } from './connectivity.ts';
import { claim, isSameCommand, ballotOf, type Claims, type StepContext } from './step-context.ts';
import { DEFAULT_PROTOCOL } from '../sim/protocol-registry.ts';

/** The invariants that judge a reply. */
const REPLY_INVARIANTS: ReadonlySet<string> = new Set(['I8', 'I9', 'I10', 'I11']);

function claimUnsafe(config: WorldConfig, events: readonly EventNumber[]): Claims {
  const causes = [
    ...config.switches,
    ...(repliesBeforeSync(config) ? (['replies-before-sync'] as const) : []),
    ...(describeUnsafeQuorums(config) === null ? [] : (['disjoint-quorums'] as const)),
  ];
  const protocol = config.protocol ?? DEFAULT_PROTOCOL;
  return causes.length === 0 ? [] : [{ kind: 'unsafe', protocol, causes, isBrief: events.length > 0, events }];
}

/** Names the settings that explain later steps. No event supports these claims. */
export function explainStart({ config, nodes }: AnyWorld, protocol: StepContext['protocol']): Claims {
  const { isBasic, hasWitnesses } = protocol.modes(config);
  const { members } = nodes[0]!.node.settings;
  const { lossPpm, duplicatePpm, clients } = config;
  const election = configuredQuorumSize(config, 'phase1', members.length);
  const write = configuredQuorumSize(config, 'phase2', members.length);
  const disks = nodes.flatMap(({ id: node }) => {
    const micros = config.nodeSyncMicros[node - 1] ?? config.syncMicros;
    return micros === config.syncMicros ? [] : [{ node, micros }];
  });
  const witnesses = nodes.map((n) => n.id).filter((id) => hasWitnesses && isConfiguredWitness(config, id));
  const hasLeases = config.leaseMicros > 0;
  const isPlain = lossPpm + duplicatePpm + clients + disks.length + witnesses.length === 0 && !hasLeases;
  return [
    { kind: 'start', nodes: nodes.length, members: members.length, election, write, isBasic, events: [] },
    ...(isPlain ? [] : [{ kind: 'conditions', lossPpm, duplicatePpm, clients, disks, witnesses, hasLeases, events: [] } as const]),
    ...claimUnsafe(config, []),
  ];
}

export const explainViolation = (c: StepContext, violation: Violation): Claims => [
  claim(c, 'violation', { violation }),
  ...claimUnsafe(c.world.config, [c.record.number]),
  ...explainClientLoss(c, violation),
];

function explainClientLoss(c: StepContext, { invariant, slot }: Violation): Claims {
  const { world, record, checks, memory } = c;
  const [replied] = record.sent.flatMap(({ message: m }) => (m.type === 'Reply' ? (findPendingCommand(world, m) ?? []) : []));
  if (replied !== undefined && REPLY_INVARIANTS.has(invariant)) return [claim(c, 'wrong-reply', replied)];
  if (slot === null) return REPLY_INVARIANTS.has(invariant) ? [] : [claim(c, 'no-loss-yet', { slot })];
  const reader = nodeStateReaderOf(world);
  const entries = [
    checks.chosen(slot)?.entry,
    ...world.nodes.flatMap((n) => [reader.vote(n.node, slot)?.entry, reader.chosen(n.node, slot)]),
    ...memory.replaced.filter(({ old }) => old.slot === slot).map(({ old }) => old.entry),
  ];
  const isAcknowledged = (command: Command): boolean => {
    const session = world.session(command.session);
    return session !== undefined && session.sequence >= command.sequence && findPendingCommand(world, command) === null;
  };
  const commands = entries.flatMap((entry) => (entry?.type === 'commands' ? entry.commands : []));
  const command = commands.find((x) => x.operation.op !== 'get' && isAcknowledged(x));
  if (command !== undefined) return [claim(c, 'acknowledged-at-risk', { ...command, client: clientOfSession(command.session) })];
  const isAnswered = (x: Command): boolean =>
    x.operation.op !== 'get' && world.flights().some(({ message: m }) => m.type === 'Reply' && isSameCommand(m, x));
  const answered = commands.find(isAnswered);
  if (answered !== undefined) return [claim(c, 'reply-at-risk', { ...answered, client: clientOfSession(answered.session) })];
  const isUncertain = world.nodes.some((n) => n.node.log.floor >= slot) || commands.some(isAcknowledged);
  return isUncertain || REPLY_INVARIANTS.has(invariant) ? [] : [claim(c, 'no-loss-yet', { slot })];
}

export function summarizeRun(c: StepContext, violation: Violation | null, endsChapter = false): Claims {
  const { world } = c;
  const [leader] = runningLeaders(world);
  const running = world.nodes.filter((n) => n.status === 'up');
  const slot = Math.max(0, ...running.map((n) => n.node.appliedIndex));
  const current = running.filter((n) => n.node.appliedIndex === slot);
  const members = membersOf(c.protocol.electorates(c, leader ?? current[0]?.id ?? 1, 'phase1')).map((id) => world.node(id));
  const behind = members.filter((n) => n.status === 'up' && !current.includes(n)).map((n) => n.id);
  const stopped = members.filter((n) => n.status !== 'up').map((n) => n.id);
  const digests = new Set(current.map((n) => n.node.machine.digest()));
  const values = digests.size === 1 ? shownValues(current[0]!.node.machine.contents()) : null;
  const commands = world.sessions.flatMap((s) =>
    s.client === USER_CLIENT_ID ? (findPendingCommand(world, { ...s, session: s.id }) ?? []) : [],
  );
  return [
    claim(c, 'summary', {
      leader: leader === undefined ? null : { node: leader, ballot: ballotOf(world, leader) },
      ...(endsChapter && { endsChapter }),
    }),
    claim(c, 'agreed', { nodes: current.map((n) => n.id), slot, values }),
    ...(violation === null ? [] : [claim(c, 'went-on', { invariant: violation.invariant, slot: violation.slot }, [violation.event])]),
    ...(behind.length + stopped.length === 0 ? [] : [claim(c, 'not-current', { behind, stopped })]),
    ...(commands.length === 0 ? [] : [claim(c, 'pending', { commands })]),
    ...(findNodeWithQuorum(c) === null ? explainConnectivity(c) : []),
  ];
}
