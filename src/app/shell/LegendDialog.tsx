// Explains the marks of the board, the notation of log entries, and the timeline's markers.
import type { ReactNode } from 'react';
import { capitalize } from '../../base/index.ts';
import { formatSpelledEntry } from '../../consensus/index.ts';
import { buildLegend, LEGEND_SAMPLE_AREA } from '../../core/view/board/legend.ts';
import { ENTRY_NOTATIONS, explainEntryText } from '../../core/view/describe-log.ts';
import { CSS_THEME_COLORS } from '../../core/view/drawing/colors.ts';
import { TIMELINE_MARKER_ICONS, TIMELINE_MARKER_KINDS } from '../../core/view/symbols.ts';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { SvgShapes } from '../../ui/kit/SvgShapes.tsx';
import { TimelineMarkerIcon } from '../../ui/panels/timeline/marker-icons.tsx';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { useMode, useTerms } from '../../ui/state/engine/run-mode.ts';
import './help.css';

export function LegendDialog() {
  const frame = useRunState((s) => s.frame);
  const t = useTerms();
  const { help, hasLog } = useMode();
  return (
    <Dialog
      title="Legend"
      width="wide"
      text={
        hasLog
          ? `The log’s row “${capitalize(t.choose.participle)}” shows ${help.chosenRowHelp}, even if no node knows them yet.`
          : '“Chosen” shows the value that a quorum has accepted in one attempt, even if no node knows it yet.'
      }
    >
      {Object.entries(frame === null ? {} : buildLegend(frame, CSS_THEME_COLORS)).map(([title, marks]) => (
        <LegendSection key={title} title={title}>
          {marks.map(([sample, meaning]) => (
            <LegendItem key={meaning} meaning={meaning}>
              <svg
                className="legend-sample notranslate"
                viewBox={`0 0 ${LEGEND_SAMPLE_AREA.width} ${LEGEND_SAMPLE_AREA.height}`}
                aria-hidden
              >
                <SvgShapes shapes={sample} />
              </svg>
            </LegendItem>
          ))}
        </LegendSection>
      ))}
      {hasLog && (
        <details className="legend-more">
          <summary>Entries, and the marks of All panels</summary>
          <p>The line under the log’s headings is solid up to the commit index, and dotted in the leader’s window.</p>
          <LegendSection title="Log entries">
            {ENTRY_NOTATIONS.map(({ example, name }) => (
              <LegendItem key={name} meaning={`${capitalize(name)}: ${explainEntryText(example).slice(example.length + 1)}`}>
                <code>{formatSpelledEntry(example)}</code>
              </LegendItem>
            ))}
          </LegendSection>
          <LegendSection title="Timeline markers">
            {TIMELINE_MARKER_KINDS.filter((kind) => help.markerDescriptions[kind] !== null).map((kind) => (
              <LegendItem key={kind} meaning={capitalize(help.markerDescriptions[kind] ?? TIMELINE_MARKER_ICONS[kind].description)}>
                <TimelineMarkerIcon kind={kind} node={1} />
              </LegendItem>
            ))}
          </LegendSection>
        </details>
      )}
    </Dialog>
  );
}

const LegendSection = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <section className="legend">
    <h3>{title}</h3>
    <ul>{children}</ul>
  </section>
);

const LegendItem = ({ meaning, children }: { readonly meaning: string; readonly children: ReactNode }) => (
  <li>
    {children}
    <span>{meaning}</span>
  </li>
);
