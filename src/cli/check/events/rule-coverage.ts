// Which lines each rule needs, so that a verdict can name the rules that a file left unchecked (docs/reference/event-lines.md).
import type { Fact, ShownFacts } from '../../../addons/verification/model/specification/shown-facts.ts';

/** A property of the header that some check needs. */
export type HeaderFact = 'alpha in the header' | 'empty initial disks';

/** Any one of these facts meets the need. */
type Need = readonly (Fact | HeaderFact)[];

export interface RuleCheck {
  readonly rule: string;
  /** Set if the rule has parts with different needs. */
  readonly part?: string;
  readonly needs: readonly Need[];
}

const checksOf = (rules: readonly string[], ...needs: readonly Need[]): RuleCheck[] => rules.map((rule) => ({ rule, needs }));
const partOf = (rule: string, part: string, ...needs: readonly Need[]): RuleCheck => ({ rule, part, needs });

const VOTES: Need = ['vote', 'write vote'];
const PROPOSALS: Need = ['propose', 'vote'];
const PHASE_1: readonly Need[] = [['lead'], ['send Promise'], ['deliver']];
const PAXOS_MESSAGES: Need = ['send Prepare', 'send Promise', 'send Accepted'];
const RAFT_MESSAGES: Need = ['send Vote', 'send AppendReply'];
const LOST_RECORDS = partOf('durability', 'records', ['write'], ['sync'], ['crash']);
const LINEARIZABILITY = checksOf(['linearizability'], ['invoke'], ['reply', 'send Reply']);

export const PAXOS_CHECKS: readonly RuleCheck[] = [
  ...checksOf(['promise-order'], ['promise', 'vote']),
  ...checksOf(['one-proposal'], PROPOSALS),
  ...checksOf(['agreement'], [...VOTES, 'chosen', 'apply']),
  partOf('quorum', 'chosen entries', VOTES, ['chosen'], ['empty initial disks']),
  partOf('quorum', 'leaders', ...PHASE_1, ['empty initial disks']),
  ...checksOf(['adoption'], ...PHASE_1, PROPOSALS),
  ...checksOf(['known-prefix'], ...PHASE_1, PROPOSALS, [...VOTES, 'chosen', 'apply'], ['alpha in the header']),
  ...checksOf(['report-last-vote'], VOTES, ['send Promise with firstSlot']),
  ...checksOf(['sent-before-sync'], ['write'], PAXOS_MESSAGES),
  LOST_RECORDS,
  partOf('durability', 'restarts', ['restart'], PAXOS_MESSAGES),
  ...checksOf(['cut-before-sync'], ['write'], ['truncate']),
  ...checksOf(['order', 'results', 'exactly-once', 'digest'], ['apply']),
  ...checksOf(['checkpoint'], ['apply'], ['checkpoint']),
  ...checksOf(['answered-early'], ['apply'], ['send Reply'], ['empty initial disks']),
  ...LINEARIZABILITY,
];

export const RAFT_CHECKS: readonly RuleCheck[] = [
  ...checksOf(['election-safety'], ['lead']),
  ...checksOf(['one-vote'], ['send Vote']),
  partOf('majority', 'leaders', ['lead'], ['send Vote']),
  ...checksOf(['up-to-date-log'], ['append'], ['send Vote']),
  ...checksOf(['log-matching'], ['append']),
  ...checksOf(['leader-append-only', 'leader-completeness', 'overlapping-majorities'], ['lead'], ['append']),
  partOf('majority', 'commits', ['lead'], ['append'], ['commit']),
  ...checksOf(['current-term', 'one-change', 'own-term-committed'], ['lead'], ['append'], ['commit']),
  partOf('state-machine-safety', 'commits', ['append'], ['commit']),
  ...checksOf(['sent-before-sync'], ['write term', 'write append'], RAFT_MESSAGES),
  LOST_RECORDS,
  partOf('durability', 'restarts', ['restart'], RAFT_MESSAGES),
  ...checksOf(['cut-before-sync'], ['write append'], ['truncate']),
  partOf('state-machine-safety', 'applied entries', ['apply']),
  ...checksOf(['order'], ['apply']),
  ...checksOf(['results', 'exactly-once'], ['apply with results'], ['apply with commands']),
  ...checksOf(['digest'], ['apply with digest']),
  ...checksOf(['checkpoint'], ['apply'], ['checkpoint']),
  ...checksOf(['answered-early'], ['apply with commands', 'apply with results'], ['send Reply'], ['empty initial disks']),
  ...LINEARIZABILITY,
];

const HEADER_FACTS: readonly string[] = ['alpha in the header', 'empty initial disks'] satisfies HeaderFact[];
const isHeaderFact = (fact: Fact | HeaderFact): fact is HeaderFact => HEADER_FACTS.includes(fact);

/** Returns the checks that the file does not allow, each with only its unmet needs. */
export function findUncheckedRules(checks: readonly RuleCheck[], shown: ShownFacts, header: Record<HeaderFact, boolean>): RuleCheck[] {
  const isMet = (need: Need): boolean => need.some((fact) => (isHeaderFact(fact) ? header[fact] : shown.has(fact)));
  return checks.map((check) => ({ ...check, needs: check.needs.filter((need) => !isMet(need)) })).filter(({ needs }) => needs.length > 0);
}
