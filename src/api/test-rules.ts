// Implements the library's `testRules`.
import { checkRules } from '../core/rule-code/check-rules.ts';
import { toPublicReport, type PublicRuleReport } from '../core/rule-code/public-report.ts';
import { loadRuleSandbox } from '../runtime/sandbox/load-sandbox.ts';

export const loadAndCheckRules = (source: unknown): Promise<PublicRuleReport> =>
  loadRuleSandbox().then(() => {
    if (typeof source !== 'string') throw new TypeError('testRules expects the source as a string.');
    const report = toPublicReport(checkRules(source));
    if (!report.ok) throw new Error(report.error);
    // The sandbox caches results, so the caller gets a copy.
    return JSON.parse(JSON.stringify(report.value)) as PublicRuleReport;
  });
