// Describes the findings of a what-if comparison. "This run" is the original run. The alternative run is mentioned first because the user
// asked about it.
import { grouped, formatTime, nameOf } from '../../../base/units.ts';
import { formatSpan, plural } from '../../../base/words.ts';
import { printOperation } from '../../../protocols/common/entry.ts';
import type { Violation } from '../../../core/sim/events.ts';
import type { Limit } from '../../../core/metrics/model.ts';
import { PROTOCOL_TITLES } from '../../../core/sim/terms.ts';
import { names } from '../../../core/narration/wording.ts';
import type { Fate } from './account.ts';
import type { Difference } from './difference.ts';
import { sayAct, type Story } from './story.ts';
import type { Clause, Pair, Summary } from './verdict.ts';

export function sayClause(c: Clause, story: Story): string {
  switch (c.kind) {
    case 'ends':
      return `The story cannot take place there as it did here. “${sayAct(story[c.step]!)}”: ${c.why}`;
    case 'skipped':
      return `${plural(c.acts, 'act')} could not be done in the other protocol. The list below says why.`;
    case 'protocols':
      return c.found.map(saySummary).join('\n');
    case 'violation':
      return sayViolation(c.found);
    case 'fate':
      return sayFates(c.found);
    case 'elections':
      return `In the other run ${elected(c.found[1])}, in this run ${c.found[0] === 0 ? 'none' : c.found[0]}.`;
    case 'silence':
      return `Clients wait up to ${formatSpan(c.found[1])} until one of them is answered; in this run up to ${formatSpan(c.found[0])}.`;
    case 'pace':
      return `${sayPace(c.found)}${sayLimit(c.limits)}.`;
    case 'latency':
      return `An answer takes ${formatSpan(c.found[1])}; in this run it takes ${formatSpan(c.found[0])}.`;
    case 'messages':
      return `A command costs ${tenths(c.found[1])} messages between nodes; in this run it costs ${tenths(c.found[0])}.`;
  }
}

/** Describes the first difference between the runs. Times have microsecond precision because they may be close. */
export function sayDifference({ in: kind, at: [here, there], says }: Difference): string {
  const when = (at: number | null): string => (at === null ? '' : `, at ${formatTime(at)} ms`);
  if (kind === 'when') return `In both runs ${says[0]}: in this run at ${formatTime(here!)} ms, in the other at ${formatTime(there!)} ms.`;
  return `In this run ${says[0]}${when(here)}; in the other ${says[1]}${when(there)}.`;
}

/** Shown when the comparison has no findings. */
export const NOTHING_DIFFERS = 'What came of it is the same in both runs.';

const elected = (n: number): string => (n === 0 ? 'no leader was elected' : n === 1 ? '1 leader was elected' : `${n} leaders were elected`);
const tenths = (n: number): string => String(Math.round(n * 10) / 10);

function saySummary({ protocol, answered, latency, silence, elections }: Summary): string {
  const times = latency === null ? '' : `, median ${formatSpan(latency)}, longest pause ${formatSpan(silence)}`;
  return `${PROTOCOL_TITLES[protocol]}: ${plural(answered, 'answer')}${times}, ${plural(elections, 'leader')}.`;
}

function sayViolation([here, there]: Pair<Violation | null>): string {
  if (there === null) return `In the other run every check holds. In this run ${here!.invariant} fails: ${here!.says}`;
  const also = here === null ? 'In this run every check holds.' : `In this run ${here.invariant} fails.`;
  return `In the other run ${there.invariant} fails: ${there.says} ${also}`;
}

function sayFates([here, there]: Pair<Fate>): string {
  const what = printOperation(there.operation);
  const [a, b] = [sayFate(here), sayFate(there)];
  return a === b ? `In both runs ${what} ${b}.` : `In the other run ${what} ${b}. In this run it ${a}.`;
}

// Example: "was acknowledged and survived, because n3 reported its vote".
function sayFate({ answeredAt, end, rescue }: Fate): string {
  const answered = answeredAt !== null;
  if (end === 'open') return answered ? 'was acknowledged, but is not decided yet' : 'was never answered';
  if (end === 'lost')
    return `${answered ? 'was acknowledged and lost' : 'was not answered and did not take effect'}: another entry took its place in the log`;
  const saved = rescue === null ? '' : sayRescue(rescue);
  if (answered && saved === '') return 'was acknowledged and kept';
  if (answered) return answeredAt < rescue!.at ? `was acknowledged and survived, ${saved}` : `survived, ${saved}; then it was acknowledged`;
  return `took effect${saved === '' ? '' : `, ${saved}`}, and its client was not answered`;
}

function sayRescue({ leader, reporters }: NonNullable<Fate['rescue']>): string {
  const others = reporters.filter((n) => n !== leader);
  if (others.length === 0) return `because ${nameOf(leader)}, the new leader, had voted for it`;
  const reported = others.length === 1 ? `${nameOf(others[0]!)} reported its vote` : `${names(others)} reported their votes`;
  return `because ${reported} to ${nameOf(leader)}, the new leader`;
}

function sayPace([here, there]: Pair<number>): string {
  const [fast, slow] = there > here ? [there, here] : [here, there];
  return `The other run is ${tenths(fast / slow)} times ${there > here ? 'faster' : 'slower'}: ${plural(there, 'answer')} where this run has ${grouped(here)}`;
}

const LIMITS: Readonly<Record<Limit, string>> = {
  window: 'the window',
  processor: 'the leader’s processor',
  network: 'the bandwidth',
  disk: 'what the disks can write in a second',
  delay: 'the network’s delay',
  sync: 'the sync of the disks',
  load: 'the clients’ load',
};

const sayLimit = ([here, there]: Pair<Limit | null>): string =>
  there === null ? '' : `; ${LIMITS[there]} is ${here === there ? 'still' : 'now'} the limit`;
