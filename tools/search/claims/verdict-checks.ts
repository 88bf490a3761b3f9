// Verifies the claims of a what-if verdict against the checker's own record of both runs.
import type { VerdictClaim, VerdictClaimKind } from '../../../src/addons/experiments/what-if/model/verdict-claims.ts';
import { NOTABLE_RATIO } from '../../../src/core/metrics/seed-statistics.ts';
import { MIN_COMMANDS } from '../../../src/addons/experiments/what-if/model/compared-metrics.ts';
import type { Rescue, WriteOutcome } from '../../../src/addons/experiments/what-if/model/write-outcomes.ts';
import { USER_CLIENT_ID, type Micros } from '../../../src/base/units.ts';
import { formatCommandId, type CommandId } from '../../../src/consensus/entry.ts';
import { mapPair, type Pair } from '../../../src/core/compare/comparison.ts';
import type { Harm } from '../../../src/core/harm/harm.ts';
import { messageKindOf } from '../../../src/core/sim/index.ts';
import type { FlattenedRun } from '../../../src/core/trace/exports/replay-events.ts';
import { hasCommand } from './client-checks.ts';
import { ensure, ensureEqual, isEqual, reject } from './ensure.ts';
import { lostWrites } from './loss-checks.ts';
import { hasRole, isAlive, isSameBallot, isWitness, valuesOf, voteOf } from './nodes.ts';
import { RunRecord, type CommandRecord, type RunEvent } from './run-record.ts';
import { Scene } from './scene.ts';

const idOf = ({ session, sequence }: CommandId): string => formatCommandId(session, sequence);

interface Wait {
  readonly command: CommandRecord;
  readonly sentAt: Micros;
  readonly answeredAt: Micros | null;
}

/** One run of a comparison at its end. */
export class CheckedSide {
  readonly run: RunRecord;
  readonly scene: Scene;
  readonly waits: readonly Wait[];
  readonly userWaits: readonly Wait[];
  readonly replies: readonly (Wait & { readonly answeredAt: Micros })[];
  /** The events in which a node becomes the leader. */
  readonly elections: readonly RunEvent[];
  private readonly commands: ReadonlyMap<string, CommandRecord>;
  /** The IDs of the commands in the state of each running replica. */
  private readonly replicas: readonly { readonly id: number; readonly appliedIndex: number; readonly executed: ReadonlySet<string> }[];

  constructor({ header, journal, events }: FlattenedRun) {
    const run = new RunRecord(header, journal, events);
    this.run = run;
    this.scene = new Scene(run, run.events.length, []);
    this.commands = new Map([...run.commands.values()].map((command) => [idOf(command), command]));
    this.waits = [...run.commands.values()].map((command) => ({
      command,
      sentAt: run.events[command.requests[0]!.sentIn]!.at,
      answeredAt: command.answer === null ? null : run.events[command.answer.event]!.at,
    }));
    this.userWaits = this.waits.filter(({ command }) => command.client === USER_CLIENT_ID);
    this.replies = this.waits
      .flatMap(({ answeredAt, ...wait }) => (answeredAt === null ? [] : { ...wait, answeredAt }))
      .toSorted((a, b) => a.answeredAt - b.answeredAt);
    this.elections = run.events.filter(({ before, after }) =>
      after.some((node, i) => hasRole(node, 'leader') && !hasRole(before[i], 'leader', node.ballot)),
    );
    this.replicas = this.scene.nodes
      .filter((node) => isAlive(node) && !isWitness(node))
      .map(({ id, appliedIndex }) => ({ id, appliedIndex, executed: new Set(run.executions.onNode(id, Infinity).map(idOf)) }));
  }

  /** The median latency of the commands that were sent after the first election, and at `changedAt` or later. */
  medianLatency(changedAt: Micros): Micros | null {
    const first = this.elections[0];
    const isMeasured = ({ command, sentAt }: Wait): boolean =>
      sentAt >= changedAt && (first === undefined || sentAt >= first.at || command.answer!.event < first.number);
    const latencies = this.replies.filter(isMeasured).map(({ sentAt, answeredAt }) => answeredAt - sentAt);
    return latencies.toSorted((a, b) => a - b)[latencies.length >> 1] ?? null;
  }

  /** The longest period after the first election in which a client waits and none gets a reply. */
  longestSilence(until: Micros): Micros {
    const ends = [...this.replies.map(({ answeredAt }) => answeredAt), until];
    // The commands are in the order of sending, so the first unanswered one has waited longest.
    let oldest = 0;
    return ends.reduce((longest, end, i) => {
      while ((this.waits[oldest]?.answeredAt ?? Infinity) < end) oldest++;
      const start = Math.max(this.elections[0]?.at ?? end, ends[i - 1] ?? 0, this.waits[oldest]?.sentAt ?? end);
      return Math.max(longest, end - start);
    }, 0);
  }

  messagesPerCommand(): number {
    const messages = this.run.events.flatMap(({ messages, happening }) =>
      messages.filter(({ from, to, message }) => {
        const kind = messageKindOf(message, happening.kind === 'deliver' ? happening.flight.message : undefined);
        return from !== to && (kind === 'phase1' || kind === 'phase2');
      }),
    );
    const applied = this.run.events.flatMap(({ notes }) => notes.flatMap((note) => (note.kind === 'apply' ? note : [])));
    const firstInSlot = new Map(applied.toReversed().map((note) => [note.slot, note]));
    return messages.length / [...firstInSlot.values()].flatMap(({ results }) => results.filter(({ repeated }) => !repeated)).length;
  }

  /** Returns the least and the greatest possible number of acknowledged writes that are lost. */
  countLostWrites(): readonly [number, number] {
    const isMissing = ({ command }: Wait): boolean =>
      command.operation.op !== 'get' &&
      (command.operation.op !== 'cas' || command.answer!.result.ok === true) &&
      this.replicas.every(({ executed }) => !executed.has(idOf(command)));
    const withoutCopy = new Set(lostWrites(this.scene));
    const missing = this.replies.filter(isMissing).map(({ command }) => command);
    const passed = (command: CommandRecord): boolean[] => this.slotsOf(command).map((slot) => this.listPassed(command, slot).length > 0);
    const isCertain = (command: CommandRecord): boolean => withoutCopy.has(command);
    return [missing.filter(isCertain).length, missing.filter((command) => isCertain(command) || passed(command).includes(true)).length];
  }

  checkWrite({ name, operation, own, answeredAt, fate, rescue }: WriteOutcome): void {
    const { run } = this;
    const command = this.commands.get(name) ?? reject(`no client sends ${name}`);
    ensureEqual([operation, own], [command.operation, command.client === USER_CLIENT_ID], `${name}: operation and client`);
    ensureEqual(answeredAt, command.answer === null ? null : run.events[command.answer.event]!.at, `${name}: time of the reply`);
    const isExecuted = this.replicas.some(({ executed }) => executed.has(name));
    ensureEqual(fate.kind !== 'lost' && fate.kind !== 'open', isExecuted, `${name} is ${fate.kind}: a running node has executed it`);
    const slots = this.slotsOf(command);
    if (rescue !== null) this.checkRescue(command, rescue);
    if (fate.kind === 'retried') ensure(command.requests.length > 1 && slots.includes(fate.firstSlot), `${name} is not retried`);
    if (fate.kind === 'diverged' || (fate.kind === 'lost' && fate.isReplaced && answeredAt !== null))
      ensure(run.violation !== null, `${name} is ${fate.kind}, although all invariants hold`);
    if (fate.kind === 'diverged') {
      const executions = this.scene.nodes.flatMap(({ id }) => run.executions.onNode(id, Infinity).filter((e) => idOf(e) === name));
      const passed = this.listPassed(command, Math.min(...executions.map(({ slot }) => slot)));
      ensure(
        fate.replacedOn.every((node) => passed.includes(node)),
        `${name} is not replaced on these nodes`,
      );
    } else if (fate.kind !== 'lost') {
      // A node that applies past a gap lacks the write although no entry has replaced it.
      const isPassedOver = slots.length > 0 && this.listPassed(command, Math.max(...slots)).length > 0;
      ensure(!isPassedOver || run.header.config.switches.includes('apply-past-gap'), `${name} is ${fate.kind}, but a node has replaced it`);
    } else if (fate.isReplaced) ensure(this.listPassed(command, Math.min(...slots)).length > 0, `no node has replaced ${name}`);
    else ensure(lostWrites(this.scene).includes(command), `${name} has a copy`);
  }

  checkHarm(harm: Harm): void {
    const { run } = this;
    ensure(run.violation !== null && run.violation.event <= harm.event, 'all invariants hold up to the harm');
    const scene = new Scene(run, harm.event + 1, []);
    switch (harm.kind) {
      case 'missed-write': {
        const [read, earlier] = [run.command(harm.read)!, run.command(harm.earlier)!];
        ensureEqual([harm.event, harm.result], [read.answer?.event, read.answer?.result], 'the reply to the read');
        ensure(earlier.answer !== null && earlier.answer.event <= read.requests[0]!.sentIn, 'the read overlaps the earlier command');
        return ensure(!isEqual(harm.result, earlier.answer.result), 'the read has the result of the earlier command');
      }
      case 'diverged':
        for (const { nodes, value } of harm.groups)
          for (const node of nodes.map((id) => scene.node(id)))
            ensureEqual([harm.slot, value], [node.appliedIndex, new Map(valuesOf(node)).get(harm.key) ?? null], 'slot and value');
        return ensure(new Set(harm.groups.map(({ value }) => value)).size > 1, 'the replicas agree');
      case 'ran-twice':
        return ensure(
          run.executions.onNode(harm.node, scene.count).filter((execution) => idOf(execution) === idOf(harm.command)).length > 1,
          'the node executes the command once',
        );
      case 'two-chosen':
        for (const { entry, declaredBy } of [harm.first, harm.second]) {
          const proposals = declaredBy === null ? run.choices.chosen(harm.slot, scene.count) : run.choices.inSlot(harm.slot);
          ensure(
            proposals.some((proposal) => isEqual(proposal.entry, entry)),
            'the entry is not chosen',
          );
        }
        return ensure(!isEqual(harm.first.entry, harm.second.entry), 'the entries are equal');
      case 'two-leaders':
        for (const node of harm.nodes)
          ensure(
            this.elections.some(({ after }) => hasRole(after[node - 1], 'leader', harm.ballot)),
            'the node never leads the term',
          );
    }
  }

  private slotsOf(command: CommandId): number[] {
    return this.run.choices.all().flatMap(({ slot, entry }) => (hasCommand(entry, command) ? slot : []));
  }

  /** The running replicas that have applied the slot without executing the command. */
  private listPassed(command: CommandId, slot: number): number[] {
    return this.replicas.filter(({ executed, appliedIndex }) => !executed.has(idOf(command)) && appliedIndex >= slot).map(({ id }) => id);
  }

  /** An earlier leadership has proposed the write, and each named node has its entry when the new leader takes it over. */
  private checkRescue(command: CommandRecord, { at, leader, reporters }: Rescue): void {
    const name = idOf(command);
    const election = this.elections.findLast((event) => event.actor === leader && event.at <= at) ?? reject(`${name}: no such new leader`);
    const { ballot } = election.after[leader - 1]!;
    const inherited = this.run.choices.all().filter((p) => hasCommand(p.entry, command) && !isSameBallot(p.ballot, ballot));
    ensure(
      inherited.some(({ proposedIn }) => (this.run.events[proposedIn]?.at ?? 0) <= at),
      `${name} is first proposed by the new leader`,
    );
    const others = reporters.filter((node) => node !== leader);
    const before = new Scene(this.run, election.number, []).node(leader);
    if (others.length === 0)
      ensure(
        inherited.some(({ slot }) => hasCommand(voteOf(before, slot)?.entry, command)),
        `the new leader lacks ${name}`,
      );
    for (const reporter of others)
      ensure(
        this.run.link(reporter, leader).some(({ message, handledIn }) => {
          const votes = message.type === 'Promise' && handledIn !== null && isSameBallot(message.ballot, ballot) ? message.votes : [];
          return votes.some(({ entry }) => hasCommand(entry, command));
        }),
        `no promise reports ${name}`,
      );
  }
}

export interface CheckedComparison {
  readonly sides: Pair<CheckedSide>;
  /** The time from which the change applies. */
  readonly changedAt: Micros;
  readonly until: Micros;
}

type VerdictChecks = { readonly [K in VerdictClaimKind]: (claim: VerdictClaim<K>, comparison: CheckedComparison) => void };

const isSimilar = ([x, y]: Pair<number | null>): boolean => x === null || y === null || Math.max(x, y) <= NOTABLE_RATIO * Math.min(x, y);

const latencyOf = (wait: Wait | undefined): Micros | null =>
  wait === undefined || wait.answeredAt === null ? null : wait.answeredAt - wait.sentAt;

/** Pairs each of the user's commands with the first unpaired one of the other run that has the same operation. */
function pairUserWaits({ sides }: CheckedComparison): Pair<Wait>[] {
  const unpaired = [...sides[1].userWaits];
  return sides[0].userWaits.flatMap((wait) => {
    const index = unpaired.findIndex(({ command }) => isEqual(command.operation, wait.command.operation));
    return index < 0 ? [] : [[wait, unpaired.splice(index, 1)[0]!] as const];
  });
}

/** Whether the latency of one of the user's commands differs notably, or the median does and is not that of a few such commands. */
function showsOtherLatency(comparison: CheckedComparison): boolean {
  const { sides, changedAt } = comparison;
  const commands = pairUserWaits(comparison)
    .map((waits) => mapPair(waits, latencyOf))
    .filter((latencies) => !latencies.includes(null));
  if (!commands.every(isSimilar)) return true;
  const hasMedian = commands.length === 0 || sides.every(({ replies }) => replies.length >= MIN_COMMANDS);
  return hasMedian && !isSimilar(mapPair(sides, (side) => side.medianLatency(changedAt)));
}

const ensureSides = <T>(claimed: Pair<T>, { sides }: CheckedComparison, measure: (side: CheckedSide) => T): void =>
  ensureEqual(claimed, mapPair(sides, measure), 'values');

const CHECKS: VerdictChecks = {
  halt: (claim, { sides, until }) =>
    mapPair(sides, ({ scene }, i) => ensureEqual(claim.sides[i] !== null, (scene.world.nextAt() ?? Infinity) <= until, 'ends early')),
  harm: (claim, { sides }) => mapPair(claim.sides, (harm, i) => harm && sides[i].checkHarm(harm)),
  violation: (claim, comparison) => ensureSides(claim.sides, comparison, ({ run }) => run.violation),
  'lost-writes': (claim, { sides }) =>
    mapPair(claim.sides, (count, i) => {
      const [least, greatest] = sides[i].countLostWrites();
      ensure(least <= count && count <= greatest, `claimed ${count}, found ${least} to ${greatest}`);
    }),
  write: (claim, { sides }) => mapPair(claim.sides, (write, i) => sides[i].checkWrite(write)),
  command({ ids, operation, sides }, comparison) {
    const found = mapPair(comparison.sides, (side, i) => side.userWaits.find(({ command }) => idOf(command) === idOf(ids[i])));
    ensureEqual(
      mapPair(found, (wait) => wait?.command.operation),
      [operation, operation],
      'operation of the user',
    );
    ensureEqual(sides, mapPair(found, latencyOf), 'values');
    ensure(
      pairUserWaits(comparison).some(([x, y]) => x === found[0] && y === found[1]),
      'the commands do not correspond',
    );
  },
  replies: (claim, comparison) => ensureSides(claim.sides, comparison, ({ replies }) => replies.length),
  latency: (claim, comparison) => ensureSides(claim.sides, comparison, (side) => side.medianLatency(comparison.changedAt)),
  silence: (claim, comparison) => ensureSides(claim.sides, comparison, (side) => side.longestSilence(comparison.until)),
  elections: (claim, comparison) => ensureSides(claim.sides, comparison, ({ elections }) => elections.length),
  messages: (claim, { sides }) =>
    mapPair(claim.sides, (count, i) => ensureEqual(count.toFixed(6), sides[i].messagesPerCommand().toFixed(6), 'messages')),
  similar(claim, comparison) {
    ensureSides(claim.sides, comparison, ({ replies }) => replies.length);
    ensure(isSimilar(claim.sides), 'the replies differ');
    ensure(!showsOtherLatency(comparison), 'the latencies differ');
    if (claim.latency !== null) checkVerdictClaim(claim.latency, comparison);
  },
  seeds({ repetitions }, comparison) {
    if (repetitions.kind !== 'measured') return;
    for (const { metric, samples, order } of repetitions.metrics) {
      const sums = mapPair(samples, (sample) => sample.reduce((sum, value) => sum + value, 0));
      if (order === 'higher' || order === 'lower') ensureEqual(order, sums[1] > sums[0] ? 'higher' : 'lower', `order of ${metric.name}`);
      if (order === 'no-difference') ensure(isSimilar(sums) && isSimilar(metric.shown ?? [null, null]), `${metric.name} differs`);
      if (metric.shown === null) continue;
      const { name, shown: sides } = metric;
      if (name === 'command') CHECKS.command({ ...metric, kind: name, sides }, comparison);
      else if (name === 'pace') CHECKS.replies({ kind: 'replies', sides, limits: [[], []] }, comparison);
      else checkVerdictClaim({ kind: name, sides }, comparison);
    }
  },
  span: (claim, { sides }) => mapPair(sides, ({ scene }) => ensure(scene.world.now <= claim.until, 'a run goes further')),
};

export const checkVerdictClaim = <K extends VerdictClaimKind>(claim: VerdictClaim<K>, comparison: CheckedComparison): void =>
  CHECKS[claim.kind](claim, comparison);

/** Whether the claim tells the runs apart, or says that the change has little effect. */
function isAboutEffect(claim: VerdictClaim): boolean {
  if (claim.kind === 'similar' || claim.kind === 'halt') return true;
  if (claim.kind === 'harm') return claim.sides[0]?.kind !== claim.sides[1]?.kind;
  if (claim.kind === 'violation') return claim.sides.includes(null);
  if (claim.kind === 'write') return !isEqual(...mapPair(claim.sides, ({ fate, answeredAt }) => [fate.kind, answeredAt === null]));
  return claim.kind !== 'span' && claim.kind !== 'seeds' && claim.sides[0] !== claim.sides[1];
}

/** Checks each claim, and that the verdict starts with the effect of the change and omits no violation, lost write or latency. */
export function checkVerdict(verdict: readonly VerdictClaim[], comparison: CheckedComparison): void {
  ensure(verdict[0] !== undefined && isAboutEffect(verdict[0]), 'the first claim is not about the effect of the change');
  const has = (kind: VerdictClaimKind): boolean => verdict.some((claim) => claim.kind === kind);
  ensure(has('violation') || comparison.sides.every(({ run }) => run.violation === null), 'a violation is omitted');
  ensure(has('lost-writes') || comparison.sides.every((side) => side.countLostWrites()[0] === 0), 'a lost write is omitted');
  ensure(has('latency') || has('command') || has('halt') || !showsOtherLatency(comparison), 'a difference in latency is omitted');
  for (const claim of verdict) checkVerdictClaim(claim, comparison);
}
