// The result of Check as the library and `synod test --json` return it.
import { errorResult, ok, type Result } from '../../base/index.ts';
import { RULE_FUNCTION_NAMES } from '../../consensus/rule-code.ts';
import type { RuleFinding, RuleReport } from './check-rules.ts';
import { formatFailure } from './format-call.ts';
import { RULE_PROPERTIES, type RuleProperty } from './properties.ts';

export interface PublicRuleReport extends Omit<RuleReport, 'findings'> {
  readonly verdict: 'nothing-found' | 'problem-found';
  readonly findings: readonly (Omit<RuleFinding, 'moreCalls'> & Pick<RuleProperty, 'kind' | 'description'>)[];
}

/** Returns an error if no function was tried, because the source does not compile or defines no rule. */
export function toPublicReport(report: RuleReport): Result<PublicRuleReport> {
  const { functions, failures } = report;
  if (functions.length === 0)
    return errorResult(
      failures[0]
        ? formatFailure(failures[0])
        : `The code defines no rule; expected at least one of the functions ${RULE_FUNCTION_NAMES.join(', ')}.`,
    );
  const findings = report.findings.map(({ property, call, otherCall }) => {
    const { kind, description } = RULE_PROPERTIES[property];
    return { property, kind, description, call, ...(otherCall && { otherCall }) };
  });
  return ok({ verdict: findings.length + failures.length === 0 ? 'nothing-found' : 'problem-found', ...report, findings });
}
