// Footer of the space-time diagram. Shows the selection and its causes, a warning about omitted data, or the legend.
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import { describeCausalPast, describeTruncatedRange } from '../../../core/view/space-time/describe-diagram.ts';
import { findSelectedDiagramHit } from './diagram-actions.ts';
import type { DiagramController } from './diagram-controller.ts';
import type { DiagramDataLoader } from './diagram-loader.ts';
import { eventOfDiagramHit, describeDiagramHit, useEventDescription } from './describe-hit.ts';
import { Status } from '../../kit/Status.tsx';
import type { ProtocolTexts } from '../../../core/narration/protocol-texts.ts';
import { useProtocolTexts } from '../../state/protocol-texts.ts';

export function DiagramFooter({ diagram, feed }: { readonly diagram: DiagramController; readonly feed: DiagramDataLoader }) {
  const selection = useUiState((c) => c.selection);
  const run = useRunState((s) => `${s.run?.session ?? ''} ${s.run?.branches.find((b) => b.current)?.id ?? 0}`);
  const hit = selection === null ? null : findSelectedDiagramHit(diagram);
  const sentence = useEventDescription(eventOfDiagramHit(hit), run);
  const description =
    hit === null || hit.kind === 'node' ? '' : `${describeDiagramHit(hit, sentence)} ${describeCauses(diagram, feed, hit)}`.trim();
  const warning = diagram.fast ? TOO_FAST_WARNING : feed.stretch === null ? '' : describeTruncatedRange(feed.stretch);
  return (
    <div className="space-time-foot" data-says={description !== '' || undefined}>
      <Status className="space-time-said" title={description === '' ? undefined : description}>
        {description}
      </Status>
      {description === '' && (warning === '' ? <Legend /> : <p className="space-time-warning">{warning}</p>)}
    </div>
  );
}

const TOO_FAST_WARNING = 'Time passes faster than it can be followed: the newest stretch is drawn, a few times a second.';

function describeCauses(
  diagram: DiagramController,
  { stretch }: DiagramDataLoader,
  hit: NonNullable<ReturnType<typeof findSelectedDiagramHit>>,
): string {
  const highlighted = diagram.highlightFor(hit);
  return stretch === null || highlighted === null ? '' : describeCausalPast(highlighted);
}

const legendItems = (t: ProtocolTexts): readonly (readonly [sign: string, means: string])[] => [
  ['question', 'question'],
  ['answer', 'answer'],
  ['leads', 'leads'],
  ['follows', 'believes so'],
  ['written', 'written'],
  ['sync', 'sync'],
  ['applied', `${t.slot} applied`],
];

function Legend() {
  const t = useProtocolTexts();
  return (
    <ul className="space-time-legend" aria-label="Legend">
      {legendItems(t).map(([sign, means]) => (
        <li key={sign}>
          <span className="space-time-sign" data-sign={sign} aria-hidden />
          {means}
        </li>
      ))}
      <li>{t.colorLegend}</li>
    </ul>
  );
}
