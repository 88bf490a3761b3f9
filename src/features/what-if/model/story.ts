// The story of a run: what was done in it, each act with the condition at which it came, so that the same can happen in another run. A condition
// holds for the first time there since the act before. Data, and its words.
import type { EventNumber, Micros, NodeId, Slot } from '../../../base/units.ts';
import { formatSpan } from '../../../base/words.ts';
import { printCondition, type Condition } from '../../../core/scenario/condition.ts';
import type { ActDirective } from '../../../core/scenario/name-flight.ts';
import { ordinal } from '../../../core/scenario/print-directive.ts';
import type { Input } from '../../../core/sim/inputs.ts';
import { describeInput } from '../../../core/narration/say-input.ts';
import { sayWhich } from './say-when.ts';

export interface Step {
  /** Null: nothing is waited for but time. */
  readonly when: Condition | null;
  /** So long after that, as long as it holds. */
  readonly after: Micros;
  /** So many events of that very instant come first. */
  readonly then: number;
  readonly act: ActDirective;
  /** When it was done in the run that the story is from, and how long after the act before. */
  readonly event: EventNumber;
  readonly at: Micros;
  readonly waited: Micros;
  /** The highest slot in any log after the last act that came before this moment: what the step says of slots is counted from there. */
  readonly slot: Slot;
  /** A person has written the condition: its slots are meant as they stand. */
  readonly own?: true;
  /** It comes at `at`, or as soon after as its condition holds. Where it cannot, the story goes on without it. */
  readonly sameTime?: true;
  /** Who led then (0: nobody), and how many nodes there were. */
  readonly leader: NodeId;
  readonly nodes: number;
  /** The run came with it: no person did it. */
  readonly scripted: boolean;
}

export type Story = readonly Step[];

/** Done to the leader, they are done to whoever leads in the other run. */
const ON_LEADERS: readonly Input['kind'][] = ['crash', 'pause', 'isolate'];

/** The act, as one would tell it: “Crash n5, the leader”, “Drop the Accept for slot 8 from n5 to n1”. */
export function sayAct({ act, leader }: Pick<Step, 'act' | 'leader'>): string {
  if (act.kind === 'input') {
    const { input } = act;
    const onLeader = ON_LEADERS.includes(input.kind) && 'node' in input && input.node === leader;
    return `${describeInput(input)}${onLeader ? ', the leader' : ''}`;
  }
  const which = act.which === 'all' ? 'every' : typeof act.which === 'number' ? `the ${ordinal(act.which)}` : 'the';
  const by = act.act === 'delay' ? ` by ${formatSpan(act.byMicros)}` : '';
  return `${act.act[0]!.toUpperCase()}${act.act.slice(1)} ${which} ${act.pattern.type}${sayWhich(act.pattern)}${by}`;
}

/** The condition in the words of a scenario, as a person may change it; '' where there is none. */
export const whenText = ({ when }: Pick<Step, 'when'>): string => (when === null ? '' : printCondition(when));
