// The comparison in the projector window, which has no controls.
import { FittedText } from '../../../ui/kit/FittedText.tsx';
import { TextList } from '../../../ui/kit/Lists.tsx';
import type { ShownComparison } from '../state/shown-comparison.ts';
import { ComparisonBoards, ComparisonCaption, ComparisonOutcome } from './ComparisonBoards.tsx';

export function ProjectedComparison({ shown }: { readonly shown: ShownComparison }) {
  const { title, verdict = [], warnings = [] } = shown;
  if (shown.isSummaryOpen && verdict.length > 0)
    return (
      <FittedText className="comparison-projected-summary">
        <h2>{title}</h2>
        <TextList className="comparison-verdict" items={[...verdict, ...warnings]} />
      </FittedText>
    );
  return (
    <section className="comparison" aria-label={title} data-projected>
      <ComparisonCaption frame={shown.frame} />
      <ComparisonBoards shown={shown} view="both" />
      <ComparisonOutcome shown={shown} />
    </section>
  );
}
