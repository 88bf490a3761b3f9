// Footer of the space-time diagram. Shows the selection and its causes, a warning about omitted data, or the legend.
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import { describeCausalPast, describeTruncatedRange } from '../../../core/view/space-time/describe-diagram.ts';
import { findSelectedDiagramItem } from './diagram-actions.ts';
import type { UseDiagramResult } from './use-diagram.ts';
import { diagramItemEventNumber, describeDiagramItem, useEventDescription } from './describe-hit.ts';
import { Status } from '../../kit/Status.tsx';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { useProtocolTexts } from '../../state/protocol-texts.ts';

export function DiagramFooter({ diagram, feed }: UseDiagramResult) {
  const selection = useUiState((c) => c.selection);
  const run = useRunState((s) => `${s.run?.session ?? ''} ${s.run?.branches.find((b) => b.current)?.id ?? 0}`);
  const hit = selection === null ? null : findSelectedDiagramItem(diagram);
  const sentence = useEventDescription(diagramItemEventNumber(hit), run);
  const item = hit?.kind === 'node' ? null : hit;
  const highlight = item === null || feed.stretch === null ? null : diagram.highlightFor(item);
  const causes = highlight === null ? '' : describeCausalPast(highlight);
  const description = item === null ? '' : `${describeDiagramItem(item, sentence)} ${causes}`.trim();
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

const legendItems = (t: ProtocolUiStrings): readonly (readonly [sign: string, means: string])[] => [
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
