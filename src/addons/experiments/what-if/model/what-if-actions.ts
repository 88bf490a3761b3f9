// What-if actions are the actions of a run, each with a trigger condition, so that they can be replayed in another run. An action is
// triggered when its condition first holds after the previous action.
import {
  capitalize,
  formatDuration,
  formatWordList,
  pluralize,
  formatAddress,
  sameJson,
  errorResult,
  once,
  type EventNumber,
  type Micros,
  type NodeId,
  type Slot,
  type Result,
} from '../../../../base/index.ts';
import { describeInput } from '../../../../core/narration/describe-input.ts';
import { MESSAGE_ROLES } from '../../../../core/sim/protocol/protocol-texts.ts';
import { formatCondition, printCondition, type ScenarioCondition } from '../../../../core/scenario/condition.ts';
import type { MessagePattern } from '../../../../core/scenario/message-pattern.ts';
import { formatOrdinal, printDirective, printRunHeader, type ActionDirective } from '../../../../core/scenario/print-directive.ts';
import { protocolOfMessage } from '../../../../core/sim/index.ts';
import { messageTypesWithRole, termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { tryParse, printMicros } from '../../../../core/syntax/token-reader.ts';
import type { FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import type { ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';
import { isFaultOf, traitsOf } from '../../../../core/sim/input-kinds.ts';

export interface WhatIfAction {
  /** The condition that triggers the action, or null if the action only waits for time to pass. */
  readonly trigger: ScenarioCondition | null;
  /** Delay between the trigger condition becoming true and the action. Ends early if the condition stops holding. */
  readonly delayMicros: Micros;
  /** Number of events between the trigger and the action that have the action's virtual time. */
  readonly simultaneousEventsBefore: number;
  /** The same number, counted from the previous action. */
  readonly eventsAtSameTime: number;
  readonly directive: ActionDirective;
  /** The action's event number and time in the original run, and the time since the previous action. */
  readonly event: EventNumber;
  readonly at: Micros;
  readonly waitedMicros: Micros;
  /** The highest log slot on any node after the previous action. A replay shifts this action's slot numbers relative to that slot. */
  readonly slot: Slot;
  /** Set if the user wrote the trigger condition. Its slot numbers are then used as written, without an offset. */
  readonly hasEditedTrigger?: true;
  /** If set, the action runs at time `at`, or as soon afterward as its condition holds. It is skipped if that is not possible. */
  readonly keepsOriginalTime?: true;
  /** The protocol, the leader (0 if none) and the cluster size at the time of the action. */
  readonly protocol: ProtocolName | undefined;
  readonly leader: NodeId;
  readonly nodeCount: number;
  /** The number of the user's commands that had no reply at the time of the action. */
  readonly openUserCommands: number;
  /** In Paxos for one value, whether a value was chosen at the time of the action. */
  readonly followsChoice: boolean;
  /** True if the action came from the run's scenario and not from the user. */
  readonly isFromScenario: boolean;
}

export type WhatIfActions = readonly WhatIfAction[];

/** Describes an action, such as "Crash n5, the leader" or "Drop the Accept for slot 8 from n5 to n1". */
export function describeWhatIfAction({ directive, leader, protocol }: Pick<WhatIfAction, 'directive' | 'leader' | 'protocol'>): string {
  if (directive.kind === 'input') {
    const { input } = directive;
    // The replay applies a fault of the leader to whichever node leads there.
    const onLeader = isFaultOf(input, 'node', 'link') && 'node' in input && input.node === leader;
    return `${describeInput(input, termsOf({ protocol }))}${onLeader ? ', the leader' : ''}`;
  }
  const which = directive.which === 'all' ? 'every' : typeof directive.which === 'number' ? `the ${formatOrdinal(directive.which)}` : 'the';
  const by = directive.act === 'delay' ? ` by ${formatDuration(directive.byMicros)}` : '';
  return `${capitalize(directive.act)} ${which} ${directive.pattern.type}${describeSlotAndEndpoints(directive.pattern)}${by}`;
}

/** Prints an action's trigger condition in the scenario language, for the user to edit. Returns '' if there is no condition. */
export const printTriggerCondition = ({ trigger }: Pick<WhatIfAction, 'trigger'>): string =>
  trigger === null ? '' : printCondition(trigger);

// Describes in English when an action happens. For the editable scenario syntax, see `printTriggerCondition`.

export function describeActionTrigger({ trigger, delayMicros }: Pick<WhatIfAction, 'trigger' | 'delayMicros'>): string {
  const later = delayMicros === 0 ? '' : `${formatDuration(delayMicros)} later`;
  if (trigger === null) return later === '' ? 'At the same moment' : later;
  return `When ${describeTriggerCondition(trigger)}${later === '' ? '' : `, ${later}`}`;
}

/** Returns a qualifier such as ` for slot 8 from n5 to n1`, or an empty string. */
function describeSlotAndEndpoints({ type, slot, from, to }: MessagePattern): string {
  const t = termsOf({ protocol: protocolOfMessage(type) });
  return [
    slot === null ? '' : ` for ${t.slot.singular} ${slot}`,
    from === null ? '' : ` from ${formatAddress(from)}`,
    to === null ? '' : ` to ${formatAddress(to)}`,
  ].join('');
}

/** Describes an automatically derived trigger condition in English. Other kinds of condition, written by the user, are quoted. */
function describeTriggerCondition(c: ScenarioCondition): string {
  switch (c.kind) {
    case 'in-flight': {
      const { type } = c.pattern;
      const subject = c.count === 1 ? `${/^[AEIO]/.test(type) ? 'an' : 'a'} ${type}` : `${c.count} ${type} messages`;
      return `${subject}${describeSlotAndEndpoints(c.pattern)} ${c.count === 1 ? 'is' : 'are'} in flight`;
    }
    case 'leader':
      return 'a node leads';
    case 'no-leader':
      return 'no node leads';
    case 'candidate':
      return 'a node is a candidate';
    case 'acknowledged':
      return `the clients have ${pluralize(c.count, 'reply', 'replies')}`;
    case 'violation':
      return 'an invariant is violated';
    case 'all':
      return formatWordList(c.of.map(describeTriggerCondition));
    default:
      return `“${formatCondition(c)}” holds`;
  }
}

// Adapts what-if actions to the other protocol. Conditions such as "an Accept for slot 8 is in flight" have no meaning there, so each
// action runs at the same virtual time instead. An action on a message waits for the equivalent message type.

const equivalentMessageTypes = once(() => MESSAGE_ROLES.map(messageTypesWithRole));

/** A message pattern that matches every slot. Heartbeats have no slot, so they do not match. */
const ANY_SLOT = { slot: 1, lastSlot: Number.MAX_SAFE_INTEGER };

function counterpart({ type, slot, from, to, content }: MessagePattern): MessagePattern {
  const other =
    equivalentMessageTypes()
      .find((pair) => pair.some((t) => t === type))
      ?.find((t) => t !== type) ?? type;
  return { type: other, ballot: null, content, from, to, ...(slot === null ? { slot } : ANY_SLOT) };
}

export function adaptActionToOtherProtocol(step: WhatIfAction): WhatIfAction {
  const { directive, leader } = step;
  const timed = { ...step, keepsOriginalTime: true, delayMicros: 0, simultaneousEventsBefore: 0 } as const;
  if (directive.kind === 'message') {
    const pattern = counterpart(directive.pattern);
    return {
      ...timed,
      directive: { ...directive, pattern, which: directive.which === 'all' ? 'all' : 'oldest' },
      trigger: { kind: 'in-flight', count: 1, pattern },
    };
  }
  if (directive.input.kind === 'go-on') return step;
  if (directive.input.kind === 'campaign')
    return { ...timed, directive: { kind: 'input', input: { kind: 'campaign', node: directive.input.node } }, trigger: null };
  const isOnLeader = 'node' in directive.input && directive.input.node === leader;
  const needsLeader = isOnLeader || traitsOf(directive.input).goesToLeader === true;
  return { ...timed, trigger: needsLeader ? { kind: 'leader', node: null, ballot: null } : null };
}

// Exports what-if actions as a scenario: the cluster, then each action with its trigger. The scenario is executed first, and gets a
// comment if its timing differs from the original run.

/** Fails if the scenario language cannot express the run. */
export function whatIfActionsToScenario({ header, journal, events }: FlattenedRun, actions: WhatIfActions, title: string): Result<string> {
  const heading = [`title ${title}`, `engine ${header.config.engine}`];
  const written = tryParse('The run', () => [...heading, ...printRunHeader(header), '', ...actions.flatMap(linesOf), '']);
  if (!written.ok) return written;
  const opened = loadAndSetUpScenario(written.value.join('\n'));
  if (!opened.ok) return errorResult(`The actions do not run as a scenario. ${opened.error}`);
  const actionEntries = journal.filter((e) => e.event < events && actions.some((s) => s.event === e.event));
  const same = sameJson(opened.value.journal, actionEntries);
  const note = same ? [] : ['# Some actions happen at slightly different times than in the original run.'];
  return { ok: true, value: [...note, ...written.value].join('\n') };
}

function linesOf(step: WhatIfAction): readonly string[] {
  const when = printTriggerCondition(step);
  const lines = when === '' ? [] : [`run until ${when}`];
  if (step.delayMicros > 0) lines.push(`run ${printMicros(step.delayMicros)}`);
  else if (step.simultaneousEventsBefore > 0)
    lines.push(step.simultaneousEventsBefore === 1 ? 'step' : `step ${step.simultaneousEventsBefore}`);
  return [...lines, printDirective(step.directive)];
}
