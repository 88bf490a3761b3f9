// Words the result of checking event lines: the violations, and everything that limits the verdict.
import { groupBy, pluralize } from '../../../base/index.ts';
import type { UndecidedKey } from './client-checker.ts';
import { EVENT_LOG_RULES, type EventLogCheckResult } from './event-log-checker.ts';
import type { RuleCheck } from './rule-coverage.ts';

const UNDECIDED_CAUSES: Readonly<Record<UndecidedKey['cause'], string>> = {
  'search-limit': 'its operations have too many possible orders',
  'unknown-initial-state': 'its replies depend on entries of the initial disks that no apply line shows',
};
/** The violations of these rules are complete statements. Adding the rule would only repeat their opposite. */
const SELF_EXPLANATORY_RULES = ['format', 'linearizability'];

export function describeEventLogResult({ lines, problems, undecided, unchecked, assumesDurable }: EventLogCheckResult): string[] {
  const hasLimits = undecided.length > 0 || unchecked.length > 0;
  const verdict = `${pluralize(lines, 'line')}; ${hasLimits ? 'no violation found' : 'every rule holds'}.`;
  return [
    ...problems.flatMap(({ event, rule, says, precondition }) => [
      `event ${event} ${rule}: ${says}`,
      ...(SELF_EXPLANATORY_RULES.includes(rule) || !(rule in EVENT_LOG_RULES) ? [] : [`  Violated rule: ${EVENT_LOG_RULES[rule]}`]),
      ...(precondition === undefined ? [] : [`  Violated precondition ${precondition.name}: ${precondition.description}`]),
    ]),
    ...(problems.length > 0 ? [] : [verdict]),
    ...undecided.map(({ key, cause }) => `Linearizability is undecided for ${key}: ${UNDECIDED_CAUSES[cause]}.`),
    ...(assumesDurable === null
      ? []
      : [`No disk lines show when ${assumesDurable} lines become durable, so they count as durable at once.`]),
    ...describeUnchecked(unchecked),
  ];
}

function describeUnchecked(unchecked: readonly RuleCheck[]): string[] {
  const byNeeds = groupBy(unchecked, ({ needs }) => needs.map((need) => need.join(' or ')).join('; '));
  const nameOf = ({ rule, part }: RuleCheck): string => (part === undefined ? rule : `${rule} of ${part}`);
  const rows = [...byNeeds].map(([needs, checks]) => `  ${checks.map(nameOf).join(', ')} (${needs})`);
  return rows.length === 0 ? [] : ['Not checked, because the file lacks what is in parentheses:', ...rows];
}
