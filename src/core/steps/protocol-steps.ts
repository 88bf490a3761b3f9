// The protocol-specific part of step detection, and the helpers with which protocols build their steps.
import { pluralize } from '../../base/format.ts';
import { formatAddress, type NodeId, type Slot } from '../../base/units.ts';
import { NO_BALLOT, type Ballot } from '../../protocols/common/ballot.ts';
import { formatShortOperation, type Entry, type Operation } from '../../protocols/common/entry.ts';
import { describeEvent } from '../narration/describe.ts';
import type { AnyEventRecord, AnyInFlightMessage, EventRecord } from '../sim/events.ts';
import { messageBallotOf } from '../sim/messages/table.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import type { AnyWorld, World } from '../sim/world.ts';
import { toBallotViewModel } from '../view/labels.ts';
import type { StepMemory } from './step-memory.ts';
import type { NodeCaptions, RuleLine, StepContent, StepMessage, StepRule } from '../view/board/step.ts';
import { majorityOf } from '../../base/majority.ts';

export interface StepContext<P extends AnyProtocol> {
  readonly record: EventRecord<P>;
  /** The state after the event. */
  readonly world: World<P>;
  readonly memory: StepMemory<P>;
}

/** Entries that a leader proposed in one event, and that the steps follow until they are applied. */
export interface FollowedProposal {
  readonly leader: NodeId;
  readonly ballot: Ballot;
  readonly entries: readonly { readonly slot: Slot; readonly entry: Entry }[];
  /** True for the entries with which a new leader completes the log. */
  readonly isRecovery: boolean;
}

export interface ProtocolSteps<P extends AnyProtocol> {
  /** Returns the event's steps about elections, log repair, membership and leadership transfer. */
  find(context: StepContext<P>): readonly StepContent[];
  /** The leader has just proposed the entries. */
  describeProposal(context: StepContext<P>, proposal: FollowedProposal): StepContent;
  /** The leader has just learned that all the entries are chosen. */
  describeChoice(context: StepContext<P>, proposal: FollowedProposal): StepContent;
  /** The reply that waits for a follower's fsync. */
  readonly acknowledgment: string;
  /** Specification rules for the steps that all protocols share. */
  readonly rules: Readonly<
    Record<'fsync' | 'apply' | 'request' | 'recovery' | 'checkpoint' | 'install' | 'quorum' | 'read', readonly string[]>
  >;
}

type DecisionNote<P extends AnyProtocol> = EventRecord<P>['notes'][number];

/**
 * Returns a step for each of the event's notes that a finder recognizes. Consecutive steps of the same kind have the same description,
 * so only the first is kept.
 */
export function findStepsInNotes<P extends AnyProtocol>(
  context: StepContext<P>,
  finders: readonly ((context: StepContext<P>, note: DecisionNote<P>) => StepContent | null)[],
): StepContent[] {
  const steps: StepContent[] = [];
  for (const note of context.record.notes) {
    let step: StepContent | null = null;
    for (const find of finders) step ??= find(context, note);
    if (step !== null && step.kind !== steps.at(-1)?.kind) steps.push(step);
  }
  return steps;
}

/** A line of pseudocode that the node executed. */
export const ran = (code: string, values = ''): RuleLine => ({ code, taken: true, values });

/** A line of pseudocode in a branch. The values are shown only if the branch was taken. */
export const ranIf = (taken: boolean, code: string, values = ''): RuleLine => ({ code, taken, values: taken ? values : '' });

export const makeRule = (codes: readonly string[], ...lines: readonly RuleLine[]): StepRule => ({ codes, lines });

export function toStepMessage(flight: AnyInFlightMessage, fate: StepMessage['fate'], detail = '', name?: string): StepMessage {
  const { id, from, to, message } = flight;
  const ballot = toBallotViewModel(messageBallotOf(message) ?? NO_BALLOT);
  return { id, from, to, name: name ?? message.type, detail, ballot, fate, ...(flight.fate === 'standing-loss' && { isDropped: true }) };
}

/** Keeps the first message of each link between two different addresses. */
export const onePerLink = <F extends AnyInFlightMessage>(flights: readonly F[]): F[] =>
  flights.filter((f, i) => f.from !== f.to && flights.findIndex((g) => g.from === f.from && g.to === f.to) === i);

export const captionAll = (nodes: readonly NodeId[], caption: string): NodeCaptions => Object.fromEntries(nodes.map((n) => [n, caption]));

/** Formats an operation for a step's sentence. A read is spelled out, because the board has no key for `x?`. */
export const describeOperation = (operation: Operation): string =>
  operation.op === 'get' ? `a read of ${formatShortOperation(operation).replace(/\?$/, '')}` : formatShortOperation(operation);

/** Formats an entry for a step's sentence: `x=4`, `a read of x`, `a no-op` or `a membership change`. */
export function describeEntry(entry: Entry): string {
  if (entry.type === 'configuration') return 'a membership change';
  if (entry.type === 'noop') return 'a no-op';
  const { commands } = entry;
  return commands.length === 1 ? describeOperation(commands[0]!.operation) : `a batch of ${commands.length} commands`;
}

/** Formats the size of a quorum: `3 of 5: a majority`. */
export const formatQuorum = (count: number, members: number): string =>
  `${count} of ${members}: a ${count === majorityOf(members) ? 'majority' : 'quorum'}`;

export const formatNodeCount = (count: number, members: number): string => `${count} of ${pluralize(members, 'node')}`;

/** Chooses the verb form that agrees with the number of subjects. */
export const agree = (subjects: readonly unknown[], singular: string, plural: string): string =>
  subjects.length === 1 ? singular : plural;

const SENTENCE_END = /(?<=[.?])\s+(?=[A-Z“]|[nc]\d)/;

export const splitSentences = (text: string): string[] => text.split(SENTENCE_END);

/** Builds a step for an uncommon event from the event's own description and rules. */
export function stepFromNarration(
  { record, world }: { readonly record: AnyEventRecord; readonly world: AnyWorld },
  { kind, label, headline }: Pick<StepContent, 'kind' | 'label'> & { readonly headline?: string },
): StepContent {
  const { text, rules } = describeEvent(record, world);
  const sentences = splitSentences(text);
  const title = headline ?? sentences.shift()!;
  const isNode = world.nodes.some((n) => n.id === record.actor);
  return {
    kind,
    label,
    headline: title,
    sentences: sentences.slice(0, 2),
    nodes: isNode ? [record.actor] : [],
    rule: makeRule(
      rules,
      ...(isNode && rules.length > 0 ? [ran('follow the rules named below', `at ${formatAddress(record.actor)}`)] : []),
    ),
  };
}
