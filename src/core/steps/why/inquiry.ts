// The past that an answer to "Why?" can draw on: a replay of the recent events, and the steps. Both are bounded, so an answer takes the
// same time anywhere in a run.
import type { EventNumber, Micros, NodeId } from '../../../base/index.ts';
import { protocolStepsOf, type StepContext } from '../step-context.ts';
import type { Claim, RunVocabulary } from '../../claims/claim.ts';
import type { ClientCommand } from '../../claims/parts.ts';
import type { Moment } from '../../history/moment.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyWorld, type NodeEvent, type WorldConfig } from '../../sim/index.ts';
import type { Step } from '../../view/board/step.ts';
import type { StepDetail, StepIndex, StepSource } from '../step-index.ts';
import { StepMemory } from '../step-memory.ts';
import { CommandHistory } from '../commands/command-history.ts';
import { isFaultOf } from '../../sim/input-kinds.ts';
import { STATE_CLAIMS } from '../../claims/state-claims.ts';
import { vocabularyOf } from '../display/render-step.ts';

/** Bounds the replay behind an answer, so that it takes the same time in a run of any length. */
const LOOK_BACK_EVENTS = 4096;
/** The replay around an earlier event covers this many events on each side. */
const ANCHOR_EVENTS = 1024;

export interface Inquiry {
  /** The state in question. */
  readonly moment: Moment;
  readonly source: StepSource;
  readonly steps: StepIndex;
}

/** An answer loads the rows of `StateClaims`, and can quote any step. */
export type AnswerClaims = readonly Claim[];

export function answerVocabularyOf(config: WorldConfig): RunVocabulary {
  const vocabulary = vocabularyOf(config);
  return { ...vocabulary, rows: { ...vocabulary.rows, ...STATE_CLAIMS } };
}

/** Claims about the state after `event` events. */
export interface Cause {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly claims: AnswerClaims;
}

export interface RecentCommand extends ClientCommand {
  /** When the client first sent it. */
  readonly since: Micros;
  /** The time that its reply took, or null if it has none. */
  readonly micros: Micros | null;
}

/** The first claim says what the state is. */
export interface Findings {
  readonly claims: AnswerClaims;
  readonly causes: readonly (Cause | undefined)[];
  /** The commands of a client that can be asked about, oldest first. */
  readonly commands?: readonly (RecentCommand & { readonly isAsked: boolean })[];
}

/** Returns the possible causes in one event. `events` are those of the acting node. */
type Watcher = (c: StepContext, events: readonly NodeEvent[]) => readonly AnswerClaims[];

/** An answer is about a state, and not about what the last event did. */
const NO_EFFECTS = { actor: 0, notes: [], worldNotes: [], sent: [], written: [] } as const;

interface ReplayFindings {
  /** The context of the present. */
  readonly c: StepContext;
  /** What the watcher found, in event order. */
  readonly found: readonly Cause[];
  /** Returns the latest cause whose first claim has one of these kinds. */
  readonly last: (...kinds: readonly Claim['kind'][]) => Cause | undefined;
}

/** Replays the recent events, and those around `anchor`. */
export function replay(inquiry: Inquiry, watch: Watcher, anchor?: EventNumber): ReplayFindings {
  const { moment: present, source } = inquiry;
  const { journal } = source;
  const protocol = protocolStepsOf(present.world.config);
  const found: Cause[] = [];
  const scan = (from: EventNumber, to: EventNumber): Pick<StepContext, 'memory' | 'history'> => {
    const moment = source.momentAt(Math.max(0, from));
    const { world, checks, harms } = moment;
    const memory = new StepMemory(world, protocol.configurations(world));
    const history = new CommandHistory(world, checks);
    while (moment.event < to) {
      const record = moment.step(journal)!;
      const events = record.noteActors === null ? nodeStateReaderOf(world).common(record).notes : [];
      memory.observe(record, events);
      history.observe(record, events);
      // A node that stops on a full disk reports decisions that never take effect.
      const isVoid = record.worldNotes.some((n) => n.kind === 'disk-full');
      for (const claims of isVoid ? [] : watch({ record, world, checks, harms, memory, history, protocol, journal }, events))
        if (claims.length > 0) found.push({ event: moment.event, at: moment.at, claims });
      memory.finishEvent(record);
    }
    return { memory, history };
  };
  const recent = present.event - LOOK_BACK_EVENTS;
  const isFar = anchor !== undefined && anchor + ANCHOR_EVENTS < recent;
  if (isFar) scan(anchor - ANCHOR_EVENTS, anchor + ANCHOR_EVENTS);
  const { memory, history } = scan(isFar ? recent : Math.min(recent, (anchor ?? Infinity) - ANCHOR_EVENTS), present.event);
  const record = { ...present.record, ...NO_EFFECTS, number: present.event - 1 } as AnyEventRecord;
  const c: StepContext = { record, world: present.world, checks: present.checks, harms: present.harms, memory, history, protocol, journal };
  const last = (...kinds: readonly Claim['kind'][]): Cause | undefined => found.findLast((f) => kinds.includes(f.claims[0]!.kind));
  return { c, found, last };
}

/** Returns the matching claims of the last step that has any. */
export function lastCauseIn(steps: Iterable<Step>, matches: (claim: Claim) => boolean): Cause | undefined {
  const step = [...steps].findLast(({ claims }) => claims.some(matches));
  return step && { event: step.event, at: step.at, claims: step.claims.filter(matches) };
}

/** Includes the last steps before an idle stretch of any length. */
export const recentSteps = ({ steps, moment }: Inquiry, detail: StepDetail = 'main'): Step[] =>
  steps.upTo({ event: moment.event, index: Infinity }, Infinity, LOOK_BACK_EVENTS, detail);

/** Limits the inputs that are examined as the cause of a fault. Some of them may have changed nothing. */
const MAX_INPUTS = 4;

/** Returns the event that stopped a node that is not up. */
export function findNodeStopCause(inquiry: Inquiry, node: NodeId): Cause | undefined {
  const { moment, source, steps } = inquiry;
  const { status, disk } = moment.world.node(node);
  if (status === 'up') return undefined;
  const isStop = (c: Claim): boolean =>
    status === 'paused'
      ? c.kind === 'input' && c.input.kind === 'pause' && c.input.node === node
      : ((c.kind === 'crash' || c.kind === 'restart') && c.node === node) || (c.kind === 'input' && c.input.kind === 'power-failure');
  // A full disk or a failed sync stops a node some time after its input.
  const lastFault = source.journal.findLast(
    ({ event, input }) => event < moment.event && (input.kind === 'crash' || input.kind === 'fail-sync') && input.node === node,
  );
  const stoppedItself = status === 'damaged' ? disk.full : status === 'crashed' && lastFault?.input.kind === 'fail-sync';
  if (stoppedItself) return lastCauseIn(recentSteps(inquiry), isStop);
  const kind = { paused: 'pause', crashed: 'crash', damaged: 'restart' }[status];
  const inputs = source.journal.filter(
    ({ event, input }) =>
      event < moment.event && (input.kind === 'power-failure' || (input.kind === kind && 'node' in input && input.node === node)),
  );
  for (const { event } of inputs.slice(-MAX_INPUTS).reverse()) {
    const cause = lastCauseIn(steps.between(event + 1, event + 1), isStop);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/** Returns the input that cut the link between two nodes, if it is cut. */
export function findCut({ moment, source, steps }: Inquiry, a: NodeId, b: NodeId): Cause | undefined {
  const isCut = (world: AnyWorld): boolean => world.isCut(a, b) || world.isCut(b, a);
  if (!isCut(moment.world)) return undefined;
  const inputs = source.journal.filter(({ event, input }) => event < moment.event && isFaultOf(input, 'link'));
  for (const { event } of inputs.slice(-MAX_INPUTS).reverse()) {
    const past = source.momentAt(event);
    if (isCut(past.world)) continue;
    past.step(source.journal);
    if (isCut(past.world)) return lastCauseIn(steps.between(event + 1, event + 1), (c) => c.kind === 'input');
  }
  return undefined;
}
