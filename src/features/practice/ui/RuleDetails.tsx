// The specification's wording of a rule, collapsed so that the explanation of the actual situation comes first.
import { RuleText } from '../../../ui/panels/rules/RuleText.tsx';
import { formatRuleLabel } from './rule-labels.ts';

export const RuleDetails = ({ code }: { readonly code: string }) => (
  <details className="kit-note practice-rule">
    <summary>{`Specification: ${formatRuleLabel(code)} (rule ${code})`}</summary>
    <RuleText code={code} />
  </details>
);
