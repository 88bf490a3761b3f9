// Decides how much a search has proved, and words the result for the page and the CLI. An outcome is called impossible only if every
// bound that cut the search was chosen by the user.
import { formatWordList, formatInteger, capitalize, type Terms } from '../../../../base/index.ts';
import {
  MAX_EXPLORED_STATES,
  MAX_FAULT_COUNT,
  MODEL_CHECKER_FAULT_LABELS,
  type ExplorationBoundName,
  type ModelCheckerFault,
  faultLabelOf,
} from '../../model/search/bounds.ts';
import type { ExplorationLimitation, ExplorationResult } from './explore.ts';
import type { ExplorerOutcome } from './findings.ts';
import { formatSpelledEntry } from '../../../../consensus/index.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';

export interface SearchCoverage extends Pick<
  ExplorationResult,
  'bounds' | 'oneValue' | 'cutBy' | 'limitations' | 'alreadyChosen' | 'unconfirmed'
> {
  /** Null while the search is running. */
  readonly end: ExplorationResult['end'] | null;
  /** The bounds that the user set. The others have default values. */
  readonly chosenBounds: readonly ExplorationBoundName[];
}

/** Whether an outcome that the search did not reach is impossible within the user's own bounds. */
export const isExhaustive = ({ end, cutBy, chosenBounds, limitations }: SearchCoverage): boolean =>
  end === 'every' && limitations.length === 0 && cutBy.every((name) => chosenBounds.includes(name));

export function describeSearchEnd(coverage: SearchCoverage): string {
  if (coverage.end === null) return 'Searching.';
  if (coverage.end === 'violation') return 'The search stopped at an invariant violation.';
  if (coverage.end !== 'every') return 'Incomplete: other outcomes may be possible.';
  if (!isExhaustive(coverage)) return 'Finished, but other outcomes may be possible. See the limits below.';
  return coverage.unconfirmed.length > 0 ? 'Complete, but not every outcome could be replayed.' : 'Complete within your bounds.';
}

/** Names a slot as the subject of a result: `Slot 3`. */
export const nameSlot = (coverage: SearchCoverage, t: Terms, slot: number): string =>
  modeOf(coverage).hasLog ? `${capitalize(t.slot.singular)} ${slot}` : 'The decision';

export const describeSlotWithEntries = (coverage: SearchCoverage, position: string): string =>
  `${position} can still ${modeOf(coverage).hasLog ? 'hold' : 'be'}`;

/** Describes a slot for which the search found no new entry. `position` names the slot, such as `Slot 3`. */
export function describeSlotWithoutEntry(coverage: SearchCoverage, position: string, slot: number): string {
  const chosen = coverage.alreadyChosen.find((c) => c.slot === slot);
  if (chosen !== undefined) return `${position} ${modeOf(coverage).hasLog ? 'already holds' : 'is already'} ${chosen.entry}`;
  if (coverage.unconfirmed.some((o) => o.kind === 'chosen' && o.slot === slot))
    return `${position} may still ${modeOf(coverage).hasLog ? 'get an entry' : 'be made'}`;
  return isExhaustive(coverage)
    ? `${position} stays open`
    : `${position}: no ${modeOf(coverage).hasLog ? 'entry' : 'value'} found${suffix(coverage)}`;
}

export function describeUnreachedCondition(coverage: SearchCoverage, condition: string): string {
  if (coverage.unconfirmed.some((o) => o.kind === 'condition')) return `“${condition}” may be possible`;
  return isExhaustive(coverage)
    ? `“${condition}” cannot happen${describeScope(coverage)}`
    : `“${condition}” was not reached${suffix(coverage)}`;
}

export function describeNoViolation(coverage: SearchCoverage): string {
  if (coverage.unconfirmed.some((o) => o.kind === 'violation')) return 'An invariant may be violated';
  return isExhaustive(coverage) ? `No invariant can be violated${describeScope(coverage)}` : `No violation found${suffix(coverage)}`;
}

const nameOf = (fault: ModelCheckerFault): string => MODEL_CHECKER_FAULT_LABELS[fault].label.toLowerCase();

// A search without reads or membership changes counts as exhaustive, so its verdicts must name them.
function describeScope(coverage: SearchCoverage): string {
  const { bounds } = coverage;
  if (!modeOf(coverage).hasClients) return '';
  const omitted = (['reads', 'changes'] as const).filter((fault) => bounds[fault] === 0);
  return omitted.length === 0 ? '' : ` in executions without ${omitted.map(nameOf).join(' or ')}`;
}

/** Names the actions that no execution contains, except for those that `listBoundsToRaise` names. */
export function describeUnexplored(coverage: SearchCoverage): string {
  if (modeOf(coverage).hasProposers)
    return `Not explored: ${formatWordList(['timeouts', 'skipped rounds', 'further recipients of a directed attempt', 'link changes', 'disk faults', 'setting changes'])}.`;
  const omitted = (['reads', 'changes'] as const).filter((fault) => coverage.bounds[fault] === 0);
  const never = ['link changes', 'disk faults', 'added nodes', 'setting changes', 'requests to transfer leadership or cancel a change'];
  return `Not explored: ${formatWordList([...omitted.map(nameOf), ...never])}.`;
}

const suffix = ({ end }: SearchCoverage): string => (end === 'every' ? ' within these bounds' : ' so far');

export function describeUnconfirmedOutcome(outcome: ExplorerOutcome, t: Terms): string {
  const name =
    outcome.kind === 'chosen'
      ? `${formatSpelledEntry(outcome.entry)} in ${t.slot.singular} ${outcome.slot}`
      : outcome.kind === 'violation'
        ? `a violation of ${outcome.violation.invariant}`
        : 'the condition';
  return `The search reached ${name}, but could not replay it with the timeouts of this run.`;
}

/** A bound that cut the search, with the value to try next. `raised` is null if no higher value would help. */
export interface BoundToRaise {
  readonly name: ExplorationBoundName;
  readonly text: string;
  readonly raised: number | null;
}

/** The limits that cut short what the user has already allowed come first, and then the actions that most violations need. */
const RAISING_ORDER: readonly ExplorationBoundName[] = ['states', 'slots', 'candidacies', 'commands', 'crashes'];

/** Returns the bounds that cut the search, most promising first. If it ran out of states, more actions would only enlarge it. */
export function listBoundsToRaise(coverage: SearchCoverage, t: Terms): BoundToRaise[] {
  const { cutBy, bounds, end } = coverage;
  const names = new Set([...RAISING_ORDER.filter((name) => cutBy.includes(name)), ...cutBy]);
  return [...names].map((name) => ({
    name,
    text: describeCut(name, coverage, t),
    raised: end === 'states' && name !== 'states' ? null : raiseBound(name, bounds[name]),
  }));
}

function describeCut(name: ExplorationBoundName, coverage: SearchCoverage, t: Terms): string {
  const { bounds } = coverage;
  if (name === 'slots') return `Executions were not followed beyond ${t.slot.singular} ${bounds.slots}.`;
  if (name === 'states') return `The search stopped at ${formatInteger(bounds.states)} states.`;
  return `${faultLabelOf(name, coverage).label} were ${bounds[name] === 0 ? 'not explored' : `limited to ${bounds[name]}`}.`;
}

function raiseBound(name: ExplorationBoundName, value: number): number | null {
  if (name === 'slots') return value + 1;
  if (name === 'states') return value < MAX_EXPLORED_STATES ? Math.min(2 * value, MAX_EXPLORED_STATES) : null;
  return value < MAX_FAULT_COUNT ? value + 1 : null;
}

export const LIMITATION_TEXTS: Readonly<Record<ExplorationLimitation, string>> = {
  'lease-steps': 'Leases expire only in steps of half a lease period. Times between those steps were not explored.',
  workload: 'Further commands from the simulated clients were not explored.',
  timings: 'A node had too many running timeouts to try every combination.',
  battery: 'A crash after a battery failure was explored with only one number of lost records.',
  condition:
    'The condition depends on something that the search does not model: event counts, explicit message loss, paused nodes or damaged disks.',
  'new-commands':
    'New commands only write x=new1, x=new2 and so on, and new reads use a quorum or a lease, but the condition may need another request.',
  'new-values': 'A new attempt proposes only the node’s wanted value, or one such as new1, but the condition may need another value.',
  coincidence:
    'The parts of the condition may hold together only while a message waits for its node, or at the instant when it is duplicated. The search skips those moments.',
};
