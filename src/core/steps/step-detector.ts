// Groups a sequence of events into steps. Notable events become steps of their own, and everything between them is summarized as routine.
import { capitalize, formatDuration, pluralize } from '../../base/format.ts';
import type { EventNumber, Micros, NodeId, Slot } from '../../base/units.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import { protocolStepsOf } from '../../protocols/steps.ts';
import type { Moment } from '../history/moment.ts';
import type { AnyEventRecord, AnyInFlightMessage } from '../sim/events.ts';
import type { NodeEvent } from '../sim/node-event.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { nodeStateReaderOf } from '../sim/reader.ts';
import type { AnyWorld } from '../sim/world.ts';
import { bestQuorumReach, hasQuorum, runningLeaders } from './connectivity.ts';
import { describeDroppedMessages, describeInputStep, describeQuorumChange } from './input-steps.ts';
import { formatPositions, ProposalFollower } from './proposal-steps.ts';
import { makeRule, ran, stepFromNarration, type ProtocolSteps, type StepContext } from './protocol-steps.ts';
import { describeViolation, findStateMachineStep } from './state-machine-steps.ts';
import { StepMemory } from './step-memory.ts';
import type { Step, StepContent } from '../view/board/step.ts';

/** Routine is summarized at multiples of this event number, so that the positions do not depend on where detection started. */
export const ROUTINE_INTERVAL_EVENTS = 512;
/** Fewer routine commands than this get no summary before a notable step. */
const MIN_ROUTINE_COMMANDS = 3;

/** Commands and replies since the last step that have no step of their own. */
interface Routine {
  readonly slots: Slot[];
  commands: number;
  answers: number;
  /** Position of the last chosen slot. */
  event: EventNumber;
  at: Micros;
}

const emptyRoutine = (): Routine => ({ slots: [], commands: 0, answers: 0, event: 0, at: 0 });

export class StepDetector {
  /** The steps so far, in order. The last ones can still change with the next event. */
  readonly steps: Step[] = [];
  private readonly protocol: ProtocolSteps<AnyProtocol>;
  private readonly memory = new StepMemory<AnyProtocol>();
  private readonly proposals: ProposalFollower;
  private routine = emptyRoutine();
  private last: { readonly event: EventNumber; readonly at: Micros };
  private leaders: readonly NodeId[];
  private hadQuorum: boolean;
  private dropped: AnyInFlightMessage[] = [];

  /** `start` is the state before the first event that `observe` receives. */
  constructor({ world }: Moment) {
    this.protocol = protocolStepsOf(world.config);
    this.proposals = new ProposalFollower(this.protocol, world);
    this.last = { event: world.events, at: world.now };
    this.leaders = runningLeaders(world);
    this.hadQuorum = hasQuorum(bestQuorumReach(world));
    if (world.events === 0) this.add([describeStart(world, this.protocol)], 0, 0);
  }

  /** `moment` is the state after the event. */
  observe(record: AnyEventRecord, moment: Moment): void {
    const { world, violation } = moment;
    const context = { record, world, memory: this.memory };
    this.memory.observe(record);
    // In a power failure all nodes report events, and the input's step covers them.
    const events = record.noteActors === null ? nodeStateReaderOf(world).common(record).notes : [];
    this.countRoutine(record, events);
    const found = this.findSteps(context, events);
    if (violation?.event === record.number) found.push(describeViolation(context, violation));
    if (record.happening.kind === 'input' || events.some(changesLeader)) this.leaders = runningLeaders(world);
    const { routine } = this;
    if (found.length > 0) {
      if (routine.commands >= MIN_ROUTINE_COMMANDS && routine.event < world.events)
        this.add([this.summarize(world)], routine.event, routine.at);
      this.add(found, world.events, world.now);
    } else if (world.events % ROUTINE_INTERVAL_EVENTS === 0 && world.events - this.last.event >= ROUTINE_INTERVAL_EVENTS / 2)
      this.add([this.summarize(world)], world.events, world.now);
  }

  private findSteps(c: StepContext<AnyProtocol>, events: readonly NodeEvent[]): StepContent[] {
    const { record, world } = c;
    const { happening } = record;
    const steps = record.noteActors === null ? [...this.protocol.find(c)] : [];
    if (events.length > 0) {
      const followed = this.proposals.observe(c, events);
      // New members are a consequence of choosing their entry.
      const position = followed[0]?.kind === 'chosen' ? steps.findLastIndex((s) => s.kind !== 'membership') + 1 : steps.length;
      steps.splice(position, 0, ...followed);
    }
    for (const event of events) {
      const step = findStateMachineStep(c, this.protocol.rules, event);
      if (step !== null) steps.push(step);
    }
    const isDiskFull = record.worldNotes.some((n) => n.kind === 'disk-full');
    if (isDiskFull) steps.splice(0, steps.length, stepFromNarration(c, { kind: 'crash', label: 'Disk full' }));
    // With manual delivery, the user expects an explanation of every message.
    if (steps.length === 0 && happening.kind === 'deliver' && world.config.byHand && this.memory.wasExpected('delivery'))
      steps.push(stepFromNarration(c, { kind: 'action', label: happening.flight.message.type }));
    if (happening.kind === 'input') steps.unshift(...this.findInputSteps(c, steps.length > 0));
    else this.dropped = [];
    if (happening.kind !== 'input' && !isDiskFull) return steps;
    const reach = bestQuorumReach(world);
    if (hasQuorum(reach) !== this.hadQuorum) steps.push(describeQuorumChange(c, this.protocol.rules, reach));
    this.hadQuorum = hasQuorum(reach);
    return steps;
  }

  private findInputSteps(c: StepContext<AnyProtocol>, isExplained: boolean): StepContent[] {
    const { happening, worldNotes, actor, at } = c.record;
    if (happening.kind !== 'input') return [];
    const { input } = happening;
    if (input.kind === 'set-node-sync' || (input.kind === 'set' && input.field === 'syncMicros')) this.proposals.followsNextCommand = true;
    if (input.kind === 'deliver') this.memory.expect('delivery');
    const dropped = worldNotes.flatMap((n) => (n.kind === 'dropped' ? [n.flight] : []));
    // Messages that are dropped one after another share one step.
    const continues = dropped.length > 0 && this.dropped.length > 0 && this.last.at === at && this.steps.at(-1)?.kind === 'lost';
    if (continues) this.steps.pop();
    this.dropped = continues ? [...this.dropped, ...dropped] : dropped;
    if (dropped.length > 0) return [describeDroppedMessages(c, this.dropped)];
    const step = describeInputStep(c, this.protocol.rules, input, this.leaders.includes(actor), isExplained);
    return step === null ? [] : [step];
  }

  private countRoutine(record: AnyEventRecord, events: readonly NodeEvent[]): void {
    const { routine } = this;
    for (const note of record.worldNotes) if (note.kind === 'answered') routine.answers++;
    for (const e of events) {
      if (e.kind !== 'chosen' || e.how !== 'quorum' || e.entry.type !== 'commands' || this.proposals.follows(e.slot)) continue;
      routine.slots.push(e.slot);
      routine.commands += e.entry.commands.length;
      routine.event = record.number + 1;
      routine.at = record.at;
    }
  }

  private summarize(world: AnyWorld): StepContent {
    const t = protocolUiTextsOf(world.config);
    const { slots, commands, answers } = this.routine;
    const step = { kind: 'routine', nodes: [], slots } as const;
    if (commands > 0)
      return {
        ...step,
        label: pluralize(commands, 'command'),
        headline: `${pluralize(commands, 'more command is', 'more commands are')} ${t.chosen}.`,
        sentences: [`${capitalize(formatPositions(world, slots))} needed no new election, only acknowledgments from a quorum.`],
        rule: makeRule(
          this.protocol.rules.quorum,
          ran('for each command:', pluralize(commands, 'command')),
          ran('  append it to the log and send it to the followers'),
          ran(`  when a quorum has it on disk: it is ${t.chosen}`),
        ),
      };
    const [leader] = runningLeaders(world);
    const duration = formatDuration(world.now - this.last.at);
    const reason = !this.hadQuorum
      ? 'The cluster still has no quorum.'
      : answers > 0
        ? `Clients receive ${pluralize(answers, 'reply', 'replies')}.`
        : leader === undefined
          ? 'No node is the leader.'
          : `n${leader} is still the leader.`;
    return {
      ...step,
      label: 'Time passes',
      headline: `${duration} pass, and no new command is ${t.chosen}.`,
      sentences: [reason],
      rule: makeRule(this.protocol.rules.quorum, ran('wait for a message or a timer', duration)),
    };
  }

  private add(contents: readonly StepContent[], event: EventNumber, at: Micros): void {
    contents.forEach((content, index) => this.steps.push({ ...content, event, index, at }));
    this.last = { event, at };
    this.routine = emptyRoutine();
  }
}

const changesLeader = ({ kind }: NodeEvent): boolean =>
  kind === 'elected' || kind === 'stepped-down' || kind === 'abdicated' || kind === 'membership' || kind === 'campaigned';

function describeStart(world: AnyWorld, { rules }: ProtocolSteps<AnyProtocol>): StepContent {
  const t = protocolUiTextsOf(world.config);
  const { needed, members } = bestQuorumReach(world);
  return {
    kind: 'start',
    label: 'Start',
    headline: `${pluralize(world.nodes.length, 'node starts', 'nodes start')} without a leader.`,
    sentences: [`${t.title} makes the nodes agree on one log of commands.`, `Every decision needs a quorum: ${needed} of ${members}.`],
    nodes: [],
    rule: makeRule(rules.recovery, ran('on start:'), ran('  read the disk'), ran('  become a follower')),
  };
}
