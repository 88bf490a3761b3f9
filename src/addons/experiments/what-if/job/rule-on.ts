// The job of "Compare with the rule on".
import { pluralize } from '../../../../base/index.ts';
import { invariantNameOf } from '../../../../core/view/labels.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import { listBugHeadings } from '../model/bug-names.ts';
import { repeatWithRuleOn } from '../model/rule-on.ts';
import { buildActionSection, warnOfImpossibleActions, type ComparisonReport } from './comparison-report.ts';
import { readBranch, type BranchOfTrace } from './read-branch.ts';

export async function compareWithRuleOn(source: BranchOfTrace, context: JobContext<never>): Promise<ComparisonReport> {
  const { title, run } = readBranch(source);
  const bugs = listBugHeadings(run);
  if (bugs.length === 0) throw new UserFacingError('Every rule is already on in this run.');
  const repeated = await context.drive(repeatWithRuleOn(run));
  const names =
    bugs.length === 1 ? ([bugs[0]!, 'With the rule'] as const) : ([`${pluralize(bugs.length, 'rule')} off`, 'With every rule'] as const);
  return {
    title,
    runs: [
      { name: names[0], run },
      { name: names[1], run: repeated.run },
    ],
    warnings: [
      ...(repeated.violation === null
        ? []
        : [`Even with every rule on, these actions violate ${invariantNameOf(repeated.violation.invariant)}.`]),
      ...warnOfImpossibleActions(repeated, names[1]),
    ],
    sections: buildActionSection(repeated, names),
  };
}
